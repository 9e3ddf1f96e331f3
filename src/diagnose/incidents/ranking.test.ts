import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { diagnosed, journal } from '../testing/diagnosed.ts'

async function report(log, status, context) {
  const statuses = status ? [{ file: 'status', text: status }] : []
  return reportDiagnosis(await diagnosed(log ? [journal(log)] : [], { statuses }), false, context)
}

const result = (time, action, resource, outcome = 'error') =>
  `${time} crmd notice: Result of ${action} operation for ${resource} on alpha: ${outcome}\n`
const recovery = time => `${time} pengine warning: Processing failed monitor of web on beta: not running
${time} pengine notice: * Recover web ( beta )
${time} crmd notice: Initiating start operation web_start_0 on beta
${time} crmd notice: Initiating monitor operation web_monitor_5000 on beta\n`
const online = 'Current DC: alpha - partition with quorum\nOnline: [ alpha beta ]\n'

test.each([
  [
    'of failures within two minutes the first leads, and the fifth line names the next',
    result('00:00', 'monitor', 'data') + result('00:20', 'monitor', 'db'),
    /^What: .*monitor of data .*db failed within the same minute.*\n(?:.*\n){3}Also: .*monitor of db/,
  ],
  ['a failed stop leads', result('00:00', 'monitor', 'data') + result('00:20', 'stop', 'db'), /^What: .*stop of db/],
  [
    'a much later failure leads',
    result('00:00', 'monitor', 'data') + result('09:00', 'monitor', 'db'),
    /^What: .*monitor of db/,
  ],
  [
    'a fault that may last leads a lesser one that has ended',
    `00:00 kernel block drbd1: Local IO failed in __req_mod. Detaching...
     00:00 kernel drbd data: conn( Connected -> BrokenPipe )
     00:01 kernel drbd data: conn( Connecting -> Connected )`,
    /^What: .*storage drbd1/,
  ],
  [
    "the agent's own lines give its type",
    `00:00 IPaddr2(vip) INFO: Adding inet address\n${result('05:00', 'monitor', 'vip', 'not running')}`,
    /\nWhy: .*NetworkManager.*\n.*\nDo: +Run `ip address`/,
  ],
  [
    "an error of the system in an agent's message is explained",
    `00:00 app(shop) ERROR: sh: 1: frob: command not found\n${result('00:00', 'start', 'shop')}`,
    /\nWhy: +The agent said "sh: 1: frob: command not found"\. [A-Z]/,
  ],
  ["the DC's recurring monitor shows a start", recovery('00:00'), /\nOver: +Yes.*web was started on beta/],
  [
    'a second recovery shows a new failure',
    recovery('00:00') + recovery('01:00') + recovery('02:00'),
    /^What: .*3 times to recover it[^\n]*it fails again\./,
  ],
  [
    'a start alone shows no result',
    recovery('00:00').replace(/.*Initiating monitor.*\n/, ''),
    /\nOver: +No recognised line/,
  ],
  [
    'a fencing after a failed monitor',
    `00:00 pengine warning: Processing failed monitor of db on beta: unknown error
     00:00 pengine warning: Cluster node beta will be fenced: db failed there`,
    /^What: .*on-fail=fence/,
  ],
  [
    'Pacemaker waits for the disk of sbd',
    `00:00 sbd warning: open_any_device: Failed to open /dev/sdx. Trying any other available devices
     01:30 systemd sbd.service: Start operation timed out. Terminating.
     01:30 systemd Dependency failed for Pacemaker High Availability Cluster Manager.`,
    /^What: .*sbd on alpha could not start.*\nWhy: .*\/dev\/sdx missing/,
  ],
  [
    'the HA manager names the node whose links were lost',
    `00:00 corosync [KNET  ] link: host: 3 link: 0 is down
     00:00 corosync [KNET  ] host: host: 3 has no active links
     00:15 pve-ha-crm node 'oak': state changed from 'online' => 'unknown'`,
    /\nWhy: +The link to oak went down/,
  ],
  [
    'a slow HA manager under memory pressure',
    '00:00 systemd-journald Under memory pressure, flushing caches.\n00:30 pve-ha-lrm loop take too long (41 seconds)',
    /^What: .*took 41 s\. After 60 s.*\nWhy: +Possibly related: alpha had a high memory pressure/,
  ],
  [
    'a shutdown that the old controller reports as complete',
    `00:00 crmd notice: Node beta[2] - state is now lost (was member)
     00:00 crmd notice: do_shutdown of beta (op 9) is complete`,
    /beta was asked to shut down/,
  ],
  [
    'a failed device before a confirmation by hand',
    `00:00 pacemaker-fenced error: Operation 'reboot' [9] targeting beta using ipmi returned 1
     09:00 pacemaker-fenced notice: Received manual confirmation that beta has been fenced`,
    /^What: .*9 min before that, the device ipmi failed(?:.*\n){3}Do: .*Run the fence agent/,
  ],
  [
    'a takeover, after which the old primary does not start',
    `00:00 crmd notice: Transition 1 action 2 (db_monitor_5000 on beta): expected 'promoted' but got 'promoted (failed)'
     ${result('00:30', 'promote', 'db', 'ok')}00:40 crmd notice: Transition 2 action 3 (db_start_0 on beta): expected 'ok' but got 'error'`,
    /\nWhy: .*promoted instance broken.*\nOver: +In part: db was promoted on alpha/,
  ],
  [
    'a migration of Proxmox VE that ends on its target',
    "00:00 pve-ha-crm migrate service 'vm:7' to node 'oak'\n00:40 pve-ha-crm service 'vm:7': state changed from 'migrate' to 'started'  (node = oak)",
    /\nOver: +Yes/,
  ],
  [
    'a migration of Proxmox VE that ends on its source',
    "00:00 pve-ha-crm migrate service 'vm:7' to node 'oak'\n00:40 pve-ha-crm service 'vm:7': state changed from 'migrate' to 'started'  (node = elm)",
    /\nOver: +The cluster chose oak/,
  ],
  [
    'a node that is removed',
    "00:00 pve-ha-crm node 'oak': state changed from 'online' => 'unknown'\n09:00 pve-ha-crm node 'oak': state changed from 'unknown' => 'gone'",
    /\nOver: +oak was removed from the cluster/,
  ],
  [
    'a warning during a probe, before a good start',
    `00:00 Filesystem(data) WARNING: Couldn't find device [/dev/sdx]. Expected /dev/??? to exist\n${result('00:01', 'start', 'data', 'ok')}`,
    /^What: .*nothing wrong/,
  ],
  [
    'disks of sbd that return',
    `00:00 sbd warning: inquisitor_child: Majority of devices lost - surviving on pacemaker
     00:40 sbd notice: inquisitor_child: Servant /dev/sdx is healthy (age: 0)`,
    /\nOver: +Yes/,
  ],
  [
    'a step of the clock is no stall',
    '00:00 chronyd System clock was stepped by 900000.1 seconds\n00:02 pve-ha-crm loop take too long (900003 seconds)',
    /^What: +Jan 02 10:00:00 +The clock of alpha was stepped by 900000 s.*\nWhy: (?!.*Possibly)/,
  ],
  [
    'the cluster servant of sbd has no disk',
    '00:00 sbd warning: inquisitor_child: Servant cluster is outdated (age: 4)',
    /\nWhy: .*Usually corosync on that node/,
  ],
  [
    "the usual causes give way to the agent's own error",
    '00:00 LVM-activate(data) ERROR: a lock is being started\n00:00 LVM-activate(data) ERROR: vg/lv: failed to activate.',
    /\nWhy: (?!.*Usually).*a lock is being started/,
  ],
  [
    'no quorum on Proxmox VE',
    '00:00 pvescheduler jobs: cfs-lock error: no quorum!',
    /^What: .*\/etc\/pve is read-only/,
  ],
])('%s', async (_, log, expected) => {
  expect(await report(log)).toMatch(expected)
})

