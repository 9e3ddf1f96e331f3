/*
 * The host runs the stack of one node: it feeds inputs to the generated reducers, stores durable state, writes the trace and
 * performs the effects. All I/O goes through `ports.ts`. `store.ts` and `journal.ts` hold the state, and `recording.ts` writes the traces.
 */

import { durableComparator } from '../../core/durable.ts'
import { Breach, type Effect, type Named, type NodeId, type Remaining } from '../../core/machine.ts'
import {
  initialState,
  type Node,
  type NodeState,
  type NodeStep,
  nodeStep,
  takers,
  whyCheckerOnly,
  whyDeferred,
} from '../../core/stack.ts'
import { key, type Value } from '../../core/value.ts'
import { encodeConfigure, reconfigured } from '../../trace/configure.ts'
import type { OutsideInput } from '../../trace/events.ts'
import type { SaveOrder } from '../../trace/format.ts'
import type { Origin } from '../../trace/record.ts'
import type { Ports } from './ports.ts'
import { recordingOf } from './recording.ts'

/** One incarnation of a node, from its start until it stops, crashes or halts. */
export interface Host {
  readonly node: Node
  /** The node with the settings that reloads have given it. */
  readonly configured: () => Node
  /** The state after the last step, or the initial state before `start`. */
  readonly state: () => NodeState
  /**
   * The time at which the current step first read a timer's remaining time, or else the present time. Deadlines that the step computes
   * count from this time, so that a slow save of the state does not prolong a lease.
   */
  readonly stepTime: () => number
  /** Runs the first step, and performs its effects before returning. */
  readonly start: () => void
  /** Processes a message from the network. Returns `false`, and drops the message, if no machine receives its kind. */
  readonly deliver: (from: NodeId, message: Named) => boolean
  /** Processes an external signal, such as an operator's command. Returns `false` if no machine handles its kind. */
  readonly sendSignal: (signal: Named) => boolean
  /** Milliseconds until a timer of the machine at this index fires, if it is armed. For reports. */
  readonly left: (machine: number, timer: Named) => number | undefined
  /** Fires a timer early. Returns `false` if it is not armed. */
  readonly fire: (machine: string, timer: Named) => boolean
  /** Counts time that the clock has missed. The timers that have run out meanwhile fire at once, in their order. */
  readonly elapse: (ms: number) => void
  /** Changes fields of a machine's configuration from the next step on. Throws if the machine refuses the values. */
  readonly configure: (machine: string, fields: Readonly<Record<string, Value>>) => void
  /**
   * Processes a signal outside any other step, unless `attempt` abandons the step's computation and returns `undefined`. Returns whether
   * the step was taken.
   */
  readonly trySignal: (signal: Named, attempt: Attempt) => boolean
  /** Stops taking steps, but leaves the trace open for `stop`. */
  readonly freeze: () => void
  /** Stops taking steps. With `orderly`, the trace records a clean stop. */
  readonly stop: (orderly: boolean) => void
  /** Halts the node for an error outside its steps. */
  readonly halt: (why: Error) => void
  /** The error that halted the node, such as a runtime error in the spec or a disk failure. */
  readonly halted: () => Error | undefined
}

type Attempt = (compute: () => NodeStep) => NodeStep | undefined
type QueuedInput = OutsideInput & { readonly attempt?: Attempt }

interface HostOptions {
  /** The number of earlier starts of the node. */
  readonly incarnation: number
  /** The durable state that the previous incarnation stored. */
  readonly kept?: NodeState
  /** Whether the trace also records the state changes of each step. */
  readonly changes: boolean
  /** The name of the model that the trace should be checked against, for the trace's header. */
  readonly model?: string
  /** Set by a daemon, whose ports save in the background. It gets every error through `onHalt`, so that it can close its traces. */
  readonly saves?: SaveOrder
  readonly origin?: Origin | undefined
  /** It may give the host other inputs, which then come first. */
  readonly beforeInput?: () => void
  readonly onHalt: (why: Error) => void
  /** Called instead of a step if `await` defers the message. The caller must deliver it again later. */
  readonly onDeferred?: ((readsTimer: boolean) => void) | undefined
}

