import { tags } from '../../../gen/tags.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import type { TracesStatus } from '../../trace/rechecks.ts'
import type { Listener } from '../groups/listeners.ts'
import { quorumReport } from '../groups/quorum-info.ts'
import { describeViewEvent, type ViewEvent } from '../groups/view-names.ts'
import { groupOfKey, type ViewStatus, viewStatuses } from '../groups/view-status.ts'
import type { Severity } from '../host/log.ts'
import { ringName } from '../ring/ring-name.ts'
import type { LinkStatus } from '../ring/udp.ts'

/** The answer to `muster status`. A field is absent if no machine of the stack provides it. */
export interface Status {
  readonly node: NodeId
  readonly incarnation: number
  readonly phase?: string
  /** Only a satellite has these two fields, and `parent` only while it has a parent. */
  readonly satellite?: boolean
  readonly parent?: NodeId
  /** As corosync writes it: representative and sequence, both in hexadecimal. */
  readonly ring?: string
  readonly members?: readonly NodeId[]
  readonly quorate?: boolean
  /** A later ring, on which quorum is not decided yet. */
  readonly synchronising?: { readonly ring: string; readonly members: readonly NodeId[] }
  readonly expectedVotes?: number
  readonly quorum?: number
  readonly totalVotes?: number
  /** All groups with views in which the node takes part at present. Absent if there is none. */
  readonly viewGroups?: readonly ViewStatus[]
  /** The parent of each satellite, or `null`. Absent if there are no satellites. */
  readonly satellites?: Readonly<Record<string, NodeId | null>>
  /** Over knet: each link to each peer. */
  readonly links?: readonly LinkStatus[]
  /** On a ring node with a CIB: why the cluster cannot do its job now (`resources/status/health.ts`). */
  readonly problems?: readonly { readonly kind: string; readonly text: string }[]
  /** Absent if recording is off. */
  readonly traces?: TracesStatus
  /** Milliseconds since its start. */
  readonly uptime: number
  /** Counts of datagrams by outcome. */
  readonly counters: Readonly<Record<string, number>>
}

/** Logs a node's signals, and remembers its latest ring for the status. */
interface EventLogger extends Listener {
  readonly status: (state: NodeState) => Omit<Status, 'node' | 'incarnation' | 'uptime' | 'counters' | 'satellites'>
}

interface LogEntry {
  /** The kind of the signal that caused the entry. */
  readonly event: string
  readonly text: string
  readonly severity: Severity
}

interface Regular {
  readonly ring: { readonly rep: NodeId; readonly seq: number }
  readonly members: Iterable<NodeId>
}
interface QuorumChanged {
  readonly quorate: boolean
  readonly members: Iterable<NodeId>
  readonly total: number
  readonly quorum: number
  readonly expected: number
}

const faults =
  /^(?:not quorate|gathering: (?:token lost|consensus timeout|failed)|satellite \d+ (?:has lost|is absent|is not))/

/**
 * Logs one line for each notable signal. Known signals have their own wording, internal ones are skipped, and any other is logged by
 * its name. `awaited` names the nodes that `wait_for_all` waits for.
 */
