import { durableComparator } from '../../../src/core/durable.ts'
import { Breach, type Named, type NodeId } from '../../../src/core/machine.ts'
import { sourceNameIn } from '../../../src/core/source-names.ts'
import {
  initialState,
  type Node,
  type NodeState,
  type NodeStep,
  nodeStep,
  takers,
  whyDeferred,
} from '../../../src/core/stack.ts'
import { emits } from '../../../src/runtime/host/signals.ts'
import { provideExterns } from '../../../src/spec-loader/externs/machines.ts'
import { reconfigured } from '../../../src/trace/configure.ts'
import { digester } from '../../../src/trace/digest.ts'
import { effectsText } from '../../../src/trace/effects.ts'
import { decodeKept, type EventMismatch, encodeKept, type OutsideInput } from '../../../src/trace/events.ts'
import { compactVersion, type Event, type Header, type Stop, type TraceInput } from '../../../src/trace/format.ts'
import { encodeSnapshot } from '../../../src/trace/snapshot.ts'
import { type Json, type JsonPath, show } from '../../../src/trace/values.ts'
import { kindOf, WrittenEvent } from '../../../src/trace/written.ts'
import { firstDifference } from './difference.ts'
import { type Explanation, explain } from './explain.ts'
import type { Inputs } from './inputs.ts'

/** One incarnation of a node, from a process start to its stop or crash, replayed through the reducers. */
export interface Incarnation {
  readonly header: Header
  readonly node: Node
  readonly self: NodeId
  /** Replays the next event. Returns the step, or the reason why the spec has no such step. */
  readonly replay: (event: Event) => Replayed | ReplayFailure
  readonly state: () => NodeState
  readonly configured: () => Node
  readonly stopped: () => boolean
  readonly nextIndex: () => number
  readonly onDisk: () => Disk
  /** Why the header of a file that continues this incarnation does not have its state. */
  readonly differsFrom: (header: Header) => string | undefined
}

/** What an incarnation may have left in its state folder. */
export interface Disk {
  /** The state after the last step, and that before it if a crash may have preceded the write. */
  readonly states: readonly Kept[]
  /** Whether this other state could stem from steps that the trace has lost, or from a save that had not ended or that a full disk cut short. */
  readonly mayBeLater: (restored: Kept) => boolean
}

/** So many earlier durable states are recognised if a node restarts with them. */
const rememberedStates = 16

type Kept = ReturnType<typeof encodeKept>

export interface Replayed {
  readonly ok: true
  /** Absent for `stop` and `configure`. */
  readonly step?: NodeStep
  readonly outside?: OutsideInput
  /** For a start: the restored state, and whether it shows that the previous incarnation's last step was not stored. */
  readonly kept?: NodeState
  readonly unsaved?: boolean
  /** For a start: the restored state is not one that the previous incarnation's trace shows. */
  readonly lostTail?: boolean
  /** The state before the step. */
  readonly before?: NodeState
  /** See `Taken.early`. */
  readonly early?: number
}

export interface ReplayFailure {
  readonly ok: false
  readonly why: string
  /** The path from the event to its faulty part. */
  readonly path: JsonPath
  readonly explanation?: Explanation
  readonly expected?: string
  readonly found?: string
}

type Start = Extract<TraceInput, { kind: 'start' }>

/** A decoded header. `snapshot` is the state from which a rotated file resumes. */
export interface Opened {
  readonly header: Header
  readonly node: Node
  readonly snapshot?: NodeState
}

