import { interruptionDelay, interruptsMonitors } from '../../../../gen/cluster/agent-order.ts'
import type { Clock } from '../../host/clock.ts'
import { type ActionResult, codes, statuses } from './operation.ts'
import type { AgentSystem, RunControl } from './program.ts'
import { realAgents } from './system.ts'

interface QueuedAction {
  /** Resolves when the result is reported. A stuck process may still exist. */
  readonly ended: Promise<unknown>
  /** Resolves when all processes of this action and of earlier ones have exited. */
  readonly gone: Promise<unknown>
  readonly recurring: boolean
  readonly cancel: () => void
  /** Cancels the action, after `interruptionDelay` if it has begun. */
  readonly interrupt: () => void
}

export interface ActionRequest {
  readonly resource: string
  /** The name of the queue. It defaults to the resource. */
  readonly queue?: string
  readonly task: string
  readonly interval: number
  /** Milliseconds, counted from the start of the action. */
  readonly timeout: number
}

interface ActionQueue {
  /** Runs `work` after all earlier actions in the same queue. Never rejects. */
  readonly enqueue: (
    request: ActionRequest,
    work: (control: RunControl) => Promise<ActionResult>,
  ) => Promise<ActionResult>
  /** Cancels all actions, and resolves when all have reported a result. */
  readonly close: () => Promise<void>
}

export const cancelled: ActionResult = {
  status: statuses.cancelled,
  code: codes.generic,
  reason: 'cancelled before it began',
}

/** Runs the actions of each resource one at a time, in order. */
export function createActionQueue(system: AgentSystem = realAgents): ActionQueue {
  const waiting = new Map<string, readonly QueuedAction[]>()
  let closed = false

  function enqueue(
    request: ActionRequest,
    work: (control: RunControl) => Promise<ActionResult>,
  ): Promise<ActionResult> {
    if (closed) return Promise.resolve(cancelled)
    const { resource, queue = resource, task, interval, timeout } = request
    const before = waiting.get(queue) ?? []
    if (interruptsMonitors(task)) for (const action of before) if (action.recurring) action.interrupt()
    const cancellation = new AbortController()
    const held: Promise<unknown>[] = before.map(action => action.gone)
    let hasBegun = false

    async function isFree(): Promise<boolean> {
      await Promise.all(before.map(action => action.ended))
      return within(system.clock, Promise.all(held), timeout, cancellation.signal)
    }

    async function begin(): Promise<ActionResult> {
      // With an empty queue the action starts synchronously, so the first start of a transition does not wait for the others.
      if (before.length > 0 && !(await isFree()) && !cancellation.signal.aborted)
        return {
          status: statuses.timedOut,
          code: codes.generic,
          reason: `an earlier action of ${resource} is still running`,
        }
      if (cancellation.signal.aborted) return cancelled
      hasBegun = true
      const holds = (gone: Promise<void>) => void held.push(gone)
      try {
        return await work({ system, until: system.clock.now() + timeout, signal: cancellation.signal, holds })
      } catch (error) {
        return { status: statuses.error, code: codes.generic, reason: (error as Error).message }
      }
    }

    const ended = begin()
    const action: QueuedAction = {
      ended,
      gone: ended.then(() => Promise.all(held)).then(leave),
      recurring: interval > 0,
      cancel: () => cancellation.abort(),
      interrupt: () => {
        if (hasBegun) void ended.then(system.clock.after(interruptionDelay(), action.cancel))
        else action.cancel()
      },
    }
    function leave(): void {
      const left = waiting.get(queue)?.filter(one => one !== action) ?? []
      if (left.length > 0) waiting.set(queue, left)
      else waiting.delete(queue)
    }
    waiting.set(queue, [...before, action])
    return ended
  }

  return {
    enqueue,
    close: async () => {
      closed = true
      const all = [...waiting.values()].flat()
      for (const action of all) action.cancel()
      await Promise.all(all.map(action => action.ended))
    },
  }
}

/** Resolves with true if `event` occurs within `ms` milliseconds and before `signal` aborts. */
export async function within(clock: Clock, event: Promise<unknown>, ms: number, signal: AbortSignal): Promise<boolean> {
  let giveUp = () => {}
  const over = new Promise<false>(resolve => (giveUp = () => resolve(false)))
  const cancel = clock.after(ms, giveUp)
  signal.addEventListener('abort', giveUp, { once: true })
  const happened = await Promise.race([event.then(() => true), over])
  cancel()
  signal.removeEventListener('abort', giveUp)
  return happened
}
