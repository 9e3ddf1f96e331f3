import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { answersTo, diagnosed, journal } from '../testing/diagnosed.ts'

// Inputs as they are posted to forums: filtered logs, and transcripts of a shell.

const first = async (text: string) => (await answersTo(journal(text)))[0]

async function withStatus(log: string, status: string) {
  const texts = [{ file: 'status', text: status }]
  return (await diagnosed(log ? [journal(log)] : [], { statuses: texts, configurations: texts })).answers
}

const isolation = `
  00:12 corosync [KNET  ] link: host: 2 link: 0 is down
  00:19 corosync [TOTEM ] A new membership (1.1a2) was formed. Members left: 2
  00:19 pmxcfs [status] notice: node lost quorum`

test('an interface that fails a minute before a reset is its cause, and one that is down during a boot is none', async () => {
  const down = '00:10 kernel ixgbe 0000:03:00.0 eno1: NIC Link is Down'
  const reset = '01:10 watchdog-mux client watchdog expired - disable watchdog updates\n-- Reboot --'
  expect(await first(`${down}${isolation}\n${reset}`)).toMatch(
    /Before that, the network interface eno1 of alpha went down/,
  )
  expect((await answersTo(journal(`00:00 sshd Bye\n-- Reboot --\n${down}`))).join()).not.toMatch(
    /eno1 of alpha went down\. /,
  )
})

test('a backup is named beside a loss of quorum', async () => {
  expect(await first(`00:00 pvescheduler INFO: Starting Backup of VM 110 (qemu)${isolation}`)).toMatch(
    /Possibly related: alpha began the backup of guest 110/,
  )
})

test('the maintenance of a node that shuts down is not blamed on an operator', async () => {
  const answer = await first(`
    00:00 pve-ha-lrm got shutdown request with shutdown policy 'migrate'
    00:10 pve-ha-crm node 'alpha': state changed from 'online' => 'maintenance'
    00:10 pve-ha-crm migrate service 'vm:100' to node 'beta' (running)`)
  expect(answer).toMatch(/because alpha was asked to shut down/)
})

test("a daemon that cannot start is not explained by its clients' errors", async () => {
  const answer = await first(`
    00:01 pmxcfs [main] crit: Unable to resolve node name 'alpha' to a non-loopback IP address
    00:01 pve-ha-lrm updating service status from manager failed: Connection refused`)
  expect(answer).toMatch(/See \/etc\/hosts/)
  expect(answer).not.toMatch(/manager_status/)
})

test('a recovery whose start fails is not over, and the start of a fence device is no recovery', async () => {
  const failed = await first(`
    00:00 pve-ha-crm recover service 'vm:100' from fenced node 'beta' to node 'alpha'
    00:08 pve-ha-lrm unable to start service vm:100`)
  expect(failed).toMatch(/No: the start of vm:100 on alpha failed/)
  const device = await first(`
    00:00 pacemaker-controld notice: Peer beta was terminated (reboot) by alpha on behalf of pacemaker-controld.1: OK
    00:01 pacemaker-controld notice: Result of start operation for rsc_st_azure on alpha: OK`)
  expect(device).toMatch(/^beta was fenced/)
  expect(device).not.toMatch(/Yes/)
})

test('a log of warnings is not expected to have the result of a fencing', async () => {
  const answer = await first(`
    00:00 pacemaker-schedulerd warning: Cluster node beta will be fenced: peer is no longer part of the cluster
    00:00 pacemaker-schedulerd warning: Calculated transition 1 (with warnings), saving inputs in /p/pe-warn-0.bz2`)
  expect(answer).toMatch(/which a filtered log may lack/)
})

test('the error of a fence agent explains the failed start of its device, whatever that is named', async () => {
  const answer = await first(`
    00:03 pacemaker-fenced warning: fence_ipmilan[88] stderr: [ 2023-08-08 ERROR: Failed: the lid is open ]
    00:03 pacemaker-fenced notice: Operation 'monitor' [88] for device 'killer' returned: -201 (Generic Pacemaker error)
    00:03 pacemaker-controld error: Result of start operation for killer on alpha: Error`)
  expect(answer).toMatch(/^The start of killer.*the lid is open/)
})

const header = 'Current DC: beta - partition with quorum\nOnline: [ alpha beta ]'

