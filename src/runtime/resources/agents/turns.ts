import type { Clock } from '../../host/clock.ts'
import { codes, type Ended, statuses } from './operation.ts'
import type { AgentSystem, Leash } from './program.ts'
import { realAgents } from './system.ts'

interface Turn {
  /** Reported; what it ran may still be there. */
  readonly ended: Promise<unknown>
  /** Nothing that it ran is there any more. */
  readonly gone: Promise<unknown>
  readonly recurring: boolean
  readonly cancel: () => void
}

export interface Asked {
  readonly resource: string
  /** Where it takes its turn, if not among the actions of its resource. */
  readonly queue?: string
  readonly task: string
  readonly interval: number
  /** Milliseconds, from when its turn comes. */
  readonly timeout: number
}

export interface Turns {
  /** Does the work when all that was asked before of the same resource is over. Never rejects. */
  readonly take: (asked: Asked, work: (leash: Leash) => Promise<Ended>) => Promise<Ended>
  /** Cancels everything; resolves when all of it has ended. */
  readonly close: () => Promise<void>
}

/** What does not wait for a recurring monitor. */
export const endsMonitors = (task: string) => task === 'stop' || task === 'demote'

export const cancelled: Ended = { status: statuses.cancelled, code: codes.generic, reason: 'cancelled before it began' }

/** One action of a resource at a time. */
export function takeTurns(system: AgentSystem = realAgents): Turns {
  const waiting = new Map<string, readonly Turn[]>()
  let closed = false

  function take(asked: Asked, work: (leash: Leash) => Promise<Ended>): Promise<Ended> {
    if (closed) return Promise.resolve(cancelled)
    const { resource, queue = resource, task, interval, timeout } = asked
    const before = waiting.get(queue) ?? []
    // A monitor that hangs would otherwise put off the very stop that it calls for.
    if (endsMonitors(task)) for (const turn of before) if (turn.recurring) turn.cancel()
    const pulled = new AbortController()
    const held: Promise<unknown>[] = before.map(turn => turn.gone)

    async function isFree(): Promise<boolean> {
      await Promise.all(before.map(turn => turn.ended))
      return within(system.clock, Promise.all(held), timeout, pulled.signal)
    }

    async function begin(): Promise<Ended> {
      // With nothing before it, it begins in this call: the first start of a transition does not wait until all others are prepared.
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

/** Whether something happened before a time was over, or the wait was given up. */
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
