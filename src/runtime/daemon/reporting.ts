/* Logs, alerts, metrics and the status only tell what the machines have decided. An error in them is logged, and the node continues. */

import type { Log } from '../host/log.ts'
import type { Service } from './service.ts'

/** Each distinct error is logged once, up to this many. */
const maxErrors = 100
const logged = new WeakMap<Log, Set<string>>()

/** Returns `undefined` if `report` throws. */
export function tryToReport<T>(log: Log, report: () => T): T | undefined {
  try {
    return report()
  } catch (error) {
    logError(log, error)
    return undefined
  }
}

/** A daemon's traces record each line of the event `internal`. */
export function logError(log: Log, error: unknown): void {
  const known = logged.get(log) ?? new Set()
  const text = String((error as Error).stack ?? error)
    .split('\n', 2)
    .join('')
    .replace(/ +/g, ' ')
  if (known.size >= maxErrors || known.has(text)) return
  logged.set(log, known.add(text))
  log('internal', `a log line, an alert or an answer is missing because of an error in Muster: ${text}`, 'error')
}

/** For a service whose handlers give the machines no input, and carry out none of their decisions. */
export function reporting<S extends Service>(log: Log, service: S): S {
  const { handlerFor, observe } = service
  const guarded = <T>(take: ((given: T) => void) | undefined) =>
    take && ((given: T) => tryToReport(log, () => take(given)))
  return {
    ...service,
    ...(handlerFor && { handlerFor: (kind: string) => guarded(handlerFor(kind)) }),
    ...(observe && { observe: guarded(observe) }),
  }
}
