import { describe, expect, test } from 'vitest'
import { isLog } from '../../formats/input/detect.ts'
import { reportDiagnosis } from '../report/text.ts'
import { answersTo, diagnosed, journal } from '../testing/diagnosed.ts'

describe('a line is read in every form in which it is posted', () => {
  const said = 'Cluster node beta will be fenced: peer process is no longer available'
  test.each([
    ['without time', `pacemaker-schedulerd[12]: warning: ${said}`],
    ['from its severity on', `warning: pe_fence_node: ${said}`],
    ['with a line number', `  214 Jan 02 10:00:00 alpha pengine[3]:  warning: ${said}`],
    ['with the severities of old', `Jan  2 10:00:00 alpha pengine: [3]: WARN: pe_fence_node: ${said}`],
    ['with a facility', `Jan  2 10:00:00 alpha <daemon.warning> pengine[3]: warning: ${said}`],
    ['with commas between fields', `2026-01-02T10:00:00+01:00, warning, daemon, alpha, pengine[3]:, warning: ${said}`],
    ['with bars between fields', `Jan  2 10:00:00 | daemon | alpha | pengine[3] | warning: ${said}`],
    ["with rsyslog's tabs", `Jan  2 10:00:00 alpha pengine[3]: warning: pe_fence_node:#011${said}`],
    [
      'wrapped and quoted',
      '> Jan 02 10:00:00 [3] alpha.example.org    pengine:  warning: pe_fence_node:\n> Cluster node beta will be fenced: peer process is no longer\n> available',
    ],
  ])('%s', async (_, log) => {
    expect(isLog(Buffer.from(log))).toBe(true)
    expect(await answersTo(log)).toEqual([
      expect.stringMatching(/^beta was to be fenced. Because its Pacemaker had ended/),
    ])
  })
  test('what follows a whole line is not taken for its rest', async () => {
    const log = journal('00:00 fence_ilo Failed: no route\nWhy?')
    expect(await answersTo(log)).toEqual([expect.stringContaining('said "no route". ')])
  })
  test.each(['error: Something went wrong', '  sbd: active/enabled', '2026-01-02 10:00:00 info started'])(
    '"%s" is no log of a cluster',
    line => expect(isLog(Buffer.from(line))).toBe(false),
  )
})

