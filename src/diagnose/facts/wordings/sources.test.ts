import { expect, test } from 'vitest'
import { logLine } from '../../../formats/corosync-log.ts'
import { programLine } from '../../../formats/program-line.ts'
import { textOf } from '../../incidents/answer.ts'
import { diagnosed, journal } from '../../testing/diagnosed.ts'
import { describe } from '../describe.ts'
import { corosyncFactIn, factIn } from '../match.ts'

/** Lines composed after the programs' format strings, each with its kind of fact and a part of its sentence, or with `none`. */
const table = `
pacemaker-based info: ++ /cib/configuration/resources/clone[@id='c']/meta_attributes[@id='m']:  <nvpair id="m-target-role" name="target-role" value="Stopped"/> ⇒ attribute: target-role of c was set to Stopped
pacemaker-based info: +  /cib/configuration/resources/group[@id='g']/primitive[@id='p']/meta_attributes[@id='m']/nvpair[@id='m-target-role']:  @value=Started ⇒ attribute: target-role of p was set to Started
pacemaker-based info: -- /cib/configuration/resources/clone[@id='c']/meta_attributes[@id='m']/nvpair[@id='m-target-role'] ⇒ attribute: target-role of c
pacemaker-controld notice: Transition 3 aborted by deletion of nvpair[@id='n2-standby']: Configuration change ⇒ attribute: standby of a node
corosync [MAIN  ] Corosync Cluster Engine exiting with status 0 at main.c:188. ⇒ stopped
corosync [MAIN  ] Corosync Cluster Engine exiting with status -1 at cfg.c:90. ⇒ daemon-died: with status -1
corosync [CFG   ] Crypto configuration is not valid: no hash ⇒ reload-failed: "no hash"
corosync [KNET  ] heartbeat: host: 2 link: 1 is up ⇒ link-up: link 1 from alpha to node 2
corosync [KNET  ] opensslcrypto: Unable to decrypt: bad block ⇒ foreign-packets: cannot decrypt
corosync [KNET  ] rx: Packet rejected from 192.0.2.9/5405 ⇒ foreign-packets: from 192.0.2.9, which
corosync [QB    ] IPC connection not ready (7-8-9) ⇒ unsynchronised: as not ready
corosync error   [MAIN  ] Denied connection attempt from 107:112 ⇒ error
corosync-qdevice Server certificate is expired. ⇒ none
corosync-qdevice Can't initialize non blocking client connection (-5973): lookup ⇒ qnetd-unreachable: does not resolve
corosync-qdevice Incompatible tls configuration (server 2 client 0) ⇒ qnetd-unreachable: TLS settings
corosync-qdevice Server doesn't support required decision algorithm ⇒ qnetd-unreachable: algorithm
corosync-qnetd Unhandled error when reading from client. Disconnecting client (-12271): SSL peer cannot verify your certificate. ⇒ client-refused: qnetd disconnected
corosync-qnetd Client doesn't sent certificate with valid CN. Disconnecting client ⇒ client-refused: no valid certificate
corosync-qnetd TLS is required but doesn't started yet. Sending back error message ⇒ client-refused: does not use TLS
corosync-qnetd Can't open NSS DB directory (2): No such file or directory ⇒ cannot-start: certificate database

lrmd WARN: Managed web:start process 81 exited with return code 5. ⇒ operation-failed: start of web on alpha failed with code 5
lrmd WARN: web:monitor process (PID 81) timed out (try 1). ⇒ operation-timeout: monitor of web
lrmd WARN: operation start[4] on web for client 7: pid 81 timed out ⇒ operation-timeout: start of web
crmd WARN: rsc_op 5: web_start_0 on beta timed out ⇒ operation-timeout: start of web on beta
crmd error: Operation web_monitor_60000 (node=beta, call=4, status=4, cib-update=6, confirmed=false) Error ⇒ operation-failed: on beta
pengine WARN: Processing failed op web_last_failure_0 on beta: unknown error (1) ⇒ failure-counted: web has a fail count on beta
pengine notice: Hard error - web_monitor_0 failed with rc=5: Preventing web from re-starting on beta ⇒ barred: from beta
pengine ERROR: Hard error - web_start_0 failed with rc=6: Preventing web from re-starting anywhere in the cluster ⇒ barred: from all nodes
pengine info: web has failed INFINITY times on beta ⇒ failure-counted: INFINITY on beta
pengine notice: Move resource web (Started alpha -> beta) ⇒ planned: web from alpha to beta
pengine notice: Stop resource web (beta) ⇒ planned: web on beta
pengine WARN: Node beta will be fenced to recover from resource failure(s) ⇒ fence-wanted: beta
crmd info: Node beta: id=2 state=lost (new) addr=r(0) ip(192.0.2.2) ⇒ node-lost: beta
crmd info: Node beta: id=2 state=member (new) addr=r(0) ip(192.0.2.2) ⇒ node-joined: beta
crmd info: Node beta: id=2 state=member addr=r(0) ip(192.0.2.2) (new) ⇒ none
crmd info: Membership 12: quorum still lost ⇒ inquorate
crmd ERROR: Peer beta could not be terminated (reboot) by <anyone> for alpha (ref=a): Operation timed out ⇒ fence-failed: "Operation timed out"
crmd ERROR: Stonith of beta failed (-8)... aborting transition. ⇒ fence-failed: beta
attrd CRIT: Lost connection to OpenAIS service! ⇒ corosync-lost
cib info: Connection to our AIS plugin (9) failed: Library error (2) ⇒ corosync-absent
pacemakerd ERROR: Child process cib exited (pid=81, rc=2) ⇒ daemon-died: cib
corosync [pcmk  ] info: pcmk_peer_update: lost: beta 2 ⇒ node-lost: beta
corosync [pcmk  ] info: pcmk_peer_update: NEW:  .pending. 2 ⇒ none

pacemaker-controld error: Result of start operation for web on beta: Hard error ⇒ operation-failed: "Hard error"
pacemaker-controld notice: Result of stop operation for web on beta: Interrupted by signal ⇒ operation-failed: on beta
pacemaker-execd info: Resource agent web_start_0[81] timed out after 1m30s ⇒ operation-timeout: after 1m30s
pacemaker-execd info: Resource agent web_start_0[81] timed out after 2m ⇒ operation-timeout: after 2m
pacemaker-execd info: web stop (call 4, PID 81) could not be executed: Timed out (too slow) ⇒ operation-timeout: stop of web
pacemaker-execd info: web start (call 4, PID 81) exited with status 5 (no binary) (execution time 9ms) ⇒ operation-failed: code 5
pacemaker-schedulerd notice: Treating probe result 'not installed' for web on beta as 'not running' ⇒ failure-ignored: probe result "not installed"
pacemaker-schedulerd notice: Actions: Move db:0 ( alpha -> beta Promoted ) ⇒ planned: db from alpha to beta
pacemaker-fenced warning: fence_ipmilan[81] stderr: [ 2024-01-02 10:00:00,100 ERROR: Please use '-h' for usage ] ⇒ none
pacemaker-fenced notice: Operation 'reboot' targeting beta by alpha for crmd.5@alpha: Result arrived too late ⇒ none
pacemaker-fenced notice: ipmi is eligible to fence (off) beta: static-list ⇒ none
pacemaker-fenced notice: ipmi is eligible to fence (reboot) beta: static-list ⇒ fence-requested
pacemaker-fenced notice: Waiting 1m30s for beta to self-fence (reboot) for client crmd.5 ⇒ fence-awaited: 1m30s
pacemaker-fenced notice: Received manual confirmation that beta has been fenced ⇒ fenced: an operator confirmed that beta
pacemaker-fenced error: Operation 'reboot' targeting beta using ipmi could not be executed: Not installed ⇒ device-failed: ipmi failed to fence beta
pacemaker-fenced notice: Operation 'reboot' targeting beta by unknown node for crmd.5@alpha: OK (complete) ⇒ fenced: beta was fenced.
pacemaker-fenced notice: Operation 'off' targeting beta by gamma for crmd.5@alpha (merged): OK (complete) ⇒ fenced: by gamma
crmd crit: We were alegedly just fenced by beta for gamma! ⇒ fenced-alive: beta had fenced it
pacemaker-attrd crit: Lost connection to Corosync process group, shutting down ⇒ corosync-lost
pacemaker-based crit: Exiting immediately after losing connection to cluster layer ⇒ corosync-lost
pacemaker-based error: Local node was evicted from group cib ⇒ corosync-lost
pacemaker-based warning: Continuing but NOT using CIB from cib.xml (with digest cib.xml.sig): No such file or directory ⇒ none
pacemaker-controld notice: Extreme CPU load detected: 91.250000 ⇒ load: (91.2)
pacemaker-controld info: Announcing Pacemaker Remote node edge ⇒ node-joined: edge joined
pacemakerd notice: Cluster reconnect succeeded ⇒ corosync-regained: Pacemaker on alpha
pacemakerd notice: Respawning cluster-based subdaemon: pacemaker-attrd ⇒ daemon-started: pacemaker-attrd started
pacemakerd error: crmd[81] exited with status 201 (Generic Pacemaker error) ⇒ daemon-died: crmd on alpha
pacemakerd emerg: Signaling sbd(81) to panic the system: Success ⇒ panic
pacemakerd notice: Shutting down and staying down after fatal error ⇒ cluster-shutdown
pacemakerd warning: The crmd process (81) can no longer be respawned, shutting the cluster down. ⇒ cluster-shutdown
pacemakerd notice: Shutting down in response to IPC request 4 from crmadmin ⇒ node-shutdown
pacemaker-controld notice: far requested shutdown of its remote connection ⇒ node-shutdown

drbd(data) ERROR: data: Command stderr: ⇒ none
azure-events(events) CRITICAL: no metadata ⇒ agent-error: "no metadata"
Filesystem(fs) Jan 02 10:00:00 ERROR: no device ⇒ agent-error: "no device"
Filesystem(fs) Jan 02 10:00:00 WARNING: no device ⇒ agent-warning: "no device"
fence_apc Connection lost ⇒ fence-agent-error: "Connection lost"
fence_scsi Failed to verify 2 device(s) ⇒ fence-agent-error: "Failed to verify 2
fence_sbd "/dev/sdb" is not initialized ⇒ fence-agent-error: is not initialized
fence_ipmilan Ipmitool not found or not accessible ⇒ fence-agent-error: "Ipmitool not found

pvecm no quorum - unable to update files ⇒ inquorate
pmxcfs [status] notice: cpg_send_message retried 1 times ⇒ none
pmxcfs [status] notice: cpg_send_message retried 100 times ⇒ cannot-send
pmxcfs [status] notice: update cluster info (cluster name  lab, version = 4) ⇒ none
pmxcfs [status] notice: start cluster connection ⇒ none
pmxcfs [main] notice: resolved node name 'alpha' to '192.0.2.1' for default node IP address ⇒ daemon-started: pmxcfs started
watchdog-mux watchdog active - unable to restart watchdog-mux ⇒ cannot-start: watchdog-mux on alpha
watchdog-mux client (PID 81) did not stop watchdog - disable watchdog updates ⇒ self-reset: without closing
pve-ha-lrm watchdog active ⇒ watchdog-armed
pve-ha-lrm lost lock 'ha_agent_alpha_lock - cfs lock update failed - Permission denied ⇒ lock-lost
pve-ha-crm lost lock 'ha_agent_beta_lock - can't get cfs lock ⇒ none
pve-ha-lrm node need to be fenced - releasing agent_lock ⇒ fence-wanted
pve-ha-lrm unable to stop stop service vm:100 (still running) ⇒ operation-failed: stop of vm:100
pve-ha-lrm <root@pam> end task UPID:alpha:1:2:3:qmigrate:100:root@pam: migration aborted ⇒ agent-error: guest 100
pve-ha-crm node 'beta': state changed from 'maintenance' => 'unknown' ⇒ node-lost: beta
pve-ha-crm recover service 'vm:100' to previous failed and fenced node 'beta' again ⇒ planned: recover vm:100 on beta
pve-ha-crm relocation policy successful for 'vm:100' on node 'beta', failed nodes: alpha ⇒ operation-done: started on beta

sbd emerg: do_exit: Rebooting system: off ⇒ self-reset: power off alpha
sbd info: Quorum lost: Stop ALL resources ⇒ servant-late: without quorum
sbd info: Quorum lost: Ignore ⇒ none
sbd warning: Empty corosync membership ⇒ servant-late: cluster without any member
sbd error: mbox read failed during start-up in servant. ⇒ disk-unreadable: could not read
sbd error: Header on /dev/sdb changed since start-up! ⇒ disk-unreadable: /dev/sdb overwritten or replaced
sbd error: Node entry on /dev/sdb changed since start-up! ⇒ disk-unreadable: /dev/sdb overwritten or replaced
sbd error: SBD: Not enough votes to proceed. Aborting start-up. ⇒ cannot-start: are usable
sbd error: Seems as if '/dev/watchdog' isn't a valid watchdog-device: No such file or directory (2) ⇒ cannot-start: watchdog device
dlm_controld 90 fence work wait for quorum ⇒ locks-blocked: waited for quorum
dlm_controld 90 fence result 2 pid 81 result -1 term signal 9 ⇒ locks-blocked: fence node 2 had failed
dlm_controld 90 daemon node 2 stateful merge ⇒ locks-merged: without having been fenced.
dlm_controld 90 daemon node 2 kill stateful merge member ⇒ locks-merged: expelled it
dlm_controld 90 daemon node 2 kill due to stateful merge ⇒ locks-merged: expelled it
boothd-site [warning] web (Lead/3/0): handler timed out ⇒ ticket-revoked: because its handler timed out
boothd-site [warning] web (Init/3/0): ticket was granted here, but it's live at 192.0.2.2 (revoking here) ⇒ ticket-revoked: another site
boothd-site [error] web (Init/3/0): granted here, but also granted to 192.0.2.2, that's really too bad ⇒ ticket-twice: alpha and 192.0.2.2
boothd-site [info] web (Lead/3/900): all sites replied, committing to CIB ⇒ ticket-granted: to alpha
boothd-site [info] web (Fllw/3/900): ticket granted at 192.0.2.2 ⇒ ticket-granted: to 192.0.2.2

kernel drbd data: conn( WFConnection -> WFReportParams ) ⇒ peer-handshake
kernel block drbd0: peer( Unknown -> Secondary ) conn( WFReportParams -> WFBitMapS ) ⇒ peer-connected
kernel drbd data beta: peer failed to send PingAck in time ⇒ peer-disconnected: its peer beta
kernel drbd data beta: Remote failed to answer a P_BARRIER (sent at 1 jif; now=9 jif) ⇒ peer-disconnected: P_BARRIER
kernel drbd data: State change failed: No quorum (-25) ⇒ replica-unusable: quorum
kernel drbd data/0 drbd1: Can only connect to data with current UUID=4 ⇒ replica-unusable: other data
kernel drbd data/0 drbd1: The peer's device size is too small! (1 < 2 sectors); demote me first! ⇒ replica-unusable: too small
kernel drbd data/0 drbd1: Local backing device failed to meet the disk-timeout ⇒ storage-error: disk-timeout
kernel drbd data/0 drbd1: local WRITE IO error sector 8+8 on sdb ⇒ storage-error: I/O errors`

