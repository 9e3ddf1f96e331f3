import type { FencingEvent } from '../runtime/resources/fence-history.ts'

/** One line for each event, the oldest first. */
export function fenceHistoryText(events: readonly FencingEvent[]): string {
  if (events.length === 0) return 'No node has been fenced since the cluster started.\n'
  return events.map(one => `${(one.at ?? 'pending').padEnd(24)}  ${eventText(one)}\n`).join('')
}

function eventText({ target, action, executor, origin, status, via }: FencingEvent): string {
  if (via === 'confirmation') return `${target} was confirmed to be off, on ${executor}`
  const what = `${{ on: 'unfencing', off: 'power-off' }[action] ?? action} of ${target}`
  const result = {
    success: via === 'watchdog' ? 'by its watchdog succeeded' : `by ${executor} succeeded`,
    failed: 'FAILED on every member',
    pending: `by ${executor}`,
  }[status]
  return `${what} ${result}, ${origin === null ? 'ordered by the scheduler' : `requested on ${origin}`}`
}
