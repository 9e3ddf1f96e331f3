import type { Fault } from '../../checker/traces/runtime/rules.ts'
import type { Patch } from './patched-copy.ts'
import type { WorkloadName } from './workloads.ts'

/** The figures of a report that are 0 without a fault. */
export const figures = ['duplicated', 'dropped'] as const

export interface PlantedFault extends Patch {
  readonly workload: WorkloadName
  /** A rejection with this cause, or an acceptance that reports this figure. A rejection by the replay has no rule. */
  readonly shows:
    | { readonly rule?: Fault['rule']; readonly why: RegExp }
    | { readonly figure: (typeof figures)[number] }
}

type Faults = Readonly<Record<string, PlantedFault>>

const timers: Faults = {
  timers_at_half_delay: {
    file: 'host/host.ts',
    edits: { 'ports.after(Math.max(0, ms),': 'ports.after(Math.max(0, ms / 2),' },
    workload: 'ring',
    shows: { rule: 'notEarly', why: /fired early/ },
  },
  timers_at_double_delay: {
    file: 'host/timer.ts',
    edits: { 'wait(ms)': 'wait(2 * ms)' },
    workload: 'ticket',
    shows: { rule: 'notOverdue', why: /is still due/ },
  },
  rearming_keeps_deadline: {
    file: 'host/host.ts',
    edits: { 'startTimer(machine, timer, now, ms)\n': 'if (!timers.has([machine, key(timer)].join(" "))) $&' },
    workload: 'protocol',
    shows: { rule: 'notEarly', why: /silence fired early/ },
  },
  periodic_timer_lost: {
    file: 'host/host.ts',
    edits: { "has(timer)) enqueue({ machine, input: { kind: 'timer', timer } })": '$&; timers.delete(name)' },
    workload: 'protocol',
    shows: { rule: 'notOverdue', why: /beat is still due/ },
  },
  time_left_never_shrinks: {
    file: 'host/host.ts',
    edits: { 'due: now + ms,': '$& ms,', 'running.due - readAt': 'running.ms' },
    workload: 'ticket',
    shows: { rule: 'timeLeft', why: /ms left/ },
  },
}

const storage: Faults = {
  saved_after_sending: {
    file: 'daemon/served-host.ts',
    edits: { "order === 'beforeSends'": 'false' },
    workload: 'ticket',
    shows: { rule: 'savedFirst', why: /was sent .* before the durable state/ },
  },
  file_not_synced: {
    file: 'host/files.ts',
    edits: { "sync(handle, 'sync')": '' },
    workload: 'restart',
    shows: { rule: 'synced', why: /write unsynced/ },
  },
  folder_not_synced: {
    file: 'host/file-work.ts',
    edits: { "yield ['syncFolder', path.dirname(file)]": '' },
    workload: 'ticket',
    shows: { rule: 'synced', why: /rename unsynced/ },
  },
  previous_state_saved: {
    file: 'host/store.ts',
    edits: { 'writer.write(state)': 'writer.write(saved)' },
    workload: 'protocol',
    shows: { rule: 'saved', why: /wrote another state/ },
  },
  state_not_restored: {
    file: 'host/store.ts',
    edits: { 'kept: { incarnation, state }': 'kept: { incarnation }' },
    workload: 'restart',
    shows: { why: /restored as 0, but stored as/ },
  },
}

const transports: Faults = {
  datagrams_delivered_twice: {
    file: 'ring/delivery.ts',
    edits: { 'options.deliver(arrival.from, arrival.message)': 'for (const _ of [1, 2]) $&' },
    workload: 'ring',
    shows: { figure: 'duplicated' },
  },
  large_datagrams_dropped: {
    file: 'ring/udp.ts',
    edits: { 'if (bytes) launch': 'if (bytes && bytes.length <= 100) launch' },
    workload: 'ring',
    shows: { figure: 'dropped' },
  },
  only_first_recipient: {
    file: 'host/host.ts',
    edits: { 'const to of effect.to)': 'const to of effect.to.items.slice(0, 1))' },
    workload: 'ticket',
    shows: { rule: 'sent', why: /but the transport got/ },
  },
  own_messages_lost: {
    file: 'ring/delivery.ts',
    edits: { 'if (isOpen()) options.deliver(self, one)': 'void one' },
    workload: 'restart',
    shows: { rule: 'inTime', why: /ringForms misses its deadline/ },
  },
  wrong_sender: {
    file: 'model/network/network.ts',
    edits: { '  deliver(from, message)': 'deliver(self, message)' },
    workload: 'protocol',
    shows: { rule: 'received', why: /node 1 has sent no such message/ },
  },
}

