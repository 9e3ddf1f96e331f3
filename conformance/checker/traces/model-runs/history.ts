import type { Named, NodeId } from '../../../../src/core/machine.ts'
import { nameIn } from '../../../../src/core/source-names.ts'
import type { Node, NodeState, NodeStep } from '../../../../src/core/stack.ts'
import { key } from '../../../../src/core/value.ts'
import type { OutsideInput } from '../../../../src/trace/events.ts'
import type { Rejection } from '../judgement.ts'

/** One step of a node. It holds the input but not the resulting state, since states may grow with the run and can be recomputed. */
export interface Step {
  readonly file: string
  readonly line: number
  readonly incarnation: number
  /** The index within its incarnation. */
  readonly index: number
  readonly time: number | undefined
  /** For how long the process was paused just before this step. It is absent if the trace does not record pauses. */
  readonly paused?: number
  /** The node with its configuration at this step. */
  readonly node: Node
  readonly action: OutsideInput | 'stop' | 'crash'
  /** For a start: the restored persistent state. */
  readonly kept?: NodeState | undefined
  /** A `messageKey` for each sent message and receiver. */
  readonly sentKeys: readonly string[]
}

/** The steps of each node, in its own order. The first is a start. */
export type History = ReadonlyMap<NodeId, readonly Step[]>

/** The limit on the length of a history, which is held in memory. */
export const maxSteps = 1_000_000

/** Identifies a message by its sender, receiver and content. */
export function messageKey(from: NodeId, to: NodeId, message: Named): string {
  return `${from} ${to} ${key(message)}`
}

export function sentBy({ effects }: NodeStep): { readonly to: NodeId; readonly message: Named }[] {
  return effects.flatMap(({ effect }) =>
    effect.kind === 'send' ? effect.to.items.map(to => ({ to, message: effect.message })) : [],
  )
}

export function sentKeysOf(from: NodeId, step: NodeStep): string[] {
  return sentBy(step).map(({ to, message }) => messageKey(from, to, message))
}

/** The signals that a node's machines emitted, including those between machines. */
export function signalsOf({ parts }: NodeStep): readonly Named[] {
  const signals: Named[] = []
  for (const part of parts) for (const effect of part.effects) if (effect.kind === 'emit') signals.push(effect.signal)
  return signals
}

export function receivedIn({ action }: Step): { readonly from: NodeId; readonly message: Named } | undefined {
  return typeof action === 'object' && action.input.kind === 'message' ? action.input : undefined
}

export function isStart({ action }: Step): boolean {
  return typeof action === 'object' && action.input.kind === 'start'
}

export function locationOf({ file, line }: { readonly file: string; readonly line: number }): string {
  return `${file}:${line}`
}

export function rejectionAt(step: Step, more: Pick<Rejection, 'why'> & Partial<Rejection>): Rejection {
  const { file, line, incarnation, index, time = 0 } = step
  return {
    file,
    line,
    column: 1,
    node: step.node.self,
    incarnation,
    index,
    time,
    input: describeInput(step),
    way: [],
    ...more,
  }
}

function describeInput({ action, node }: Step): string {
  if (typeof action === 'string') return action
  const { input } = action
  if (input.kind === 'message') return `${nameIn(node.stack.machines, input.message)} from ${input.from}`
  if (input.kind === 'signal') return `the signal ${nameIn(node.stack.machines, input.signal)}`
  return input.kind === 'timer' ? `the timer ${nameIn(node.stack.machines, input.timer)}` : 'start'
}
