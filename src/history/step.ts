import type { Input, Named, NodeId } from '../core/machine.ts'
import type { Node, NodeState, NodeStep } from '../core/stack.ts'
import type { Observation } from '../trace/observations.ts'
import type { Body, Entry, Key, Machine } from './entries.ts'

/** One replayed event. */
export interface Step {
  readonly node: Node
  /** It is the same object for consecutive events of one process that have no gap between them. */
  readonly stretch: object
  readonly index: number
  readonly time: number
  /** The step may have been so many milliseconds later. */
  readonly slack?: number
  /** Why the node has no state, if this is such a start. */
  readonly stateLost?: string | undefined
  /** These three are absent if no machine took a step, as at a stop or a reconfiguration. */
  readonly input?: Input | undefined
  readonly before?: NodeState | undefined
  readonly result?: NodeStep | undefined
  readonly isStop: boolean
  readonly seen?: readonly Observation[] | undefined
}

/** Collects the entries of one recording. */
export interface Journal {
  readonly keyOf: (id: NodeId) => Key
  readonly machine: (id: NodeId) => Machine
  /** The latest entry about a fencing of the node. */
  readonly fencingOf: (id: NodeId) => Entry<'fencing'> | undefined
  readonly add: <B extends Body>(step: Step, body: B, at?: number) => Entry<B['kind']>
}

/** Observes one aspect of a recording. */
export interface Watcher {
  /** Called with the first step of a stretch. Unless that is a start, the state before it shows what was going on. */
  readonly begin?: (step: Step) => void
  readonly received?: (step: Step, from: NodeId, message: Named) => void
  readonly sent?: (step: Step, to: Iterable<NodeId>, message: Named) => void
  /** By the serialised name of a signal, whether it comes from the runtime or from a machine. */
  readonly signals: Readonly<Record<string, (step: Step, signal: never) => void>>
}

export function stateOf<S>({ node, before }: Step, machine: string): S | undefined {
  return before?.[node.stack.machines.findIndex(one => one.name === machine)] as S | undefined
}

export function stateAfter<S>(step: Step, machine: string): S | undefined {
  return stateOf({ ...step, before: step.result?.state }, machine)
}

export function configOf<C>({ node }: Step, machine: string): C | undefined {
  return node.contexts[node.stack.machines.findIndex(one => one.name === machine)]?.config as C | undefined
}

/** Calls `visit` with the signal of the input, and then with each that the machines emit. */
export function eachSignal({ input, result }: Step, visit: (signal: Named) => void): void {
  if (input?.kind === 'signal') visit(input.signal)
  for (const { effects } of result?.parts ?? [])
    for (const effect of effects) if (effect.kind === 'emit') visit(effect.signal)
}