test('the failed start of an instance is not over because another instance runs', async () => {
  const [answer] = await withStatus(
    '00:01 crmd notice: Result of start operation for db on alpha: 1 (unknown error)',
    `${header}\n Master/Slave Set: ms [db]\n     Masters: [ beta ]\nFailed Resource Actions:
* db_start_0 on alpha 'unknown error' (1): call=20, status=complete, exitreason=''`,
  )
  expect(answer?.over[0]?.text).toMatch(/^No: .*an instance is still stopped/)
})

test("DRBD's constraint ranks above the missing promotion that it causes", async () => {
  const [answer] = await withStatus(
    '',
    `${header}\n Master/Slave Set: ms [disk]\n     Slaves: [ alpha beta ]
location drbd-fence-by-handler-r0-ms ms rule $role=Master -inf: #uname ne gamma`,
  )
  expect(answer?.text).toMatch(/^ms may be promoted only on gamma/)
})

const votes = (quorate: string, expected: number, total: number, needed: string) =>
  `root@alpha:~# pvecm status | grep -i -e vote -e quor\nQuorate: ${quorate}\nExpected votes: ${expected}\nTotal votes: ${total}\nQuorum: ${needed}\n`

test.each([
  `${votes('No', 3, 1, '2 Activity blocked')}${votes('Yes', 3, 3, '2')}`,
  ['idle, Fri Mar  7 15:21:00 2025', 'old timestamp - dead?, Fri Mar  7 14:49:57 2025']
    .map((lrm, i) => `quorum OK\nmaster beta (active, Fri Mar  7 15:2${1 - i}:00 2025)\nlrm alpha (${lrm})\n`)
    .join(''),
  ['Online: [ beta ]\nNode alpha: UNCLEAN (offline)', 'Online: [ alpha beta ]']
    .map(nodes => `Current DC: beta - partition with quorum\n${nodes}\n vip (ocf::heartbeat:IPaddr2): Started beta\n`)
    .join(''),
])('a fault is past if a later output no longer shows it: %#', async transcript => {
  const answers = await withStatus('', transcript)
  expect(answers.filter(({ severity }) => severity !== 'note')).toMatchObject([{ severity: 'possible', ended: true }])
})

test('expected votes that a command has lowered are reported', async () => {
  const [answer] = await withStatus('', `root@alpha:~# pvecm expected 1\n${votes('Yes', 1, 1, '1')}`)
  expect(answer?.text).toMatch(/^The expected votes were lowered to 1/)
})

test('the vote of the quorum device in a status ends its incident', async () => {
  const [answer] = await withStatus(
    "00:01 corosync-qdevice Server didn't send echo reply message on time",
    `${votes('Yes', 3, 3, '2')}0x00000001          1    A,V,NMW 10.0.0.11 (local)`,
  )
  expect(answer?.ended).toBe(true)
})

test('the lost connection to a guest node is past if that is online', async () => {
  const [answer] = await withStatus(
    '',
    `${header}\nGuestOnline: [ guest@alpha ]\n vm (ocf:heartbeat:VirtualDomain): Started alpha\nFailed Resource Actions:
* guest_monitor_30000 on alpha 'unknown error' (1): call=2, status=Error, exitreason=''`,
  )
  expect(answer?.text).toMatch(/That node is online again/)
})

test('a dead manager is explained by the properties of its unit', async () => {
  const unit = 'Id=pve-ha-lrm.service\nActiveState=inactive\nUnitFileState=disabled'
  const [answer] = await withStatus('', `${unit}\nlrm alpha (old timestamp - dead?, Fri Mar  7 14:49:57 2025)`)
  expect(answer?.text).toMatch(/pve-ha-lrm is disabled and not running/)
})

const side = (dc: string, nodes: string, time = '') =>
  `[root@${dc} ~]# crm status\n${time && `Last updated: Wed Jul  3 ${time} 2019\n`}${nodes}\n`
const apart = (time = '') =>
  side('alpha', 'Online: [ alpha ]\nOFFLINE: [ beta ]', time) +
  side('beta', 'Online: [ beta ]\nOFFLINE: [ alpha ]', time)

test('two lists of nodes behind their prompts are a split, which a later output can end', async () => {
  expect(await withStatus('', apart())).toMatchObject([{ text: expect.stringMatching(/each lead/), severity: 'fault' }])
  const joined = (time: string) => side('beta', 'Online: [ alpha beta ]', time)
  expect((await withStatus('', apart('16:00:00') + joined('17:00:00')))[0]).toMatchObject({ ended: true })
  expect((await withStatus('', apart('16:00:00') + joined('15:00:00')))[0]).toMatchObject({ ended: false })
})

