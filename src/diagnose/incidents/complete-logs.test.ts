import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { diagnosed, journal } from '../testing/diagnosed.ts'

async function report(log, status) {
  const statuses = status ? [{ file: 'status', text: status }] : []
  return reportDiagnosis(await diagnosed([journal(log)], { statuses }), false)
}

const record = (action, node = 'beta') =>
  `30:00 pengine warning: Unexpected result (error) was recorded for ${action} of db on ${node} at Jan  2 10:10:00 2026\n`
const wanted = '00:00 pengine warning: Cluster node beta will be fenced: peer is no longer part of the cluster\n'
const fencedOn =
  day => `${day} 09:00:00 alpha crmd[7]: notice: Peer beta was terminated (reboot) by alpha on behalf of crmd.7: OK
${day} 09:02:00 alpha crmd[7]: notice: Node beta state is now member\n`
const failedStart = '00:00 crmd notice: Result of start operation for web on alpha: error\n'
const ring = `00:00 corosync [TOTEM ] A new membership (1.9) was formed. Members joined: 2
00:00 corosync [QUORUM] Members[2]: 1 2
00:00 corosync [MAIN  ] Completed service synchronization, ready to provide service.\n`
const restart = '05:00 corosync [MAIN  ] Corosync Cluster Engine 3.1.7 starting up'
const noFencing = `00:00 pengine error: Resource start-up disabled since no STONITH resources have been defined
00:00 pengine notice: Calculated transition 0, saving inputs in pe-input-0.bz2\n`
const votes = (
  time,
  member = 'alpha',
) => `Date: Fri Jan  2 ${time} 2026\nQuorate: Yes\nExpected votes: 3\nTotal votes: 3
Quorum: 2\nFlags: Quorate\n1 1 ${member} (local)\n2 1 beta\n3 1 gamma`
const lostQuorum = '00:00 pmxcfs [status] notice: node lost quorum'

test.each([
  [
    'the record behind a fencing is a present failure, however old its time',
    `${record('stop')}30:00 pengine warning: Cluster node beta will be fenced: db failed there`,
    /^Why: +Because the stop of db on beta had failed(?!.*new failure)/m,
  ],
  [
    'so is the record behind a recovery',
    `${record('monitor')}30:00 pengine notice: * Recover db ( beta )`,
    /^What: +Jan 02 10:30:00 +The monitor of db on beta had failed/,
  ],
  [
    'the record of another node is not',
    `${record('monitor', 'gamma')}30:00 pengine notice: * Recover db ( beta )`,
    /^What: .*decided to recover db/,
  ],
  [
    'a fencing that the scheduler may revoke is only a lost connection',
    '00:00 pengine warning: Remote node far will be fenced: db is active there (fencing will be revoked if remote connection can be re-established elsewhere)',
    /^What: .*connection to the remote node far was lost/,
  ],
  [
    'a lasting failure outranks a fencing that ended a day before',
    fencedOn('Jan 01') + failedStart,
    /^What: .*start of web/,
  ],
  [
    'but not one that has just ended',
    fencedOn('Jan 02').replace('09:02:00', '09:59:55') + failedStart,
    /^What: .*beta was fenced/,
  ],
  [
    "a boot is found behind SUSE's thread number, with the hardware error that caused it",
    `00:00 crmd notice: Quorum acquired
     09:00 kernel [    0.000000][    T0] Linux version 6.4.0
     09:01 kernel [    3.000000][    T1] BERT: Error records from previous boot:`,
    /alpha rebooted.*\nWhy: .*recorded a hardware error/,
  ],
  [
    'a bond comes up again',
    '00:00 kernel bond0: now running without any active interface!\n00:03 kernel bond0: active interface up!',
    /^Over: +Yes/m,
  ],
  [
    'an iSCSI session recovers',
    `00:00 kernel connection1:0: detected conn error (1020)
     00:09 iscsid connection1:0 is operational after recovery (2 attempts)`,
    /^Over: +Yes/m,
  ],
  [
    'the power key during a fencing points to a race',
    `${wanted}00:01 systemd-logind Power key pressed.`,
    /possibly the other side was faster/,
  ],
  [
    'sbd misses a peer that was shut down, which is no fault',
    `00:00 pengine notice: Scheduling shutdown of node beta
     00:05 crmd notice: Node beta state is now lost
     00:06 sbd warning: inquisitor_child: cluster health check: UNHEALTHY`,
    /^What: +No fault/,
  ],
  [
    'a later decision without the error about fence devices',
    `${noFencing}00:09 pengine notice: Calculated transition 1, saving inputs in pe-input-1.bz2`,
    /^Over: +Yes, unless lines are missing/m,
  ],
  ['the decision with that error ends nothing', noFencing, /^Over: +No recognised line/m],
  [
    'the suspension of I/O is no cause of the loss of quorum',
    `00:00 kernel drbd r0 beta: PingAck did not arrive in time.
     00:00 kernel drbd r0 gamma: PingAck did not arrive in time.
     00:00 kernel drbd r0: susp-io( no -> quorum )
     00:00 kernel drbd r0/0 drbd1: quorum( yes -> no )`,
    /^Why: (?!.*Possible cause)/m,
  ],
  [
    'DRBD 9 without the word "kernel"',
    'Jan 02 10:00:00 alpha drbd r0 beta: PingAck did not arrive in time.',
    /drbd r0 on alpha lost its peer beta/,
  ],
  [
    'a start of corosync without a stop before it is told',
    ring + restart,
    /^What: .*started again on alpha, and no stop/,
  ],
  [
    'one after a stop is not',
    `${ring}04:00 corosync [MAIN  ] Corosync Cluster Engine exiting normally\n${restart}`,
    /^(?!.*no stop)/s,
  ],
  [
    'maintenance that lasts is in the first five lines',
    `${failedStart}05:00 crmd notice: Transition 2 aborted by x doing create maintenance-mode=true: Configuration change`,
    /^Also: .*maintenance-mode of the cluster was set to true/m,
  ],
  [
    'a stop is explained by the target-role of its own resource',
    `00:00 crmd notice: Transition 1 aborted by db-meta_attributes-x doing create target-role=Stopped: Configuration change
     00:04 crmd notice: Transition 2 aborted by web-meta_attributes-x doing create target-role=Stopped: Configuration change
     00:07 pengine notice: Actions: Stop web ( alpha ) due to node availability`,
    /^Why: .*target-role of web/m,
  ],
  [
    'a promotion that the scheduler took back is not told',
    `00:00 crmd notice: Result of monitor operation for db on alpha: error
     00:00 pengine notice: Actions: Promote db:1 ( Unpromoted -> Promoted beta )
     00:01 pengine notice: Actions: Promote db:0 ( Stopped -> Promoted alpha )`,
    /^What: (?!.*on beta).*monitor of db/,
  ],
])('%s', async (_, log, expected) => {
  expect(await report(log)).toMatch(expected)
})

