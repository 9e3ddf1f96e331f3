import type { Node, NodeState, NodeStep } from '../core/stack.ts'
import type { Configure } from './configure.ts'
import { digester } from './digest.ts'
import { effectsText } from './effects.ts'
import { changedFields, encodeConfig, encodeInput, encodeKept, type OutsideInput } from './events.ts'
import { formatVersion, type Header, type Resumption, type TraceInput } from './format.ts'
import { encodeSnapshot } from './snapshot.ts'

/** Where a life of a node begins, and how much to write down. */
export interface RecordOptions {
  /** How often the node was started before. */
  readonly incarnation: number
  /** Also the fields that changed: rejections can then name the assignment; costs about half the size again. */
  readonly changes: boolean
  readonly model?: string
}

/** One life of a node on paper. Each call makes one line, without its newline; the caller writes them in order. */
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

/** After a larger one a life goes on without changes: with a large CIB, each result of an agent would repeat all of it. */
const maxChangeLength = 256 * 2 ** 10

/**
 * Writes the trace of one life of a node. Times are milliseconds; the same steps make the same bytes.
 * `before` is the state that `start` was run on.
 */
export function recorder(node: Node, before: NodeState, options: RecordOptions): Recorder {
  const digest = digester()
  let state = before
  let index = 0
  let latest = 0
  let { changes } = options

  /** An `Event` as JSON. */
  function line(time: number, input: TraceInput, step: NodeStep | undefined): string {
    // A clock that is set back must not make a trace that nobody may read.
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