test('a later status replaces an earlier one without resources, also under another DC', async () => {
  const status = (time: string, dc: string, nodes: string) =>
    `Last updated: Mon Mar  5 ${time} 2012\nCurrent DC: ${dc} - partition with quorum\n${nodes}`
  const statuses = [
    { file: '1', text: status('11:38:00', 'alpha', 'Node alpha: UNCLEAN (online)\nOnline: [ beta ]') },
    { file: '2', text: status('11:40:00', 'beta', 'Online: [ beta ]\nOFFLINE: [ alpha ]') },
  ]
  expect((await diagnosed([], { statuses })).answers.filter(({ severity }) => severity === 'fault')).toEqual([])
})

test('the refusal of a command is past if it ran again with only another known message', async () => {
  const run = (output: string) => `root@alpha:~# pvecm delnode beta\n${output}\n`
  const refused = run('cluster not ready - no quorum?')
  const [answer] = await withStatus('', refused + run('Could not kill node (error = CS_ERR_NOT_EXIST)'))
  expect(answer).toMatchObject({ text: expect.stringMatching(/no quorum/), ended: true })
  expect((await withStatus('', refused + refused))[0]).toMatchObject({ ended: false })
})

test("ssh's own error explains a migration that could not connect", async () => {
  const [answer] = await withStatus(
    '',
    `Load key "/root/.ssh/id_rsa": error in libcrypto
ERROR: migration aborted (duration 00:00:00): Can't connect to destination address using public key
TASK ERROR: migration aborted`,
  )
  expect(answer?.text).toMatch(/cannot use its own private key/)
})

test('a timeout is read from the line in which the early executor lists the parameters', async () => {
  expect(
    await first(
      '00:00 lrmd WARN: operation monitor[4] on lsb::clvmd::lvm:0 for client 4, its parameters: a=[0] : pid [9] timed out',
    ),
  ).toMatch(/^The monitor of lvm on alpha timed out/)
})

test("the exit of a service is not taken for that of an address with the service's name", async () => {
  const answers = await answersTo(
    journal(`00:00 pacemaker-controld notice: Result of start operation for res_vault_vip on alpha: ok
    05:00 systemd vault.service: Main process exited, code=exited, status=1/FAILURE`),
  )
  expect(answers).toEqual([])
})

test('a status without quorum ends the wait for a fencing, and is not said to run nothing', async () => {
  const [fencing, quorum] = await withStatus(
    '00:00 crmd notice: Executing reboot fencing operation (56) on beta (timeout=60000)',
    'Current DC: alpha - partition WITHOUT quorum\nOnline: [ alpha ]\nOFFLINE: [ beta ]\n vip (ocf::heartbeat:IPaddr2): Started alpha',
  )
  expect(fencing?.over.at(-1)?.text).toMatch(/recovery no longer waits/)
  expect(quorum?.what[0]?.text).toMatch(/has no quorum, but still runs resources/)
})

const proc = (host: string, state: string) => `root@${host}:~# cat /proc/drbd\n 0: cs:${state} C r-----\n`
const alone = (host: string) => proc(host, 'StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown')
const connected = proc('beta', 'Connected ro:Primary/Secondary ds:UpToDate/UpToDate')
const overIn = async (...texts: string[]) =>
  (await diagnosed([], { statuses: texts.map((text, i) => ({ file: `${i}`, text })) })).answers[0]?.over[0]?.text

test('a fault may be over only if the healthy output is given after it', async () => {
  expect(await overIn(alone('alpha'), alone('beta'), connected)).toMatch(/^Yes, if/)
  expect(await overIn(connected, alone('alpha'), alone('beta'))).toMatch(/^No/)
  expect(await overIn(votes('Yes', 3, 2, '2'), votes('Yes', 3, 3, '2'))).toMatch(/^Yes, if/)
  expect(await overIn(votes('Yes', 3, 3, '2'), votes('Yes', 3, 2, '2'))).toMatch(/^No/)
})

test("one node's output does not end what only another node can show", async () => {
  const target = `${proc('alpha', 'SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate')}sync'ed: 5.0%\nstalled\n`
  const source = `${proc('beta', 'SyncSource ro:Primary/Secondary ds:UpToDate/Inconsistent')}sync'ed: 5.0%\n`
  expect(await overIn(target + source)).toMatch(/^No/)
  const withDevice = (total: number) => `${votes('Yes', 3, total, '2')}Flags: Quorate Qdevice\n`
  expect(await overIn(withDevice(2), withDevice(3))).toMatch(/^No/)
})