/** `disk` is that of the previous incarnation, if it was traced to its end. Sent messages are cached in the inputs. */
export function beginIncarnation(
  { header, node, snapshot }: Opened,
  disk: Disk | undefined,
  { note, take }: Inputs,
): Incarnation {
  const digest = digester()
  let state: NodeState = snapshot ?? initialState(node)
  let before: NodeState = state
  let configured = node
  let index = header.resumes?.index ?? 0
  let time = 0
  let stopped = false
  let lostTail = false
  let usesReserve = false
  let isBehind = false
  let isStalled = false
  const compact = header.version === compactVersion
  const sameDurable = durableComparator(node.stack)
  const earlierStates: NodeState[] = []
  let early: number | undefined
  const look = (soFar: Pick<NodeStep, 'state' | 'effects'>): void => {
    early ??= sameDurable(state, soFar.state) ? soFar.effects.length : 0
  }
  const checkpoint = header.sendsBefore === undefined ? undefined : { signal: header.sendsBefore, look }

  function replay(event: Event): Replayed | ReplayFailure {
    const disorder = outOfOrder(event)
    if (disorder) return disorder
    const kind = kindOf(event)
    if (kind === 'start') {
      const from = restore((event.input as Start).kept)
      if ('why' in from) return { ok: false, ...from }
      state = from.state
    }
    if (kind === 'stop' || kind === 'configure') return withoutStep(event)
    const outside = take(node.stack, event)
    if ('why' in outside) return { ok: false, ...outside }
    const result = step(event, outside)
    if (kind !== 'start' || !result.ok) return result
    const unsaved =
      disk !== undefined && !lostTail && keptDifference(disk.states[0], encodeKept(node.stack, before)) !== undefined
    return { ...result, kept: before, unsaved, lostTail }
  }

  function outOfOrder(event: Event): ReplayFailure | undefined {
    const no = (path: JsonPath, why: string): ReplayFailure => ({ ok: false, path, why })
    if (stopped) return no(['index'], 'the node had already stopped')
    if (event.index > index) return no(['index'], `event ${index} is missing`)
    if (event.index < index) return no(['index'], `event ${event.index} is a duplicate`)
    if (event.time < time) return no(['time'], `its timestamp precedes that of the previous event, ${time}`)
    if ((kindOf(event) === 'start') !== (index === 0))
      return no(['input'], index === 0 ? 'an incarnation must begin with start' : 'the node had already started')
    return undefined
  }

  /** Restores the persistent state, which must be one that the previous incarnation may have stored. */
  function restore(kept: Kept | undefined): { readonly state: NodeState } | EventMismatch {
    const path: JsonPath = ['input', 'kept']
    const fresh = initialState(node)
    const restored = kept ?? encodeKept(node.stack, fresh)
    lostTail = disk?.states.every(one => keptDifference(one, restored)) ?? false
    if (disk && lostTail && !disk.mayBeLater(restored)) {
      const difference = keptDifference(disk.states[0], restored)
      const where = difference?.path.join('.')
      const why = `${where} was restored as ${show(difference?.found)}, but stored as ${show(difference?.expected)}`
      return { path: kept ? [...path, ...(difference?.path ?? [])] : ['input'], why }
    }
    if (!kept) return { state: fresh }
    const decoded = decodeKept(node.stack, kept)
    return 'why' in decoded ? decoded : { state: initialState(node, decoded) }
  }

  function step(event: Event, outside: OutsideInput): Replayed | ReplayFailure {
    const { input, machine } = outside
    const disabled = whyDisabled(outside)
    if (disabled) return { ok: false, path: ['input'], why: disabled }
    let result: NodeStep
    early = undefined
    // The previous event may have been that of a node with another release.
    for (const one of node.stack.machines) provideExterns(one)
    try {
      result = nodeStep(configured, state, input, { machine, before: checkpoint })
    } catch (error) {
      if (!(error instanceof Breach)) throw error
      return { ok: false, path: ['input'], why: `runtime error in the spec at ${error.message}` }
    }
    const deferred = whyDeferred(node.stack, result)
    if (deferred) return { ok: false, path: ['input'], why: deferred }
    if (!compact && (event.digest !== digest(result.state) || !effectsMatch(event, result))) {
      const explanation = explain(configured, state, outside, event)
      const { why, path, expected, found } = explanation
      return { ok: false, why, path, explanation, ...(expected && { expected }), ...(found && { found }) }
    }
    advance(event, result.state)
    isStalled = emits(result, 'DeliveriesStalled')
    return { ok: true, step: result, outside, before, early: early ?? 0 }
  }

  /** Compares the effects as text first, which succeeds for most lines that the recorder wrote. */
  function effectsMatch(event: Event, { effects }: NodeStep): boolean {
    const text = effectsText(node.stack, effects, note)
    if (event instanceof WrittenEvent && event.effectsText === text) return true
    return firstDifference(JSON.parse(text), event.effects as unknown as Json) === undefined
  }

  function whyDisabled({ input, machine }: OutsideInput): string | undefined {
    if (input.kind === 'timer' && machine !== undefined && !state[machine]?.armed.has(input.timer as Named))
      return `the timer ${sourceNameIn(node.stack.machines[machine]?.timers, input.timer.kind)} is not armed`
    if (takers(node.stack, input).length === 0) return `${node.stack.name} has no handler for it`
    return undefined
  }

  function withoutStep(event: Event): Replayed | ReplayFailure {
    const { input } = event
    if (input.kind === 'stop' && input.error !== undefined) {
      // The spec itself halts a node whose controller stands still. For its disk and its peers, that is a crash.
      if (!isStalled) return halted(input)
      advance(event, state)
      return { ok: true }
    }
    if (event.effects.length > 0) return { ok: false, path: ['effects'], why: `a ${input.kind} has no effects` }
    if (!compact && event.digest !== digest(state))
      return {
        ok: false,
        path: ['digest'],
        why: `the state at the ${input.kind} differs from the state after the previous event`,
      }
    if (input.kind === 'configure') {
      const result = reconfigured(configured, input)
      if ('why' in result) return { ok: false, ...result }
      configured = result
    } else stopped = true
    advance(event, state)
    return { ok: true }
  }

  function advance(event: Event, next: NodeState): void {
    if (!compact && !sameDurable(state, next) && earlierStates.push(state) > rememberedStates) earlierStates.shift()
    for (const one of event.seen ?? []) if (one.kind === 'save') usesReserve = !one.calls.includes('rename')
    if (kindOf(event) !== 'configure') isBehind = event.seen?.at(-1)?.kind === 'unsaved'
    before = state
    state = next
    index++
    time = event.time
  }

  return {
    header,
    node,
    self: header.node,
    replay,
    state: () => state,
    configured: () => configured,
    stopped: () => stopped,
    nextIndex: () => index,
    onDisk: () => ({
      states: (stopped ? [state] : [state, before]).map(one => encodeKept(node.stack, one)),
      mayBeLater: restored =>
        usesReserve ||
        isBehind ||
        (!stopped &&
          [initialState(node), ...earlierStates].every(one => keptDifference(encodeKept(node.stack, one), restored))),
    }),
    differsFrom: ({ resumes }) => {
      const difference = firstDifference(encodeSnapshot(node.stack, state), resumes?.state)
      return (
        difference &&
        `the snapshot before this event has ${show(difference.found)} in ${difference.path.join('.')}, but the steps give ${show(difference.expected)}`
      )
    },
  }
}

function halted({ error = '', fatal }: Stop): ReplayFailure {
  const [input, why] = [JSON.stringify(fatal ?? null), JSON.stringify(error)].map(text => text.slice(0, 400))
  return { ok: false, path: ['input'], why: `the node halted with ${why}${fatal ? `, at the input ${input}` : ''}` }
}

/** A machine without durable fields may come and go between starts, as `Watchdog` does. */
function keptDifference(stored: Kept | undefined, restored: Kept): ReturnType<typeof firstDifference> {
  const durable = (kept: Kept = {}) =>
    Object.fromEntries(Object.entries(kept).filter(([, fields]) => Object.keys(fields).length > 0))
  return firstDifference(durable(stored), durable(restored))
}
