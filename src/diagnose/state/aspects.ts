import { type Fact, type FactKind, minute, second, skew, unnamedProgram } from '../facts/fact.ts'
import { complaint, isOfCluster } from '../facts/match.ts'
import { isOldRecord } from '../facts/records.ts'
import { isOn, reconnects } from '../facts/storage.ts'

/** How facts change one aspect of a cluster's state, such as the quorum of a node or the health of a resource. */
export interface Rule {
  /** The kinds of facts that show the aspect in a bad state, the most informative first. */
  readonly bad: readonly FactKind[]
  /** The kinds of facts that show it in a good state again. */
  readonly good?: readonly FactKind[]
  /** The details that identify what the state is of. By default that is the node. With `host`, it is that host's view. */
  readonly of?: readonly (keyof Fact)[]
  /** If present, only such facts of the kinds in `bad` count. Others of a kind that is also in `good` end the period. */
  readonly when?: (fact: Fact) => boolean
  /** If present, only such facts of the kinds in `good` count. `seen` has the facts of the period. */
  readonly cures?: (fact: Fact, seen: readonly Fact[]) => boolean
  /** Whether a fact after the end of a period only reports that period again. */
  readonly echoes?: (fact: Fact, end: Fact, seen: readonly Fact[]) => boolean
  /** A fact after a pause of this many milliseconds begins a new period. The default is ten minutes. */
  readonly pause?: number | ((fact: Fact, seen: readonly Fact[]) => number)
  /** A relapse within `pause` continues the period. */
  readonly relapses?: true
  /** The kind of fact that shows a repair, after which the period neither continues nor explains anything. A join counts only after its end. */
  readonly repair?: FactKind
}

const fencingSuccesses = ['fenced', 'fence-received', 'fenced-alive'] as const
const fencingFailures = ['device-failed', 'no-device', 'fence-failed', 'fence-given-up'] as const
const fencingSteps = ['fence-wanted', 'fence-requested', 'fence-delayed', 'fence-awaited', 'fence-written'] as const
const resourceRuns = ['operation-done', 'running'] as const
const corosyncRuns = ['ring', 'corosync-regained', 'quorum-gained'] as const
const isRingDaemon = ({ name = 'corosync' }: Fact) => /^(?:corosync|muster)$/i.test(name)

/** Whether the value of an attribute keeps resources from running, or the cluster from managing them. */
function switchesOff({ name = '', value = '' }: Fact): boolean {
  if (name === 'is-managed' || name === 'target-role') return /^(?:false|stopped)$/i.test(value)
  return /^(?:standby|maintenance|stop-all|cli-)/.test(name) && /^(?:on|true|yes|1)$/.test(value)
}

/** Whether an agent reports by an attribute that its node is unfit, as `ocf:pacemaker:ping` does. */
function isUnfit({ name = '', value = '' }: Fact): boolean {
  return /^#health/.test(name) ? /^(?:red|-)/.test(value) : /ping|^ethmonitor/.test(name) && value === '0'
}

/** A start does not cure a failed promotion, and a monitor shows only the health of the instance on its own node. */
function recovers({ kind, action, node, program, isOfClone }: Fact, seen: readonly Fact[]): boolean {
  const last = seen.at(-1)
  if (last?.action === 'promote') return action === 'promote'
  // A resource that runs elsewhere may still be barred from the node of its probe.
  if (last?.action === 'probe') return node === last.node && action !== 'stop'
  // One log may have only the id of the node that another names.
  const isSame = (one: Fact) => one === last || (node.startsWith('node ') && one.at >= (last?.at ?? 0) - skew)
  const isThere = seen.some(one => one.node === node && isSame(one))
  return kind === 'running'
    ? (program === 'status' && !isOfClone) || isThere
    : action === 'start' || action === 'promote'
}

/** Pacemaker plans all its actions at once, and repeats those of an aborted transition. Proxmox VE decides in rounds. */
function pauseOfPlan({ resource, action, reason, why, cause, program }: Fact, seen: readonly Fact[]): number {
  const isRepeated = seen.some(one => one.resource === resource && one.action === action && one.why === why)
  if (isRepeated || program === 'pve-ha-crm') return 10 * second
  // These reasons mark a failure of the plan, or a new command of an operator.
  if ((cause === 'failure' || cause === 'on-fail-stop') && seen.some(one => one.resource === resource)) return -1
  return cause === 'disabled' || cause === 'command' || /definition change|target-role/.test(`${reason}`)
    ? second / 4
    : 3 * second
}

/** DRBD and dlm log through the kernel. A line without a program may be of any. */
function concernsCluster({ program, reason = '', explanation }: Fact): boolean {
  const isOfModule = program === 'kernel' && /^(?:(?:block |d-con )?drbd|dlm:)/.test(reason)
  return explanation !== undefined || isOfCluster(program) || isOfModule || program === unnamedProgram
}

