import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { Node } from '../../core/stack.ts'
import { masked } from '../../formats/cib/secrets.ts'
import { packageRoot } from '../../spec-loader/project.ts'
import type { Status } from '../control/event-log.ts'
import { type Documents, type Health, type Listen, openMetrics, openWhenPossible } from '../control/metrics-server.ts'
import type { Assembly, Log } from '../daemon/daemon.ts'
import { type Clock, realClock } from '../host/clock.ts'
import type { Host } from '../host/host.ts'
import { fenceHistoryOf } from '../resources/fencing/fence-history.ts'
import { machineState } from '../resources/machines.ts'
import { resourcesStatus } from '../resources/status/status.ts'
import { healthAt } from './health-urls.ts'
import { type LoggedEvent, type Overview, overviewOf } from './overview.ts'
import type { Peers } from './peers.ts'

export interface StatusPageOptions {
  /** The address at which the metrics and the status page are served. */
  readonly metrics?: Listen
}

interface Sources {
  readonly node: Node
  readonly host: Host
  readonly peers: Peers
  readonly events: readonly LoggedEvent[]
}

const mostEvents = 100
const longestEvent = 500
/** The output of agents is hidden, because the page has no authentication. */
const hiddenEvents = ['agent', 'alert']

/** Serves the metrics and the status page. `sources` returns nothing while the node is starting. */
export function openStatusPage(
  listen: Listen,
  daemon: Assembly,
  sources: () => Sources | undefined,
): ReturnType<typeof openMetrics> {
  function overview(): Overview | undefined {
    const found = sources()
    if (!found) return undefined
    const { node, host, peers, events } = found
    return overviewOf({
      status: daemon.status() as Status,
      nameOf: id => peers.names().get(id) ?? `node ${id}`,
      addresses: peers.addresses(),
      resources: resourcesStatus(node, host.state()),
      fencings: fenceHistoryOf(node, host.state()),
      events,
    })
  }
  function health(path: string): Health | undefined {
    const found = sources()
    if (!found) return { healthy: false, problems: ['membership'] }
    const { node, host } = found
    return healthAt(path, {
      status: () => daemon.status() as Status,
      resources: () => resourcesStatus(node, host.state()),
      controller: machineState(node, host.state(), 'Controller'),
    })
  }
  const page = statusPage(overview)
  return openWhenPossible(
    listen,
    () => openMetrics(listen, () => sources() && daemon.metrics(), page, realClock, health),
    {
      clock: daemon.system.clock,
      log: daemon.log,
    },
  )
}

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

/** Reads the file at startup, because an upgrade may replace it while the node runs. */
function asset(name: string, type: string): Documents[string] {
  const text = readFileSync(path.join(packageRoot(), 'src/report/viewer', name), 'utf8')
  return { type, body: () => text }
}

/** Wraps a log so that it also keeps its latest lines, the oldest first. */
export function recentEvents(
  log: Log,
  clock: Clock,
): { readonly log: Log; readonly events: () => readonly LoggedEvent[] } {
  const events: LoggedEvent[] = []
  return {
    events: () => events,
    log: (event, text, severity) => {
      log(event, text, severity)
      if (hiddenEvents.includes(event)) return
      events.push({ at: clock.wall(), text: masked(text).slice(0, longestEvent) })
      if (events.length > mostEvents) events.shift()
    },
  }
}
