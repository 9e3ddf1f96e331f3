import type { NodeState as MemberState, QuorumReported, VotesReported } from '../../../gen/votequorum/messages.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { type Node, type NodeState, nodeStep } from '../../core/stack.ts'
import { rec, type SortedSet } from '../../core/value.ts'
import { ringName } from '../ring/ring-name.ts'

/** The information that corosync-quorumtool(8) shows for a node. */
export interface QuorumStatus {
  readonly node: NodeId
  readonly provider: 'corosync_votequorum'
  /** As corosync writes it: representative and sequence, both in hexadecimal; absent before the first ring. */
  readonly ring?: string
  readonly quorate: boolean
  /** Quorum on this ring is not decided yet. */
  readonly undecided?: true
  readonly expectedVotes: number
  readonly highestExpected: number
  readonly totalVotes: number
  readonly quorum: number
  /** The flags, named and ordered as in corosync-quorumtool. */
  readonly flags: readonly string[]
  /** Sorted by node id. */
  readonly members: readonly QuorumMember[]
  /** Present if a member has registered a quorum device. Its `votes` count only on nodes that cast them. */
  readonly device?: { readonly name: string; readonly votes: number }
}

/** The quorum provider that a satellite names. */
export const satelliteProvider = 'muster_satellite'

export interface QuorumMember {
  readonly node: NodeId
  readonly name: string
  /** Absent until the member has announced its votes. */
  readonly votes?: number
  /** The state that the member reports for its quorum device. Absent if it has registered none. */
  readonly device?: { readonly alive: boolean; readonly castsVote: boolean; readonly masterWins: boolean }
}

/** The answer to `GetInfo` of `spec/votequorum/votequorum.mu`. */
export interface QuorumInfo {
  readonly state: MemberState
  readonly quorate: boolean
  readonly votes: number
  readonly expected: number
  readonly highestExpected: number
  readonly total: number
  readonly quorum: number
  readonly twoNode: boolean
  readonly waitForAll: boolean
  readonly lastManStanding: boolean
  readonly autoTieBreaker: boolean
  readonly allowDownscale: boolean
  readonly flags: SortedSet<string>
  readonly deviceName: string | null
  readonly deviceVotes: number
}

/** votequorum_getinfo(3) for the node `about`, by default this one. Returns `undefined` for an unknown node. */
export function quorumInfo(node: Node, state: NodeState, about: NodeId | null = null): QuorumInfo | undefined {
  return answersTo(node, state, rec({ kind: 'GetInfo', about })).find(signal => signal.kind === 'Info') as
    | QuorumInfo
    | undefined
}

type QuorumReport = Pick<QuorumReported, 'verdict'> & Pick<VotesReported, 'votes' | 'nodes' | 'undecided'>

/** Returns quorum together with the ring on which it was decided, or `undefined` if no machine of the stack counts votes. */
export function quorumReport(node: Node, state: NodeState): QuorumReport | undefined {
  const answers = answersTo(node, state, rec({ kind: 'GetQuorum' }))
  return answers.length > 0 ? Object.assign({}, ...answers) : undefined
}

function answersTo(node: Node, state: NodeState, signal: Named): Named[] {
  const { effects } = nodeStep(node, state, { kind: 'signal', signal })
  return effects.flatMap(({ effect }) => (effect.kind === 'emit' ? [effect.signal] : []))
}

/** Which ring is shown while a new one is synchronised: the last with a verdict, or the new one without quorum. */
export type ShownRing = 'decided' | 'newest'

/** `undefined` when no machine of the stack counts votes. */
export function quorumStatus(
  node: Node,
  state: NodeState,
  shown: ShownRing,
  nameOf: (node: NodeId) => string,
): QuorumStatus | undefined {
  const [report, info] = [quorumReport(node, state), quorumInfo(node, state)]
  if (!report || !info) return undefined
  const undecided = shown === 'newest' ? report.undecided : null
  const [verdict, votes] = undecided ? [undecided, info] : [report.verdict, report.votes]
  const infos = [...verdict.members].map(id => ({ id, info: quorumInfo(node, state, id) }))
  const device = infos.find(one => one.info?.flags.has('DeviceRegistered'))?.info
  return {
    node: node.self,
    provider: 'corosync_votequorum',
    ...(infos.length > 0 && { ring: ringName(verdict.ring) }),
    quorate: verdict.quorate,
    ...(undecided && { undecided: true }),
    expectedVotes: votes.expected,
    highestExpected: votes.highestExpected,
    totalVotes: votes.total,
    quorum: votes.quorum,
    flags: flagsOf({ ...info, quorate: verdict.quorate }),
    members: infos.map(({ id, info }) => memberOf(id, nameOf(id), info)),
    ...(device && { device: { name: device.deviceName ?? '', votes: device.deviceVotes } }),
  }
}

function memberOf(node: NodeId, name: string, info: QuorumInfo | undefined): QuorumMember {
  if (!info) return { node, name }
  const { flags, votes } = info
  if (!flags.has('DeviceRegistered')) return { node, name, votes }
  const device = {
    alive: flags.has('DeviceAlive'),
    castsVote: flags.has('DeviceCastsVote'),
    masterWins: flags.has('DeviceMasterWins'),
  }
  return { node, name, votes, device }
}

/** The flags, named and ordered as in corosync-quorumtool. */
export function flagsOf(info: QuorumInfo): string[] {
  const flags: readonly (readonly [name: string, on: boolean])[] = [
    ['2Node', info.twoNode],
    ['Quorate', info.quorate],
    ['WaitForAll', info.waitForAll],
    ['LastManStanding', info.lastManStanding],
    ['AutoTieBreaker', info.autoTieBreaker],
    ['AllowDownscale', info.allowDownscale],
    ['Qdevice', info.flags.has('DeviceRegistered')],
  ]
  return flags.flatMap(([name, on]) => (on ? [name] : []))
}