const rows = table.split('\n').flatMap(row => (row ? [row.split(' ⇒ ')] : []))

test.each(rows)('%s states %s', (written, expected = '') => {
  const text = journal(`00:00 ${written}`)
  const [ofCorosync, line] = [logLine(text), programLine(text)]
  if (!line) throw new Error('the line has no known prefix')
  const stated = ofCorosync ? corosyncFactIn(ofCorosync, text) : factIn(line)
  const [kind, part = ''] = expected.split(/: (.*)/)
  expect(stated?.kind ?? 'none').toBe(kind)
  const place = { node: 'alpha', host: 'alpha', program: line.program, told: { file: '', line: 1 }, at: 0, order: 0 }
  if (stated) expect(`${describe({ ...place, ...stated })}.`).toContain(part)
})

const synchronised = 'pmxcfs [dcdb] notice: all data is up to date'
const volume = 'kernel drbd data/0 drbd1'

test.each([
  ['pmxcfs [dcdb] notice: cpg_send_message retry 10', synchronised, 'was synchronised'],
  ['pmxcfs [dcdb] crit: cpg_dispatch failed: 2', synchronised, 'was synchronised'],
  ['pmxcfs [dcdb] crit: cpg_initialize failed: 2', synchronised, 'was synchronised'],
  [`${volume}: quorum( yes -> no )`, `${volume}: quorum( no -> yes )`, "gained DRBD's own quorum"],
  [
    `${volume}: Split-Brain detected but unresolved, dropping connection!`,
    `${volume} beta: Split-Brain detected, manually solved. Sync from peer node`,
    'resolved a split brain',
  ],
  [
    "pve-ha-crm service 'vm:100': state changed from 'started' to 'error'",
    "pve-ha-crm service 'vm:100': state changed from 'error' to 'stopped'",
    'vm:100 left the state error',
  ],
])('%s ends with %s', async (fault, end, sentence) => {
  const { answers } = await diagnosed([journal(`00:00 ${fault}\n02:00 ${end}`)])
  expect(textOf(answers[0]?.over ?? [])).toMatch(new RegExp(`^Yes.*${sentence}`))
})
