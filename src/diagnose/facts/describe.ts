import { listed } from '../../report/check-text.ts'
import { duration } from '../duration.ts'
import { isInfinite } from '../meanings/agent-results.ts'
import { type Fact, type FactKind, minute, type Ring, upAgain } from './fact.ts'

/** Describes a fact in an independent clause. */
export function describe(fact: Fact): string {
  return clauses[fact.kind](fact)
}

function spanOf({ span }: Fact): string {
  const [, count, unit] = /^([\d.]+) ?(m?s)$/.exec(span ?? '') ?? []
  return count === undefined ? (span ?? '') : duration(Number(count) * (unit === 's' ? 1000 : 1))
}

function thresholdOf({ resource, count }: Fact): string {
  return `${resource} reached its migration threshold${isInfinite(count) ? '' : optional(' of ', count)}`
}

/** Lists nodes by name, and writes those that have only an id as `nodes 1 and 2`. */
export function nodeList(names: readonly string[]): string {
  const all = [...new Set(names)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  const isNumbered = all.length > 1 && all.every(one => /^node \d+$/.test(one))
  return isNumbered
    ? `nodes ${listed(
        all.map(one => one.slice(5)),
        9,
      )}`
    : listed(all, 9)
}

function ringChange({ members, joined = [], left = [], failed = [] }: Ring): string {
  const ids = (some: readonly number[]) => nodeList(some.map(id => `node ${id}`))
  const gone = left.filter(id => !joined.includes(id))
  const changes = [
    [gone.filter(id => failed.includes(id)), 'left uncleanly'],
    [gone.filter(id => !failed.includes(id)), 'left'],
    [left.filter(id => joined.includes(id)), 'left and rejoined'],
    [members?.length === 1 ? [] : joined.filter(id => !left.includes(id)), 'joined'],
  ] as const
  const change = listed(changes.flatMap(([some, verb]) => (some.length > 0 ? `${ids(some)} ${verb}` : [])))
  return `${change || 'a ring formed'}${members ? `: ${ids(members)} ${members.length === 1 ? 'is alone' : 'are members'}` : ''}`
}

export function daemon({ program }: Fact): string {
  return program === 'muster' ? 'Muster' : program
}

function link({ name, node, host }: Fact): string {
  return node === host ? `ring ${name} of ${host}` : `link ${name} from ${host} to ${node}`
}

function optional(before: string, text: string | undefined, after = ''): string {
  return text ? `${before}${text}${after}` : ''
}

function operation({ action, resource, node }: Fact): string {
  return `the ${action} of ${resource} on ${node}`
}

const done: Readonly<Record<string, string>> = {
  start: 'started',
  stop: 'stopped',
  promote: 'promoted',
  demote: 'demoted',
}

const clauses: Readonly<Record<FactKind, (e: Fact) => string>> = {
  ring: e => ringChange(e.ring ?? {}),
  'link-down': e => `${link(e)} went down`,
  'link-up': e => `${link(e)} came up`,
  unlinked: e => `${e.host} had no active link to ${e.node}`,
  'token-late': e => `${e.host} had no token for ${spanOf(e)}`,
  retransmitted: e => `${e.host} logged a retransmit list`,
  'receive-failed': e => `${e.host} gave up on a missing packet (FAILED TO RECEIVE)`,
  'mtu-trouble': e => `knet on ${e.host} ${e.reason}`,
  'foreign-packets': e => `${daemon(e)} on ${e.host} received packets ${optional('from ', e.value, ' ')}${e.reason}`,
  'cannot-form': e => `corosync on ${e.host} could not form a ring`,
  loopback: e => `corosync on ${e.host} was bound to the loopback address`,
  'config-outdated': e =>
    `corosync on ${e.host} exited because its corosync.conf has config_version ${e.value}, and the others have ${e.count}`,
  'waits-for-all': e => `${e.host} waited for ${e.name ?? 'all nodes'} before it would take quorum (wait_for_all)`,
  started: e => `${daemon(e)} started on ${e.node}`,
  adopted: e => (e.by ? `${e.by} became the parent of ${e.node}` : `${e.node} had no parent`),
  noted: e => `${e.reason}`,
  'trace-gap': e => `the trace of ${e.node} has a gap of ${spanOf(e)}: ${e.reason}`,
  reformed: e => `${e.node} formed a new ring`,
  restarted: e => `${daemon(e)} started again on ${e.node}, and no stop is logged before that`,
  stopped: e => `${e.program === 'muster' ? 'Muster' : 'corosync'} exited on ${e.node}`,
  'clock-behind': e =>
    `pmxcfs on ${e.node} could not update statistics whose last entry is ${duration((Number(e.count) - Number(e.value)) * 1_000)} in the future`,
  'save-slow': e => `the disk of ${e.node} was slow: a save in ${e.name} took ${e.value ? 'over ' : ''}${e.span}`,
  'plan-failed': e => `the plan failed on ${e.name ?? e.node}${optional(' (', e.reason, ')')}`,
  'plan-succeeded': e => `a plan succeeded again on ${e.node}`,
  'clock-stepped': e => `the clock of ${e.node} was stepped by ${e.value} s`,
  unsynchronised: e =>
    e.reason
      ? `corosync on ${e.host} refused clients as ${e.reason}, and no completed synchronisation is logged after that`
      : `${e.host} formed a ring, and its log ends without "Completed service synchronization"`,
  alone: e => `${e.host} started alone, and its log shows neither quorum nor another node after that`,
  flapping: e => `${e.host} counted about ${e.count} rings within ${spanOf(e)}`,
  reloaded: e => `corosync on ${e.host} was asked to reload its configuration`,
  'reload-failed': e => `${daemon(e)} on ${e.host} did not apply its new configuration: "${e.reason}"`,
  'replica-unusable': e => `${e.name} on ${e.node} ${e.reason}`,
  'replica-quorate': e => `${e.name} on ${e.node} gained DRBD's own quorum`,
  reported: e => `${e.reason?.replace(/\.$/, '')}`,
  setting: e => `the configuration has ${e.name}=${e.value}`,
  'daemon-started': e => `${e.name} started on ${e.node}`,
  'peer-disconnected': e =>
    `${e.name} on ${e.node} ${e.action ? 'could not connect to' : 'lost'} its peer${optional(' ', e.value)} (${e.reason})`,
  'peer-handshake': e => `${e.name} on ${e.node} began a handshake`,
  'locks-fenced': e => `dlm on ${e.node} was told that node ${e.value} had been fenced`,
  'peer-connected': e => `${e.name} on ${e.node} connected to its peer${optional(' ', e.value)}`,
  error: e => `${daemon(e)} on ${e.host} logged "${e.reason}"`,
  remark: e => `${daemon(e)} on ${e.host} logged "${e.reason}"`,
  warning: e => `${daemon(e)} on ${e.host} logged "${e.reason}"`,
  running: e =>
    e.program === 'status'
      ? `the status shows ${e.resource}${e.value ? ' promoted' : ''} on ${e.node}`
      : `a monitor found ${e.resource} running on ${e.node}`,
  'not-running': e => `the status shows ${e.resource} as ${e.reason}`,
  cleared: e =>
    e.value ? `${e.resource} left the state ${e.value}` : `the fail count of ${e.resource} on ${e.node} was cleared`,
  'failure-ignored': e =>
    e.reason
      ? `the scheduler took the probe result "${e.reason}" of ${e.resource} on ${e.node} for "not running"`
      : `the scheduler ignored a failure${optional(' of ', e.resource)} (on-fail=ignore)`,
  'unfence-failed': e => `unfencing of ${e.node} failed with "${e.reason}"`,
  'card-up': e => `the network interface${optional(' ', e.name)} of ${e.node} came up`,
  booted: e => `${e.node} had booted`,
  outlived: e => `${e.node} was still logging`,
  'last-line': e => `${e.program} on ${e.host} wrote a line`,
  gap: () => 'lines are missing',
  dropped: e => `older facts of the kind ${e.name} were dropped`,
  'operation-failed': e =>
    `${operation(e)} failed${e.reason ? ` with "${e.reason}"` : optional(' with code ', e.value)}`,
  'operation-timeout': e => `${operation(e)} timed out${optional(' after ', spanOf(e))}`,
  'failure-on-record': e =>
    `${operation(e)} had failed${recordedTime(e)}${optional(' with "', e.reason, '"')}${optional(' (fail count ', e.count, ')')}`,
  'failure-counted': e => `${e.resource} has a fail count${optional(' of ', e.count)} on ${e.node}`,
  'failure-noted': e => `${operation(e)} has a failure on record`,
  'operation-done': e =>
    e.name === 'migration'
      ? `${e.resource} was migrated to ${e.node}`
      : `${e.isDevice && e.program === 'muster' ? 'the fence device ' : ''}${e.resource} was ${done[e.action ?? '']} on ${e.node}`,
  'agent-error': e =>
    `${e.unit ? `the unit ${e.unit}` : `the agent of ${e.resource ?? `guest ${e.name}`}`} on ${e.node} reported "${e.reason}"`,
  'exit-status': e => `the unit of corosync has the exit status ${e.count}`,
  'agent-type': e => `the agent of ${e.resource} is ${e.name}`,
  'operation-begun': e => `the cluster ${e.program === 'muster' ? 'decided on' : 'began'} ${operation(e)}`,
  'agent-warning': e => `the agent of ${e.resource} on ${e.node} warned "${e.reason}"`,
  'agent-output': e => `${operation(e)} printed "${e.reason}"`,
  barred: e =>
    `${e.resource} was barred from ${e.node === 'any node' ? 'all nodes' : e.node} for the result "${e.reason ?? e.value}"`,
  blocked: e => `the cluster could not ${e.action?.toLowerCase()} ${e.resource}${optional(' due to ', e.reason)}`,
  unplaced: e =>
    e.why ? `no other node could run ${e.resource}: ${e.why}` : `the CIB allows ${e.resource} on no node`,
  unplaceable: e => `the scheduler found no node on which ${e.resource} may run`,
  'given-up': e =>
    `the cluster put ${e.resource} into the state ${e.value}, in which it does not recover it${optional(', since its ', e.action, ' had failed')}`,
  backup: e => `${e.node} began ${e.name ? `the backup of guest ${e.name}` : 'a backup job'}`,
  administered: e => `${e.by} ran "${e.value}" on ${e.host}`,
  commanded: e => (e.by ? `${e.by} ran "${e.value}" on ${e.host}` : `the HA manager got the command "${e.value}"`),
  'split-brain': e => `${e.name} on ${e.node} found a split brain and disconnected: both sides have changed the data`,
  'split-brain-resolved': e => `${e.name} on ${e.node} resolved a split brain by discarding the changes of one side`,
  inquorate: e => `${e.node} had no quorum`,
  'remote-lost': e => `the connection to the remote node ${e.node} was lost`,
  'corosync-lost': e =>
    `${/^(?:pmxcfs|dlm)/.test(e.program) ? e.program : 'Pacemaker'} on ${e.node} lost its connection to corosync`,
  'corosync-absent': e =>
    `${e.program === 'pmxcfs' ? e.program : 'Pacemaker'} on ${e.node} could not connect to corosync`,
  'corosync-regained': e =>
    e.program === 'pmxcfs'
      ? `pmxcfs on ${e.node} was synchronised with the members of its ring`
      : `Pacemaker on ${e.node} connected to corosync again`,
  'daemon-died': e =>
    `${e.name} on ${e.node} ${e.reason ?? `was ended by signal ${e.value}`}${optional(' with status ', e.count)}`,
  'cannot-start': e => `${e.name} on ${e.node} could not start${optional(': ', e.reason)}`,
  unfenceable: e => `${e.node} was unclean${optional(' (', e.reason, ')')} and could not be fenced`,
  unmanaged: () => 'the scheduler fenced no node, because no resource was managed',
  'no-fencing': () => 'no resource could start, because fencing was enabled and no fence device was configured',
  'fence-agent-error': e => `${e.device ?? e.program} on ${e.node} reported "${e.reason}"`,
  'servant-well': e => `sbd on ${e.node} found its servant ${e.name} healthy`,
  'disk-unreadable': e =>
    e.reason
      ? `sbd on ${e.node} found its disk ${e.device} ${e.reason}`
      : `sbd on ${e.node} could not read its disk${optional(' ', e.device)}`,
  'watchdog-armed': e => `HA was active on ${e.node}, with its watchdog`,
  'loop-slow': e => `a round of ${e.program} on ${e.node} took ${spanOf(e)}`,
  'node-joined': e => (e.program === 'status' ? `the status shows ${e.node} online` : `${e.node} joined the cluster`),
  'node-offline': e => `the status shows ${e.node} offline, and not unclean`,
  'locks-blocked': e =>
    `dlm on ${e.node} waited for ${e.reason}${optional(', since its request to fence node ', e.value, ' had failed')}`,
  'locks-merged': e =>
    `node ${e.value} came back to dlm on ${e.node} without having been fenced${e.action ? ', so dlm expelled it' : ''}`,
  'client-refused': e => `qnetd disconnected a client (${e.reason})`,
  'ticket-withdrawn': e => `ticket ${e.name} was revoked on request${optional(' by ', e.by)}`,
  'ticket-twice': e => `ticket ${e.name} was granted to both ${e.node} and ${e.value}`,
  'ticket-undecided': e =>
    `no site won an election for ticket ${e.name}, which needs a majority of sites and arbitrators`,
  'ticket-delayed': e => `the grant of ticket ${e.name} was delayed, since not all sites had answered`,
  'storage-error': e => `the storage ${e.device} of ${e.node} had ${e.reason}`,
  'storage-restored': e => `the storage ${e.device} of ${e.node} ${e.reason}`,
  'task-hung': e => `${e.name} on ${e.node} hung in the kernel for more than ${spanOf(e)}`,
  banned: e => `${thresholdOf(e)} on ${e.node}`,
  'active-twice': e => `${e.resource} may be active on ${e.count} nodes`,
  'started-twice': e =>
    `${e.name} ${e.name?.includes(' ') ? 'were' : 'was'} ${done[e.action ?? '']} on ${e.to} while, unless lines are missing, still ${e.action === 'start' ? 'running' : 'promoted'} on ${e.node}`,
  'overlap-ended': e => `at most one side still had ${e.name}`,
  planned: e =>
    `the cluster decided to ${e.action?.toLowerCase()} ${e.resource} ${e.to ? `${e.node === 'its node' ? '' : `from ${e.node} `}to ${e.to}` : `on ${e.node}`}${optional(' due to ', e.reason)}${optional(': ', e.why)}`,
  attribute: e =>
    e.name?.startsWith('cli-')
      ? `the constraint ${e.name} was ${e.value === 'removed' ? e.value : `created by a ${e.name.startsWith('cli-ban') ? 'ban or move' : 'move'}`}`
      : `${e.name} of ${e.resource ?? e.node} was ${e.value === 'removed' || e.action === 'found' ? e.value : `set to ${e.value}`}`,
  configured: e =>
    e.reason
      ? "the scheduler's timer ran out, as it does when a rule with a date or a failure-timeout expires"
      : e.name
        ? `the constraint ${e.name} was changed`
        : e.resource
          ? `a parameter of ${e.resource} was changed`
          : 'the configuration was changed',
  'input-saved': e => (e.name ? `the scheduler saved its input as ${e.name}` : 'the scheduler calculated a transition'),
  'contact-lost': e => `${e.host} lost the token`,
  stalled: e =>
    `${daemon(e)} on ${e.node} was not scheduled${e.program === 'muster' ? ', or was busy,' : ''} for ${spanOf(e)}`,
  'node-lost': e => `${e.host} saw ${e.node} leave the cluster`,
  'node-removed': e => `${e.node} was removed from the cluster`,
  'node-id': e => `${e.node} is node ${e.value}`,
  'node-shutdown': e =>
    e.device
      ? `systemd began to stop the ${e.device} on ${e.node}`
      : e.client
        ? `${e.node} was shut down by ${e.client}`
        : `${e.value === 'signal' ? 'corosync on ' : ''}${e.node} was asked to shut down${optional(', under the HA shutdown policy ', e.name)}`,
  'quorum-lost': e => `${e.node} lost quorum`,
  'quorum-gained': e => (e.program === 'status' ? `the status shows ${e.node} with quorum` : `${e.node} gained quorum`),
  'cluster-shutdown': e => `Pacemaker shut down on ${e.node}`,
  'fence-wanted': e =>
    `${e.node} was scheduled for fencing${optional(e.reason?.startsWith('of ') ? ' because ' : ': ', e.reason)}`,
  'fence-requested': e =>
    e.device
      ? `the device ${e.device} reported success in fencing ${e.node}`
      : `fencing of ${e.node} was requested${optional(' by ', e.client)}`,
  'fence-passed': e => `a fencing action for ${e.node} succeeded`,
  'fence-delayed': e => `${e.device ?? 'a device'} delayed the fencing of ${e.node} by ${spanOf(e)}`,
  'fence-awaited': e => `the cluster waited ${spanOf(e)} for the watchdog of ${e.node}`,
  'fence-written': e => `sbd on ${e.host} wrote ${e.action} to the slot of ${e.node}`,
  'fence-received': e => `sbd on ${e.node} received ${e.action} from ${e.by}`,
  fenced: e =>
    e.by === 'a human'
      ? `an operator confirmed that ${e.node} is down`
      : e.program === 'pve-ha-crm'
        ? `${e.node} was fenced: its HA lock had expired, so it was down or its watchdog had reset it`
        : `${e.node} was fenced${optional(' by ', e.by)}`,
  'fence-failed': e => `fencing of ${e.node} failed${optional(' with "', e.reason, '"')}`,
  'device-failed': e => `the device ${e.device} failed to fence ${e.node} (${e.reason})`,
  'no-device': e => `no fence device could fence ${e.node}`,
  'fence-given-up': e => `Pacemaker gave up fencing ${e.node} after ${e.count} failures`,
  'fenced-alive': e => `${e.node} was running when it heard that ${e.by} had fenced it`,
  unfenced: e => `${e.node} was unfenced (action on), which gives it access to storage`,
  'servant-late': e => `sbd on ${e.node} found its servant ${e.name} ${e.reason}`,
  'disk-slow': e => `sbd's disk ${e.device} was slow on ${e.node}${optional(' (', spanOf(e), ')')}`,
  'disks-lost': e => `sbd on ${e.node} lost most of its disks, and relied on Pacemaker`,
  'watchdog-starved': e =>
    e.span
      ? `sbd on ${e.node} did not feed the watchdog for ${spanOf(e)}`
      : `the HA watchdog of ${e.node} ${e.reason ?? 'was about to expire'}`,
  'watchdog-expired': e => `the HA watchdog of ${e.node} expired`,
  'watchdog-fed': e => `the HA watchdog of ${e.node} was updated or closed in time`,
  'self-reset': e =>
    e.why
      ? `${e.node} let its watchdog reset it: ${e.why}`
      : `sbd began to ${e.action === 'off' ? 'power off' : 'reset'} ${e.node}`,
  'timeouts-misfit': e => `on ${e.node}, ${e.name}${optional(' (', e.value, ')')} ${e.reason}`,
  'lock-lost': e => `the HA manager on ${e.node} lost its lock`,
  'cannot-send': e => `pmxcfs on ${e.node} could not send through corosync`,
  'device-awaited': e => `corosync on ${e.node} waited${optional(' up to ', spanOf(e))} for the quorum device`,
  'qnetd-unreachable': e => `${e.node} could not reach qnetd (${e.reason})`,
  'qnetd-reached': e => `corosync-qdevice on ${e.node} is connected to qnetd`,
  'qnetd-undecided': e => `qnetd withheld its vote until the membership of ${e.name} was stable`,
  'qnetd-decided': e => `qnetd found the membership of ${e.name} stable`,
  'client-dropped': e => `qnetd dropped ${e.name}, which had been silent for ${spanOf(e)}`,
  'ticket-unanswered': e => `too few members answered the requests of ${e.node} for ticket ${e.name}`,
  'ticket-handler': e => `the handler ${e.value} of ticket ${e.name} failed on ${e.node}`,
  'ticket-revoked': e =>
    e.reason
      ? `${e.node} gave up ticket ${e.name} because ${e.reason}`
      : `${e.node} lost the majority for ticket ${e.name} and revoked it`,
  'ticket-lost': e => `ticket ${e.name} was lost at ${e.value}`,
  'ticket-election': e => `${e.node} started an election for ticket ${e.name}`,
  'ticket-granted': e => `ticket ${e.name} was granted to ${e.value ?? e.node}`,
  load: e => `${e.node} had a high ${e.name}${optional(' (', e.value, ')')}`,
  'card-down': e => `the network interface${optional(' ', e.name)} of ${e.node} ${e.reason ?? 'went down'}`,
  'out-of-memory': e => `${e.node} ran out of memory${e.value ?? ''}${optional(', and the kernel killed ', e.name)}`,
  lockup: e => (e.reason ? `the kernel of ${e.node} logged "${e.reason}"` : `a CPU of ${e.node} was stuck (${e.name})`),
  panic: e => `${e.name ?? 'the kernel'} on ${e.node} panicked (${e.reason})`,
  boot: e =>
    `${e.node} rebooted${upAgain(e) - e.at > 10 * minute ? ` within the next ${Math.ceil((upAgain(e) - e.at) / minute)} min` : ''}`,
  'host-shutdown': e => `${e.node} began an orderly shutdown${optional(' (', e.reason, ')')}`,
  zeros: e => `the log of ${e.node} breaks off with NUL bytes, as after a crash or reset`,
}

/** Returns the words that introduce the messages of an agent, or of the unit that stands for it. */
export function leadOfMessage(fact: Fact | undefined): string {
  return fact?.unit ? `The log of its unit ${fact.unit} has` : 'The agent said'
}

/** Returns the time in a record, unless the line has the same. It is the beginning of the operation, which matters for a timeout. */
function recordedTime({ when, told, reason, why }: Fact): string {
  if (when?.includes(/\d\d:\d\d:\d\d/.exec(told.time ?? '')?.[0] ?? '?')) return ''
  const isTimeout = /did not complete|timed? ?out/i.test(`${reason} ${why}`)
  return optional(isTimeout ? ' after its beginning at ' : ' at ', when?.replace(/(?<=:\d\d) \d{4}$/, ''))
}
