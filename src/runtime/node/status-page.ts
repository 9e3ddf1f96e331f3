import { readFileSync } from 'node:fs'
import path from 'node:path'
import { masked } from '../../formats/cib/secrets.ts'
import { packageRoot } from '../../specs/project.ts'
import type { Documents } from '../control/metrics-server.ts'
import type { Log } from '../daemon/daemon.ts'
import type { Clock } from '../host/clock.ts'
import type { LoggedEvent, Overview } from './overview.ts'

const mostEvents = 100
const longestEvent = 500
/** What agents print is not for whoever can reach the page. */
const unshown = ['agent', 'alert']

/** The read-only page. Its script polls, so that a browser holds no connection. */
export function statusPage(overview: () => Overview | undefined): Documents {
  function current(): string | undefined {
    const found = overview()
    return found && JSON.stringify(found)
  }
  return {
    '/': asset('status.html', 'text/html'),
    '/status.css': asset('status.css', 'text/css'),
    '/status.js': asset('status.js', 'text/javascript'),
    '/overview.json': { type: 'application/json', body: current },
  }
}

/** Read at once: an upgrade may replace the file under a running node. */
function asset(name: string, type: string): Documents[string] {
  const text = readFileSync(path.join(packageRoot(), 'src/report/viewer', name), 'utf8')
  return { type, body: () => text }
}

/** A log that also remembers its last lines, the oldest first. */
export function recentEvents(
  log: Log,
  clock: Clock,
): { readonly log: Log; readonly events: () => readonly LoggedEvent[] } {
  const events: LoggedEvent[] = []
  return {
    events: () => events,
    log: (event, text) => {
      log(event, text)
      if (unshown.includes(event)) return
      events.push({ at: clock.wall(), text: masked(text).slice(0, longestEvent) })
      if (events.length > mostEvents) events.shift()
    },
  }
}
