import { interruptsMonitors, laneOf, slotsPerLane, slotTime } from '../../../../gen/cluster/agent-order.ts'
import type { Clock } from '../../host/clock.ts'
import { cancelled } from '../agents/action-queue.ts'
import type { ActionResult, Operation } from '../agents/operation.ts'
import type { Executor } from '../agents/run.ts'

/** Limits how many actions begin at once, by the lanes of `spec/cluster/agent-order.mu`. */
interface Throttle {
  /** `delay` is the operation's `start-delay`, in milliseconds. */
  readonly run: (operation: Operation, delay: number) => Promise<ActionResult>
  /** Starts the waiting non-recurring actions of a resource at once, because an urgent action is queued behind them. */
  readonly expedite: (resource: string) => void
  /** Cancels a resource's waiting action with this task. */
  readonly cancel: (resource: string, task: string) => void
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
  const lanes = new Map<string, Lane>()
  const waiting = new Set<Waiting>()

  function laneFor({ task, interval }: Operation): Lane {
    const name = laneOf(task, interval)
    const lane = lanes.get(name) ?? { hold: slotTime(name), queue: new Set(), busy: 0 }
    lanes.set(name, lane)
    return lane
  }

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
      if (lane.busy >= slotsPerLane(cores)) return
      begin(one)
    }
  }

  function enqueue(one: Waiting): void {
    one.lane.queue.add(one)
    admit(one.lane)
  }

  const waitingOf = (resource: string) => [...waiting].filter(one => one.operation.resource === resource)

  function cancel(some: readonly Waiting[]): void {
    for (const one of some) {
      withdraw(one)
      one.resolve(cancelled)
    }
  }

  return {
    run: (operation, delay) =>
      new Promise(resolve => {
        if (interruptsMonitors(operation.task))
          cancel(waitingOf(operation.resource).filter(one => one.operation.interval > 0))
        const one: Waiting = { operation, resolve, lane: laneFor(operation) }
        waiting.add(one)
        if (delay > 0) one.cancelDelay = clock.after(delay, () => enqueue(one))
        else enqueue(one)
      }),
    expedite: resource => {
      for (const one of waitingOf(resource)) if (one.operation.interval === 0) begin(one)
    },
    cancel: (resource, task) => cancel(waitingOf(resource).filter(one => one.operation.task === task)),
    close: () => waiting.forEach(withdraw),
  }
}
