import type { Node, NodeState, NodeStep } from '../../core/stack.ts'
import { compactEvent, compactHeader } from '../../trace/compact.ts'
import type { Configure } from '../../trace/configure.ts'
import { encodeInput, encodeKept, type OutsideInput } from '../../trace/events.ts'
import type { Stop, TraceInput } from '../../trace/format.ts'
import { carriesGroups, StepMask } from '../../trace/masks/steps.ts'
import type { Observation } from '../../trace/observations.ts'
import { type Recorder, type RecordOptions, recorder } from '../../trace/record.ts'
import type { Ports } from './ports.ts'
import { readingOf } from './readings.ts'
import type { HeaderPieces } from './trace-store.ts'

/** Writes the events of one host to its trace file and its trace store. Only the file can throw. */
export interface Recording {
  /** Called before each step. An event has the time at which its step began, so no timer of that step can be due earlier. */
  readonly beginStep: () => void
  readonly step: (outside: OutsideInput, result: NodeStep) => void
  readonly configure: (input: Configure) => void
  /** The host's timers have ended. Its stop gets this time, although it is recorded after the last save. */
  readonly freeze: () => void
  readonly stop: () => void
  /** Ends the trace with an error, and the input that has caused it, if one has. It does not throw. */
  readonly halt: (error: string, fatal?: OutsideInput) => void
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
  const { stack } = host.configured()
  const mask = given.origin?.masked && carriesGroups(stack.machines) ? new StepMask(stack) : undefined
  const options = { ...given, observed: witness !== undefined }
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

  /** Writes an event at the present position, now or once it can be masked. */
  function write(
    input: () => TraceInput,
    seen: readonly Observation[],
    toFile: (into: Recorder, at: number, node: Node) => void,
    isLast = false,
  ): void {
    const [at, position] = [time, { node: host.configured(), index: index++, state: host.state() }]
    const header: HeaderPieces = more =>
      compactHeader({ ...position, state: mask?.state(position.state) ?? position.state }, options, more)
    const both = (): void => {
      if (store?.admits(at, header)) store.append(compactEvent(position, at, input(), seen))
      if (file) toFile(file, at, position.node)
    }
    if (mask) mask.whenDecided(both, isLast)
    else both()
  }

  const masked = (outside: OutsideInput): OutsideInput => mask?.input(outside) ?? outside

  function stop(input: () => Stop): void {
    beginStep()
    time = frozenAt ?? time
    const seen = takeSeen()
    write(input, seen, (into, at) => record?.(into.stop(at, seen, input())), true)
  }

  function start(result: NodeStep): void {
    const { kept } = options
    const input = (): TraceInput => ({ kind: 'start', ...(kept && { kept: encodeKept(stack, kept) }) })
    write(input, [], (into, at) => {
      for (const line of [into.header(), into.start(at, result, kept)]) record?.(line)
    })
  }

  return {
    beginStep,
    step: (outside, result) => {
      const seen = takeSeen(outside.input)
      if (outside.input.kind === 'start') return start(result)
      mask?.observe(outside.input, result)
      const input = (): TraceInput => encodeInput(stack, masked(outside))
      write(input, seen, (into, at, node) => {
        rotate?.(() => into.resumption(node))
        record?.(into.step(at, masked(outside), mask?.step(result) ?? result, seen))
      })
    },
    configure: input => {
      // It may come amid the effects of a step, so their observations wait for the next one.
      time = traceTime()
      write(
        () => input,
        [],
        (into, at) => record?.(into.configure(at, input)),
      )
    },
    freeze: () => (frozenAt ??= traceTime()),
    stop: () => stop(() => ({ kind: 'stop' })),
    halt: (error, fatal) => {
      try {
        if (index > 0) stop(() => ({ kind: 'stop', error, ...(fatal && { fatal: encodeInput(stack, masked(fatal)) }) }))
      } catch {
        // The error that halts the node is the one to report.
      }
    },
  }
}
