import { expect, test } from 'vitest'
import { looksLikeResourceList } from '../../formats/cib/recognise.ts'
import { reportDiagnosis } from '../report/text.ts'
import { troublesIn } from '../status/status.ts'
import { answersTo, diagnosed, journal } from '../testing/diagnosed.ts'

async function report(log: string, ...outputs: string[]): Promise<string> {
  const statuses = outputs.map((text, i) => ({ file: `status${i}`, text }))
  return reportDiagnosis(await diagnosed(log ? [journal(log)] : [], { statuses }), false)
}

const heading = (time: string) =>
  `Current DC: alpha (version 2.1.5) - partition with quorum\nLast updated: Tue Jan  2 ${time} 2024\nOnline: [ alpha ]\n`

test('recovery is said to wait for a fencing, unless a later status shows the node cleanly offline', async () => {
  const log = '05:00 pengine warning: Cluster node beta will be fenced: peer is no longer part of the cluster'
  const later = await report(log, `${heading('10:09:00')}OFFLINE: [ beta ]`)
  expect(later).toMatch(/^Over: .*shows beta offline, and not unclean/m)
  expect(later).not.toMatch(/not recovered/)
  expect(await report(log, `${heading('10:01:00')}OFFLINE: [ beta ]`)).toMatch(/not recovered/)
  expect(await report(log, `${heading('10:09:00')}Node beta: UNCLEAN (offline)`)).toMatch(/^Over: .*not recovered/m)
})

test('the loss of corosync at the end of a boot is blamed on the watchdog only with a sign of HA', async () => {
  const log = `05:00 pmxcfs [status] crit: cpg_dispatch failed: 2\n-- Boot ${'ab'.repeat(16)} --\n07:00 pmxcfs [dcdb] crit: cpg_initialize failed: 2`
  expect(await report(log)).toMatch(/^What: {2}No definite fault.*rebooted.*\nWhy: .*orderly shutdown/)
  expect(await report(log)).not.toMatch(/watchdog/)
  expect(await report(`00:00 pve-ha-lrm watchdog active\n${log}`)).toMatch(/Most likely the HA watchdog reset it/)
})

test.each([
  ['alpha-my-db', '', 'my-db'],
  ['alpha.example.org-my-db', '', 'my-db'],
  ['ring-a-db', '\n00:09 crmd notice: Result of stop operation for db on ring-a: 0 (ok)', 'db'],
  ['ring-a-db', '', 'ring-a-db'],
  ['ring-db', '', 'db'],
])('no resource is invented from %s', async (name, more, resource) => {
  const { timeline } = await diagnosed([
    journal(`00:00 crmd notice: ${name}_start_0:9 [ ocf-exit-reason:no disk\\n ]${more}`),
  ])
  expect(timeline[0]).toMatchObject({ kind: 'agent-error', resource })
})

