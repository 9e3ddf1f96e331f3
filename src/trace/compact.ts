import type { Node, NodeState } from '../core/stack.ts'
import { encodeField } from './events.ts'
import { compactVersion, type Header, type TraceInput } from './format.ts'
import type { Observation } from './observations.ts'
import { type HeaderOptions, headerOf, seenText } from './record.ts'

/** The position of a node in its incarnation: the index of the next event, and the state before it. */
export interface Position {
  readonly node: Node
  readonly index: number
  readonly state: NodeState
}

/** The header of a segment, in pieces. States are immutable, so the caller may take steps between two pieces. */
export function* compactHeader(
  { node, index, state }: Position,
  options: HeaderOptions,
  more: Pick<Header, 'gap' | 'clockStep'>,
): Generator<string> {
  const header = JSON.stringify({ ...headerOf(node, options), version: compactVersion, ...more })
  if (index === 0) return yield header
  yield `${header.slice(0, -1)},"resumes":{"index":${index},"state":{`
  for (const [i, machine] of node.stack.machines.entries()) {
    yield `${i > 0 ? ',' : ''}${JSON.stringify(machine.name)}:{`
    for (const [j, [name, value]] of Object.entries(state[i] ?? {}).entries())
      yield `${j > 0 ? ',' : ''}${JSON.stringify(name)}:${JSON.stringify(encodeField(machine, name, value))}`
    yield '}'
  }
  yield '}}}'
}

/** An event without its results, which a replay computes. */
export function compactEvent(
  { node, index }: Position,
  time: number,
  input: TraceInput,
  seen: readonly Observation[],
): string {
  const rounded = Math.round(time * 10) / 10
  return `{"node":${node.self},"index":${index},"time":${rounded},"input":${JSON.stringify(input)}${seenText(seen)}}`
}
