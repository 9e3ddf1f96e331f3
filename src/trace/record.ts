import type { Node, NodeState, NodeStep } from '../core/stack.ts'
import type { Configure } from './configure.ts'
import { digester } from './digest.ts'
import { effectsText } from './effects.ts'
import { changedFields, encodeConfig, encodeInput, encodeKept, type OutsideInput } from './events.ts'
import { formatVersion, type Header, type SaveOrder, type Stop, type TraceInput } from './format.ts'
import type { Observation } from './observations.ts'
import { encodeSnapshot } from './snapshot.ts'

export interface HeaderOptions {
  /** What a daemon knows of its surroundings. */
  readonly origin?: Origin | undefined
  /** How often the node was started before. */
  readonly incarnation: number
  readonly model?: string
  readonly observed?: boolean
  readonly saves?: SaveOrder
}

export type Origin = Pick<Header, 'observes' | 'masked' | 'clock' | 'file' | 'blank' | 'lost'>

export interface RecordOptions extends HeaderOptions {
  /** Also record the changed fields, so that a mismatch can name the assignment. This adds about half to the size. */
  readonly changes: boolean
}

/** Records one incarnation of a node. Each call returns one line without its newline, and the caller writes them in order. */
export interface Recorder {
  readonly header: () => string
  /** The header of a file that continues from here, for the node as it is configured now. */
  readonly resumption: (configured: Node) => string
  /** The first event: the step of `start` from `initialState(node, kept)`. */
  readonly start: (time: number, step: NodeStep, kept?: NodeState) => string
  readonly step: (time: number, input: OutsideInput, step: NodeStep, seen?: readonly Observation[]) => string
  readonly configure: (time: number, input: Configure) => string
  readonly stop: (time: number, seen?: readonly Observation[], input?: Stop) => string
}

/** After a larger change, changes are no longer recorded. With a large CIB, each result of an agent would repeat all of it. */
const maxChangeLength = 256 * 2 ** 10

/** `before` is the state on which `start` was run. Times are milliseconds. The same steps always produce the same bytes. */
export function recorder(node: Node, before: NodeState, options: RecordOptions): Recorder {
  const digest = digester()
  let state = before
  let index = 0
  let latest = 0
  let { changes } = options

  /** An `Event` as JSON. */
  function line(
    time: number,
    input: TraceInput,
    step: NodeStep | undefined,
    seen: readonly Observation[] = [],
  ): string {
    // Times must not decrease, even if the clock is set back.
    latest = Math.max(latest, Math.round(time * 1000) / 1000)
    const begin = `{"node":${node.self},"index":${index++},"time":${latest},"input":${JSON.stringify(input)}`
    const effects = step ? effectsText(node.stack, step.effects) : '[]'
    const changed = changes && step ? `,"changed":${JSON.stringify(changedFields(node.stack, state, step.state))}` : ''
    if (changed.length > maxChangeLength) changes = false
    if (step) state = step.state
    return `${begin},"effects":${effects},"digest":"${digest(state)}"${changed}${seenText(seen)}}`
  }

  return {
    header: () => JSON.stringify(headerOf(node, options)),
    resumption: configured =>
      JSON.stringify({
        ...headerOf(configured, options),
        resumes: { index, state: encodeSnapshot(node.stack, state) },
      }),
    start: (time, step, kept) =>
      line(time, { kind: 'start', ...(kept && { kept: encodeKept(node.stack, kept) }) }, step),
    step: (time, input, step, seen) => line(time, encodeInput(node.stack, input), step, seen),
    configure: (time, input) => line(time, input, undefined),
    stop: (time, seen, input = { kind: 'stop' }) => line(time, input, undefined, seen),
  }
}

/** The last member of an event, if it has observations. */
export function seenText(seen: readonly Observation[]): string {
  return seen.length === 0 ? '' : `,"seen":${JSON.stringify(seen)}`
}

export function headerOf(node: Node, options: HeaderOptions): Header {
  return {
    muster: 'trace',
    version: formatVersion,
    node: node.self,
    incarnation: options.incarnation,
    stack: node.stack.name,
    machines: node.stack.machines.map(({ name, module, hash }) => ({ name, module, hash })),
    config: encodeConfig(node),
    ...(options.model !== undefined && { model: options.model }),
    ...(options.observed && { observed: true }),
    ...options.origin,
    ...(options.saves && { saves: options.saves }),
  }
}
