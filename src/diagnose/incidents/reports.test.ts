import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { answersTo, diagnosed, journal } from '../testing/diagnosed.ts'

const report = async (log: string, ...statuses: string[]) =>
  reportDiagnosis(
    await diagnosed([log], { statuses: statuses.map((text, i) => ({ file: `status${i}`, text })) }),
    false,
  )

const started = '00:00 corosync [MAIN  ] Corosync Cluster Engine 3.1.7 starting up'

test.each([
  [
    'a link that was missing only at the start does not explain a late token',
    `${started}
     00:00 corosync [KNET  ] host: host: 2 has no active links
     00:02 corosync [KNET  ] rx: host: 2 link: 0 is up
     00:05 corosync [TOTEM ] Token has not been received in 2881 ms
     00:06 corosync [TOTEM ] A new membership (1.d) was formed. Members joined: 2`,
    /^What: +Muster recognises nothing wrong/,
    /network to it failed/,
  ],
  [
    'the wait for quorum after a start is not the cause of a fencing',
    `${started}
     00:01 pacemaker-controld warning: Quorum lost
     00:04 pacemaker-controld notice: Quorum acquired
     00:09 pacemaker-fenced notice: Requesting peer fencing (reboot) targeting alpha`,
    /^What: .*alpha was to be fenced/,
    /because alpha started/,
  ],
  [
    'a packet that stays in a growing list is stuck',
    ['5e', '5e 5f', '5e 5f 60', '5e 5f 60 61', '5e 5f 60 61 62']
      .map(list => `00:00 corosync [TOTEM ] Retransmit List: ${list}`)
      .join('\n'),
    /Packet 5e did not get through/,
    /harmless/,
  ],
  [
    'a node that hears of its own fencing is not back',
    `00:00 pacemaker-controld crit: We were allegedly just fenced by beta for beta!
     00:01 pacemaker-controld notice: Node alpha state is now member`,
    /Its Pacemaker then stops/,
    /Over: +Yes/,
  ],
  [
    "a device's success is not told as a fencing that is still awaited",
    "00:00 pacemaker-fenced notice: Operation 'reboot' [7] targeting beta using ipmi returned 0",
    /The device ipmi reported success in fencing beta/,
    /not recovered until/,
  ],
  [
    'an unfencing that passed is no fencing',
    '00:00 pacemaker-controld notice: Fence operation 4 for beta passed\n00:01 crmd notice: Quorum acquired',
    /^What: +Muster recognises nothing wrong/,
    /fenced/,
  ],
  [
    'a failed dependency is explained by the unit that failed',
    `00:00 systemd Dependency failed for Pacemaker High Availability Cluster Manager.
     00:00 sbd error: No devices were available at start-up within 120 seconds.`,
    /Why: +sbd on alpha could not start/,
    /no cause/,
  ],
  [
    'a ring that names no changes does not end a lost token',
    `00:00 corosync [TOTEM ] A processor failed, forming new configuration.
     00:12 corosync [QUORUM] Members[2]: 2 3`,
    /whether a node is missing/,
    /Over: +Yes/,
  ],
  [
    'the lack of a fence device is over when fencing is switched off',
    `00:00 pengine error: Resource start-up disabled since no STONITH resources have been defined
     00:02 crmd info: Transition 0 aborted by options-stonith-enabled doing create stonith-enabled=false: Configuration change`,
    /No definite fault.*\n.*\nOver: +Yes/,
    /Configure a fence device/,
  ],
  [
    "the lost peer of one DRBD resource does not explain another's lost quorum",
    `00:00 kernel drbd web beta: PingAck did not arrive in time.
     00:01 kernel drbd db/0 drbd1: quorum( yes -> no )`,
    /^What: .*db\/0 on alpha lost DRBD's own quorum/,
    /because drbd web/,
  ],
])('%s', async (_, log, said, unsaid) => {
  const text = await report(journal(log))
  expect(text).toMatch(said)
  expect(text).not.toMatch(unsaid)
})

test.each([
  '<28>1 2026-01-02T10:00:00Z alpha pacemaker-controld 7 - - notice: Result of start operation for db on alpha: error',
  'Jan 02 10:00:00 <alpha> pacemaker-controld[7]: notice: Result of start operation for db on alpha: error',
  'daemon.info<30>: Jan 02 10:00:00 alpha crmd: [7]: notice: Result of start operation for db on alpha: error',
  '10:00:00 pacemaker-controld[7]: notice: Result of start operation for db on alpha: error',
  '[Jan 02 10:00:00 alpha crmd\\[7\\]:  ]notice: Result of start operation for db on alpha: ]error',
  'Jan 02 10:00:00 [7] alpha crmd: error: process_lrm_event:Result of start operation for db on alpha: error',
])('the prefix is understood: %s', async line => {
  expect(await report(line)).toMatch(/^What: .*The start of db on alpha failed with "error"/)
})

