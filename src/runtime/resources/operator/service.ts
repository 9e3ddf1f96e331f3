import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import { watchdogSettingsOf } from '../../../../gen/cluster/watchdog.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import type { Handlers } from '../../daemon/service.ts'
import { defaultWaitMs } from '../../protocol/operator-requests.ts'
import { entryIn } from '../cluster.ts'
import { type ResourceContext, seconds } from '../context.ts'
import { machineState } from '../machines.ts'
import { abridgedList } from '../remote/dispatch.ts'
import type { Requests, RequestsOptions } from '../requests.ts'
import { isIdle, type ResourcesStatus, resourcesStatus } from '../status/status.ts'
import { withStatus } from '../status-xml.ts'
import { editRequestOf } from './edits.ts'
import { type RestartContext, restart, stopRequestOf } from './restart.ts'
import { idle } from './wait.ts'

interface OperatorRequests {
  readonly requests: Handlers
  /** Abandons the restarts that still hold a resource stopped, and calls `next` when none does. */
  readonly afterRestarts: (next: () => void) => void
  readonly close: () => void
}

/** Handles the requests `resources-edit`, `resources-wait`, `resources-restart` and `resources-stop-all`. */
export function operatorRequests(
  { node, state }: RequestsOptions,
  { cluster, system, log }: ResourceContext,
  { editor, order }: Requests,
): OperatorRequests {
  const restarts = new Map<string, Promise<unknown>>()
  let [leaving, closed] = [false, false]
  const context: RestartContext = {
    editor,
    clock: system.clock,
    isIdle: () =>
      isIdle(machineState(node, state(), 'Controller') as ControllerState) &&
      machineState(node, state(), 'Attributes')?.updates.size === 0,
    status: () => resourcesStatus(node, state()) as ResourcesStatus,
    withStatus: (root: Element) => withStatus(root, node, state()),
    isLeaving: () => leaving,
    isClosed: () => closed,
    log: text => log('cib', text),
  }

  const requests: Handlers = {
    'resources-edit': ({ dryRun, ...command }) =>
      (dryRun ? editor.preview : editor.edit)(editRequestOf(command, context.withStatus, seconds(system.clock))),
    'resources-wait': ({ timeout = defaultWaitMs }) => idle(context, timeout),
    'resources-stop-all': ({ dryRun }) => {
      const error = whyNotStopAll(
        context.status(),
        machineState(node, state(), 'Controller') as ControllerState,
        dryRun,
      )
      return error !== undefined ? { error } : dryRun ? { done: true } : order('StopAll', {})
    },
    'resources-restart': async ({ resource, node: named, timeout = defaultWaitMs, dryRun }) => {
      const placement = { resource, node: named && (entryIn(cluster(), Number(named))?.name ?? named) }
      if (dryRun) return editor.preview(stopRequestOf(placement, context.withStatus))
      if (leaving) return { error: 'this node is shutting down' }
      if (restarts.has(resource)) return { error: `an earlier restart of ${resource} has not ended` }
      const result = restart(context, placement, timeout).finally(() => restarts.delete(resource))
      restarts.set(resource, result)
      return result
    },
  }

  return {
    requests,
    afterRestarts: next => {
      leaving = true
      if (restarts.size === 0) next()
      else void Promise.allSettled(restarts.values()).then(next)
    },
    close: () => {
      closed = true
    },
  }
}

function whyNotStopAll(status: ResourcesStatus, { replica }: ControllerState, isEarly = false): string | undefined {
  const { resources, maintenance } = status
  if (maintenance) return 'the cluster stops nothing in maintenance mode'
  if (watchdogSettingsOf(replica.cluster).timeout !== 0)
    return 'the watchdog may reset the last nodes; set stonith-watchdog-timeout=0 until the cluster runs again'
  const left = resources.filter(one => one.on.length > 0 && (!isEarly || one.unmanaged || one.blocked))
  return left.length > 0 ? `these resources do not stop: ${abridgedList(left.map(one => one.name))}` : undefined
}
