import { expect, test } from 'vitest'
import { answersTo, diagnosed, journal } from '../testing/diagnosed.ts'

const result = (time: string, action: string, resource: string, outcome: string, node = 'alpha') =>
  `${time} pacemaker-controld notice: Result of ${action} operation for ${resource} on ${node}: ${outcome}`
const plan = (time: string, action: string) => `${time} pacemaker-schedulerd notice: Actions: ${action}`
const crash = '05:00 systemd shop.service: Main process exited, code=killed, status=11/SEGV'
const first = async (...lines: string[]) => (await answersTo(journal(lines.join('\n'))))[0]

async function withStatus(lines: string[], ...resources: string[]): Promise<string | undefined> {
  const text = ['Current DC: alpha - partition with quorum', 'Online: [ alpha beta ]', ...resources].join('\n')
  return (await diagnosed([journal(lines.join('\n'))], { statuses: [{ file: 'status', text }] })).answers[0]?.text
}

test("a failed start is explained by its unit's messages, and not by an earlier error of another program", async () => {
  const answer = await first(
    '00:00 apachectl Could not determine the name of the server',
    '00:10 nginx bind() to 0.0.0.0:80 failed (98: Address already in use)',
    '00:11 systemd nginx.service: Control process exited, code=exited, status=1/FAILURE',
    '00:11 systemd Failed to start nginx.service - Cluster Controlled nginx.',
    result('00:11', 'start', 'web', 'Error occurred (failed)'),
  )
  expect(answer).toMatch(/The log of its unit nginx has "bind\(\) to 0.0.0.0:80 failed/)
  expect(answer).not.toMatch(/apachectl|Failed to start nginx/)
})

test('a failed monitor is explained by the crash of its own unit only', async () => {
  const failed = (resource: string) => result('05:03', 'monitor', resource, 'Not running (failed)')
  expect(await first(crash, failed('p_shop'))).toMatch(/its unit shop has .*SEGV.* the process has crashed/)
  expect(await first(crash, failed('workshop'))).not.toMatch(/its unit/)
})

test('the crash of a resource in maintenance is an incident that its status does not end', async () => {
  const lines = [result('00:00', 'start', 'shop', 'OK'), crash]
  const answer = await withStatus(lines, '  * shop (systemd:shop): Started alpha (maintenance)')
  expect(answer).toMatch(/^The unit of shop on alpha reported an error.*SEGV/)
  expect(answer).not.toMatch(/status shows/)
})

test('a unit that exits with an error during its stop is no incident', async () => {
  const exit = '05:00 systemd shop.service: Main process exited, code=exited, status=143/FAILURE'
  expect(
    await first(result('00:00', 'start', 'shop', 'OK'), exit, result('05:02', 'stop', 'shop', 'OK')),
  ).toBeUndefined()
})

test('the output that the controller repeats explains a failure, and is no incident without one', async () => {
  const output = (action: string) =>
    `00:20 pacemaker-controld notice: fs_${action}_0@alpha output [ umount: /srv: target is busy. ]`
  expect(await first(result('00:20', 'stop', 'fs', 'Timed out after 20s'), output('stop'))).toMatch(/target is busy/)
  expect(await first(output('monitor'))).toBeUndefined()
})

test("the CIB's record gives the reason of a failure on another node, and its other changes are not quoted", async () => {
  const answer = await first(
    `00:00 pacemaker-based info: + /cib/status/lrm_rsc_op[@id='vip_last_0']: @exit-reason=[findif] failed`,
    '00:00 pacemaker-based info: ++ /cib/status/lrm_resource: <lrm_rsc_op id="vip_last_failure_0" operation_key="vip_start_0" exit-reason="[findif] failed" on_node="beta"/>',
    result('00:00', 'start', 'vip', 'error', 'beta'),
  )
  expect(answer).toMatch(/The agent said "\[findif\] failed"\./)
  expect(answer).not.toMatch(/\/cib\//)
})

test('the move of a fence device does not end the outage of a service that was stopped with it', async () => {
  const lines = [
    plan('00:00', 'Move fence-pdu ( alpha -> beta )'),
    plan('00:00', 'Stop vip ( alpha ) due to node availability'),
    result('00:01', 'start', 'fence-pdu', 'OK', 'beta'),
  ]
  expect(await first(...lines)).toMatch(/^The cluster decided to stop vip (?!.*Yes)/)
})

test('a move is not over while the status shows a resource as stopped that was stopped with it', async () => {
  const lines = [
    plan('00:00', 'Move vip ( alpha -> beta )'),
    plan('00:00', 'Stop web ( alpha ) due to node availability'),
    result('00:01', 'start', 'vip', 'OK', 'beta'),
  ]
  const text = 'Current DC: beta - partition with quorum\n  * web (ocf:heartbeat:apache): Stopped'
  const { answers } = await diagnosed([journal(lines.join('\n'))], { statuses: [{ file: 'status', text }] })
  expect(answers[0]?.over.map(one => one.text)).toEqual([
    'In part: vip was started on beta.',
    'But the status shows web as stopped.',
  ])
})

test.each([
  [
    'pacemaker-controld notice: Populating nodes and starting an election after cib_diff_notify event triggered by cibadmin',
    /the configuration was changed/,
  ],
  [
    'pacemaker-based info: ++ <nvpair id="num-1-instance_attributes-standby" name="standby" value="on"/>',
    /standby of node 1 was set to on/,
  ],
  [
    'sudo admin : PWD=/ ; USER=root ; COMMAND=/usr/sbin/pcs node standby alpha password=secret',
    /admin ran "pcs node standby alpha" on alpha\./,
  ],
])('a move is explained by "%s"', async (line, reason) => {
  expect(await first(`00:00 ${line}`, plan('00:02', 'Move vip ( alpha -> beta )'))).toMatch(reason)
})

test('a start without quorum is a fault also after a requested shutdown, and names the packets that were refused', async () => {
  const answer = await first(
    "00:00 pacemakerd notice: Caught 'Terminated' signal",
    '00:05 corosync [MAIN  ] Corosync Cluster Engine 3.1.9 starting up',
    '00:06 corosync [KNET  ] opensslcrypto: Unable to decrypt: bad block',
    '00:07 pacemaker-controld warning: Quorum lost',
  )
  expect(answer).toMatch(/^alpha started, and had no quorum.*cannot decrypt/)
})

test('both sides of a split may have been fenced if the winner starts again too', async () => {
  const race = journal(`00:00 pacemaker-controld notice: Requesting fencing (reboot) targeting node beta
    00:02 pacemaker-controld notice: Peer beta was terminated (reboot) by alpha on behalf of pacemaker-controld.1: OK`)
  const rival = journal('00:00 pacemaker-controld notice: Requesting fencing (reboot) targeting node alpha')
  const restart = journal('02:00 corosync [MAIN  ] Corosync Cluster Engine 3.1.9 starting up')
  const ofBeta = rival.replace(' alpha ', ' beta ')
  expect((await answersTo(`${race}\n${restart}`, ofBeta))[0]).toMatch(/possibly both were fenced/)
  expect((await answersTo(race, ofBeta))[0]).not.toMatch(/possibly both were fenced/)
})

test('a node whose controller has died is not reported as lost', async () => {
  const died = journal('00:00 pacemakerd warning: pacemaker-controld[5] terminated with signal 9 (Killed)')
  const seen = journal('00:00 pacemaker-controld notice: Our peer on the DC (alpha) is dead').replace('alpha', 'beta')
  expect(await answersTo(died, seen)).toEqual([expect.stringMatching(/^pacemaker-controld on alpha terminated/)])
})

test('the recovery of a resource that was active twice is not blamed on an earlier shutdown', async () => {
  const lines = [
    "00:00 pacemakerd notice: Caught 'Terminated' signal",
    '00:05 pacemaker-schedulerd error: systemd resource shop might be active on 2 nodes (attempting recovery)',
    plan('00:05', 'Move shop ( alpha -> beta )'),
  ]
  expect((await answersTo(journal(lines.join('\n')))).join()).not.toMatch(/because alpha was asked to shut down/)
})

test('a fenced node that only sees itself is not back', async () => {
  const fenced = '00:00 pacemaker-controld notice: Peer beta was terminated (reboot) by alpha on behalf of crmd.1: OK'
  const ofBeta = (name: string) =>
    journal(`01:00 pacemaker-controld notice: Node ${name} state is now member`).replace(' alpha ', ' beta ')
  expect((await answersTo(journal(fenced), ofBeta('beta')))[0]).toMatch(/No recognised line shows beta joining/)
  expect((await answersTo(journal(fenced), `${ofBeta('beta')}\n${ofBeta('alpha')}`))[0]).toMatch(/beta was back/)
})

test('the messages of an agent on another node do not explain a failure', async () => {
  const answer = await first(
    result('00:00', 'start', 'db', 'OK'),
    '00:10 pgsql(db) ERROR: a message of alpha',
    result('00:11', 'monitor', 'db', 'error', 'beta'),
  )
  expect(answer).not.toMatch(/The agent said/)
})

test('a move back is explained by the expiry of a failure', async () => {
  const expired = '00:00 pacemaker-schedulerd notice: Clearing failure of vip on beta because it expired'
  expect(await first(expired, plan('00:00', 'Move vip ( alpha -> beta )'))).toMatch(
    /right after .*vip on beta.*cleared/,
  )
})

test('a move is over only in part if a resource that was stopped with it has no node', async () => {
  const answer = await first(
    '00:00 pacemaker-schedulerd info: Resource web cannot run anywhere',
    plan('00:00', 'Move vip ( alpha -> beta )'),
    plan('00:00', 'Stop web ( alpha ) due to node availability'),
    result('00:01', 'start', 'vip', 'OK', 'beta'),
  )
  expect(answer).toMatch(/In part: vip was started on beta\. But the scheduler found no node on which web may run/)
})

test("the DC's view of a failed probe is not cured by a start on another node", async () => {
  const view = "Transition 1 action 6 (db_monitor_0 on beta): expected 'Not running' but got 'Not installed'"
  const answer = await first(`00:00 pacemaker-controld notice: ${view}`, result('00:01', 'start', 'db', 'OK'))
  expect(answer).toMatch(/^The probe of db on beta failed.*may be kept off beta/)
})

test('the fencing of a remote node is explained by the failed start of its connection', async () => {
  const answer = await first(
    result('00:00', 'start', 'far', 'Invalid parameter (Key was rejected by service)'),
    "00:01 pacemaker-schedulerd notice: Actions: Fence (reboot) far 'state is unknown'",
  )
  expect(answer).toMatch(/^far was to be fenced.*Because the start of far on alpha failed.*authkey differs/)
})

test('a resource that was disabled in the CIB is switched off until its target-role is removed', async () => {
  const set =
    '00:00 pacemaker-based info: ++ <nvpair id="db-meta_attributes-target-role" name="target-role" value="Stopped"/>'
  const removal = "00:30 pacemaker-based info: -- /cib/nvpair[@id='db-meta_attributes-target-role']"
  expect(await first(set)).toMatch(/^target-role of db was set to Stopped.*No recognised line shows that it was reset/)
  expect(await first(set, removal)).toMatch(/Yes, as of 10:00:30: target-role of db was removed/)
})

test('a fenced node is not back if the status that shows it has no quorum', async () => {
  const log = journal(
    '00:00 pacemaker-controld notice: Peer beta was terminated (reboot) by alpha on behalf of crmd.1: OK',
  )
  const ended = async (quorum: string) => {
    const text = `Current DC: beta - partition ${quorum} quorum\nOnline: [ beta ]`
    return (await diagnosed([log], { statuses: [{ file: 'status', text }] })).answers[0]?.ended
  }
  expect([await ended('with'), await ended('WITHOUT')]).toEqual([true, false])
})

test("the load of a host is context of its own failure, and not of another node's loss", async () => {
  const load = '00:00 pacemaker-controld notice: High CPU load detected: 9.100000'
  const { answers } = await diagnosed([journal(`${load}\n${result('00:10', 'monitor', 'db', 'Timed out after 10s')}`)])
  expect(answers[0]?.chain[0]).toMatchObject({ role: 'context', text: expect.stringContaining('high CPU load') })
  expect(await first(load, '00:10 pacemaker-controld notice: Node beta state is now lost')).not.toMatch(/CPU load/)
})
