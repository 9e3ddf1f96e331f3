import type { Clock } from '../../host/clock.ts'
import type { Result } from '../requests.ts'
import type { ResourcesStatus } from '../status/status.ts'

/** The view of a node that waiting and restarting need. */
export interface NodeView {
  readonly clock: Clock
  readonly isIdle: () => boolean
  readonly status: () => ResourcesStatus
  /** The daemon has ended. */
  readonly isClosed: () => boolean
}

const pollMs = 100

/** Whether `holds` came true before the deadline on the monotonic clock. */
export async function until({ clock, isClosed }: NodeView, deadline: number, holds: () => boolean): Promise<boolean> {
  while (!holds()) {
    if (clock.now() >= deadline || isClosed()) return false
    await new Promise<void>(resolve => clock.after(pollMs, resolve))
  }
  return true
}

/** As `crm_resource --wait`. A change that another node has acknowledged counts, since every member has applied it. */
export async function idle(watched: NodeView, timeoutMs: number): Promise<Result> {
  if (await until(watched, watched.clock.now() + timeoutMs, watched.isIdle)) return { done: true }
  return { error: `timed out after ${timeoutMs / 1000} s: ${pendingText(watched.status())}`, code: 'timeout' }
}

export function pendingText({ resources, nodes, waitsFor, notes, problems }: ResourcesStatus): string {
  const pending = [
    ...resources.flatMap(({ name, doing }) => doing.map(action => `${name} ${action}`)),
    ...nodes.flatMap(({ name, is }) => (is === 'unclean' ? `fencing of ${name}` : [])),
    ...waitsFor.map(name => `${name} to join`),
  ]
  const more = pending.length > 10 ? ` and ${pending.length - 10} more` : ''
  return pending.length > 0
    ? `waiting for ${pending.slice(0, 10).join(', ')}${more}`
    : (problems[0]?.text ?? notes[0] ?? 'the cluster is not idle')
}