test.each<readonly [string, RegExp]>([
  [
    `00:00 apache(web) ERROR: No such configuration
     00:00 crmd info: process_lrm_event: LRM operation web_start_0 (call=4, rc=5, cib-update=8, confirmed=true) not installed
     00:01 pengine notice: Preventing web from re-starting on alpha: operation start failed 'not installed' (rc=5)`,
    /start of web on alpha failed .* web was barred from alpha .* said "No such configuration"/,
  ],
  [
    "00:00 pacemaker-controld notice: Transition 3 action 5 (db_start_0 on beta): expected 'ok' but got 'not configured'",
    /start of db on beta failed .* finds its parameters wrong/,
  ],
  [
    '30:00 pacemaker-schedulerd warning: Unexpected result (error) was recorded for monitor of db on beta at Jan  1 08:00:00 2026',
    /so the line does not show a new failure/,
  ],
  [
    '00:00 pacemaker-execd notice: disk_stop_0[9] error output [ umount: target is busy ]',
    /disk on alpha .* during its stop.*target is busy/,
  ],
  [
    `00:00 pengine warning: Fencing and resource management disabled due to lack of quorum
     00:00 pengine notice:  * Start   web   ( alpha )   due to no quorum (blocked)`,
    /^alpha had no quorum.* could not start web/,
  ],
  ['00:00 pengine notice:  * Start   web   ( alpha )   due to unrunnable disk start (blocked)', /ties web to disk/],
  ['00:00 pengine error: Resource start-up disabled since no STONITH resources have been defined', /no fence device/],
  ['00:00 pengine warning: Cluster node beta is unclean: peer has not been seen by the cluster', /could not be fenced/],
  ['00:00 pacemakerd warning: pacemaker-execd[5] terminated with signal 9 (Killed)', /execd on alpha terminated/],
  ['00:00 pacemaker-based crit: Lost connection to cluster layer, shutting down', /lost its connection to corosync/],
  [
    `00:00 pacemaker-fenced notice: Requesting peer fencing (reboot) targeting beta
     00:05 pacemaker-fenced warning: fence_ilo[9] stderr: [ 2026-01-02 10:00:05,1 ERROR: Unable to connect/login to fencing device ]
     00:05 pacemaker-fenced error: Operation 'reboot' targeting beta for pacemaker-controld.4@alpha: Timer expired`,
    /fencing of beta failed .* fence_ilo on alpha reported .* got no session with its device/,
  ],
  [
    "00:00 stonith-ng notice: Client stonith_admin.cman.4.ab wants to fence (reboot) 'beta' with device '(any)'",
    /^beta was to be fenced. Muster recognises no cause/,
  ],
  ['00:00 sbd warning: servant_md: Found fencing message - aborting start-up.', /could not start: its slot/],
  [
    '00:00 sbd warning: Latency: No liveness for 4s exceeds watchdog warning timeout of 3s',
    /leaves no line in its log/,
  ],
  [
    `00:00 sbd warning: Servant pcmk is outdated (age: 4)
     00:01 sbd notice: Servant pcmk is healthy (age: 0)`,
    /Yes, as of 10:00:01: .* healthy/,
  ],
  [
    '00:00 pmxcfs [status] notice: node lost quorum\n00:50 cron x\n-- Reboot --',
    /If HA was active there, the HA watchdog/,
  ],
  [
    '00:00 pmxcfs [status] notice: node lost quorum\n00:09 pmxcfs [status] notice: node has quorum\n-- Reboot --',
    /^(?!.*watchdog)/,
  ],
  [
    `00:00 pve-ha-lrm <root@pam> end task UPID:alpha:1:2:3:qmstart:104:root@pam: storage 'nas' is not online
     00:00 pve-ha-lrm unable to start service vm:104
     00:30 pve-ha-crm service 'vm:104': state changed from 'started' to 'error'`,
    /start of vm:104 on alpha failed.*state error.*storage 'nas' is not online/,
  ],
  [
    `00:00 pve-ha-crm got crm command: migrate vm:104 beta
     00:00 pve-ha-crm migrate service 'vm:104' to node 'beta'`,
    /migrate vm:104 to beta. It came right after the HA manager got the command/,
  ],
  [
    '00:00 pmxcfs [status] notice: node lost quorum\n00:05 pve-ha-crm watchdog closed (disabled)\n-- Reboot --',
    /the HA watchdog reset it/,
  ],
  [
    '00:00 pmxcfs [status] notice: node lost quorum\n00:05 pve-ha-lrm status change active => lost_agent_lock',
    /lost its lock. Unless .* because alpha lost quorum/,
  ],
  ['00:00 sbd warning: inquisitor_child: /dev/sdb requested a reset', /^alpha was fenced by another node through sbd/],
  [
    '00:00 crmd notice: Node beta state is now lost\n00:02 crmd notice: Result of start operation for vip on alpha: 0 (ok)',
    /^alpha lost contact with beta.* In part: vip was started on alpha.* they run twice/,
  ],
  [
    '00:00 crmd notice: Node beta state is now member\n00:20 pengine notice:  * Move   vip   ( alpha -> beta )',
    /Possibly because beta had joined 20 s before.*stickiness/,
  ],
  ['00:00 pengine notice:  * Recover   db:0   ( Master -> Slave alpha )', /recover db on alpha/],
  ['00:00 pengine warning: Cluster node beta will be fenced: peer has not been seen by the cluster', /startup-fencing/],
  [
    `00:00 drbd(data) ERROR: data: Command output:
     00:00 lrmd notice: data_promote_0:5:stderr [ Need access to UpToDate data ]
     00:00 crmd notice: Result of promote operation for data on alpha: 1 (unknown error)`,
    /said "Need access to UpToDate data"/,
  ],
  [
    `00:00 stonith-ng notice: Couldn't find anyone to fence (reboot) beta with any device
     00:00 stonith-ng notice: Waiting 20s for beta to self-fence (reboot) for crmd.4.0a`,
    /^beta was to be fenced\. .* No recognised line shows a successful fencing/,
  ],
  [
    `00:00 stonith-ng notice: Couldn't find anyone to fence (reboot) beta with any device
     00:00 stonith-ng notice: Waiting 20s for beta to self-fence (reboot) for crmd.4.0a
     00:20 stonith-ng notice: Self-fencing (reboot) by beta for crmd.4.0a assumed complete`,
    /^beta was fenced by its own watchdog/,
  ],
  [
    `00:00 lrmd notice: data_stop_0:5:stderr [ /opt/agent: line 9: [: =: unary operator expected ]
     00:00 lrmd notice: data_stop_0:5:stderr [ cannot release /srv: in u`,
    /during its stop. The agent said "cannot release/,
  ],
  [
    '00:00 pacemaker-execd info: web start (call 8, PID 70) exited with status 5 (execution time 9ms)',
    /^The start of web on alpha failed with code 5.* is missing on that node/,
  ],
  [
    `00:00 lrmd warning: db_monitor_5000:70 - timed out after 20000ms
     00:00 crmd error: Result of monitor operation for db on ring-a: Timed Out`,
    /^The monitor of db on ring-a timed out after 20 s\. /,
  ],
  [
    `00:00 crmd notice: Node gamma state is now lost
     00:02 crmd notice: Result of start operation for vip on alpha: 0 (ok)
     00:02 crmd notice: Result of start operation for db on beta: 0 (ok)
     00:03 crmd notice: Result of start operation for web on alpha: 0 (ok)`,
    /vip and web were started on alpha, and db was started on beta\./,
  ],
  ['00:00 dlm_controld 90 shared wait for fencing', /^dlm on alpha waited for fencing/],
  ['00:00 corosync-qdevice Server certificate verification failure. (-8179)', /certificate was refused/],
  ['00:00 boothd-site [info] db (Cndi/2/0): nobody won elections, new elections', /needs a majority/],
  ['00:00 kernel drbd data/0 drbd1: Split-Brain detected but unresolved, dropping connection!', /split brain/],
])('%s', async (log, expected) => {
  expect((await answersTo(journal(log)))[0]).toMatch(expected)
})