test.each([
  ['later votes end a loss of quorum', lostQuorum, votes('11:00:00'), /^Over: +Yes, if the status is newer/m],
  ['earlier votes do not', lostQuorum, votes('09:00:00'), /^Over: +No recognised line/m],
  ['nor do those of other nodes', lostQuorum, votes('11:00:00', 'delta'), /^Over: +No recognised line/m],
  [
    "the unit's exit status explains a failed start",
    '00:00 systemd Failed to start Corosync Cluster Engine.',
    `root@alpha:~# systemctl status corosync\nLoaded: loaded (/lib/systemd/system/corosync.service; enabled)
     Active: failed (Result: exit-code)\nMain PID: 9 (code=exited, status=18)`,
    /^Why: +Status 18 means that another corosync/m,
  ],
  [
    'a failed resource outranks one link',
    '00:00 corosync [KNET  ] link: host: 2 link: 1 is down',
    'Online: [ alpha beta ]\nweb (ocf::heartbeat:nginx): FAILED alpha',
    /^What: +web has failed/,
  ],
  [
    'a resource that was disabled after its recovery has recovered',
    `${failedStart}00:05 crmd notice: Result of start operation for web on alpha: ok`,
    'Online: [ alpha beta ]\nweb (ocf::heartbeat:nginx): Stopped (disabled)',
    /^Over: +Yes/m,
  ],
])('%s', async (_, log, status, expected) => {
  expect(await report(log, status)).toMatch(expected)
})

const refused = '00:00 crmd notice: Fence operation 3 for beta failed: Agent returned error (aborting transition)\n'
const notUnfenced = '00:00 crmd error: Unfencing of beta by beta failed (Error) with exit status 1\n'

