// Each sentence of a report has to follow from the CIB, or from what the search did.
import { expect, test } from 'vitest'
import { plain } from '../../report/check-text.ts'
import type { CibOptions } from './check.ts'
import { cibText } from './report.ts'
import { checkedText } from './testing/checked.ts'

async function report(text: string, options: Partial<CibOptions> = {}): Promise<string> {
  return cibText(await checkedText(text, options), plain).replace(/\s+/g, ' ')
}

const service = (id: string): string => `primitive ${id} Dummy op monitor interval=10\n`
const drbd = (id: string, meta = 'notify=true'): string =>
  `primitive ${id} ocf:linbit:drbd params drbd_resource=${id}\nclone ${id}s ${id} meta promotable=true ${meta}\n`
const files = 'primitive files Filesystem params device=/dev/drbd7 directory=/srv fstype=xfs\n'
const pinged = `primitive ping ocf:pacemaker:ping params host_list=192.0.2.9 op monitor interval=10\nclone pings ping\n${service('web')}`
const sticky = (score: number): string => `rsc_defaults resource-stickiness=${score}\n`

test.each<[string, string, RegExp, RegExp]>([
  [
    'no provider is chosen among several',
    drbd('one') + drbd('two') + files,
    /files needs the storage of one of one and two .*Remedy: find out which of them provides \/dev\/drbd7/,
    /colocate files with the promoted/,
  ],
  [
    'a promotable resource with an unknown agent may be the provider',
    `${drbd('one')}${files}${service('web')}colocation c inf: web others:Promoted`,
    /files needs the storage of one of one and others/,
    /colocate files with the promoted/,
  ],
  [
    'a constraint to one of several providers shows which is meant',
    `${drbd('one')}${drbd('two')}${files}colocation c inf: files twos:Promoted`,
    /files needs the storage of two .*Remedy: order promote twos then start files/,
    /storage of one/,
  ],
  [
    'an attribute that the search supplies is not called unset',
    `${pinged}location l web rule -inf: not_defined pingd or defined rack`,
    /pingd shows that each node reaches all pinged hosts.*no node has a value of rack/,
    /no node has a value of pingd/,
  ],
  [
    'a first move is not called a second one',
    `${pinged}location l web rule -inf: not_defined pingd`,
    /web moves when the fault ends, although the fault itself caused no move/,
    /second interruption/,
  ],
  [
    'a move back is called a second one',
    `${service('web')}location l web 50: b`,
    /web moves again after the fault ends \(failback\): a second interruption\. 1\. b is lost/,
    /caused no move/,
  ],
  [
    'the preference of a dependent places its primary',
    `${service('web')}${service('ip')}colocation beside inf: ip web\nlocation l ip 500: b\n${sticky(1)}`,
    /on b: web \(beside\)/,
    /\(stickiness\)/,
  ],
  [
    'a ban from the other node places a resource',
    `${service('web')}location not-a web -inf: a\n${sticky(1)}`,
    /on b: web \(not-a\)/,
    /\(stickiness\)/,
  ],
  [
    'a pair does not fail over by its watchdogs',
    `${service('web')}location never power -inf: a\nproperty stonith-watchdog-timeout=20`,
    /violated .*without b: recovery waits for fencing/,
    /b is fenced/,
  ],
  [
    'a watchdog does not honour no-quorum-policy=ignore',
    `node 3: c\n${service('web')}property stonith-watchdog-timeout=20 no-quorum-policy=ignore`,
    /Under Pacemaker, sbd without a disk resets a node .* Muster's nodes do not arm their watchdog/,
    /keeps it running/,
  ],
])('%s', async (_, text, stated, unstated) => {
  const printed = await report(text)
  expect(printed).toMatch(stated)
  expect(printed).not.toMatch(unstated)
})

const locks = (parameters: string): string =>
  `primitive locks ocf:pacemaker:controld ${parameters}\nclone all locks\nproperty stonith-enabled=false`
const paf = (meta: string): string => `primitive db pgsqlms\nclone dbs db meta promotable=true ${meta}`

test.each<[string, string | undefined]>([
  [locks(''), 'a cluster without fencing'],
  [locks('params allow_stonith_disabled=true'), undefined],
  [drbd('disk', ''), 'a clone without notifications'],
  [drbd('disk', 'notify=true master-max=3'), '3 promoted instances'],
  [drbd('disk'), undefined],
  // An excerpt does not show the options of this clone.
  [`primitive disk ocf:linbit:drbd\n${service('web')}colocation c inf: web disk-clone:Promoted`, undefined],
  [paf('notify=true promoted-max=2'), '2 promoted instances'],
  [`${paf('')}\nrsc_defaults notify=true`, undefined],
  [`${files}clone all files`, 'to mount xfs in a clone'],
  [`${files.replace('xfs', 'gfs2')}clone all files`, undefined],
])('a refusal of an agent that the CIB decides: %#', async (text, refused) => {
  const { findings } = await checkedText(text)
  expect(findings.flatMap(({ meaning }) => /its agent \w+ refuses (.*)\./.exec(meaning)?.[1] ?? [])).toEqual(
    refused ? [refused] : [],
  )
})

test('a remedy that no search has tried is not given as an instruction', async () => {
  const over: CibOptions['over'] = async phase => phase().startsWith('trying remedies') && 'time'
  expect(await report(`${service('web')}location l web 50: b`, { over })).toContain(
    'Remedy: the limit left the candidates untried; the first is to set resource-stickiness',
  )
})
