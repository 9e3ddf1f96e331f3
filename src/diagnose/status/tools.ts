import { shellWord } from '../../core/shell.ts'
import { isOfExitCode, meaningOfResult } from '../meanings/agent-results.ts'
import { comparerOf } from './ha-manager.ts'
import { withMeaning } from './messages.ts'
import { about, type Line, quotedEnd, type StatusText, type Trouble, trouble } from './trouble.ts'
import { unitsIn } from './units.ts'

/** `$1` stands for a group of the pattern. In `next`, `"$1"` is that group as an argument of a command. */
type Row = readonly [
  pattern: RegExp,
  severity: Trouble['severity'],
  meaning: string,
  next?: string | undefined,
  data?: Pick<Trouble, 'topic' | 'kind'>,
]

const managers = 'systemctl status pve-ha-crm pve-ha-lrm watchdog-mux'

/** Lines of `ha-manager status`, Proxmox's tasks, `sbd list`, `dlm_tool ls` and corosync-qdevice-tool, and what the tools print instead of a status. */
const rows: readonly Row[] = [
  [/^TASK ERROR: (.*?)\.?$/, 'error', `A task of Proxmox VE failed${quotedEnd('$1')}`, undefined, { topic: 'run' }],
  [
    /^file \S+storage\.cfg line \d+ \(skip section '[^']*'\): unsupported type '([\w-]+)'$/,
    'open',
    'The process that ran the task does not know the storage type $1. It loads plugins only when it starts.',
    'install the plugin on that node; if it is there, systemctl restart pve-ha-lrm',
  ],
  [
    /^quorum No quorum on node '([\w.-]+)'.*/,
    'error',
    '$1 has no quorum, so HA does nothing there. Too many of the other nodes are down or out of reach.',
    'pvecm status',
    { kind: 'refused-without-quorum' },
  ],
  [
    /^(master|lrm) (\S+) \(old timestamp - dead\?.*/,
    'error',
    'The HA $1 of $2 has an old timestamp. Usually the node is down or cut off, its service does not run, or a clock is wrong.',
    `${managers} on $2`,
  ],
  [
    /^(?:master|lrm) (\S+) \(detected time drift.*/,
    'open',
    'The HA timestamp of $1 is in the future. Its clock is ahead of that of the node on which the status was taken.',
    'timedatectl on both nodes',
  ],
  [
    /^lrm (\S+) \(lost_agent_lock.*/,
    'error',
    'The HA lrm of $1 has lost its lock. Usually the node has no quorum, or /etc/pve is blocked. Unless it regains the lock, the watchdog resets a node with active HA guests.',
    'pvecm status and journalctl -u pve-ha-lrm on $1',
  ],
  [
    /^lrm (\S+) \(wait_for_agent_lock.*/,
    'open',
    'The HA lrm of $1 does not hold its lock, and manages no guest. That is normal for a short time after a start. If it lasts, the node usually has no quorum, or its watchdog does not work.',
    'journalctl -u pve-ha-lrm on $1',
  ],
  [
    /^lrm (\S+) \(maintenance mode.*/,
    'note',
    '$1 is in maintenance mode.',
    'to end that, ha-manager crm-command node-maintenance disable "$1"',
    { topic: 'inactive' },
  ],
  [
    /^fencing disarmed\b.*/,
    'open',
    'HA is disarmed, so it fences no node and recovers no guest. An operator has requested that.',
    'once the work is over, ha-manager crm-command arm-ha',
    { topic: 'inactive' },
  ],
  [
    /^service (\S+) \(([\w.-]+), error\)$/,
    'error',
    '$1 on $2 is in the state error: HA no longer starts or moves it. Its start failed as often as max_restart and max_relocate allow, or its stop failed.',
    'read its failed task, remove the cause, then ha-manager set "$1" --state disabled, and started',
  ],
  [
    /^service (\S+) \(([\w.-]+), fence\)$/,
    'error',
    '$1 is not recovered until $2 is fenced. The master has lost $2, and waits for its lock, which takes about two minutes.',
    'journalctl -u pve-ha-crm on the master',
  ],
  [
    /^service (\S+) \(([\w.-]+), recovery\)$/,
    'error',
    '$1 waits for a node after the fencing of $2. If that lasts, no node that it may run on is found.',
    'ha-manager config',
  ],
  [
    /^service (\S+) \(([\w.-]+), queued\)$/,
    'open',
    '$1 is queued: no HA master has taken it up. If that lasts, the HA services or their watchdog do not run.',
    managers,
  ],
  [
    /^service (\S+) \(([\w.-]+), freeze\)$/,
    'open',
    '$1 is frozen, and is not recovered, as while $2 reboots or its lrm restarts.',
    `${managers} on $2`,
  ],
  [
    /^\d{1,3} ([\w.-]+) (reset|off|crashdump) ([\w.-]+)$/,
    'open',
    'The sbd slot of $1 still has the command $2 from $3. With SBD_STARTMODE=clean, sbd and the cluster do not start on $1 until it is cleared.',
    'once the reason for the fencing is known, sbd -d DEVICE message "$1" clear',
  ],
  [
    /^(?:\S )?(corosync[\w-]*|pacemaker|sbd|pve-(?:cluster|ha-[lc]rm)|watchdog-mux)\.service loaded failed failed .*/,
    'error',
    'The unit $1 has failed. Its own messages before that usually give the reason.',
    'journalctl -b -u $1',
    { kind: 'unit' },
  ],
  [
    /^new status .*\b(?:wait_condition 1 |wait )(fencing|quorum)$/,
    'error',
    'A lockspace of dlm waits for $1, so what uses its locks hangs. A node has left, and dlm recovers only with quorum and after that node was fenced.',
    "dlm_tool status; stonith_admin --history '*' --verbose",
    { kind: 'locks-await-fencing' },
  ],
  [
    /^flags 0x[\da-f]{8} (?:\w+,)*kern_stop\b.*/,
    'open',
    'A lockspace of dlm is stopped in the kernel. That lasts while dlm recovers from a change of its members.',
    'dlm_tool ls again; if it stays, dlm_tool status',
  ],
  [
    /^Following resources have been moved and their move constraints are still in place: '([^']+)'.*/,
    'note',
    'A move has left a constraint for $1, which pins it to a node or keeps it off one.',
    'once it may run anywhere again, pcs resource clear "$1"',
    { topic: 'inactive', kind: 'move-constraint' },
  ],
  [
    /^Following stonith devices have the 'method' option set to 'cycle'.*: '([^']+)'.*/,
    'note',
    '$1 has method=cycle, so it may report success before the node is off.',
    'pcs stonith update "$1" method=onoff',
  ],
  [
    /^(?:Stack: \S+ \(|Status of pacemakerd: ')Pacemaker daemons are (starting|shutting down|shut down).*/,
    'open',
    'Pacemaker is $1 on this node. A start or stop of the cluster passes through that state.',
    'take the status again; if it stays, journalctl -b -u pacemaker',
  ],
  [
    /^(?:Stack: \S+ \(|Status of pacemakerd: ')Waiting for startup trigger from SBD.*/,
    'open',
    'Pacemaker starts its daemons only after sbd has made contact, and still waits for that. If it lasts, sbd does not run, or the two differ in SBD_SYNC_RESOURCE_STARTUP.',
    'systemctl status sbd',
  ],
  [
    /^(?:Remote)?Node:? ([\w.-]+).*health is YELLOW.*/,
    'note',
    'The health of $1 is yellow. Depending on node-health-strategy, that can move resources away.',
    'crm_mon -1A shows its #health attributes',
  ],
  [
    /^Heuristics result: Fail.*/,
    'open',
    'The heuristics of corosync-qdevice fail on this node. In a split, qnetd prefers a partition in which they pass.',
    'run the commands in quorum.device.heuristics of corosync.conf by hand',
  ],
  [
    /^Current DC: .* MIXED-VERSION .*/,
    'note',
    'The nodes report different feature sets of Pacemaker. That is normal during an upgrade, and until a node that joins has reported its own.',
  ],
  [
    /^finish: (\d{2,4}|[6-9]):\d\d:\d\d speed: (\d,\d{3}|\d{1,3}) .*/,
    'note',
    'A resync of DRBD runs at only $2 KiB/s, and needs more than $1 hours. Usually its rate is limited by the configuration.',
    'raise `rate` in DRBD 8.3, or `c-max-rate` and `c-fill-target` later, and check the network and the disks',
  ],
  [
    /^0 [Nn]odes (?:configured|and ).*/,
    'open',
    'The cluster has no nodes. Pacemaker adds them once corosync has formed a ring.',
    'corosync-quorumtool -s',
  ],
  [/^flags 0x0{7}(?:0|8 fs_reg)$/, 'note', 'A lockspace of dlm is working.'],
  [
    /^State: Connect failed$/,
    'error',
    'corosync-qdevice cannot connect to qnetd, so the quorum device gives no vote. Usually qnetd does not run, or a firewall is in the way.',
    'systemctl status corosync-qnetd on its host; look at the firewall (TCP 5403 by default) and the certificates',
  ],
  [
    /^(?:Cannot initialize (?:CMAP|QUORUM|CFG) service|(?:Could not|Failed to) initialize (?:corosync configuration|the cmap) API).*/,
    'error',
    'corosync does not run on this node, or the user may not reach it. Usually it was not started since the boot, or its start has failed.',
    'journalctl -b -u corosync',
    { kind: 'corosync-down' },
  ],
  [
    /^(?:ERROR: status: crm_mon \(rc=\d+\): )?(?:Error: cluster is not (?:currently running|available) on this node|(?:crm_mon: )?(?:Error: )?Connection to cluster failed).*/,
    'error',
    'Pacemaker does not run on this node, or the user may not reach it. Usually the cluster was not started since the boot, or corosync or sbd failed to start.',
    'journalctl -b -u corosync -u pacemaker; if it was never started, pcs cluster start or crm cluster start',
    { kind: 'pacemaker-down' },
  ],
]

const failedRun =
  /^Operation (?:force-)?(start|stop|promote|demote|validate|check(?=.* \([^:]+: ))[\w-]* for (\S+) \(\S+\) (?:returned|failed):? ((?:[1-79]|'(?!ok|OK)).*)/
/** With `--full`, the tools first print the failures that the CIB records. */
const recordedFailure =
  /(?:Unexpected result \(.{1,300}?\) was recorded for|Processing failed) (\w+) of (\S+?)(?::\d+)? on ([\w.-]+)/g
const exitReason = /^(?:> )?(?:stderr: )?ocf-exit-reason: ?(.*?)\.?$/

/** Diagnoses `pcs resource debug-start` and the like. A failed run gets the first reason that follows it. */
export function manualRunTroubles(lines: readonly Line[]): readonly Trouble[] {
  const found: Trouble[] = []
  let unexplained: Trouble | undefined
  for (const at of lines) {
    const [, action, resource, result] = failedRun.exec(at.text) ?? []
    const [, reason] = exitReason.exec(at.text) ?? []
    if (at.text.startsWith('Operation ') || at.file !== unexplained?.file) unexplained = undefined
    if (action) {
      // Newer versions put the agent's reason into the result.
      const [, code, name, given] = /^(\d+) \(([^:]+): (.*?)\.?\)$/.exec(result ?? '') ?? []
      const [exit = ''] = /\d+|[a-z ]+/.exec(result ?? '') ?? []
      const meaning = meaningOfResult(action, exit)
      const what = `Run by hand, the ${action} of ${resource} returned ${given ? `${code} (${name})` : result}.`
      const next = `read the agent's output below that line, and the log of the service; --full or -VV traces the agent of ${resource}`
      const failure = trouble('error', at, what + meaning, next)
      // The agent's own reason replaces the general meaning of its exit code.
      const bare = isOfExitCode(exit) ? { ...failure, meaning: what } : failure
      found.push(given ? withReason(bare, given) : failure)
      unexplained = given ? undefined : bare
    } else if (reason !== undefined) {
      if (unexplained) found.splice(-1, 1, withReason(unexplained, reason))
      else found.push(withMeaning(trouble('open', at, `The agent gave the reason "${reason}".`), reason))
      unexplained = undefined
    }
  }
  return [...found, ...(found.length > 0 ? recordedTroubles(lines) : [])].map(one => about('run', one))
}

function recordedTroubles(lines: readonly Line[]): readonly Trouble[] {
  const failures = new Map<string, { readonly at: Line; readonly nodes: Set<string> }>()
  for (const at of lines)
    for (const [, action, resource, node = ''] of at.text.matchAll(recordedFailure)) {
      const what = `${action} of ${resource}`
      const known = failures.get(what) ?? { at, nodes: new Set<string>() }
      failures.set(what, { ...known, nodes: known.nodes.add(node) })
    }
  const next = 'crm_mon -1rf shows the reasons; remove them, and clean up the resource'
  return [...failures].map(([what, { at, nodes }]) =>
    trouble('error', at, `The cluster has recorded that the ${what} failed on ${[...nodes].join(' and ')}.`, next),
  )
}

function withReason(failure: Trouble, reason: string): Trouble {
  const meaning = `${failure.meaning} The agent gave the reason "${reason}".`
  const next =
    "remove that cause, and run the action again. An agent lacks some of the cluster's variables when it is run by hand, so compare the failed actions in crm_mon -1rf"
  return withMeaning({ ...failure, meaning, next }, reason)
}

/** `isComplete`: corosync has all its votes. */
export function toolTroubles(
  lines: readonly Line[],
  texts: readonly StatusText[],
  isComplete: boolean,
): readonly Trouble[] {
  const units = unitsIn(texts).filter(({ state }) => /^(?:inactive|failed)/.test(state))
  const inactive = new Map(
    units.map(one => [`${one.name} ${one.host}`, `${one.isDisabled ? 'disabled and ' : ''}not running`]),
  )
  const compared = comparerOf(lines)
  const problems = withAbortReasons(lines).flatMap(at => {
    const found = troubleIn(at, inactive, isComplete)
    const isRefusal = at.text.includes("command 'ha-manager ")
    return (found ? [compared(at, found)].flat() : []).map(problem => ({
      problem,
      rank: problem.kind === 'long-silent' ? 2 : Number(isRefusal),
    }))
  })
  // HA refuses a request because of an earlier failure, which therefore comes first. A fault of weeks ago is seldom the question.
  return problems.sort((a, b) => a.rank - b.rank).map(({ problem }) => problem)
}

/** `inactive` has the state of each unit that does not run, by its name and host. */
function troubleIn(at: Line, inactive: ReadonlyMap<string, string>, isComplete: boolean): Trouble | undefined {
  const [, manager, node] = /^(master|lrm) (\S+) \(old timestamp/.exec(at.text) ?? []
  const unit = manager === 'lrm' ? 'pve-ha-lrm' : 'pve-ha-crm'
  const state = inactive.get(`${unit} ${node}`)
  if (state) {
    const meaning = `The HA ${manager} of ${node} has stopped reporting. ${node} is up, but its ${unit} is ${state}.`
    return trouble('error', at, meaning, `systemctl enable --now ${unit} on ${node}`)
  }
  const somewhere = manager && inactive.get(`${unit} `)
  if (somewhere) {
    const meaning = `The HA ${manager} of ${node} has an old timestamp. If the output of systemctl is of ${node}, the cause is that ${unit} is ${somewhere}.`
    return trouble('error', at, meaning, `systemctl enable --now ${unit} on ${node}`)
  }
  if (manager && isComplete) {
    const meaning = `The HA ${manager} of ${node} has an old timestamp. corosync misses no vote, so the node is up, unless it was removed or the expected votes were lowered: usually ${unit} does not run there, or its clock is wrong.`
    return trouble('error', at, meaning, `systemctl status ${unit} and timedatectl on ${node}`)
  }
  const [pattern, severity, meaning, next, data] = rows.find(([one]) => one.test(at.text)) ?? []
  if (!pattern || !severity || !meaning) return undefined
  const groups = pattern.exec(at.text) ?? []
  const found = {
    ...trouble(severity, at, at.text.replace(pattern, meaning), next && filled(next, groups)),
    ...data,
    ...(data?.topic === 'run' && groups[1] && { quoted: groups[1] }),
    ...(data?.kind === 'move-constraint' && { names: groups.slice(1) }),
  }
  return next ? found : withMeaning(found, at.text)
}

const sshError = /(?:Load key |Host key verification failed|Permission denied \(|ssh: ).*/

/** The last line of a migration says only that it was aborted. The line before it says why, or ssh does before that. */
function withAbortReasons(lines: readonly Line[]): readonly Line[] {
  return lines.map((at, i) => {
    const before = /^TASK ERROR: migration aborted\W?$/.test(at.text) ? (lines[i - 1]?.text ?? '') : ''
    const [, reason] = /ERROR: migration aborted \(duration [\d:]+\): (.+)/.exec(before) ?? []
    const earlier = reason?.startsWith("Can't connect") ? lines.slice(Math.max(0, i - 4), i) : []
    const [ofSsh] = earlier.flatMap(({ text }) => sshError.exec(text) ?? [])
    return reason ? { ...at, text: `TASK ERROR: ${ofSsh ?? reason}` } : at
  })
}

function filled(advice: string, groups: readonly string[]): string {
  return advice.replace(/"\$(\d)"|\$(\d)/g, (_: string, argument?: string, plain?: string): string => {
    const group = groups[Number(argument ?? plain)] ?? ''
    return argument === undefined ? group : shellWord(group)
  })
}
