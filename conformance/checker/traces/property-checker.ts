import type { Named, NodeId } from '../../../src/core/machine.ts'
import type { Node, NodeState } from '../../../src/core/stack.ts'
import type { BrokenProperty } from '../broken-properties.ts'
import type { Rejection } from './judgement.ts'
import type { SecondPrimary, Warning } from './warnings.ts'

/** Checks monitors and invariants over all nodes, event by event. */
export interface PropertyChecker {
  /** The properties that the events so far could have violated, and why the others could not. */
  readonly properties: () => readonly string[]
  readonly notes: () => readonly string[]
  readonly warnings?: () => readonly Warning[]
  /** What the monitors of resources have found in the step that `after` has just taken. */
  readonly secondPrimaries?: (node: NodeId, signals: readonly Named[]) => readonly SecondPrimary[]
  /** Registers a node before its first event. `isReal`: a process has recorded it, and not a simulation of a model. */
  readonly runs?: (node: Node, isReal: boolean) => void
  /** The assertions of monitors that raised a runtime error. The others were still checked. */
  readonly broken?: () => readonly BrokenProperty[]
  readonly after: (node: NodeId, state: NodeState, signals: readonly Named[], time?: number) => Violation | undefined
  /** A node has received a message whose send is not recorded, at this time. */
  readonly trusted?: (time: number) => void
  readonly down: (node: NodeId, crashed: boolean) => Violation | undefined
  readonly stateLost?: (node: NodeId) => Violation | undefined
  /** The node may have started without the last changes that it was saving. */
  readonly saveLost?: (node: NodeId) => void
  /** Steps of this node may be missing. If its trace certainly has a gap, the monitors that cannot allow for that are no longer checked. */
  readonly unrecorded?: (node: NodeId, isGap: boolean) => void
  /** The trace of this node continues from a snapshot. */
  readonly resumed?: (node: NodeId, state: NodeState) => void
  /** Evaluates every invariant in the present state. */
  readonly recheck?: () => Violation | undefined
}

export interface Violation {
  readonly property: string
  readonly why: string
  readonly site?: Rejection['site']
  /** The property raised a runtime error, which `why` describes. That is a bug in Muster. */
  readonly broken?: boolean
}
