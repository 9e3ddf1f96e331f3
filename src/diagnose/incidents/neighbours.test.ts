import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { diagnosed, musterJournal } from '../testing/diagnosed.ts'

// Events that follow each other closely are connected only if they belong together.

const firstLines = async (logs, present) => reportDiagnosis(await diagnosed(logs, present), false).split('\n\n')[0]
const loss = '01:00 n1 n2 (node 2) has left\n01:00 n1 decided to fence n2: it left the cluster uncleanly\n'
const recovered = `${loss}01:01 n1 n2 is fenced\n01:02 n1 start of db done\n`
const waits = node =>
  `01:06 ${node} process start 2 on x\n01:06 ${node} not quorate: 1 of 2 votes; wait_for_all waits for x`
const crash = time => `${time} n1 db does not run any more\n`

test.each([
  [
    'a survivor that restarts without quorum comes first',
    recovered + waits('n1'),
    /^What: .*n1 started, and had no quorum/,
  ],
  ['the restart of the victim does not', recovered + waits('n2'), /^What: .*n2 was fenced/],
  [
    'a return before the fencing is told',
    `${loss}01:03 n1 n2 (node 2) has joined\n01:05 n1 n2 is fenced`,
    /It had joined again at 10:01:03/,
  ],
  [
    'the failure of a fence device does not explain the loss of its node',
    `00:45 n2 power start: Unable to connect/login to fencing device
     00:45 n2 start of power failed with 1 (error): Unable to connect/login to fencing device
     00:46 n1 start of power done\n${recovered}`,
    /\nWhy: +Because n1 lost contact with n2(?!.*Possible cause)/,
  ],
  [
    'the start of a fence device counts if nothing else had to move',
    `${loss}01:00 n1 decided to move fence-a from n2 to n1\n01:00 n1 start of fence-a done\n01:01 n1 n2 is fenced`,
    /Over: +Yes.* fence-a was started on n1/,
  ],
  [
    'a shutdown after the return of another node is not a joint one',
    `00:00 n1 n2 has asked to shut down\n00:05 n1 n2 (node 2) has joined\n00:08 n1 n3 has asked to shut down
     00:08 n1 decided to stop db on n3: n3 is shutting down\n00:14 n1 n3 (node 3) has joined`,
    /Before that, n3 was asked to shut down/,
  ],
  [
    'a completed restart does not explain the next decision',
    `00:00 n1 decided to restart vip on n1: resource definition change\n00:01 n1 start of vip done\n00:03 n1 decided to stop db on n1`,
    /^What: .*decided to stop db on n1\./,
  ],
  [
    'all nodes that lose quorum together are named',
    ['n1', 'n2'].map(n => `00:00 ${n} quorate: 3 of 3\n`).join('') +
      ['n1', 'n2'].map(n => `01:00 ${n} not quorate: 1 of 3\n`).join(''),
    /n2 lost quorum\. So did n1\./,
  ],
  [
    'a second failure is told',
    `${crash('00:00')}00:01 n1 start of db done\n${crash('00:25')}`,
    /failed again after its recovery, at 10:00:25/,
  ],
  [
    'a resource that on-fail keeps stopped needs a cleanup',
    `${crash('00:00')}00:00 n1 decided to stop db on n1: it failed, and on-fail says to stop`,
    /stopped it instead of restarting it.*\nDo: .*cleanup db/s,
  ],
  [
    'links that fail together point to their host',
    '00:00 n1 link 0 to node 2 is down\n00:00 n1 link 0 to node 3 is down\n00:02 n1 gathering: token lost in operational',
    /Its links to .* went down together/,
  ],
])('%s', async (_, text, expected) => {
  expect(await firstLines([musterJournal(text)])).toMatch(expected)
})

test('a log in which an agent still writes does not break off', async () => {
  const survivor = musterJournal(
    `00:54 n1 link 0 to node 2 is down\n00:55 n1 gathering: token lost in operational\n${recovered}`,
  )
  const victim = `Jan 02 10:00:40 n2 pacemaker-controld[6]:  notice: Result of start operation for web on n2: ok
Jan 02 10:00:41 n2 nginx(web)[7]: INFO: checked
Jan 02 10:00:59 n2 nginx(web)[8]: INFO: checked
Jan 02 10:01:20 n2 corosync[4]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up\n`
  expect(await firstLines([survivor, victim])).toContain('n2 was still logging at 10:00:59')
})

test.each([
  [
    'a status tells the threshold along with the failure',
    `Online: [ n1 n2 ]\n* db (ocf:heartbeat:pgsql): Started n2\nMigration Summary:\n* Node: n1:\n* db: migration-threshold=3 fail-count=3
Failed Resource Actions:\n* db_monitor_2000 on n1 'error' (1): call=4, status=complete, exec=9ms`,
    /\nOver: +In part: it may not run on that node/,
  ],
  [
    "a replaced failure in Muster's status is not quoted as an unknown message",
    `Ring 1.9: partition with quorum\nNode List:\n* Online: [ n1 ]\nFull List of Resources:\n* power (stonith:fence_x): Stopped
Failed Resource Actions (muster resource cleanup RESOURCE clears them):
* power: monitor failed on n1 at 2026-01-02T10:00:00.000Z (interval 3s, fail count 1): Unable to connect/login to fencing device
* power: start failed with 1 on n1 at 2026-01-02T10:00:01.000Z (fail count INFINITY): Unable to connect/login to fencing device`,
    /^What: +The start of power(?!.*The output has)/s,
  ],
])('%s', async (_, text, expected) => {
  expect(await firstLines([], { statuses: [{ file: 'status', text }] })).toMatch(expected)
})
