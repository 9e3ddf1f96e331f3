import type { Node, NodeState, NodeStep } from '../core/stack.ts'
import type { Configure } from './configure.ts'
import { digester } from './digest.ts'
import { effectsText } from './effects.ts'
import { changedFields, encodeConfig, encodeInput, encodeKept, type OutsideInput } from './events.ts'
import { formatVersion, type Header, type Resumption, type TraceInput } from './format.ts'
import { encodeSnapshot } from './snapshot.ts'

interface RecordOptions {
  /** How often the node was started before. */
  readonly incarnation: number
  /** Also record the changed fields, so that a mismatch can name the assignment. This adds about half to the size. */
  readonly changes: boolean
  readonly model?: string
}

/** Records one incarnation of a node. Each call returns one line without its newline, and the caller writes them in order. */
export interface Recorder {
  readonly header: () => string
  /** The header of a file that continues from here, for the node as it is configured now. */
  readonly resumption: (configured: Node) => string
  /** The first event: the step of `start` from `initialState(node, kept)`. */
  readonly start: (time: number, step: NodeStep, kept?: NodeState) => string
  readonly step: (time: number, input: OutsideInput, step: NodeStep) => string
  readonly configure: (time: number, input: Configure) => string
  readonly stop: (time: number) => string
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
  function line(time: number, input: TraceInput, step: NodeStep | undefined): string {
    // Times must not decrease, even if the clock is set back.
    latest = Math.max(latest, Math.round(time * 1000) / 1000)
    const begin = `{"node":${node.self},"index":${index++},"time":${latest},"input":${JSON.stringify(input)}`
    const effects = step ? effectsText(node.stack, step.effects) : '[]'
    const changed = changes && step ? `,"changed":${JSON.stringify(changedFields(node.stack, state, step.state))}` : ''
    if (changed.length > maxChangeLength) changes = false
    if (step) state = step.state
    return `${begin},"effects":${effects},"digest":"${digest(state)}"${changed}}`
  }

  return {
    header: () => headerLine(node, options),
    resumption: configured => headerLine(configured, options, { index, state: encodeSnapshot(node.stack, state) }),
    start: (time, step, kept) =>
      line(time, { kind: 'start', ...(kept && { kept: encodeKept(node.stack, kept) }) }, step),
    step: (time, input, step) => line(time, encodeInput(node.stack, input), step),
    configure: (time, input) => line(time, input, undefined),
    stop: time => line(time, { kind: 'stop' }, undefined),
  }
}

function headerLine(node: Node, options: RecordOptions, resumes?: Resumption): string {
  const header: Header = {
    muster: 'trace',
    version: formatVersion,
    node: node.self,
    incarnation: options.incarnation,
    stack: node.stack.name,
    machines: node.stack.machines.map(({ name, module, hash }) => ({ name, module, hash })),
    config: encodeConfig(node),
    ...(options.model !== undefined && { model: options.model }),
    ...(resumes && { resumes }),
  }
  return JSON.stringify(header)
}
