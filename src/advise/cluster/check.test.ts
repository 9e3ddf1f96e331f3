import { expect, test } from 'vitest'
import { readCibOrText } from '../../formats/cib/read-cib-or-text.ts'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { readSbd } from '../../formats/sbd.ts'
import { documentOf } from '../../policy/document.ts'
import { Subject } from '../cib/subject.ts'
import { checkCluster } from './check.ts'

function found(crm: string, quorum: string, sbd: string): string {
  const nodes = ['a', 'b'].map(
    (name, i) => `node {\nname: ${name}\nnodeid: ${i + 1}\nring0_addr: 192.0.2.${i + 1}\n}\n`,
  )
  const text = `totem {\nversion: 2\n}\nnodelist {\n${nodes.join('')}}\nquorum {\nprovider: corosync_votequorum\n${quorum}\n}\n`
  const { root } = readCibOrText(`node 1: a\nnode 2: b\n${crm}`, 'cib')
  const cib = root && { file: 'cib', subject: new Subject(documentOf(root, 0)), listsNodes: true }
  const { verdict, findings } = checkCluster(
    [],
    { cib, conf: readCorosyncConf(text, 'conf').conf, sbd: [readSbd(sbd, 'sbd')] },
    [],
  )
  return [verdict, ...findings.map(one => `${one.severity} ${one.meaning} ${one.remedy}`)].join('\n')
}

const [pair, device] = ['two_node: 1', 'device {\nmodel: net\n}']
const watchdog = (seconds: number) => `property have-watchdog=true stonith-watchdog-timeout=${seconds}`
const power = 'primitive power stonith:fence_ipmilan params pcmk_delay_max=5'
const disk = (seconds: number) =>
  `primitive poison stonith:fence_sbd params devices=/dev/a pcmk_delay_max=5\nproperty stonith-timeout=${seconds}`
const header = (msgwait: number) => `SBD_DEVICE="/dev/a"\nTimeout (watchdog) : 20\nTimeout (msgwait)  : ${msgwait}`

test.each<[string, string, string, RegExp]>([
  [disk(48), pair, header(40), /^holds$/],
  [watchdog(70), device, 'export SBD_WATCHDOG_TIMEOUT="35" # long', /^holds$/],
  [watchdog(-1), device, 'SBD_WATCHDOG_TIMEOUT=35', /^holds$/],
  [watchdog(10), device, 'SBD_PACEMAKER=yes', /error .*sync_timeout \(30 s by default\).*\(5 s\)/],
  [watchdog(10), device, 'SBD_WATCHDOG_TIMEOUT=35', /error .*Pacemaker shuts down/],
  [watchdog(10), pair, '', /error .*Under Pacemaker, sbd without a disk resets a node that loses its peer/],
  [watchdog(40), pair, header(40), /error No fence device writes to sbd's disk. Under Pacemaker, sbd keeps both/],
  [disk(30), pair, header(40), /error stonith-timeout \(30 s\).*msgwait \(40 s\)/],
  [disk(45), pair, header(40), /warning stonith-timeout/],
  [disk(60), pair, header(30), /warning msgwait/],
  [disk(60), pair, header(6).replace(': 20', ': 3'), /msgwait \(6 s\) is less than 5 s more/],
  [disk(30), pair, header(30), /at least 48 s, for a msgwait of 40 s/],
  [disk(60), pair, 'SBD_PACEMAKER=yes', /error .*SBD_DEVICE is not set/],
  [power, '', '', /error Two nodes without two_node/],
  ['primitive power stonith:fence_ipmilan', pair, '', /warning .*fence race/],
  ['property stonith-enabled=false', pair, '', /error two_node lets both/],
  [`${power}\nproperty no-quorum-policy=ignore`, device, '', /warning no-quorum-policy/],
  [`node 3: c\n${power}`, pair, '', /error The node lists differ: c is in cib/],
  [power, pair, 'SBD_WATCHDOG_TIMEOUT=$LONG', /^incomplete$/],
])('%#: %s', (crm, quorum, sbd, expected) => expect(found(crm, quorum, sbd)).toMatch(expected))