test('a failed probe is not over because the resource runs elsewhere', async () => {
  const status = `${online}  * db (ocf:heartbeat:mysql): Started beta`
  expect(await report(result('00:00', 'probe', 'db', 'not installed'), status)).toMatch(/\nOver: +No .*kept off alpha/)
})

test("a peer's log shows the return of a node without quorum", async () => {
  const logs = [
    journal('00:00 pmxcfs [status] notice: node lost quorum'),
    "Jan 02 10:05:00 beta pve-ha-crm[7]: node 'alpha': state changed from 'unknown' => 'online'",
  ]
  expect(reportDiagnosis(await diagnosed(logs), false)).toMatch(/\nOver: .*But beta saw alpha as a member at 10:05:00/)
})

test('a cluster is not called well if a file was not read, or something is switched off', async () => {
  expect(await report('', online)).toMatch(/nothing wrong/)
  expect(await report('', online, { isPartial: true })).not.toMatch(/nothing wrong/)
  const unmanaged = await report('', `${online}  * db (ocf:heartbeat:mysql): Started beta (unmanaged)`)
  expect(unmanaged).toMatch(/^What: +No incident.*\n.*\nNote: +Not managed/)
})

test('lines that a terminal has broken within words are joined', async () => {
  const lines = journal(`00:00 pacemaker-controld notice: Initiating the first of several operations, which is routine
    00:01 app(shop) ERROR: the catalogue of the shop is unreadable since yesterday evening`)
  const broken = lines.replace(/^(.{90})(?=.)/gm, '$1\n')
  expect(reportDiagnosis(await diagnosed([broken]), false)).toContain(
    '"the catalogue of the shop is unreadable since yesterday evening"',
  )
})