export function createEventLogger(
  node: Node,
  log: (entry: LogEntry) => void,
  awaited: (members: readonly NodeId[]) => readonly string[] = () => [],
): EventLogger {
  let regular: Regular | undefined
  let quorum: QuorumChanged | undefined
  const internal = new Set([
    ...node.stack.machines.flatMap(one => one.hears.map(shape => shape.name)),
    'Sequenced',
    'Transitional',
    'Activate',
    // These go to the quorum device, or answer a request.
    ...['NodeListChanged', 'QuorumReported', 'Answered', 'Info', 'NoInfo'],
    // Operations are logged when they end.
    ...[
      tags.RunAgent,
      'BeginCall',
      'DropCall',
      'StoppingWithoutCib',
      'ForgetOrphan',
      tags.CallFenceAgent,
      tags.QueryTopology,
      'Deferred',
      tags.PeersChanged,
      tags.RequestAnswered,
      tags.ReadyToExit,
    ],
    // The resource service logs these in full, or they are for monitors.
    ...['Revised', 'Acknowledged', 'Superseded', 'InForce', 'Discarded', 'FencingFailed', 'FencedAlive'],
    ...['ShutdownEscalated', 'LeaseExpired', 'TicketStopped', 'ConsentAsked', 'FencingPostponed', 'SwitchOnTimedOut'],
    ...['DateEvent', 'FenceAnswer', 'Incompatible', 'Departing', 'AttributeUpdated', 'Stale'],
    ...['CompareParameters', 'CheckStored', 'NoSpace', 'ReadClock', 'ActivationRefused', 'PlansDiffer'],
    ...['ConfirmationDecided', 'TicketHeldBack', 'PlanFailed', 'AbandonPlan', 'VotesCounted'],
    ...['AuthorityChanged', 'HeirsChanged', 'EditDecided'],
    ...['ArmWatchdog', 'FeedWatchdog', 'DisarmWatchdog', 'WatchdogStarved', 'AwaitSave', 'DeliveriesStalled'],
    // The cfg service logs these, or they are for its clients.
    ...['CfgAnswered', 'ShutdownProposed', 'ReloadOrdered', 'KeyChangeOrdered', 'KillOrdered', 'ShutdownOrdered'],
    ...['ShutdownAnnounced', 'ShutdownVetoed'],
    // For the operator who asked, and for resources on satellites.
    ...['SatellitesSteered', 'Linked', 'Unlinked', 'Prepare', 'GraceExpired', 'PromisesChanged'],
    // For operators' requests to a ticket member.
    ...['MemberCalled', 'MemberAnswered'],
    // These are for clients of process groups.
    ...['CpgAnswer', 'CpgDeliver', 'CpgConfchg', 'CpgTotemConfchg'],
    // And these for the process of a group with views.
    ...['ViewAnswer', 'ViewDeliver', 'ViewEvent', 'ViewDropped', 'ViewLeft', tags.ExchangeDecided],
  ])

  const formatters: Readonly<Record<string, (fields: unknown) => string | undefined>> = {
    Regular: fields => {
      regular = fields as Regular
      return `formed ring ${ringName(regular.ring)} with ${[...regular.members].join(' ')}`
    },
    QuorumChanged: fields => {
      const now = fields as QuorumChanged
      const before = quorum
      quorum = now
      const votes = `${now.total} of ${now.expected} votes, quorum ${now.quorum}`
      if (before && before.quorate === now.quorate && before.total === now.total) return undefined
      if (now.quorate) return `quorate: ${votes}`
      // With too few votes, the count itself is the reason.
      const absent = now.total >= now.quorum ? awaited([...now.members]) : []
      return `not quorate: ${votes}${absent.length > 0 ? `; wait_for_all waits for ${absent.join(', ')}` : ''}`
    },
    Published: fields => {
      const { event, group } = fields as { readonly event: ViewEvent; readonly group: string }
      const text = describeViewEvent(event)
      return text === undefined || group === '' ? text : `group ${JSON.stringify(groupOfKey(node, group))}: ${text}`
    },
    Adopted: fields => {
      const { satellite, parent } = fields as { readonly satellite: NodeId; readonly parent: NodeId }
      return parent === node.self ? `adopted satellite ${satellite}` : undefined
    },
    Orphaned: fields => `satellite ${(fields as { readonly satellite: NodeId }).satellite} has lost its parent`,
    SatelliteLost: fields =>
      `satellite ${(fields as { readonly satellite: NodeId }).satellite} is absent: no parent reaches it or has room`,
    SatelliteLeft: fields => `satellite ${(fields as { readonly satellite: NodeId }).satellite} has left`,
    SatelliteIdTaken: fields =>
      `satellite ${(fields as { readonly satellite: NodeId }).satellite} is not adopted: a member of the ring has its nodeid`,
    RingExhausted: () => 'renewing the ring, whose sequence numbers are nearly used up',
    GatherEntered: fields => `gathering: ${camelCaseToWords((fields as { cause: string }).cause)}`,
  }

  return {
    handlerFor: kind => {
      const format = formatters[kind]
      // Signals between machines are not logged.
      if (!format && internal.has(kind)) return undefined
      return signal => {
        const text = format ? format(signal) : camelCaseToWords(kind)
        if (text !== undefined) log({ event: kind, text, severity: faults.test(text) ? 'warning' : 'info' })
      }
    },
    status: state => {
      const viewGroups = viewStatuses(node, state)
      const phase = node.stack.machines.map((_, i) => state[i]?.phase).find(one => one !== undefined)
      return {
        ...(phase !== undefined && { phase }),
        ...(regular && { ring: ringName(regular.ring), members: [...regular.members] }),
        ...(regular && currentVotes(node, state)),
        ...(viewGroups.length > 0 && { viewGroups }),
      }
    },
  }
}

/** The vote counts and the ring on which they were decided, which may precede the latest ring. */
function currentVotes(node: Node, state: NodeState): Partial<Status> {
  const report = quorumReport(node, state)
  if (!report) return {}
  const { verdict, undecided } = report
  const { expected, quorum, total } = report.votes
  const named = ({ ring, members }: Regular) => ({ ring: ringName(ring), members: [...members] })
  // Before the first verdict there is no earlier ring.
  if (verdict.members.size === 0) return { quorate: false }
  return {
    ...named(verdict),
    quorate: verdict.quorate,
    ...(undecided && { synchronising: named(undecided) }),
    expectedVotes: expected,
    quorum,
    totalVotes: total,
  }
}

/** Converts `TokenLostInCommit` to `token lost in commit`. */
function camelCaseToWords(name: string): string {
  return name.replace(/(?<=[a-z0-9])(?=[A-Z])/g, ' ').toLowerCase()
}