test('two statuses without a DC show a split, and what runs on both sides', async () => {
  const side = (own, other) =>
    `* Online: [ ${own} ]\n* OFFLINE: [ ${other} ]  <--- why?\n* db (ocf::heartbeat:pgsql): Started ${own}\n`
  expect(await report('', side('alpha', 'beta'), side('beta', 'alpha'))).toMatch(
    /^What: +alpha and beta each lead a partition.*\nWhy: .*Both sides then run db\./,
  )
})

test('in a split, the side with quorum is named, and what the other has stopped is no problem of its own', async () => {
  const side = (own, other, quorum, state) =>
    `Current DC: ${own} (version 2.1.5) - partition ${quorum} quorum
Online: [ ${own} ]\nOFFLINE: [ ${other} ]\ndb (ocf::heartbeat:pgsql): ${state}Daemon Status:\n`
  const text = await report(
    '',
    side('alpha', 'beta', 'WITHOUT', 'Stopped'),
    side('beta', 'alpha', 'with', 'Started beta'),
  )
  expect(text).toMatch(/\nWhy: +Only that of beta has quorum\./)
  expect(text).not.toContain('Stopped')
})

test('of two statuses without a time, the one without the problem may be the later', async () => {
  const status = state => `Online: [ alpha beta ]\ndb (ocf::heartbeat:pgsql): ${state} alpha\n`
  expect(await report('', status('FAILED'), status('Started'))).toMatch(
    /^What: +Possibly wrong: db has failed.*\nWhy: .*status1 does not show that.*\nOver: +Yes, if/,
  )
  expect(await report('', status('FAILED'), status('FAILED'))).toMatch(/\nOver: +No/)
})

test('a repeated line without a time of day is not called the last', async () => {
  const text = await report(
    '[ 58.890588] sd 0:0:7:0: reservation conflict\n[ 58.890674] sd 0:0:7:0: reservation conflict',
  )
  expect(text).toMatch(/\nOver: +No time of day is logged for it\./)
})

test('the failure of a unit is not placed outside the cluster, which may control it', async () => {
  expect(await report('Jan  2 10:00:00 alpha systemd[1]: controller.service failed.')).toMatch(
    /\nNote: +Besides, systemd on alpha logged/,
  )
})

