import type { Node, NodeState, NodeStep } from '../../core/stack.ts'
import { compactEvent, compactHeader } from '../../trace/compact.ts'
import type { Configure } from '../../trace/configure.ts'
import { encodeInput, encodeKept, type OutsideInput } from '../../trace/events.ts'
import type { Stop, TraceInput } from '../../trace/format.ts'
import type { Observation } from '../../trace/observations.ts'
import { type RecordOptions, recorder } from '../../trace/record.ts'
import type { Ports } from './ports.ts'
import { readingOf } from './readings.ts'

/** Writes the events of one host to its trace file and its trace store. Only the file can throw. */
export interface Recording {
  /** Called before each step. An event has the time at which its step began, so no timer of that step can be due earlier. */
  readonly beginStep: () => void
  readonly step: (outside: OutsideInput, result: NodeStep) => void
  readonly configure: (input: Configure) => void
  /** The host's timers have ended. Its stop gets this time, although it is recorded after the last save. */
  readonly freeze: () => void
  readonly stop: () => void
  /** Ends the trace with an error, and the input that has caused it. It does not throw. */
  readonly halt: (error: string, fatal: OutsideInput) => void
}

/** The host as it is before the event that is being recorded. */
interface Recorded {
  readonly configured: () => Node
  readonly state: () => NodeState
}

/** Returns `undefined` if the ports record nothing. */
export function recordingOf(
  host: Recorded,
  { record, rotate, store, witness, isSettled, now, traceTime = now }: Ports,
  given: RecordOptions & { readonly kept?: NodeState },
): Recording | undefined {
  if (!record && !store) return undefined
  const options = { ...given, observed: witness !== undefined }
  const { stack } = host.configured()
  const file = record && recorder(host.configured(), host.state(), options)
  let index = 0
  let time = 0
  let frozenAt: number | undefined
  /** A message that has to wait begins a step that is not recorded, so observations may carry over. */
  let pending: readonly Observation[] = []

  function beginStep(): void {
    time = traceTime()
    if (witness) pending = pending.concat(witness.take())
  }

  function takeSeen(input?: OutsideInput['input']): readonly Observation[] {
    const planError = witness?.takePlanError()
    const reading = witness && input?.kind === 'signal' ? readingOf(input.signal) : undefined
    const seen = planError || reading ? pending.concat(reading ?? [], planError ?? []) : pending
    pending = []
    return isSettled?.() === false ? [...seen, { kind: 'unsaved' }] : seen
  }

  function stop(input: Stop): void {
    beginStep()
    time = frozenAt ?? time
    const seen = takeSeen()
    toStore(() => input, seen)
    if (file) record?.(file.stop(time, seen, input))
  }

  function toStore(input: () => TraceInput, seen: readonly Observation[] = []): void {
    const position = { node: host.configured(), index: index++, state: host.state() }
    if (store?.admits(time, more => compactHeader(position, options, more)))
      store.append(compactEvent(position, time, input(), seen))
  }

  function start(result: NodeStep): void {
    const { kept } = options
    if (file) for (const line of [file.header(), file.start(time, result, kept)]) record?.(line)
    toStore(() => ({ kind: 'start', ...(kept && { kept: encodeKept(stack, kept) }) }))
  }

  return {
    beginStep,
    step: (outside, result) => {
      const seen = takeSeen(outside.input)
      if (outside.input.kind === 'start') return start(result)
      if (file) {
        rotate?.(() => file.resumption(host.configured()))
        record?.(file.step(time, outside, result, seen))
      }
      toStore(() => encodeInput(stack, outside), seen)
    },
    configure: input => {
      // It may come amid the effects of a step, so their observations wait for the next one.
      time = traceTime()
      if (file) record?.(file.configure(time, input))
      toStore(() => input)
    },
    freeze: () => (frozenAt ??= traceTime()),
    stop: () => stop({ kind: 'stop' }),
    halt: (error, fatal) => {
      try {
        if (index > 0) stop({ kind: 'stop', error, fatal: encodeInput(stack, fatal) })
      } catch {
        // The error that halts the node is the one to report.
      }
    },
  }
}