test.each([
  ['a failed unfencing is no failed fencing', refused + notUnfenced, /^What: .*Unfencing of(?!.*to be fenced)/s],
  ['but it does not hide one', wanted + refused + notUnfenced, /^What: .*beta was to be fenced, but/],
  [
    'the DC of Pacemaker 3 shows a start on another node by the monitor that follows',
    `${failedStart}00:01 pacemaker-controld notice: Asking beta to execute web_start_0 on beta
     00:03 pacemaker-controld notice: Asking beta to execute web_monitor_10000 on beta`,
    /^Over: +Yes.*web was started on beta/m,
  ],
  [
    'a device that cannot list its targets is the reason why none is found',
    `${wanted}00:01 pacemaker-fenced warning: Assuming pdu cannot fence beta because list returned error code 1
     00:01 pacemaker-fenced notice: Couldn't find anyone to fence (reboot) beta using any device`,
    /^What: .*pdu on alpha reported "list returned error code 1"/,
  ],
  [
    "the constraint of DRBD's handler ends with its removal",
    `00:00 crm-fence-peer.9.sh INFO peers are fenced, my disk is UpToDate: placed constraint 'drbd-fence-by-handler-r0'
     20:00 crm-unfence-peer.9.sh INFO Removed constraint 'drbd-fence-by-handler-r0'`,
    /^Over: +Yes, as of 10:20:00/m,
  ],
])('%s', async (_, log, expected) => {
  expect(await report(log)).toMatch(expected)
})

const leaves = (time, id, name) => `${time} attrd notice: Setting shutdown[${name}]: (unset) -> 17
${time} corosync [TOTEM ] A new membership (1.1${id}) was formed. Members left: ${id}
${time} crmd notice: Node ${name} state is now lost\n`

test.each([
  [
    "Muster's call of a fence device is not its success",
    '00:00 muster node 1: reboot of beta by power, since it left the cluster uncleanly',
    /^What: .*beta was to be fenced\./,
  ],
  [
    'a respawned daemon of another node is not the loss of that node',
    '05:00 pacemaker-attrd notice: Node beta state is now lost\n05:00 pacemaker-attrd notice: Node beta state is now member',
    /^What: .*pacemaker-attrd on beta left its process group.*^Over: +Yes/ms,
  ],
  [
    'nor is the end of its controller, while the ring stays',
    `${ring}05:00 crmd warning: Stonith/shutdown of node beta was not expected`,
    /^What: .*pacemaker-controld on beta left/,
  ],
  [
    'a link that goes down in a rolling restart is no fault',
    `${leaves('05:00', 2, 'beta')}05:02 corosync [KNET  ] link: host: 2 link: 0 is down\n${leaves('05:15', 3, 'gamma')}`,
    /^What: +No (?:definite )?fault/,
  ],
  [
    'the DC shows a promotion by the monitor that follows',
    `00:00 crmd notice: Result of promote operation for db on alpha: error
     00:01 crmd notice: Initiating promote operation db_promote_0 on beta
     00:03 crmd notice: Initiating monitor operation db_monitor_4000 on beta`,
    /^Over: +Yes.*db was promoted on beta/m,
  ],
  [
    'a deleted resource is stopped as an orphan',
    `00:00 pengine warning: Detected active orphan db running on alpha
     00:00 pengine notice: * Stop db ( alpha ) due to node availability`,
    /^Why: .*deleted or renamed/m,
  ],
])('%s', async (_, log, expected) => {
  expect(await report(log)).toMatch(expected)
})

test('harmless notes do not hide a disabled resource', async () => {
  const status =
    'Online: [ a b c ]\nweb (ocf::heartbeat:nginx): Stopped (disabled)\nPCSD Status:\na: Offline\nb: Offline\nc: Offline'
  expect(await report('', status)).toMatch(/^Note: +Disabled/m)
})

test('the winner of a race comes first, though both sides log within one second', async () => {
  const winner = journal('00:00 muster node 1: reboot of beta by power\n00:00 muster node 1: beta is fenced')
  const loser = 'Jan 02 10:00:00 beta muster[7]: node 2: reboot of alpha by power'
  expect((await diagnosed([winner, loser])).answers[0].text).toMatch(/^beta was fenced by alpha/)
})

test('a host that logs on within a minute of its reset is doubted, even if lines were omitted', async () => {
  const log = time => `00:00 sbd warning: inquisitor_child: /dev/sdb requested a reset
...
${time} lrmd warning: db_monitor_60000:44 - timed out after 60000ms`
  expect(await report(log('00:55'))).toMatch(/Unless it booted in the omitted lines, the reset did not take effect/)
  expect(await report(log('01:50'))).not.toMatch(/did not take effect/)
})

test('a start that fails again after its cleanup needs another, though the resource runs elsewhere', async () => {
  const log = `${failedStart}00:20 attrd notice: Setting fail-count-web#start_0[alpha]: INFINITY -> (unset)
    00:20 crmd notice: Result of start operation for web on alpha: error
    00:21 crmd notice: Result of start operation for web on beta: ok`
  expect(await report(log)).toMatch(/failed again after the cleanup.*^Over: +Yes.*^Do: [^\n]*--cleanup -r web/ms)
})

