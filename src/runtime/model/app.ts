import { byName, type Spoken, shapeOf } from '../../core/codec.ts'
import type { AnyMachine, Named, NodeId } from '../../core/machine.ts'
import { fromPlain, type Plain } from '../../core/plain.ts'
import type { Random } from '../../core/random.ts'
import type { Node, NodeState, NodeStep } from '../../core/stack.ts'
import type { Model } from './model.ts'

/** The user's application code. It is called at each start of each node, real or simulated, and ends with the node. */
export type App<Of extends Model = Model> = (node: AppNode<Of>) => unknown

type Emitted<Of extends Model> = Spoken<Of['machines'][number], 'emits'>
type OfKind<Signal extends Named, Kind> = Signal extends unknown
  ? Kind extends Signal['kind']
    ? Signal
    : never
  : never

/** The application's interface to its node. An application that takes time and randomness only from here can be simulated. */
export interface AppNode<Of extends Model = Model> {
  readonly id: NodeId
  /** The name of its group in the model. */
  readonly group: string
  /** Sends a signal to the machines. When this returns, they have processed it and their durable state is on disk. */
  signal(signal: Plain<Spoken<Of['machines'][number], 'hears'>>): void
  /** Calls the listener after each step that emits a signal of this kind. Returns a function that removes the listener. */
  on<Kind extends Emitted<Of>['kind']>(kind: Kind, listener: (signal: OfKind<Emitted<Of>, Kind>) => unknown): () => void
  /** Resolves with the next signal of this kind. */
  once<Kind extends Emitted<Of>['kind']>(kind: Kind): Promise<OfKind<Emitted<Of>, Kind>>
  /** The present state of one of its machines. */
  state<M extends AnyMachine>(machine: M | string): ReturnType<M['initial']>
  /** Milliseconds on the node's monotonic clock. */
  now(): number
  /** Calls `act` after `ms` milliseconds. Returns a function that cancels the call. */
  after(ms: number, act: () => unknown): () => void
  sleep(ms: number): Promise<void>
  /** A random number in [0, 1). It is not suitable for secrets. */
  random(): number
  /** Calls `act` when the node stops, halts or crashes in a simulation. Use it to release resources that a process exit would. */
  onEnd(act: () => void): void
}

/** The environment of one incarnation of an application, real or simulated. */
interface AppPorts {
  readonly sendSignal: (signal: Named) => void
  readonly state: () => NodeState
  readonly now: () => number
  /** Calls with a delay of 0 run in order, and promises settle between any two callbacks. */
  readonly after: (ms: number, act: () => void) => () => void
  /** Runs the listeners for one step's signals, in order and after the step. The default is `after(0, …)`. */
  readonly handOver?: (acts: readonly (() => void)[]) => void
  readonly random: Random
  /** Called when the application throws or rejects. */
  readonly failed: (thrown: unknown) => void
}

export interface AppHost {
  readonly node: AppNode
  readonly start: (app: App) => void
  readonly observe: (step: NodeStep) => void
  /** Cancels all timers and listeners, and runs the cleanups. Promises from `sleep` and `once` then never settle. */
  readonly end: () => void
}

export function hostApp(model: Model, { self, stack }: Node, ports: AppPorts): AppHost {
  const inputShapes = byName(stack.machines.flatMap(machine => machine.hears))
  const outputShapes = byName(model.machines.flatMap(machine => machine.emits))
  const listeners = new Set<{ readonly kind: string; readonly listener: (signal: never) => unknown }>()
  const timers = new Set<() => void>()
  const cleanups: (() => void)[] = []
  let ended = false

  function call(act: () => unknown): void {
    try {
      const result = act()
      if (result instanceof Promise) result.catch(ports.failed)
    } catch (error) {
      ports.failed(error)
    }
  }

  function after(ms: number, act: () => unknown): () => void {
    if (!(ms >= 0)) throw new RangeError(`expected non-negative milliseconds, found ${ms}`)
    if (ended) return () => {}
    const stop = ports.after(ms, () => timers.delete(stop) && call(act))
    timers.add(stop)
    return () => void (timers.delete(stop) && stop())
  }

  function notifyListeners(signal: Named): void {
    for (const one of [...listeners])
      if (one.kind === signal.kind && listeners.has(one)) call(() => one.listener(signal as never))
  }

  const node: AppNode = {
    id: self,
    group: model.nodes[self - 1]?.group ?? '',
    signal: signal => {
      const shape = shapeOf(inputShapes, signal)
      if (ended) throw new Error(`node ${self} has stopped; only \`node.after\` and \`node.sleep\` follow its clock`)
      ports.sendSignal(fromPlain(shape, signal, shape.name) as Named)
    },
    on: (kind, listener) => {
      const one = { kind: shapeOf(outputShapes, { kind }).name, listener }
      listeners.add(one)
      return () => void listeners.delete(one)
    },
    once: kind =>
      new Promise(resolve => {
        const off = node.on(kind, signal => {
          off()
          resolve(signal)
        })
      }),
    state: machine => {
      const name = typeof machine === 'string' ? machine : machine.name
      const state = ports.state()[stack.machines.findIndex(one => one.name === name)]
      if (!state) throw new TypeError(`node ${self} runs ${stack.name}, which has no machine ${name}`)
      return state as never
    },
    now: ports.now,
    after,
    sleep: ms => new Promise(resolve => after(ms, resolve)),
    random: () => ports.random.next() / 2 ** 32,
    onEnd: act => void cleanups.push(act),
  }

  return {
    node,
    start: app => ended || call(() => app(node)),
    // Listeners never run within the step, so a caller that sends a signal and then awaits the answer cannot miss it.
    observe: ({ parts }) => {
      const acts = parts.flatMap(({ effects }) =>
        effects.flatMap(one => (one.kind === 'emit' ? () => notifyListeners(one.signal) : [])),
      )
      if (ports.handOver) ports.handOver(acts)
      else for (const act of acts) after(0, act)
    },
    end: () => {
      ended = true
      for (const stop of timers) stop()
      timers.clear()
      listeners.clear()
      cleanups.splice(0).forEach(call)
    },
  }
}