test.each([
  ['00:00 watchdog-mux exit watchdog-mux with active connections', /stayed armed when watchdog-mux exited/],
  [
    "00:00 corosync-qnetd Client 10.0.0.2:4000 doesn't sent any message during 8000ms. Disconnecting",
    /^Do: (?!.*certificate).*network/m,
  ],
  ['00:00 pengine warning: Node beta will be fenced because of resource failure(s)', /for fencing because of resource/],
  ['00:00 kernel drbd data beta: PingAck did not arrive in time.', /lost its peer beta \(/],
  ['00:00 kernel block drbd1: PingAck did not arrive in time.', /lost its peer \(/],
  [
    "00:00 pve-ha-lrm got shutdown request with shutdown policy 'failover'\n00:00 pve-ha-lrm shutdown LRM, stop all services",
    /policy failover\. .*other nodes recover them/,
  ],
  ['00:00 pve-ha-lrm reboot LRM, stop and freeze all services', /wait for its return/],
  [
    '00:00 corosync [MAIN  ] parse error in config: No interfaces defined\n00:00 corosync [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1.',
    /no ring0_addr resolves/,
  ],
  ['00:00 pgsql(db) ERROR: crashed\n00:09 apache(web) ERROR: no port', /\nAlso: .*said "crashed"/],
])('%s', async (log, expected) => {
  expect(await report(log)).toMatch(expected)
})

test('a device that gives no vote is the answer, not the missing vote', async () => {
  const status =
    'Quorate: Yes\nExpected votes: 5\nTotal votes: 4\nQuorum: 3\nFlags: Quorate Qdevice\n1 1 A,NV,NMW alpha'
  expect(await report('', status)).toMatch(/gives no vote.*\nWhy: .*qnetd.*\n.*\nDo: {4}corosync-qdevice-tool/)
})

test("a run by hand is answered with the agent's reason, before the list of resources", async () => {
  const list = ' db\t(ocf::heartbeat:mysql):\tFAILED alpha'
  const run = 'Operation start for db (ocf:heartbeat:mysql) returned 1\n > stderr: ocf-exit-reason:no socket'
  expect(looksLikeResourceList(list)).toBe(true)
  expect(looksLikeResourceList(journal(`00:00 pengine info: ${list}`))).toBe(false)
  expect(await report('', list, run)).toMatch(/Run by hand.*\nWhy: .*"no socket".*\n.*\nDo: {4}Remove/)
})

test('a fence device is doubted only if no fencing has succeeded since its failure', async () => {
  const history = (hour: string) => `${heading('12:00:00')}
* reboot of beta failed: delegate=alpha, completed='2024-01-02 10:00:00 +01:00'
* reboot of beta successful: delegate=alpha, completed='2024-01-02 ${hour}:00:00 +01:00'`
  expect(await report('', history('11'))).toMatch(/failed, but a later attempt succeeded/)
  expect(await report('', history('09'))).toMatch(/may still not work/)
})

test('equal states of DRBD in two files are both reported', () => {
  const text = ' 3: cs:StandAlone ro:Secondary/Unknown ds:UpToDate/DUnknown'
  const errors = troublesIn(['a', 'b'].map(file => ({ file, text }))).filter(({ severity }) => severity === 'error')
  expect(errors.map(({ meaning }) => meaning).join()).toMatch(/StandAlone .* the node of a and the node of b/)
})

test('a guest that is recovered from a fenced node shows the fencing, once', async () => {
  const wanted = "05:00 pve-ha-crm node 'beta': state changed from 'unknown' => 'fence'"
  const recovery = (guest: string) =>
    `06:00 pve-ha-crm recover service '${guest}' from fenced node 'beta' to node 'alpha'`
  const text = await report(`${wanted}\n${recovery('vm:7')}\n${recovery('vm:8')}`)
  expect(text).toMatch(/^What: .*beta was fenced/)
  expect(text).not.toMatch(/not recovered|more incident/)
  expect(await report(wanted)).toMatch(/not recovered/)
})

test('a fencing by hand holds up no recovery, and the error of its agent decides the advice', async () => {
  const text =
    await report(`05:00 pacemaker-fenced notice: Client stonith_admin.9 wants to fence (off) beta using any device
    05:00 fence_virsh Failed: Unable to obtain correct plug status`)
  expect(text).toMatch(/^Do: .*pcmk_host_map/m)
  expect(text).not.toMatch(/not recovered/)
})

test('the ban of a resource that failed itself is no part of the failure of another', async () => {
  const text = await report(`05:00 pengine warning: Processing failed op monitor for ip on beta: not running (7)
    05:00 pengine warning: Processing failed op monitor for db on beta: not running (7)
    05:00 pengine warning: Forcing ip away from beta after 2 failures (max=2)
    05:00 pengine notice: Recover db (Started beta)`)
  expect(text).toMatch(/^What: .*monitor of db/)
  expect(text).not.toMatch(/^What: .*threshold|cleanup -r db/m)
})

test('clients that corosync refuses count only if no synchronisation completes', async () => {
  const log = `05:00 corosync [TOTEM ] A new membership (1.5) was formed. Members joined: 1
    05:01 corosync [QB    ] Denied connection, is not ready (7-8-9)`
  expect(await report(log)).toMatch(/^What: .*refused clients as not ready/)
  const synced = '05:02 corosync [MAIN  ] Completed service synchronization, ready to provide service.'
  expect(await report(`${log}\n${synced}`)).not.toMatch(/refused/)
})

test('statistics from the future show a wrong clock, unless the step is small', async () => {
  const log = (last: number) =>
    `05:00 pmxcfs [status] notice: RRD update error /db/a: illegal attempt to update using time 1000 when last update time is ${last} (minimum one second step)`
  expect(await report(log(8200))).toMatch(/in the future.*\nWhy: .*clock was set back/)
  expect(await report(log(1000))).toBe('')
})

test('an HA manager without its watchdog is explained by the failure of watchdog-mux', async () => {
  const text = await report(`05:00 pve-ha-crm unable to open watchdog socket - Connection refused
    05:01 watchdog-mux watchdog open: Device or resource busy`)
  expect(text).toMatch(/^Why: .*something else holds it/m)
})

test("the frames of a fence agent's traceback are left out", async () => {
  const printed = ['Traceback (most recent call last):', '  File "agent", line 3, in main', 'OSError: no route']
  const text = await report(
    printed.map(one => `05:00 pacemaker-fenced warning: fence_x[4] stderr: [ ${one} ]`).join('\n'),
  )
  expect(text).toMatch(/^Why: .*OSError: no route/m)
  expect(text).not.toMatch(/line 3, in main|lesser event/)
})

test("sbd's complaint about a pair is explained", async () => {
  const log = '05:00 sbd cluster: warning: set_servant_health: Connected to corosync but requires both nodes present'
  expect(await report(log)).toMatch(/\nWhy: .*other node was missing from corosync/)
})

test.each([
  ['Quorate: Yes\nLast poll call: 2024-01-02T10:00:00 (cast vote)\nState: Connected', 'note'],
  ['Quorate: Yes\nLast poll call: 2024-01-02T10:00:00\nState: Connected', 'open'],
  ['Node ID 4:\n  Vote: No change (ACK)', 'note'],
  ['Node ID 4:\n  Vote: No change (NACK)', 'open'],
])('a quorum device is in order only if it votes: %s', (text, severity) => {
  expect(troublesIn([{ file: 'status', text }]).map(one => one.severity)).toEqual([severity])
})

test('a stopped unit of an unnamed host explains a dead manager only on condition', async () => {
  const unit = 'Loaded: loaded (/lib/pve-ha-lrm.service; enabled)\nActive: failed'
  const text = await report('', 'root@elm:~# ha-manager status\nlrm oak (old timestamp - dead?, Mon)', unit)
  expect(text).toMatch(/^Why: +If the output of systemctl is of oak, .* pve-ha-lrm is not running/m)
})

test('one packet that is retransmitted ten times within a second is no harmless note', async () => {
  const lines = (count: number) => journal('00:00 corosync [TOTEM ] Retransmit List: 545\n'.repeat(count))
  expect(await answersTo(lines(10))).toEqual([expect.stringMatching(/Packet 545 did not get through/)])
  expect(await answersTo(lines(3))).toEqual([])
})
