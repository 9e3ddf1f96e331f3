import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { diagnosed, journal, musterJournal } from '../testing/diagnosed.ts'

// An incident is over when its services are back, and neither earlier nor later.

async function firstLines(logs, status) {
  const statuses = status ? [{ file: 'status', text: status }] : []
  return reportDiagnosis(await diagnosed(logs, { statuses }), false).split('\n\n')[0]
}

const fenced = `01:00 n1 n2 (node 2) has left\n01:00 n1 decided to fence n2: peer is no longer part of the cluster
  01:00 n1 decided to move db from n2 to n1: n2 is lost\n01:01 n1 n2 is fenced\n`
const tokenLost = '00:10 n2 gathering: token lost in operational\n00:12 n2 formed ring 1.12 with 1 2 3\n'
const primaryFailed = `00:00 n2 db does not run any more\n00:00 n2 decided to recover db:1 on n2: it has failed
  00:01 n2 demote of db failed with 7 (not running)\n00:01 n2 decided to promote db:0 on n1\n00:03 n2 start of db done\n00:09 n2 decided to promote db:1 on n2\n`

test.each([
  [
    'a move does not end a decision that leaves another resource without a node',
    [
      `00:00 n2 decided to move power from n2 to n3: n2 is in standby\n00:00 n2 decided to stop vip on n2: n2 is in standby
       00:00 n2 no other node can run vip: n3 is banned\n00:01 n2 stop of vip done`,
      '00:01 n3 start of power done',
    ],
    /decided to stop vip.*\n.*\nOver: +In part:/,
  ],
  [
    'a failover is not over while a dependent resource is stopped',
    [
      `${fenced}01:01 n1 decided to restart web on n1: required db start\n01:02 n1 stop of web done\n01:03 n1 start of db done`,
    ],
    /Over: +In part: db was started on n1\. The cluster chose n1 for web, and no /,
  ],
  ['a ring with the same members ends a loss of the token', [tokenLost], /no node left.*\n.*\nOver: +Yes/],
  [
    'a quick restart explains it',
    [tokenLost, '00:00 n1 n2 (node 2) has joined\n00:11 n1 started for the 2nd time, on 192.0.2.1:5405'],
    /Why: +Most likely because Muster started again on n1/,
  ],
  [
    'it is no symptom of a later loss',
    [
      `${tokenLost}00:30 n2 link 0 to node 3 is down\n00:34 n2 formed ring 1.16 with 1 2\n00:34 n2 n3 (node 3) has left`,
    ],
    /Do: +Read the log of n3 around 10:00:30/,
  ],
  [
    'a node that boots alone is not back',
    [
      `${fenced}01:40 n1 n2 (node 2) has joined`,
      '01:20 n2 started for the 2nd time, on 192.0.2.2:5405\n01:20 n2 n2 (node 2) has joined\n01:40 n2 n1 (node 1) has joined',
    ],
    /n2 was back at 10:01:40/,
  ],
  [
    'the restart of a primary is over only with its promotion, and the last decision counts',
    [primaryFailed],
    /^What: [^\n]*"not running"\. \(.*\n.*\nOver: +In part: db was started on n2\. No recognised line shows db promoted/,
  ],
  ['then it is', [`${primaryFailed}00:10 n2 promote of db done`], /Over: +Yes/],
  [
    'a lasting loss of quorum leads an earlier fencing',
    [
      `00:00 n1 quorate: 3 of 3 votes, quorum 2\n${fenced}01:30 n1 n3 (node 3) has left\n01:30 n1 not quorate: 1 of 3 votes, quorum 2`,
    ],
    /^What: .*n1 lost quorum/,
  ],
  [
    'a stop names the disabled resource on another node that it follows',
    [
      `00:00 n1 decided to stop vip on n3: required db start\n00:00 n1 decided to stop web on n3: required vip stop
       00:00 n1 decided to stop db on n2: its target-role is Stopped`,
    ],
    /Why: .*Its reason for db: its target-role is Stopped/,
  ],
])('%s', async (_, logs, expected) => {
  expect(await firstLines(logs.map(musterJournal))).toMatch(expected)
})

const statusOf = (nodes, rest) =>
  `Ring 1.9: partition with quorum\nNode List:\n${nodes}\nFull List of Resources:\n${rest}`
const failed =
  'Failed Resource Actions (muster resource cleanup RESOURCE clears them):\n* db: monitor failed with 9 on n2 at 2026-01-02T10:00:01.000Z (interval 2s, fail count 1)'

test('a status with the resources on the fenced node does not show its return', async () => {
  const status = statusOf('* Online: [ n1 n2 ]', '* db (ocf:heartbeat:pgsql): Started n2')
  expect(await firstLines([musterJournal(fenced)], status)).toMatch(
    /Over: .*shows db on n2: it is older than the recovery/,
  )
})

test('a status does not show that a resource in maintenance runs', async () => {
  const status = statusOf('* Maintenance: [ n2 ]', `* db (ocf:heartbeat:pgsql): Started n2 (maintenance)\n${failed}`)
  expect(await firstLines([], status)).toMatch(
    /"promoted \(failed\)".*\n.*nothing monitors it.*\nOver: +The status cannot tell/,
  )
})

test("a ban in Muster's status gets a note, unless its time has passed", async () => {
  const status = end =>
    statusOf(
      '* Online: [ n1 n2 ]',
      `* db (ocf:heartbeat:pgsql): Started n1\nMoves and Bans (muster resource clear RESOURCE removes them):\n* db may not run on n2${end} (cli-ban-db-on-n2)`,
    )
  expect(await firstLines([], status(''))).toMatch(/db may not run on n2.*\nDo: .*muster resource clear db/)
  expect(await firstLines([], status(' until 2026-01-02 10:00:00Z, which has passed'))).not.toContain('may not run')
})

test.each([
  [`++ <nvpair id="nodes-3-maintenance" name="maintenance" value="on"/>`, /maintenance of node 3 was set to on/],
  [
    `++ /cib/configuration/crm_config:  <nvpair id="cib-bootstrap-options-maintenance-mode" name="maintenance-mode" value="true"/>`,
    /maintenance-mode of the cluster was set to true/,
  ],
])('a change of the CIB shows maintenance: %s', async (change, expected) => {
  expect(await firstLines([journal(`00:00 pacemaker-based info: ${change}`)])).toMatch(expected)
})

test('a ban that the scheduler repeats during its cleanup is over', async () => {
  const ban =
    'pacemaker-schedulerd warning: web cannot run on alpha due to reaching migration threshold (clean up resource to allow again)'
  const log = journal(
    `00:00 ${ban}\n00:20 pacemaker-attrd notice: Setting fail-count-web#monitor_5000[alpha]: 2 -> (unset)\n00:21 ${ban}`,
  )
  expect(await firstLines([log])).toContain('crm_resource --cleanup')
  const quick = log.replace(':20 ', ':20.511 ').replace(':21 ', ':20.527 ')
  expect(await firstLines([quick])).not.toContain('crm_resource --cleanup')
})

test('a last line without a fraction still ends the log of a lost node', async () => {
  const own = `Jan 02 10:00:00.035 beta pacemaker-controld[7]: notice: Result of start operation for web on beta: ok
Jan 02 10:00:00 beta nginx(web)[7]: INFO: running`
  expect(await firstLines([journal('00:09 pacemaker-controld notice: Node beta state is now lost'), own])).toContain(
    'breaks off',
  )
})

test('a second corosync that is refused is no restart', async () => {
  const log = journal(`00:00 corosync [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
    00:00 corosync [MAIN  ] Another Corosync instance is already running.
    00:00 corosync [MAIN  ] Corosync Cluster Engine exiting with status 18 at main.c:1590.`)
  expect((await diagnosed([log])).timeline.map(({ kind }) => kind)).toEqual(['error'])
})

test('the copies of a message are quoted once', async () => {
  const bind = 'bind() to "*:80" failed with error 98'
  const log = journal(
    `00:00 nginx(web) ERROR: ${bind} ${bind} ${bind}\n00:00 nginx(web) ERROR: ${bind.replaceAll('"', '&quot;')}`,
  )
  expect(await firstLines([log])).toContain(`said "${bind}".`)
})

const restarted = `00:00 n1 fs does not run any more\n00:01 n1 stop of web done\n00:02 n1 stop of fs done\n00:03 n1 start of fs done\n`
const demoted = `00:00 n1 db does not run any more\n00:01 n1 demote of db done\n00:02 n1 stop of db done\n00:03 n1 start of db done\n`

test.each([
  ['a restart is not over while what depends on it is stopped', restarted, /Over: +In part: .*shows web running again/],
  [
    'it is over with the last start',
    `${restarted}00:25 n1 start of web done`,
    /Over: +Yes, as of 10:00:25: fs .*then web/,
  ],
  [
    'a resource that was disabled meanwhile is not awaited',
    restarted.replace('\n', '\n00:00 n1 decided to stop web on n1: its target-role is Stopped\n'),
    /Over: +Yes, as of 10:00:03/,
  ],
  ['a demoted primary is awaited without any decision', demoted, /Over: +In part: .*shows db promoted again/],
  ['its promotion is the end', `${demoted}00:20 n1 promote of db done`, /Over: +Yes, as of 10:00:20/],
  [
    'a failure long after the cure of another has no common cause',
    `${restarted}00:04 n1 start of web done\n00:40 n1 db does not run any more`,
    /^What: [^\n]*monitor of db on n1 failed with "not running"\. \(/,
  ],
  [
    'a failure at the end of a maintenance may be older',
    `00:00 n1 maintenance of n1 is now on\n00:30 n1 maintenance of n1 is now off\n00:30 n1 db does not run any more`,
    /may have failed at any time since 10:00:00/,
  ],
  [
    'maintenance-mode holds up a failover',
    '00:00 n1 maintenance-mode is now on\n00:30 n1 n2 (node 2) has left',
    /Over: .*neither fences the node/,
  ],
  [
    'the starts after a standby are awaited, and replace the verdict that there is no node',
    `00:00 n2 standby of n3 is now on\n00:00 n2 decided to stop fs on n3: n3 is in standby\n00:00 n2 decided to stop db on n3: n3 is in standby
     00:20 n2 decided to start fs on n2\n00:20 n2 decided to start db on n2\n00:21 n2 start of fs done`,
    /Over: +In part: fs .*chose n2 for db, and no .*\nDo: +Nothing/,
  ],
  [
    'the return of a node that could not be fenced lets its resources start',
    `${fenced.replace('n2 is fenced', 'power could not fence n2: no answer')}01:30 n1 n2 (node 2) has joined\n01:32 n1 start of db done`,
    /It joined again at 10:01:30\. Then db was started on n1/,
  ],
  [
    'a loss of quorum names what ran on the lost node',
    `00:00 n1 quorate: 2 of 3 votes, quorum 2\n00:01 n2 start of db done\n01:30 n1 n2 (node 2) has left\n01:30 n1 not quorate: 1 of 3 votes, quorum 2`,
    /Over: .*a recovery of db, which ran on n2/,
  ],
  [
    'a daemon that may have crashed leads an orderly move',
    `00:00 n1 n2 (node 2) has joined\n00:10 n1 decided to move db from n2 to n1: n2 is in standby\n00:11 n1 start of db done
     00:30 n1 started for the 2nd time, on 192.0.2.1:5405`,
    /^What: .*Muster started again on n1/,
  ],
  [
    'a failover names the promotion that it waits for',
    `${fenced.replace('move db from n2 to n1: n2 is lost', 'promote db:0 on n1')}`,
    /Over: +The cluster chose n1 for db, and no recognised line shows the promotion there/,
  ],
  [
    'a failure that lasts leads a fencing whose recovery is in another log',
    `${fenced.replace('to n1', 'to n3')}01:30 n1 web does not run any more`,
    /^What: .*monitor of web on n1 failed/,
  ],
  [
    'the next start of a stopped instance ends the decision',
    '00:00 n1 decided to stop pg:1 on n1: n1 is in standby\n00:01 n1 stop of pg done\n00:30 n1 start of pg done',
    /Over: +Yes, as of 10:00:30: pg was started on n1/,
  ],
  [
    'a start that only a probe shows is dated by that probe',
    `${fenced}01:00 n1 decided to move web from n2 to n1: n2 is lost\n01:02 n1 start of db done\n01:14 n1 web runs here`,
    /Over: +Yes, as of 10:01:14: db was started on n1\. Then .*web/,
  ],
  [
    'a loss of quorum says what follows if the node itself had nothing to stop',
    '00:00 n1 quorate: 2 of 3 votes, quorum 2\n00:01 n1 stop of db done\n01:30 n1 n2 (node 2) has left\n01:30 n1 not quorate: 1 of 3 votes, quorum 2',
    /lost quorum\. Without quorum a node by default runs no resources/,
  ],
])('%s', async (_, log, expected) => {
  expect(await firstLines([musterJournal(log)])).toMatch(expected)
})

test.each([
  ['Nothing is started or stopped: maintenance-mode is on', 'fences no node while maintenance-mode is on'],
  ['Everything is stopped: stop-all-resources is on', 'its fencing is probably failing'],
])('the status of an unclean node with "%s"', async (note, expected) => {
  const status = statusOf(
    '* Online: [ n1 ]\n* UNCLEAN (to be fenced): [ n2 ]',
    `* pdu (stonith:fence_apc): Started n1\n${note}`,
  )
  expect(await firstLines([], status)).toContain(expected)
})

test('a failed start still bars its node while the resource is in maintenance on another', async () => {
  const failure = failed.replace('monitor failed with 9', 'start failed with 1').replace('interval 2s, ', '')
  const status = statusOf('* Online: [ n1 n2 ]', `* db (ocf:heartbeat:pgsql): Started n1 (maintenance)\n${failure}`)
  expect(await firstLines([], status)).toMatch(/Why: .*keeps it off n2 until a cleanup\..*nothing monitors it/)
})

test.each([
  ['fails to start', '00:05 n1 start of web failed with 1 (error)', /^What: .*start of web on n1 failed/],
  [
    'returns after a restart of the daemon',
    '00:20 n1 started for the 2nd time, on 192.0.2.1:5405\n00:30 n1 start of web done',
    /Over: +Yes, as of 10:00:30/,
  ],
])('a dependent resource that %s', async (_, rest, expected) => {
  expect(await firstLines([musterJournal(restarted + rest)])).toMatch(expected)
})

const healthy = '00:00 pacemaker-controld notice: Result of start operation for db on alpha: ok\n'
const transition = n => `pacemaker-schedulerd notice: Calculated transition ${n}, saving inputs in /pe-input-${n}.bz2`

test.each([
  "00:20 pacemaker-controld warning: Couldn't complete CIB registration 1 times... pause and retry",
  '00:20 pacemaker-execd info: db_notify_0[403] error output [ Schema validation of configuration is disabled ]',
  `00:20 pacemaker-schedulerd notice: Actions: Restart db ( alpha ) due to required pg-clone promoted\n00:20 ${transition(1)}\n00:21 ${transition(2)}`,
])('a healthy cluster logs this too: %s', async lines => {
  expect(await firstLines([journal(healthy + lines)])).toMatch(/^What: +Muster recognises nothing wrong/)
})

test('a notification is no start', async () => {
  const log = journal('00:00 pacemaker-controld notice: Initiating notify operation pg_pre_notify_start_0 on beta')
  expect((await diagnosed([log + journal(healthy)])).timeline.map(({ resource }) => resource)).not.toContain(
    'pg_pre_notify',
  )
})

const stoppedByMonitor = name =>
  `${failed.split('\n')[0]}\n* ${name}: monitor found it stopped on n2 at 2026-01-02T10:00:01.000Z (interval 2s, fail count 1)`

test('the other instances of a clone do not end the failure of one', async () => {
  const status = statusOf(
    '* Online: [ n1 n2 ]',
    '* Clone Set: db-clone:\n  * db (ocf:heartbeat:pgsql): Started n1 (start on n2)',
  )
  expect(await firstLines([musterJournal('00:00 n2 db does not run any more')], status)).toMatch(/Over: +No /)
})

test.each([
  [
    `* db (ocf:heartbeat:pgsql): Stopped (start on n1)\n* web (ocf:heartbeat:nginx): Stopped\n${stoppedByMonitor('web')}`,
    /^What: +Possibly wrong.*may be waiting for db/s,
  ],
  [
    '* db (ocf:heartbeat:pgsql): Started n3 (OFFLINE)\nn3 has been fenced. Its resources are recovered when the new ring has formed',
    /n3 has just been fenced/,
  ],
  [
    '* db (ocf:heartbeat:pgsql): Started n2\nn2 has rejoined while it is being fenced. The fence device may still reset it',
    /of n2 is pending/,
  ],
])('a status during a recovery: %s', async (rest, expected) => {
  expect(await firstLines([], statusOf('* Online: [ n1 n2 ]\n* OFFLINE: [ n3 ]', rest))).toMatch(expected)
})

test('a failover of hundreds of resources waits for each of them', async () => {
  const all = Array.from({ length: 300 }, (_, i) => `r${i}`)
  const moves = all.map(name => `01:00 n1 decided to move ${name} from n2 to n1: n2 is lost`)
  const starts = all.slice(1).map(name => `01:02 n1 start of ${name} done`)
  const log = [...moves, `${fenced}01:02 n1 start of db done`, ...starts].join('\n')
  expect(await firstLines([musterJournal(log)])).toMatch(/Over: +In part: 300 resources .*chose n1 for r0,/)
})
