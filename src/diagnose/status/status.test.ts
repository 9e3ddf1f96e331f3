import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readCibOrText } from '../../formats/cib/read-cib-or-text.ts'
import { decide } from '../../policy/decide.ts'
import { changesOf } from '../../policy/summary.ts'
import { statusText, troublesIn, verdictOf } from './status.ts'

const head = 'Current DC: alpha (version 2.1.5) - partition with quorum\n'
const both = `${head}Online: [ alpha beta ]\nFull List of Resources:\n  * fence (stonith:fence_xvm): Started alpha\n`
const web = (state: string) => `${both}  * web (ocf:heartbeat:apache): ${state}\n`
const votes = (quorate: string, total: number, rows = '') =>
  `Quorate: ${quorate}\nExpected votes: 3\nTotal votes: ${total}\nQuorum: 2\nFlags: Qdevice\n${rows}`
const byNode = `${head}Node List:
  * Node alpha: online:
    * Resources:
      * fence (stonith:fence_xvm): Started
      * web (ocf:heartbeat:apache): Started
      * db (ocf:heartbeat:pgsql): Promoted
  * Node beta: online:
    * Resources:
      * db (ocf:heartbeat:pgsql): Unpromoted
`
const xml = `<pacemaker-result api-version="2.25">
<summary><current_dc present="true" name="alpha" with_quorum="true"/></summary>
<nodes><node name="alpha" online="true"/></nodes>
<resources><resource id="web" resource_agent="ocf:heartbeat:apache" role="Started" failed="true" blocked="true" nodes_running_on="1">
<node name="alpha"/></resource></resources></pacemaker-result>`

const replicated = (roles: string, score: string) =>
  `${both}  * Clone Set: dbs [db] (promotable):\n${roles}\nNode Attributes:\n  * Node: beta:\n    * master-db : ${score}`

