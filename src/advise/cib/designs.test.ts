import { expect, test } from 'vitest'
import { plain } from '../../report/check-text.ts'
import { cibText } from './report.ts'
import { checkedText } from './testing/checked.ts'

const primitives = (...names: readonly string[]) =>
  names.map(name => `primitive ${name.includes(' ') ? name : `${name} Dummy`} op monitor interval=10\n`).join('')
const replicated = `${primitives('disk ocf:linbit:drbd op monitor interval=9 role=Master')}ms disks disk\n`
const apart = 'colocation apart -5000: copy main\nrsc_defaults resource-stickiness=1'

test.each<[string, string, RegExp, RegExp]>([
  [
    "DRBD's fencing constraint",
    `${replicated}location drbd-fence-by-handler-r0-disks disks rule $role=Master -inf: #uname ne b`,
    /violated.*may be outdated.*restore replication/,
    /: remove drbd/,
  ],
  [
    'a rule on an attribute that is not recorded',
    `${primitives('reader')}location synced reader rule -inf: not_defined pgsql-status or pgsql-status ne HS:sync`,
    /holds.*note allRun.*set by pgsql/,
    /remove synced/,
  ],
  ["SAP's enqueue replica", `${primitives('main SAPInstance', 'copy SAPInstance')}${apart}`, /holds/, /stickiness=/],
  ['any pair that prefers to be apart', `${primitives('main', 'copy')}${apart}`, /holds/, /stickiness=/],
  ['an agent without a monitor', 'primitive srv ocf:suse:SAPStartSrv', /holds/, /monitored/],
  [
    'a resource that yields',
    `${primitives('live', 'trial')}colocation c -inf: trial live\norder o Mandatory: trial:stop live:start`,
    /holds.*trial stays stopped by design: it yields to live/,
    /Remedy \(checked\): (remove c|set score)/,
  ],
  [
    'a misspelt resource',
    `${primitives('address', 'web')}colocation c inf: web adress`,
    /violated[^:]* warning defined \(line 6\): adress .* write address/,
    /adress then web/,
  ],
  [
    'a clone that follows a primitive',
    `${primitives('lock', 'web')}clone locks lock\ncolocation c inf: locks web`,
    /warning directed.*confines the clone locks to one node/,
    /note ordered/,
  ],
  [
    'a partner that runs everywhere',
    `${primitives('lock', 'web')}clone locks lock\ncolocation c inf: web locks\nlocation likes-b web 50: b`,
    /web \(likes-b\)/,
    /\(with locks\)/,
  ],
  [
    'modgroup',
    `${primitives('p', 'q', 'r', 's')}group g p s\nmodgroup g add r after p\nmodgroup g add q before r\nmodgroup g remove s`,
    /holds.* p, q and r\b/,
    /not parsed/,
  ],
  ['modgroup of no group', `${primitives('p')}modgroup g add p`, /incomplete/, /holds/],
])('%s', async (_, text, said, unsaid) => {
  const report = cibText(await checkedText(text), plain).replace(/\s+/g, ' ')
  expect(report).toMatch(said)
  expect(report).not.toMatch(unsaid)
})

test('node losses are reported before a long search, and kept if it reaches its limit', async () => {
  let losses = 0
  const check = await checkedText(primitives(...Array.from({ length: 20 }, (_, i) => `r${i}`)), {
    early: overview => {
      losses = overview.losses.length
    },
    over: async () => losses > 0 && 'time',
  })
  expect(losses).toBe(2)
  expect(cibText(check, plain)).toMatch(/incomplete.*--max-seconds.*without a: .*without b: /s)
})