test('the attribute terminate is the reason for a fencing', async () => {
  expect(await first('00:00 pacemaker-attrd notice: Setting terminate[beta]: (unset) -> true')).toMatch(
    /^beta was to be fenced\. Because its attribute terminate was set/,
  )
})

test('the lines of dmesg -T are not joined as if they were wrapped', async () => {
  const lines = ['dlm: ab: dlm_recover_masters', 'BUG: unable to handle page fault for address: ffffdd99']
  const { answers } = await diagnosed([lines.map(one => `[Fri Aug 20 16:24:14 2021] ${one}`).join('\n')])
  expect(answers[0]?.what[0]?.told[0]?.line).toBe(2)
})

test('a member on loopback is found in the whole output of corosync-objctl', async () => {
  const output = 'totem.version=2\nruntime.totem.pg.mrp.srp.members.16777343.ip=r(0) ip(127.0.0.1)'
  const [answer] = await withStatus('', `root@alpha:~# corosync-objctl\n${output}`)
  expect(answer?.text).toMatch(/^corosync is bound to the loopback address/)
})

test('a status with quorum may end its loss, and a wait for a fencing', async () => {
  const lost =
    '00:00 corosync [QUORUM] This node is within the non-primary component and will NOT provide any services.'
  expect((await withStatus(lost, header))[0]?.over[0]?.text).toMatch(/^Yes, if .* shows alpha online/)
  const wanted = '00:00 pacemaker-controld notice: Requesting fencing (reboot) of node beta'
  expect((await withStatus(wanted, header))[0]?.over.at(-1)?.text).toMatch(/recovery no longer waits/)
})

test('the status of a third node does not end a split brain between two others', async () => {
  const peer = (name: string) => `  ${name} role:Secondary\n    peer-disk:UpToDate\n`
  const endedBy = async (host: string, ...peers: string[]) => {
    const status = `root@${host}:~# drbdadm status\nr0 role:Secondary\n  disk:UpToDate\n${peers.map(peer).join('')}`
    const log = '00:00 kernel drbd r0/0 drbd0: Split-Brain detected but unresolved, dropping connection!'
    return (await withStatus(log, status))[0]?.ended
  }
  expect([await endedBy('gamma', 'alpha', 'beta'), await endedBy('alpha', 'beta', 'gamma')]).toEqual([false, true])
})

test('a fencing without a device is still known to be requested by hand', async () => {
  expect(
    await first(
      '00:00 stonith-ng error: Operation reboot of beta by <no-one> for stonith_admin.27@alpha.f8: No such device',
    ),
  ).toMatch(/stonith_admin asked for it/)
})

test('a stopped instance is reported without a list of the nodes', async () => {
  const [answer] = await withStatus('', ' Master/Slave Set: ms [db]\n     Masters: [ alpha ]\n     Stopped: [ beta ]')
  expect(answer?.text).toMatch(/^ms is stopped on beta, which may be offline/)
})

test('a resource that is named like a fence device gets the usual causes of one', async () => {
  const answer = await first('00:00 pacemaker-controld error: Result of start operation for stonith-a on alpha: Error')
  expect(answer).toMatch(/device/)
  expect(answer).not.toMatch(/the service refuses/)
})

test('the problem of a status without a time may be over if the logs end with its recovery', async () => {
  const status = 'r0 role:Primary\n  disk:UpToDate quorum:no\n  beta connection:Connecting'
  const lost = '00:00 kernel drbd r0/0 drbd0: quorum( yes -> no )'
  const report = async (log: string) =>
    reportDiagnosis(await diagnosed([journal(log)], { statuses: [{ file: 'status', text: status }] }), false)
  const doubt = /^Also: .*lacks DRBD's own quorum.*That may be over/m
  expect(await report(`${lost}\n01:00 kernel drbd r0/0 drbd0: quorum( no -> yes )`)).toMatch(doubt)
  expect(await report(lost)).not.toMatch(doubt)
})

test('the node for which an early fencer acts is not taken for a client', async () => {
  expect(
    await first('00:00 stonith-ng error: Operation reboot of beta by <no-one> for alpha[5f2c]: No such device'),
  ).not.toMatch(/asked for it/)
})
