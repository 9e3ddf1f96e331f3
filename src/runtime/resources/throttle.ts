import type { Clock } from '../host/clock.ts'
import { cancelled, cancelsMonitors } from './agents/action-queue.ts'
import type { ActionResult, Operation } from './agents/operation.ts'
import type { Executor } from './agents/run.ts'

/**
 * A node that starts a hundred agents at once loses its token. But a slow agent mostly sleeps, and must not delay others. So each lane
 * has two slots for each core, and an action releases its slot when it ends or after the lane's time below, in milliseconds.
 */
const lanes = { start: 2_000, probe: 500, stop: 100, monitor: 50 } as const

interface Throttle {
  /** `delay` is the operation's `start-delay`, in milliseconds. */
  readonly run: (operation: Operation, delay: number) => Promise<ActionResult>
  /** Starts the waiting non-recurring actions of a resource at once, because an urgent action is queued behind them. */
  readonly expedite: (resource: string) => void
  /** Drops the actions that have not started. */
  readonly close: () => void
}

interface Lane {
  readonly hold: number
  readonly queue: Set<Waiting>
  busy: number
}

interface Waiting {
  readonly operation: Operation
  readonly lane: Lane
  readonly resolve: (ended: ActionResult) => void
  cancelDelay?: () => void
}

export function createThrottle(run: Executor['run'], clock: Clock, cores: number): Throttle {
  const byName = new Map<string, Lane>(
    Object.entries(lanes).map(([name, hold]) => [name, { hold, queue: new Set(), busy: 0 }]),
  )
  const waiting = new Set<Waiting>()

  function withdraw(one: Waiting): void {
    waiting.delete(one)
    one.lane.queue.delete(one)
    one.cancelDelay?.()
  }

  function begin(one: Waiting): void {
    const { lane } = one
    withdraw(one)
    lane.busy++
    let holds = true
    const cancelHold = clock.after(lane.hold, release)
    function release(): void {
      if (!holds) return
      holds = false
      cancelHold()
      lane.busy--
      admit(lane)
    }
    void run(one.operation).then(ended => {
      release()
      one.resolve(ended)
    })
  }

  function admit(lane: Lane): void {
    for (const one of lane.queue) {
      if (lane.busy >= 2 * cores) return
      begin(one)
    }
  }

  function enqueue(one: Waiting): void {
    one.lane.queue.add(one)
    admit(one.lane)
  }

  const waitingOf = (resource: string) => [...waiting].filter(one => one.operation.resource === resource)

  return {
    run: (operation, delay) =>
      new Promise(resolve => {
        if (cancelsMonitors(operation.task))
          for (const monitor of waitingOf(operation.resource).filter(one => one.operation.interval > 0)) {
            withdraw(monitor)
            monitor.resolve(cancelled)
          }
        const one: Waiting = { operation, resolve, lane: byName.get(laneOf(operation)) as Lane }
        waiting.add(one)
        if (delay > 0) one.cancelDelay = clock.after(delay, () => enqueue(one))
        else enqueue(one)
      }),
    expedite: resource => {
      for (const one of waitingOf(resource)) if (one.operation.interval === 0) begin(one)
    },
    close: () => waiting.forEach(withdraw),
  }
}

/** Stops and demotions may have a deadline, and they wait for notifications. */
export function isUrgent(task: string): boolean {
  return cancelsMonitors(task) || task === 'notify'
}

function laneOf({ task, interval }: Operation): keyof typeof lanes {
  if (task === 'monitor') return interval > 0 ? 'monitor' : 'probe'
  return isUrgent(task) ? 'stop' : 'start'
}