test('the answer on a node without quorum says where its resources run now', async () => {
  const log = `00:00 corosync [QUORUM] This node is within the non-primary component and will NOT provide any services.
    00:01 pengine notice: * Stop web ( alpha ) due to no quorum
Jan 02 10:00:03 beta crmd[7]: notice: Result of start operation for web on beta: ok`
  expect(await report(log)).toMatch(/^Over: .*quorum returned\. Meanwhile web was started on beta\./m)
})

test('a link that goes down after a node has left without a symptom does not prove a fault', async () => {
  const log = '00:00 muster node 1: beta (node 2) has left\n00:03 muster node 1: link 0 to node 2 is down'
  expect(await report(log)).toMatch(/^Why: .*it was stopped, or the network/m)
})

test.each([
  [
    '00:00 muster node 1: decided to move db from alpha to beta: it is active on alpha and beta',
    /^What: +Jan 02 10:00:00 +db may be active on 2 nodes.*^Do: [^\n]*damage/ms,
  ],
  [
    '00:00 pengine error: ocf resource db might be active on 2 nodes (waiting for an administrator)',
    /^What: .*leaves that to an administrator/,
  ],
  [
    '00:00 muster node 1: beta (node 2) has left\n00:01 muster node 1: start of db done',
    /^Over: .*unless beta is down or has stopped its resources, they run twice/m,
  ],
])('a resource that may run twice is not passed over: %s', async (log, expected) => {
  expect(await report(log)).toMatch(expected)
})

test('a status whose failure is ignored does not end that failure', async () => {
  const log = '00:00 crmd notice: Result of monitor operation for db on alpha: not running'
  const status = 'Online: [ alpha ]\ndb (ocf:heartbeat:pgsql): Started alpha (failure ignored)'
  expect(await report(log, status)).toMatch(/^Over: +No recognised line shows db running again/m)
})

test("a row of Muster's fencing history is no error of a log", async () => {
  const row = '2026-01-02T10:00:00.000Z  reboot of beta FAILED on every member, ordered by the scheduler'
  expect((await diagnosed([row])).answers).toEqual([])
})

test('a fencing that has failed is not in progress', async () => {
  const status = `Node beta: UNCLEAN (offline)\nOnline: [ alpha ]\npdu (stonith:fence_apc): Started alpha
Failed Fencing Actions:\n* reboot of beta for pacemaker-controld.64@alpha last failed at 2026-01-02 10:00:00Z`
  expect(await report('', status)).toMatch(/Its fencing was tried, and has not succeeded/)
})

test('no decision of Muster is taken for an unknown error', async () => {
  expect(await report('00:00 muster node 1: decided to re-promote db:0 on alpha: it has failed')).toBe('')
})

test('lines without a time are not said to be of the same time', async () => {
  const log = `alpha lrmd[7]: warning: an odd remark
alpha pengine[8]: warning: Processing failed op start for db on beta: unknown error (1)`
  expect(await report(log)).toMatch(/Perhaps unrelated, the logs also have "an odd remark"/)
})

test('a node that is unclean until it joins, and was never lost, is no definite fault', async () => {
  const log = '00:00 pengine warning: Node beta is unclean!\n00:27 crmd notice: Node beta state is now member'
  expect(await report(log)).toMatch(/^What: +No definite fault/)
})

test('a reload is no start, though the DC confirms it as one', async () => {
  const { timeline } = await diagnosed([
    journal(`00:00 crmd notice: Initiating reload-agent operation db_reload-agent_0 on beta
    00:01 crmd info: Transition 4 action 7 (db_start_0 on beta) confirmed: ok
    00:01 crmd notice: Initiating monitor operation db_monitor_1000 on beta
    01:00 crmd notice: Initiating start operation db_start_0 on beta
    01:01 crmd info: Transition 5 action 7 (db_start_0 on beta) confirmed: ok`),
  ])
  expect(timeline.filter(({ kind }) => kind === 'operation-done').map(({ told }) => told.line)).toEqual([5])
})

test('a daemon that loses all its peers at once has seen no crash', async () => {
  const lines = ['lost', 'member'].flatMap(state =>
    ['beta', 'gamma'].map(node => `00:00 pacemaker-attrd notice: Node ${node} state is now ${state}`),
  )
  expect(await report(lines.join('\n'))).toMatch(/^What: .*alpha lost contact with beta and gamma/)
})