const cases: readonly (readonly [string, string, RegExp])[] = [
  [byNode, 'holds', /^$/],
  [xml, 'violated', /web is blocked on alpha/],
  [web('Stopped'), 'incomplete', /Stopped, .*: web.*--why web/],
  [web('Stopped (disabled)'), 'holds', /note .*Disabled, and therefore stopped: web/],
  [web('FAILED beta (blocked)'), 'violated', /web is blocked on beta/],
  [
    `${web('Stopped')}  * web start on beta returned 'not installed' (No httpd) at Tue Mar  3 09:00:00 2026`,
    'violated',
    /start of web on beta failed with "not installed" at Tue Mar 3 09:00:00 2026, and it is stopped: "No httpd"/,
  ],
  [
    `${web('Started beta')}* web_monitor_10000 on beta 'error' (1): call=7, status='Timed Out', exitreason='',\n  last-rc-change='x'`,
    'holds',
    /monitor of web on beta timed out at x\. .*It runs there now.*--cleanup -r web -N beta/,
  ],
  [`${head}Node beta: UNCLEAN (offline)\n* reboot of beta failed: delegate=`, 'violated', /\(reboot\) of beta failed/],
  [`${both}* reboot of beta failed: client=x (a later attempt succeeded)`, 'holds', /later attempt/],
  [`${both}Node Attributes:\n  * Node: beta:\n    * pingd   : 0`, 'violated', /pingd is 0 on beta/],
  [
    `${head}Online: [ alpha ]\nOFFLINE: [ beta ]\n${head.replace('alpha', 'beta')}Online: [ beta ]\nOFFLINE: [ alpha ]`,
    'violated',
    /the cluster is split/,
  ],
  [votes('Yes', 3), 'holds', /3 of 3 votes/],
  [votes('No', 1), 'violated', /No quorum.* 1 of 3 votes .* needs 2/],
  [votes('Yes', 2, '1 1 NA,NV,NMW alpha'), 'violated', /corosync-qdevice does not answer .* alpha/],
  [
    'Local node ID 1\nLINK ID 0 udp\nnodeid: 1: localhost\nnodeid: 2: disconnected',
    'violated',
    /Node 2 is not reached/,
  ],
  ['Local node ID 1\nLINK ID 0\nstatus = n1', 'incomplete', /Link 0 is not connected to 1 of the 2 nodes/],
  [
    "* web_monitor_0 on beta 'not installed' (5): call=2, status=complete",
    'incomplete',
    /is missing on that node.*This output does not show whether/,
  ],
  [
    "> * web_start_0 on beta 'unknown\n> error' (1): call=7, status=complete, exitreason='No\n> port', queued=0ms, exec=9ms",
    'incomplete',
    /"unknown error": "No port"/,
  ],
  ['Current DC: alpha (version 2.1.5) - partition\nWITHOUT quorum', 'violated', /has no quorum/],
  ['Expected votes: 4\nTotal votes: 2\nQuorum: 3 Activity blocked', 'violated', /No quorum.*2 of 4/],
  [replicated('    * Promoted: [ alpha ]\n    * Unpromoted: [ beta ]', '-INFINITY'), 'incomplete', /can take over/],
  [replicated('    * Promoted: [ alpha ]\n    * Unpromoted: [ beta ]', '100'), 'holds', /^$/],
  [replicated('    * Unpromoted: [ beta ]', '-1'), 'violated', /no running instance a positive score/],
  [
    replicated('    * Promoted: [ alpha ]\n    * Stopped: [ beta ]', '1'),
    'incomplete',
    /dbs is stopped on the online node beta/,
  ],
  [
    `${web('Stopped')}Migration Summary:\n* Node beta:\n  web: migration-threshold=2 fail-count=2`,
    'violated',
    /threshold on beta/,
  ],
  [
    `${head}Node beta: UNCLEAN (offline)\n* ipmi (stonith:fence_ipmilan): FAILED alpha`,
    'violated',
    /beta probably cannot be fenced/,
  ],
  [
    'reboot of beta successful: delegate=alpha, client=stonith_admin.5, origin=alpha',
    'incomplete',
    /because stonith_admin on alpha/,
  ],
  ['quorum OK\nservice ct:7 (beta, error)', 'violated', /ct:7 on beta is in the state error/],
  [`${both}Node Attributes:\n* Node beta:\n  + hana_x_sync_state : SFAIL`, 'incomplete', /no takeover/],
  [
    "Operation start for web (ocf:heartbeat:apache) returned: 'error' (1)\n >  stderr: ocf-exit-reason:No port",
    'violated',
    /start of web returned.*"No port"/,
  ],
  [
    "*web_stop_0 on beta 'error' (1): call=2, status=complete",
    'incomplete',
    /stop of web on beta .* the node is by default fenced/,
  ],
  [`${web('FAILED beta')}${head}Last upd`, 'violated', /web has failed on beta/],
  [byNode.replace('Promoted', 'FAILED'), 'violated', /No instance of db is promoted\. It has failed on alpha/],
  [
    `${head}Node beta: UNCLEAN (offline)\n* Clone Set: dbs [db] (promotable):\n  * Unpromoted: [ alpha ]`,
    'violated',
    /No instance of dbs is promoted\. A promotion may be waiting for the fencing of beta\. Next: repeat/,
  ],
  [
    `${both}  * Clone Set: dbs [db]:\n    * Started: [ alpha ]\n    * Stopped: [ beta ]\n* db_monitor_0 on beta 'not installed' (5): call=2`,
    'violated',
    /probe of db on beta .* its instance there stays stopped.* is missing on that node/,
  ],
  ['TASK ERROR: no such volume', 'violated', /task of Proxmox VE failed: "no such volume"/],
  ['Cannot initialize CMAP service', 'violated', /corosync does not run/],
]

test.each(cases.map((one, i) => [i, ...one] as const))(
  'status %i has its verdict and cause',
  (_, text, verdict, said) => {
    const troubles = troublesIn([{ file: 'status', text }])
    expect(statusText(troubles).replace(/\s+/g, ' ')).toMatch(said)
    expect(verdictOf(troubles)).toBe(verdict)
  },
)

