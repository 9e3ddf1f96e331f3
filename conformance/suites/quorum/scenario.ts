import type { Named, NodeId } from '../../../src/core/machine.ts'
import type { Rec } from '../../../src/core/value.ts'
import type { CorosyncConf } from '../../../src/formats/corosync-conf.ts'
import type { LogEntry } from './read-log.ts'

/** The actions on a cluster and the observations of it. Times are milliseconds from the start, and never decrease. */
export interface Scenario {
  readonly name: string
  readonly conf: CorosyncConf
  readonly actions: readonly Action[]
  /** The time until the loss of a member is detected. */
  readonly detection: number
}

export type Action = { readonly at: number } & (
  | { readonly kind: 'start' | 'crash' | 'leave'; readonly node: NodeId }
  /** A request from a local client: an operator, or a quorum device that registers and never polls. */
  | { readonly kind: 'ask'; readonly node: NodeId; readonly signal: Named }
  /** Partitions the network into blocks; a node in no block is isolated. */
  | { readonly kind: 'split'; readonly blocks: readonly (readonly NodeId[])[] }
  | { readonly kind: 'heal' }
  /** The expected status of each node that is up. */
  | { readonly kind: 'look'; readonly label: string; readonly seen: ReadonlyMap<NodeId, ObservedQuorum> }
)

/** The observable quorum status of a node; a field that was not observed is absent. */
export interface ObservedQuorum {
  readonly members: readonly NodeId[]
  readonly quorate: boolean
  readonly expected?: number
  readonly highest?: number
  readonly total?: number
  readonly quorum?: number
  /** The flags as corosync-quorumtool prints them. */
  readonly flags?: string
}

/** A run whose membership changes were not scripted, given as the log of each node. */
export interface LoggedRun {
  readonly name: string
  readonly conf: CorosyncConf
  readonly logs: readonly {
    readonly node: NodeId
    readonly entries: readonly LogEntry[]
    readonly looks: readonly LoggedLook[]
  }[]
  /** The operators' changes with their approximate times. The logs show that a change occurred, but not its values. */
  readonly changes?: readonly VoteChange[]
}

/** A change of votes or of expected votes, as the nodes send it to each other. */
export interface VoteChange {
  readonly at: number
  readonly payload: Rec
}

/** The status that a client observed on a node; `at` is in milliseconds since 1970. */
export interface LoggedLook {
  readonly at: number
  readonly label: string
  readonly seen: ObservedQuorum
}

/** A scenario that is skipped, with the reason. */
export interface LeftOut {
  readonly name: string
  readonly leftOut: string
}

export interface Mismatch {
  /** The number of the observation, from 1. */
  readonly look: number
  readonly label: string
  readonly node: NodeId
  readonly field: 'up' | 'said' | 'known' | keyof ObservedQuorum
  readonly expected: string
  readonly found: string
}

const fields = ['members', 'quorate', 'expected', 'highest', 'total', 'quorum', 'flags'] as const

/** Lists the observed fields in which the machine's status differs. */
export function differences(
  should: ObservedQuorum,
  is: ObservedQuorum,
): Pick<Mismatch, 'field' | 'expected' | 'found'>[] {
  return fields
    .filter(field => should[field] !== undefined && show(should[field]) !== show(is[field]))
    .map(field => ({ field, expected: show(should[field]), found: show(is[field]) }))
}

function show(value: unknown): string {
  return Array.isArray(value) ? `[${value.join(', ')}]` : String(value)
}