test("an agent's line without a host belongs to the host of its file", async () => {
  const log = `Jan 02 10:00:00  apache(web)[9]:    ERROR: Port 80 is taken
Jan 02 10:00:00 alpha pacemaker-controld  [7] (log_executor_event)  notice: Result of start operation for web on alpha: error`
  expect(await answersTo(log)).toEqual([expect.stringMatching(/start of web on alpha failed.*"Port 80 is taken"/)])
})

test('a diagnosed loss of quorum is not called unanswered', async () => {
  const log = journal(`00:00 corosync [TOTEM ] FAILED TO RECEIVE
    00:02 corosync [QUORUM] This node is within the non-primary component and will NOT provide any services.
    00:02 corosync [QUORUM] Members[1]: 1
    00:02 pacemaker-controld warning: Quorum lost`)
  expect(reportDiagnosis(await diagnosed([log]), false)).toMatch(/^What: .*lost quorum.*\nWhy: .*FAILED TO RECEIVE/)
})

test('a node that logs on after the others lost it is not taken for dead', async () => {
  const own = (time: string) => `Jan 02 10:${time} beta crmd[1]: notice: High CPU load detected: 30.1`
  const others = journal(`01:00 crmd notice: Node beta state is now lost
    01:01 pengine warning: Cluster node beta will be fenced: peer is no longer part of the cluster
    01:20 crmd notice: Peer beta was terminated (reboot) by alpha on behalf of crmd.4: OK`)
  expect((await answersTo([own('00:30'), others, own('01:10')].join('\n')))[0]).not.toMatch(/power loss/)
})

test("what a probe finds, and an agent's chatter, are no failure", async () => {
  const log = `00:00 crmd warning: Action 4 (web_monitor_0) on beta failed (target: 7 vs. rc: 0): Error
    00:00 pacemaker-controld notice: Transition 1 action 2 (db_monitor_0 on beta): expected 'not running' but got 'promoted'
    00:01 lrmd notice: web_start_0:9:stderr [ INFO: started ]
    00:02 pengine info: Resource db:2 cannot run anywhere`
  expect(await answersTo(journal(log))).toEqual([])
})