test.each([
  ['by node', byNode],
  ['with two promoted instances', `${both}  * Clone Set: dbs [db] (promotable):\n    * Promoted: [ alpha beta ]\n`],
  ['before one that is cut off', `${byNode}${head}`],
  ['with an old failed start', `${web('Started beta')}  * web start on beta returned 'error' at Tue Mar 3\n`],
  ['with an old failed stop', `${web('Started beta')}  * web stop on beta returned 'error' at Tue Mar 3\n`],
])('nothing is pending in a status %s', (_, text) => {
  const { root, diagnostics } = readCibOrText(text, 'status')
  expect(diagnostics.filter(one => one.code !== 'CB009')).toEqual([])
  expect(root && changesOf(decide(root, 1_800_000_000))).toEqual([])
})

test('a cloned group whose members are not shown is not guessed', () => {
  const text = `${byNode}Inactive Resources:\n  * Clone Set: pairs [pair]:\n    * Started: [ alpha ]\n`
  expect(readCibOrText(text, 'status').diagnostics.map(one => one.code)).toContain('CB008')
})

test('any mixture of lines, whole or cut, is read without an exception or a gap in a sentence', async () => {
  const line = fc.tuple(fc.constantFrom(...cases.flatMap(([text]) => text.split('\n'))), fc.nat(200), fc.string())
  const mixed = fc.property(
    fc.constantFrom('', xml.slice(0, 50)),
    fc.array(line, { maxLength: 20 }),
    (first, lines) => {
      const text = [
        first,
        ...lines.map(([one, cut, more]) => (cut < one.length ? one.slice(0, cut) + more : one)),
      ].join('\n')
      const troubles = troublesIn([{ file: 'status', text }])
      expect(statusText(troubles)).not.toMatch(/undefined|NaN/)
      for (const one of troubles) expect(one.line).toBeGreaterThan(0)
      expect(readCibOrText(text.trim() || 'x', 'status').diagnostics).toBeDefined()
    },
  )
  await fc.assert(mixed, { seed: 46, numRuns: 150 })
})

test('names from a status are quoted in the commands that are advised', () => {
  const advice = (text: string) => troublesIn([{ file: 'status', text }]).map(one => one.next)
  expect(advice('service vm:1;id (alpha, error)')).toEqual([expect.stringContaining("ha-manager set 'vm:1;id' --")])
  expect(advice('service vm:1 (alpha, error)')).toEqual([expect.stringContaining('ha-manager set vm:1 --')])
})

test('colours do not change what a status shows', () => {
  const text = web('FAILED alpha')
  const troubles = troublesIn([{ file: 'status', text }])
  expect(troubles).not.toEqual([])
  expect(troublesIn([{ file: 'status', text: text.replace(/\S+/g, '\x1b[1;31m$&\x1b(B\x1b[m') }])).toEqual(troubles)
})

test.each([
  [
    'root@oak:~# systemctl status pve-ha-lrm\n Loaded: loaded (/lib/pve-ha-lrm.service; disabled)\n Active: inactive (dead)\nlrm oak (old timestamp - dead?, Mon)',
    /oak is up, but its pve-ha-lrm is disabled and not running/,
  ],
  [
    'root@elm:~# systemctl status pve-ha-lrm\n Loaded: loaded (/lib/pve-ha-lrm.service; disabled)\n Active: inactive (dead)\nlrm oak (old timestamp - dead?, Mon)',
    /the node is down or cut off/,
  ],
  [
    'Hosts clone_state score sync_state\nb DEMOTED -INFINITY SFAIL\na PROMOTED 150 PRIM',
    /replication to b is not in sync/,
  ],
  ['Sit srHook\n-----------\nTWO SFAIL', /replication to TWO is not in sync/],
  ["TASK ERROR: volume 'local:7/vm-7-disk-0.raw' does not exist", /volume was not found on this node/],
])('%s', (text, meaning) =>
  expect(troublesIn([{ file: 'status', text }]).map(one => one.meaning)).toEqual([expect.stringMatching(meaning)]),
)