/**
 * Creates the step loop: take an input, run the node step, record it, save the durable state if it changed, then perform the effects
 * in order. A daemon's saves end later, and `SaveOrder` says what waits for them. The host's only nondeterministic choice is the delay of a
 * timer that is armed with a range.
 */
export function createHost(node: Node, ports: Ports, options: HostOptions): Host {
  const refusal = whyCheckerOnly(node.stack)
  if (refusal) throw new Error(refusal)
  let state = initialState(node, options.kept)
  // Saves in the background count from the state of the first step.
  let kept = options.saves ? undefined : options.kept
  let configured = node
  const trace = recordingOf({ configured: () => configured, state: () => state }, ports, options)
  let running = false
  let stepping = false
  let halted: Error | undefined
  const waiting: QueuedInput[] = []
  const timers = new Map<string, RunningTimer>()
  let timerReadings: Remaining[] = []
  let readAt: number | undefined
  let isFrozen = false
  const sameDurable = durableComparator(node.stack)

  /** An input that arrives during a step, from a port that calls back synchronously, waits until the step ends. */
  function enqueue(input: QueuedInput): void {
    if (!stepping) options.beforeInput?.()
    if (!running) return
    waiting.push(input)
    if (stepping) return
    stepping = true
    try {
      for (let next = waiting.shift(); next && running; next = waiting.shift()) step(next)
    } finally {
      stepping = false
    }
  }

  function step(outside: QueuedInput): void {
    const { input, machine, attempt } = outside
    const compute = (): NodeStep => nodeStep(configured, state, input, { machine, left })
    try {
      trace?.beginStep()
      const result = attempt ? attempt(compute) : compute()
      if (!result) return
      if (options.onDeferred && whyDeferred(node.stack, result)) {
        options.onDeferred(timerReadings.length > 0)
        return
      }
      trace?.step(withTimerReadings(outside), result)
      state = result.state
      save()
      ports.observe(result)
      for (const { machine: by, effect } of result.effects) perform(by, effect)
    } catch (error) {
      // After a runtime error in the spec or a disk failure, the node must not send anything more.
      halt(error instanceof Error ? error : new Error(String(error)), withTimerReadings(outside))
      if (!(error instanceof Breach) && !(error instanceof PortError) && !options.saves) throw error
    } finally {
      readAt = undefined
      if (timerReadings.length > 0) timerReadings = []
    }
  }

  /** Adds the step's timer readings to the recorded input, because a replay has no clock. */
  function withTimerReadings(outside: OutsideInput): OutsideInput {
    const { input } = outside
    return timerReadings.length === 0 || input.kind === 'start'
      ? outside
      : { ...outside, input: { ...input, left: timerReadings } }
  }

  function left(machine: number, timer: Named): number {
    const running = timers.get(`${machine} ${key(timer)}`)
    readAt ??= ports.now()
    const ms = running ? Math.max(0, Math.floor(running.due - readAt)) : 0
    timerReadings.push({ machine, timer, ms })
    return ms
  }

  /** Records an event that belongs to no step. */
  function recordOrHalt(record: () => void): void {
    try {
      record()
    } catch (error) {
      if (!(error instanceof PortError)) throw error
      halt(error)
    }
  }

  function save(): void {
    if (kept && sameDurable(kept, state)) return
    ports.save(state)
    kept = state
  }

  function perform(machine: number, effect: Effect): void {
    switch (effect.kind) {
      case 'send':
        if (ports.multicast) ports.multicast(effect.to.items, effect.message)
        else for (const to of effect.to) ports.send(to, effect.message)
        return
      case 'emit':
        return // observers have already received it
      case 'arm':
        arm(machine, effect.timer, effect.least, effect.most)
        return
      case 'cancel':
        disarm(`${machine} ${key(effect.timer)}`)
        return
      case 'failed':
        throw new Breach(effect.property, 'a monitor is no machine of a live node')
    }
  }

  function arm(machine: number, timer: Named, least: number, most: number): void {
    const now = ports.now()
    // If the step has read a timer, the delay counts from that reading: see `stepTime`.
    const ms = (least < most ? ports.choose(least, most) : least) - (now - (readAt ?? now))
    startTimer(machine, timer, now, ms)
  }

  function startTimer(machine: number, timer: Named, now: number, ms: number): RunningTimer {
    const name = `${machine} ${key(timer)}`
    disarm(name)
    const expire = (): void => {
      options.beforeInput?.()
      // The timer may have been cancelled or rearmed while this callback was queued.
      if (timers.get(name) !== running) return
      disarm(name)
      // Leaving a phase can disarm a timer without a `cancel` effect, so the machine's state decides whether it is armed.
      if (state[machine]?.armed.has(timer)) enqueue({ machine, input: { kind: 'timer', timer } })
    }
    const running: RunningTimer = { machine, timer, due: now + ms, expire, stop: ports.after(Math.max(0, ms), expire) }
    timers.set(name, running)
    return running
  }

  function elapse(ms: number): void {
    const now = ports.now()
    const moved = [...timers.values()].map(({ machine, timer, due }) => startTimer(machine, timer, now, due - ms - now))
    for (const { due, expire } of moved.sort((a, b) => a.due - b.due)) if (due <= now && !stepping) expire()
  }

  function disarm(name: string): void {
    timers.get(name)?.stop()
    timers.delete(name)
  }

  function end(): void {
    running = false
    waiting.length = 0
    for (const name of [...timers.keys()]) disarm(name)
  }

  function halt(why: Error, fatal?: OutsideInput): void {
    if (!running) return
    halted = why
    end()
    if (!(why instanceof PortError)) trace?.halt(why.message, fatal)
    options.onHalt(why)
  }

  return {
    node,
    configured: () => configured,
    state: () => state,
    stepTime: () => readAt ?? ports.now(),
    halt: why => halt(why),
    halted: () => halted,
    left: (machine, timer) => {
      const due = state[machine]?.armed.has(timer) ? timers.get(`${machine} ${key(timer)}`)?.due : undefined
      return due === undefined ? undefined : Math.max(0, due - ports.now())
    },
    start: () => {
      if (running || halted) throw new Error('a host starts once')
      running = true
      enqueue({ input: { kind: 'start' } })
    },
    deliver: (from, message) => {
      const input = { kind: 'message', from, message } as const
      if (takers(node.stack, input).length === 0) return false
      enqueue({ input })
      return true
    },
    sendSignal: signal => {
      const input = { kind: 'signal', signal } as const
      if (takers(node.stack, input).length === 0) return false
      enqueue({ input })
      return true
    },
    fire: (name, timer) => {
      const machine = node.stack.machines.findIndex(one => one.name === name)
      if (!state[machine]?.armed.has(timer)) return false
      disarm(`${machine} ${key(timer)}`)
      enqueue({ machine, input: { kind: 'timer', timer } })
      return true
    },
    elapse,
    configure: (machine, fields) => {
      const input = encodeConfigure(node, machine, fields)
      const result = reconfigured(configured, input)
      if ('why' in result) throw new TypeError(result.why)
      if (running && trace) recordOrHalt(() => trace.configure(input))
      configured = result
    },
    trySignal: (signal, attempt) => {
      let result: NodeStep | undefined
      enqueue({ input: { kind: 'signal', signal }, attempt: compute => (result = attempt(compute)) })
      return result !== undefined
    },
    freeze: () => {
      isFrozen ||= running
      trace?.freeze()
      end()
    },
    stop: orderly => {
      running ||= isFrozen
      isFrozen = false
      if (running && orderly && trace) recordOrHalt(trace.stop)
      end()
    },
  }
}

interface RunningTimer {
  readonly machine: number
  readonly timer: Named
  /** The deadline on the clock of `Ports.now`. */
  readonly due: number
  readonly expire: () => void
  readonly stop: () => void
}

/** Thrown when a port fails. The node halts, as it does at a runtime error in the spec. */
export class PortError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'PortError'
  }
}