/** The order of the rules is the rank of incidents with equal severity. */
const rules = {
  overlap: { bad: ['started-twice'], good: ['overlap-ended'], of: [] },
  fencing: {
    bad: [...fencingSuccesses, ...fencingFailures, ...fencingSteps],
    good: ['fenced'],
    pause: 20 * minute,
    repair: 'node-joined',
    // Several hosts log one fencing, and their clocks differ slightly.
    echoes: ({ kind, at }, end) => at - end.at <= (/^fence-(?:wanted|requested)$/.test(kind) ? 5 * second : 3 * minute),
  },
  reset: { bad: ['panic', 'self-reset', 'watchdog-expired'], good: ['started', 'daemon-started'] },
  reboot: {
    bad: ['boot', 'zeros'],
    good: ['started', 'daemon-started', 'quorum-gained', 'operation-done', 'node-joined'],
    pause: minute / 2,
  },
  'split-brain': { bad: ['split-brain'], good: ['peer-connected', 'split-brain-resolved'], of: ['node', 'name'] },
  corosync: {
    bad: ['config-outdated', 'daemon-died', 'cannot-start', 'corosync-lost'],
    good: [...corosyncRuns, 'started'],
    when: isRingDaemon,
    repair: 'node-joined',
    relapses: true,
  },
  timeouts: { bad: ['timeouts-misfit'] },
  daemon: {
    bad: ['daemon-died', 'cannot-start', 'cluster-shutdown'],
    good: ['daemon-started'],
    when: fact => fact.kind === 'cluster-shutdown' || !isRingDaemon(fact),
    // The kernel logs only 15 characters of a name.
    cures: ({ name = '' }, seen) =>
      seen.some(one => (one.name ?? 'pacemaker').toLowerCase().includes(name.toLowerCase().slice(0, 15))),
    repair: 'node-joined',
    relapses: true,
  },
  planner: {
    bad: ['plan-failed'],
    good: ['plan-succeeded', 'operation-begun'],
    of: [],
    pause: Infinity,
    cures: (end, seen) => end.kind === 'plan-succeeded' || end.at > (seen.at(-1)?.at ?? 0) + skew,
  },
  'no-fencing': {
    bad: ['no-fencing'],
    good: ['operation-done', 'attribute'],
    of: [],
    cures: (fact, seen) => (fact.name === 'stonith-enabled' && fact.value === 'false') || recovers(fact, seen),
    pause: Infinity,
  },
  watchdog: {
    bad: ['watchdog-starved'],
    good: ['watchdog-fed', 'servant-well'],
    of: ['host'],
    cures: ({ program }) => program !== 'pve-ha-crm',
  },
  lock: { bad: ['lock-lost'], good: ['watchdog-armed'], of: ['host'] },
  quorum: {
    bad: ['quorum-lost', 'inquorate', 'waits-for-all'],
    good: ['quorum-gained'],
    of: ['host'],
    pause: Infinity,
    echoes: (fact, end) => fact.kind === 'inquorate' && fact.at - end.at <= 5 * second,
  },
  unclean: { bad: ['unfenceable'], good: ['fenced', 'node-joined', 'node-offline'], pause: Infinity },
  operation: {
    bad: ['operation-timeout', 'operation-failed', 'failure-on-record'],
    good: [...resourceRuns, 'cleared'],
    of: ['resource'],
    when: fact => !isOldRecord(fact),
    cures: recovers,
    echoes: (fact, end, seen) =>
      seen.some(({ action, node }) => action === fact.action && node === fact.node) &&
      (fact.kind === 'failure-on-record' ||
        (fact.host !== end.host && fact.host !== fact.node && fact.at - end.at <= 3 * second)),
    pause: 5 * minute,
    repair: 'cleared',
    relapses: true,
  },
  replica: {
    bad: ['replica-unusable'],
    good: ['peer-connected', 'replica-quorate'],
    of: ['node', 'name'],
    cures: reconnects,
  },
  unfit: { bad: ['attribute'], good: ['attribute'], of: ['node', 'name'], when: isUnfit },
  'active-twice': { bad: ['active-twice'], good: ['operation-done'], of: ['resource'], cures: recovers },
  ticket: {
    bad: ['ticket-twice', 'ticket-revoked', 'ticket-withdrawn', 'ticket-lost', 'ticket-undecided', 'ticket-delayed'],
    good: ['ticket-granted'],
    of: ['name'],
  },
  'no-ring': {
    bad: ['cannot-form', 'loopback'],
    good: ['ring', 'node-joined'],
    cures: ({ ring, program }) => program === 'status' || (ring?.members?.length ?? 0) > 1,
  },
  dlm: { bad: ['locks-merged', 'locks-blocked'], good: ['locks-fenced'] },
  membership: { bad: ['node-lost'], good: ['node-joined'], of: ['host', 'node'], pause: 2 * minute },
  remote: { bad: ['remote-lost'], good: ['node-joined'] },
  unfencing: { bad: ['unfence-failed'], good: ['unfenced'] },
  ban: {
    bad: ['given-up', 'barred', 'banned'],
    good: ['cleared', 'operation-done', 'operation-begun'],
    of: ['resource', 'node'],
    cures: ({ action }) => action !== 'stop' && action !== 'demote',
    // The scheduler may run once more before the cleanup has reached the CIB.
    echoes: ({ at }, end) => end.kind === 'cleared' && end.at % second !== 0 && at - end.at < 100,
    pause: Infinity,
  },
  'fence-device': { bad: ['fence-agent-error'] },
  qnetd: { bad: ['qnetd-unreachable'], good: ['qnetd-reached'] },
  'qnetd-client': { bad: ['client-dropped', 'client-refused'], of: ['name'] },
  'ticket-renewal': { bad: ['ticket-handler', 'ticket-unanswered'], good: ['ticket-granted'], of: ['name'] },
  replication: { bad: ['peer-disconnected'], good: ['peer-connected'], of: ['host', 'lasting'], cures: reconnects },
  'sbd-disk': {
    bad: ['disk-unreadable', 'disks-lost', 'disk-slow'],
    good: ['servant-well'],
    cures: ({ device }, seen) => !!device && (seen.findLast(one => one.device)?.device ?? device) === device,
  },
  servant: { bad: ['servant-late'], good: ['servant-well'], of: ['host', 'name'] },
  reload: { bad: ['reload-failed'] },
  stall: { bad: ['stalled'], pause: minute, repair: 'started' },
  token: {
    bad: ['contact-lost', 'token-late'],
    good: ['ring', 'reformed', 'node-lost'],
    of: ['host'],
    pause: 2 * minute,
  },
  packets: { bad: ['receive-failed', 'retransmitted'] },
  flapping: { bad: ['flapping'] },
  link: { bad: ['link-down'], good: ['link-up'], of: ['host', 'node', 'name'], relapses: true },
  mtu: { bad: ['mtu-trouble'] },
  foreign: { bad: ['foreign-packets'] },
  pmxcfs: { bad: ['cannot-send', 'loop-slow'], good: ['corosync-regained'], cures: one => one.program === 'pmxcfs' },
  blocked: {
    bad: ['blocked', 'unplaceable'],
    good: resourceRuns,
    of: ['resource'],
    cures: ({ action }, [first]) => action !== 'stop' && (first?.action !== 'Promote' || action === 'promote'),
    pause: Infinity,
  },
  card: { bad: ['card-down'], good: ['card-up'], of: ['host', 'name'], relapses: true },
  memory: { bad: ['out-of-memory'] },
  kernel: { bad: ['lockup', 'task-hung'] },
  storage: { bad: ['storage-error'], good: ['storage-restored'], cures: (end, seen) => seen.some(isOn(end)) },
  'slow-disk': { bad: ['save-slow'], pause: 2 * minute },
  agent: { bad: ['agent-error', 'agent-output'], good: resourceRuns, of: ['resource', 'node'], relapses: true },
  'corosync-absent': { bad: ['corosync-absent'], good: [...corosyncRuns, 'daemon-started'] },
  status: { bad: ['reported'], of: ['reason'] },
  error: { bad: ['error'], when: concernsCluster, pause: minute, repair: 'started' },
  restart: { bad: ['restarted'], good: ['quorum-gained', 'node-joined'] },
  unsynchronised: { bad: ['unsynchronised'] },
  alone: { bad: ['alone'] },
  plan: {
    bad: ['planned'],
    good: ['node-joined', 'operation-done'],
    cures: ({ resource, action }, seen) =>
      !resource ||
      (action === 'start' && seen.some(one => one.resource === resource && (one.to || one.action === 'Restart'))),
    when: ({ action, to }) => action !== 'Promote' || to !== undefined,
    pause: pauseOfPlan,
    repair: 'cleared',
  },
  shutdown: { bad: ['node-shutdown', 'host-shutdown', 'stopped'], good: ['started', 'daemon-started', 'node-joined'] },
  'switched-off': {
    bad: ['attribute'],
    good: ['attribute'],
    of: ['node', 'resource', 'name'],
    when: switchesOff,
    pause: Infinity,
  },
  record: { bad: ['failure-on-record'], good: ['cleared'], of: ['resource', 'node'], when: isOldRecord },
  clock: { bad: ['clock-behind'] },
  'clock-step': { bad: ['clock-stepped'], when: ({ program }) => program === 'muster' },
  warning: {
    bad: ['warning', 'agent-warning'],
    when: ({ kind, reason = '', explanation }) => kind === 'warning' || !!explanation || complaint.test(reason),
    pause: minute,
  },
  'device-wait': { bad: ['device-awaited'], good: ['quorum-gained'], pause: minute },
  load: { bad: ['load'] },
  remark: { bad: ['remark'], of: ['node', 'program'], pause: Infinity },
} as const satisfies Record<string, Rule>

export type Aspect = keyof typeof rules

export const aspects: Readonly<Record<Aspect, Rule>> = rules
export const ranking = Object.keys(rules) as readonly Aspect[]