test('resets of several nodes are told together', async () => {
  const logs = ['oak', 'elm'].map(
    host => `Jan 02 10:00:00 ${host} watchdog-mux[7]: client watchdog expired - disable watchdog updates`,
  )
  expect(reportDiagnosis(await diagnosed(logs), false)).toMatch(
    /^What: .*did the same then, which points to a shared cause/,
  )
})

test('a quiet journal that ends long before a loss still shows the reboot of that node', async () => {
  const logs = [
    "Jan 02 10:30:00 elm pve-ha-crm[7]: node 'oak': state changed from 'online' => 'unknown'",
    'Jan 02 10:01:00 oak cron[7]: done\n-- Reboot --\nJan 02 10:34:00 oak kernel: Linux version 6.8.12',
  ]
  expect(reportDiagnosis(await diagnosed(logs), true)).toMatch(/The log of oak breaks off before that/)
})

test('a failed start that keeps a resource off a node leads, although the resource runs', async () => {
  const status = `${online}  * db (ocf:heartbeat:mysql): Started beta\n  * db_start_0 on alpha 'error' (1): call=7`
  expect(await report('', status)).toMatch(/^What: +A past failure: The start of db on alpha.*\n.*\nOver: +In part/)
})

test.each([
  ['3月 04 10:00:00 oak kernel: Kernel panic - not syncing: test', '3月 04 10:00:00'],
  ['3월 04 10:00:00 oak kernel: Kernel panic - not syncing: test', '3월 04 10:00:00'],
  ['Mar 04 11:11:11\tBadNews: Mar 04 10:00:00 oak kernel: Kernel panic - not syncing: test', 'Mar 04 10:00:00'],
])('the time of %s', async (line, time) => {
  const [{ told, host }] = (await diagnosed([line])).timeline
  expect([host, told.time, told.at]).toEqual(['oak', time, Date.UTC(2024, 2, 4, 10)])
})

test('a manager that has been silent for months does not lead a failed task', async () => {
  const status = `quorum OK\nmaster alpha (active, Mon Jul 20 17:15:17 2026)
lrm beta (old timestamp - dead?, Fri Mar 20 17:00:00 2026)\n\nTASK ERROR: no such volume`
  expect(await report('', status)).toMatch(/^What: +A task .*\n(?:.*\n){3}Also: +The HA lrm of beta/)
})

test('a failed promotion is not past while maintenance leaves the role vacant', async () => {
  const status = `${online}Full List of Resources:\n* Clone Set: db-clone [db] (promotable, unmanaged):
    * db (ocf:heartbeat:pgsql): Unpromoted alpha (unmanaged)\n    * db (ocf:heartbeat:pgsql): Unpromoted beta (unmanaged)
Failed Resource Actions:\n* db_promote_0 on beta 'error' (1): call=9, status='complete', exitreason='no WAL'`
  expect(await report('', status)).toMatch(/^What: +Possibly wrong: .*no instance of it is shown as promoted/)
})

test('the heading of an empty stream is no error', async () => {
  expect(await report('', `${online}Standard error:\n(empty)`)).not.toContain('Standard error')
})