const agents: Faults = {
  stop_never_runs: {
    file: 'resources/actions/jobs.ts',
    edits: { "job.task === 'expect'": "$& || job.task === 'stop'" },
    workload: 'resources',
    shows: { rule: 'agentResult', why: /stop of .* never ran/ },
  },
  start_runs_twice: {
    file: 'resources/actions/jobs.ts',
    edits: { 'const [ended, settling] =': "if (job.task === 'start') await throttle.run(operation, delay); $&" },
    workload: 'resources',
    shows: { rule: 'agentCalled', why: /ran again for the start/ },
  },
  killed_agent_succeeds: {
    file: 'resources/agents/program.ts',
    edits: { "return finish({ kind: 'killed', by: signal ?? 'a signal' })": 'code = 0' },
    workload: 'resources',
    shows: { rule: 'agentResult', why: /start of killed .* was killed/ },
  },
  timeout_not_enforced: {
    file: 'resources/agents/action-queue.ts',
    edits: { 'system.clock.now() + timeout': '$& * 1000' },
    workload: 'resources',
    shows: { rule: 'agentTimeout', why: /start of slow/ },
  },
  failed_fencing_succeeds: {
    file: 'resources/fencing/fencing.ts',
    edits: { 'succeeded(status, code)': 'status === statuses.done' },
    workload: 'fencing',
    shows: { rule: 'agentResult', why: /reboot of stuck .* counts as done/ },
  },
  wrong_node_fenced: {
    file: 'resources/fencing/fencing.ts',
    edits: { 'target: { name, id }': 'target: { name: cluster().cib.nodes.items[here()].name, id }' },
    workload: 'fencing',
    shows: { rule: 'agentCalled', why: /told to reboot alpha/ },
  },
}

/** These translate a file into settings, or a signal into an action. */
const translations: Faults = {
  wrong_plug: {
    file: 'resources/agents/fence-input.ts',
    edits: { 'toLowerCase() === name.toLowerCase())': 'toLowerCase().startsWith(name.toLowerCase()))' },
    workload: 'fencing',
    shows: { rule: 'agentInput', why: /reboot of beta .* did not get port/ },
  },
  fencing_not_delayed: {
    file: 'resources/agents/fence-devices.ts',
    edits: { '&& !undelayed': '&& undelayed' },
    workload: 'fencing',
    shows: { rule: 'agentDelay', why: /began after \d+ of 1000 ms/ },
  },
  parameter_changed: {
    file: 'resources/agents/ocf.ts',
    edits: { '] = value\n  const known': '] = value.concat("/")\n  const known' },
    workload: 'resources',
    shows: { rule: 'agentInput', why: /did not get folder/ },
  },
  timeout_ignores_cib: {
    file: 'resources/actions/calls.ts',
    edits: { 'meta.timeout ?? job.timeout': '20_000' },
    workload: 'resources',
    shows: { rule: 'agentTimeout', why: /start of slow got a timeout of 20000 ms/ },
  },
  only_the_agent_killed: {
    file: 'resources/agents/program.ts',
    edits: { 'process.kill(-child.pid': 'process.kill(child.pid' },
    workload: 'resources',
    shows: { rule: 'agentTimeout', why: /start of slow, \d of its processes still ran/ },
  },
  revoke_written_as_grant: {
    file: 'tickets/command-cib.ts',
    edits: { "grant.state === 'granted' ?": "grant.state !== 'standby' ?" },
    workload: 'ticket',
    shows: { rule: 'ticketWritten', why: /written as granted, but the spec writes revoked/ },
  },
  wait_for_all_misread: {
    file: 'control/configure.ts',
    edits: { 'quorum.waitForAll ?? null': 'quorum.waitForAll ?? false' },
    workload: 'restart',
    shows: { rule: 'asConfigured', why: /wait_for_all 0/ },
  },
  delivered_twice: {
    file: 'groups/groups.ts',
    edits: { 'deliver(delivery.clients, delivery,': 'deliver([...delivery.clients, ...delivery.clients], delivery,' },
    workload: 'ring',
    shows: { rule: 'delivered', why: /but they were given/ },
  },
}

const errors: Faults = {
  uncaught_error: {
    file: 'daemon/daemon.ts',
    edits: { "phase = 'running'\n": '$&; setTimeout(() => ({}).missing(), 300)\n' },
    workload: 'ring',
    shows: { why: /the node halted with ".*missing is not a function"$/ },
  },
  error_in_a_report: {
    file: 'node/services.ts',
    edits: { 'memberLog(peers.nameOf, daemon.log)': 'memberLog(undefined as never, daemon.log)' },
    workload: 'resources',
    shows: { rule: 'noError', why: /TypeError/ },
  },
}

export const faults: Faults = { ...timers, ...storage, ...transports, ...agents, ...translations, ...errors }
