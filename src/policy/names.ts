import type { Action, ActionKey, Resource, SchedulerState, Task } from '../../gen/policy/state.ts'
import { tags } from '../../gen/tags.ts'
import type { GraphAction } from '../formats/cib/print-graph.ts'
import type { PolicyInput } from './input.ts'

const operationNames: Readonly<Record<Task, string>> = {
  Monitor: 'monitor',
  Start: 'start',
  Running: 'running',
  Stop: 'stop',
  Stopped: 'stopped',
  Promote: 'promote',
  Promoted: 'promoted',
  Demote: 'demote',
  Demoted: 'demoted',
  Notify: 'notify',
  Notified: 'notified',
  MigrateTo: 'migrate_to',
  MigrateFrom: 'migrate_from',
  Reload: 'reload-agent',
  Cancel: 'cancel',
  Delete: 'delete',
  ClearFailures: 'clear_failcount',
  Fence: 'stonith',
  Shutdown: 'do_shutdown',
  [tags.CloneMinRunnable]: 'clone-one-or-more',
  [tags.LoadStopped]: 'load_stopped',
  [tags.MaintenanceUpdate]: 'maintenance_nodes',
  OneOfSet: 'one-or-more',
  ClearHistory: 'lrm_delete',
}

/** The name of a resource, with `:N` appended for a clone instance. */
export function longName({ name, number }: Resource): string {
  return number === null ? name : `${name}:${number}`
}

/** The name under which the operation history records a resource. */
function shortName(resource: Resource): string {
  if (!resource.renamed) return longName(resource)
  return resource.alias === null ? resource.name : `${resource.name}:${resource.alias}`
}

/** The operation key under the history's name. For a renamed instance, a notification caused by fencing is keyed as one of a stop. */
function shortKey(resource: Resource, key: ActionKey): string {
  const name = shortName(resource)
  if (key.about !== 'Fence' || name === longName(resource)) return keyText(name, key)
  return key.task === 'Notified' ? `${name}_notified_0` : keyText(name, { ...key, about: 'Stop' } as ActionKey)
}

function keyText(name: string, { task, interval, about, moment }: ActionKey): string {
  return about === null
    ? `${name}_${operationNames[task]}_${interval}`
    : `${name}_${moment}_notify_${operationNames[about]}_0`
}

/** The key in the Graphviz output, where a notification of a renamed instance is named after the event that caused it. */
export function dotKey(resource: Resource, { key, occasion }: Action): string {
  const name = shortName(resource)
  return keyText(name, resource.renamed && occasion !== null ? ({ ...key, about: occasion } as ActionKey) : key)
}

/** The element name, operation and key of an action in the transition graph. */
export function nameAction(id: number, work: SchedulerState, input: PolicyInput): GraphAction {
  const action = work.actions.at(id) as Action
  const node = action.host === null ? undefined : input.nodes[action.host]
  const operation = operationNames[action.task]
  if (action.resource === null) {
    const name =
      action.task === tags.MaintenanceUpdate
        ? operation
        : action.task === tags.CloneMinRunnable || action.task === 'OneOfSet'
          ? `${operation}:${action.key.moment}`
          : action.task === 'Fence'
            ? `${operation}-${node?.name}-${action.key.moment || work.options.fenceAction}`
            : `${operation}${action.task === tags.LoadStopped ? '_' : '-'}${node?.name}`
    if (action.pseudo && action.task !== 'Fence')
      return { element: 'pseudo_event', id: id + 1, operation: name, key: name }
    return {
      element: action.pseudo ? 'pseudo_event' : 'crm_event',
      id: id + 1,
      operation,
      key: name,
      ...(node && { node }),
    }
  }
  const resource = work.resources.at(action.resource) as Resource
  const element =
    action.task === 'ClearFailures' || action.task === 'ClearHistory'
      ? 'crm_event'
      : action.pseudo
        ? 'pseudo_event'
        : 'rsc_op'
  const [key, longKey] = [shortKey(resource, action.key), keyText(longName(resource), action.key)]
  return {
    element,
    id: id + 1,
    operation,
    key,
    ...(key !== longKey && { longKey }),
    ...(node && element !== 'pseudo_event' && { node }),
    ...(element === 'rsc_op' && { resource: agentOf(resource, input) }),
  }
}

function agentOf(resource: Resource, { resources }: PolicyInput): NonNullable<GraphAction['resource']> {
  const { attributes = {} } = resources[resource.entry]?.element ?? {}
  const agent = Object.fromEntries(
    ['class', 'provider', 'type'].flatMap(name => (attributes[name] === undefined ? [] : [[name, attributes[name]]])),
  )
  if (resource.unique) return { id: longName(resource), agent }
  return { id: resource.name, longId: longName(resource), agent }
}
