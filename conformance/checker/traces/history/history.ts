import type { Named, NodeId } from '../../../../src/core/machine.ts'
import type { Node, NodeState, NodeStep } from '../../../../src/core/stack.ts'
import { key } from '../../../../src/core/value.ts'
import type { OutsideInput } from '../../../../src/trace/events.ts'
import type { Rejection } from '../judgement.ts'

/**
 * One thing that a node did. A step has its input and not the state after it: states may grow with the run, and the machines
 * can make them again.
 */
export interface Step {
  readonly file: string
  readonly line: number
  readonly incarnation: number
  /** Within its life. */
  readonly index: number
  readonly time: number | undefined
  /** As it was configured then. */
  readonly node: Node
  readonly action: OutsideInput | 'stop' | 'crash'
  /** Of a start: what was on disk. */
  readonly kept?: NodeState | undefined
  /** A `letter` for each message and receiver. */
  readonly sentKeys: readonly string[]
}

/** The steps of each node, in its own order. The first is a start. */
export type History = ReadonlyMap<NodeId, readonly Step[]>

/** A history is held in memory, and so has no more steps than this. */
export const maxSteps = 1_000_000

/** Equal for equal messages between the same nodes. */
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

/** What the machines of a node said, to each other too. */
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
  return { file, line, column: 1, node: step.node.self, incarnation, index, time, input: describeInput(step), way: [], ...more }
}

function describeInput({ action }: Step): string {
  if (typeof action === 'string') return action
  const { input } = action
  if (input.kind === 'message') return `${input.message.kind} from ${input.from}`
  if (input.kind === 'signal') return `the signal ${input.signal.kind}`
  return input.kind === 'timer' ? `the timer ${input.timer.kind}` : 'start'
}
