import type { Clock } from '../../host/clock.ts'
import { codes, type Ended, statuses } from './operation.ts'
import type { AgentSystem, Leash } from './program.ts'
import { realAgents } from './system.ts'

interface Turn {
  /** Resolves when the result is reported. A stuck process may still exist. */
  readonly ended: Promise<unknown>
  /** Resolves when all processes of this action and of earlier ones have exited. */
  readonly gone: Promise<unknown>
  readonly recurring: boolean
  readonly cancel: () => void
}

export interface Asked {
  readonly resource: string
  /** The name of the queue. It defaults to the resource. */
  readonly queue?: string
  readonly task: string
  readonly interval: number
  /** Milliseconds, counted from the start of the action. */
  readonly timeout: number
}

export interface Turns {
  /** Runs `work` after all earlier actions in the same queue. Never rejects. */
  readonly take: (asked: Asked, work: (leash: Leash) => Promise<Ended>) => Promise<Ended>
  /** Cancels all actions, and resolves when all have reported a result. */
  readonly close: () => Promise<void>
}

/** Whether a task cancels the recurring monitors of its resource instead of waiting for them. */
export const endsMonitors = (task: string) => task === 'stop' || task === 'demote'

export const cancelled: Ended = { status: statuses.cancelled, code: codes.generic, reason: 'cancelled before it began' }

/** Runs the actions of each resource one at a time, in order. */
export function takeTurns(system: AgentSystem = realAgents): Turns {
  const waiting = new Map<string, readonly Turn[]>()
  let closed = false

  function take(asked: Asked, work: (leash: Leash) => Promise<Ended>): Promise<Ended> {
    if (closed) return Promise.resolve(cancelled)
    const { resource, queue = resource, task, interval, timeout } = asked
    const before = waiting.get(queue) ?? []
    // Otherwise a hanging monitor would delay the stop that recovers from it.
    if (endsMonitors(task)) for (const turn of before) if (turn.recurring) turn.cancel()
    const pulled = new AbortController()
    const held: Promise<unknown>[] = before.map(turn => turn.gone)

    async function isFree(): Promise<boolean> {
      await Promise.all(before.map(turn => turn.ended))
      return within(system.clock, Promise.all(held), timeout, pulled.signal)
    }

    async function begin(): Promise<Ended> {
      // With an empty queue the action starts synchronously, so the first start of a transition does not wait for the others.
      if (before.length > 0 && !(await isFree()) && !pulled.signal.aborted)
        return {
          status: statuses.timedOut,
          code: codes.generic,
          reason: `an earlier action of ${resource} is still running`,
        }
      if (pulled.signal.aborted) return cancelled
      const holds = (gone: Promise<void>) => void held.push(gone)
      try {
        return await work({ system, until: system.clock.now() + timeout, signal: pulled.signal, holds })
      } catch (error) {
        return { status: statuses.error, code: codes.generic, reason: (error as Error).message }
      }
    }

    const ended = begin()
    const turn: Turn = {
      ended,
      gone: ended.then(() => Promise.all(held)).then(leave),
      recurring: interval > 0,
      cancel: () => pulled.abort(),
    }
    function leave(): void {
      const left = waiting.get(queue)?.filter(one => one !== turn) ?? []
      if (left.length > 0) waiting.set(queue, left)
      else waiting.delete(queue)
    }
    waiting.set(queue, [...before, turn])
    return ended
  }

  return {
    take,
    close: async () => {
      closed = true
      const all = [...waiting.values()].flat()
      for (const turn of all) turn.cancel()
      await Promise.all(all.map(turn => turn.ended))
    },
  }
}

/** Resolves with true if `event` occurs within `ms` milliseconds and before `signal` aborts. */
export async function within(clock: Clock, event: Promise<unknown>, ms: number, signal: AbortSignal): Promise<boolean> {
  let give = () => {}
  const over = new Promise<false>(resolve => (give = () => resolve(false)))
  const cancel = clock.after(ms, give)
  signal.addEventListener('abort', give, { once: true })
  const happened = await Promise.race([event.then(() => true), over])
  cancel()
  signal.removeEventListener('abort', give)
  return happened
}