test('a problem in a status that the logs have outdated is not told as present', async () => {
  const status = `Current DC: alpha (version 2.1.5) - partition with quorum
Last updated: Fri Jan  2 09:00:00 2026
* Online: [ alpha ]
* db (ocf::heartbeat:pgsql): FAILED alpha
`
  const text = await report(
    `2026-01-02T10:00:00 alpha crmd[7]: notice: Result of start operation for db on alpha: ok
2026-01-02T10:00:09 alpha crmd[7]: notice: Result of start operation for web on alpha: error`,
    status,
  )
  expect(text.replace(/\s+/g, ' ')).toMatch(/open: db has failed on alpha\. [^(]*The logs have later changes/)
})

const dc = 'Current DC: alpha (version 2.1.5) - partition with quorum\n'

test.each([
  [
    `${dc}* Online: [ alpha ]\n* OFFLINE: [ beta ]\n* ipmi (stonith:fence_ipmilan): Stopped
* reboot of beta successful: delegate=alpha, client=pacemaker-controld.2, origin=alpha`,
    /^What: +Possibly wrong: beta was fenced by alpha.*\nWhy: .*It is still offline/,
  ],
  [
    `${dc}Online: [ alpha beta ]\n Master/Slave Set: ms [db]\n     Slaves: [ beta ]\n     Stopped: [ alpha ]
* db_demote_0 on alpha 'unknown error' (1): call=4, status=complete, exec=9ms`,
    /^What: +The demote of db on alpha failed.*, and no instance of it is promoted/,
  ],
  [
    `${dc}Online: [ alpha beta ]\n Master/Slave Set: ms [db]\n     Slaves: [ alpha beta ]
* db_demote_0 on alpha 'unknown error' (1): call=4, status=complete, exec=9ms`,
    /^What: .*No instance of ms is promoted/,
  ],
  [
    `* web_monitor_3000 on alpha 'unknown error' (1): call=4, status=complete, exec=9ms
* db_stop_0 on alpha 'unknown error' (1): call=5, status=Timed Out, exec=9000ms`,
    /^What: +Possibly wrong: The stop of db/,
  ],
])('the gravest entry of a status leads: %s', async (status, expected) => {
  expect(await report('', status)).toMatch(expected)
})

test('a name in a comment of corosync.conf is not that of a node', async () => {
  const text = 'nodelist {\n node {\n  # name: node1\n  name: beta\n  nodeid: 2\n }\n}\n'
  const log = journal('00:00 corosync [KNET  ] link: host: 2 link: 1 is down')
  const { answers } = await diagnosed([log], { configurations: [{ file: 'corosync.conf', text }] })
  expect(answers[0]?.text).toMatch(/^Link 1 from alpha to beta went down/)
})

test('the words of a line that has run into a node list are no nodes', async () => {
  const text = await report('', `${dc}Online: [ alpha ]\nOFFLINE: [ beta ]Full list of resources: Clone Set: c [web]`)
  expect(text).toContain('alpha online')
  expect(text).not.toContain('Full')
})

test.each(['no "disk. Really', 'no "disk. Really" here'])(
  'an exit reason with quotes is printed whole: %s',
  async reason => {
    const status = `* db_start_0 on alpha 'error' (1): call=4, status='complete', exitreason='${reason}', exec=9ms`
    expect((await report('', status)).split('\n')[1]).toContain(`"${reason}"`)
  },
)

test("a log that begins with a node's restart is no sign that the node was running before", async () => {
  const { answers } = await diagnosed([
    `Jan 02 10:00:02 [4] beta corosync info    [KNET  ] link: host: 1 link: 0 is down
Jan 02 10:00:03 [4] beta corosync notice  [TOTEM ] A processor failed, forming new configuration.
Jan 02 10:00:08 [4] beta corosync notice  [TOTEM ] A new membership (2.11) was formed. Members left: 1
Jan 02 10:00:08 [4] beta corosync notice  [QUORUM] Members[1]: 2`,
    `Jan 02 10:00:11 [4] alpha corosync notice  [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
Jan 02 10:00:11 [4] alpha corosync notice  [TOTEM ] A new membership (1.12) was formed. Members joined: 1
Jan 02 10:00:11 [4] alpha corosync notice  [QUORUM] Members[1]: 1`,
    `Jan 02 10:00:00 alpha crmd[7]: notice: Result of start operation for db on alpha: ok
Jan 02 10:00:12 alpha pacemakerd[7]: notice: Starting Pacemaker 2.1.5`,
  ])
  expect(answers[0]?.text).toMatch(/log of alpha breaks off/)
})

test('a node that returns in the second of its fencing is not said to hold up the recovery', async () => {
  const [answer] = await answersTo(
    journal(`00:00 crmd notice: Executing reboot fencing operation (65) on beta (timeout=60000)
      00:00 crmd notice: Node return implies stonith of beta (action 65) completed`),
  )
  expect(answer).toMatch(/It joined again at 10:00:00/)
  expect(answer).not.toMatch(/not recovered/)
})

test("an operator's request stays the cause of a fencing when the scheduler asks for one later", async () => {
  const [answer] = await answersTo(
    journal(`00:00 pacemaker-fenced notice: Client stonith_admin.5 wants to fence (reboot) beta using any device
      00:08 pacemaker-schedulerd warning: Cluster node beta will be fenced: peer is no longer part of the cluster
      00:09 pacemaker-fenced notice: Operation 'reboot' targeting beta by alpha for stonith_admin.5@alpha: OK`),
  )
  expect(answer).toMatch(/stonith_admin asked for it/)
})

test.each([
  '<29>Jan  2 10:00:00 alpha crmd[7]: notice:',
  '[2026-01-02 10:00:00] alpha crmd[7]: notice:',
  'crmd[7]: 2026/01/02_10:00:00 notice:',
])('a line with the prefix %s has its time', async prefix => {
  const { answers } = await diagnosed([`${prefix} Result of start operation for web on alpha: error`])
  expect(answers[0]?.time).toMatch(/^(?:Jan {2}2|2026-01-02) 10:00:00$/)
})

test('a fail count on one node is reported although the resource has failed on another', async () => {
  const answers = await answersTo(
    journal(`00:00 pacemaker-controld notice: Result of start operation for db on alpha: error
      30:00 pacemaker-attrd notice: Setting fail-count-db#stop_0[beta]: (unset) -> INFINITY`),
  )
  expect(answers.join()).toMatch(/stop of db on beta had failed/)
})
