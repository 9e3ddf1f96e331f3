import { configuredMonitors } from '../../../gen/policy/actions/recurring.ts'
import {
  type Action,
  activeNodeOf,
  promoted,
  type SchedulerState,
  type Task,
  topOf,
} from '../../../gen/policy/state.ts'
import { historyOn } from '../../../gen/policy/unpack/failures.ts'
import { cloneMax, cloneNodeMax, promotedMax, promotedNodeMax } from '../../../gen/policy/unpack/resources.ts'
import type { GraphAction } from '../../formats/cib/print-graph.ts'
import type { Decision } from '../decide.ts'
import { ocf } from '../exit-codes.ts'
import { hostName, launcherOf, lineage, memoised, resourceAt } from '../lookup.ts'
import { pairIn } from '../remotes.ts'
import { elementOf, parametersOf, settingsOf, type Values } from './configuration.ts'
import { fencingMeta } from './fencing.ts'
import { announcedTask, notificationMeta, notifyDataOf } from './notifications.ts'

/** The attributes of an action. The agent receives each name in `meta` with the prefix `CRM_meta_`. */
export interface Attributes {
  readonly parameters: Values
  readonly meta: Values
}

/** The CRM feature set of the graphs and histories that Muster writes. */
export const featureSet = '3.16.2'

const notified: readonly Task[] = ['Start', 'Stop', 'Promote', 'Demote', 'Notify']

/** Returns a function that computes an action's attributes, for the transition graph and for the agent's environment. */
export function attributesIn(
  decision: Decision,
): (action: Action, named: Pick<GraphAction, 'operation' | 'node'>) => Attributes {
  const { work } = decision
  const notice = memoised((clone: number) => notifyDataOf(work, clone))
  const ofResource = memoised((id: number) => resourceMeta(decision, id))
  return (action, { operation, node }) => {
    const { resource, task } = action
    const where = { on_node: node?.name, on_node_uuid: node?.id }
    if (resource === null) return { parameters: {}, meta: { ...where, ...nodeMeta(decision, action) } }
    const name = task === 'Cancel' ? 'monitor' : operation
    const parameters = parametersOf(decision, action, name)
    const top = topOf(work, resource)
    const { sort, notify } = resourceAt(work, top)
    const getsNotifyData =
      sort === 'Clone' && notify && action.host !== null && !action.optional && notified.includes(task)
    const meta = Object.assign(
      {},
      ofResource(resource),
      settingsOf(decision, action, name, parameters),
      taskMeta(work, action, resource),
      guestMeta(work, action, resource),
      notificationMeta(action),
      getsNotifyData && notice(top),
      where,
    )
    return { parameters: { pcmk_external_ip: addressOf(decision, resource), ...parameters }, meta }
  }
}

function nodeMeta(decision: Decision, action: Action): Values {
  if (action.task === 'Shutdown') return { op_no_wait: 'true' }
  return action.task === 'Fence' ? fencingMeta(decision, action) : {}
}

function resourceMeta(decision: Decision, id: number): Values {
  const { work } = decision
  const { sort, number, container } = resourceAt(work, id)
  const element = elementOf(decision, id)
  const clone = lineage(work, id).find(one => resourceAt(work, one).sort === 'Clone')
  return {
    ...(clone !== undefined && cloneMeta(work, clone)),
    ...(sort === 'Primitive' && {
      clone: clone === undefined ? undefined : number?.toString(),
      remote_node: element && pairIn(element, 'meta_attributes', 'remote-node'),
      container: container === null ? undefined : resourceAt(work, container).name,
    }),
  }
}

function cloneMeta(work: SchedulerState, clone: number): Values {
  const { unique, notify, promotable } = resourceAt(work, clone)
  const [all, each] = [String(promotedMax(work, clone)), String(promotedNodeMax(work, clone))]
  return {
    globally_unique: String(unique),
    notify: String(notify),
    clone_max: String(cloneMax(work, clone)),
    clone_node_max: String(cloneNodeMax(work, clone)),
    ...(promotable && { promoted_max: all, promoted_node_max: each, master_max: all, master_node_max: each }),
  }
}

function taskMeta(work: SchedulerState, action: Action, id: number): Values {
  const { place, connects } = resourceAt(work, id)
  switch (action.task) {
    case 'Monitor':
      return { op_target_rc: expectedOf(work, action, id)?.toString() }
    case 'Cancel':
      return { operation: 'monitor', call_id: obsoleteCall(work, action, id)?.toString() }
    case 'ClearHistory':
      return { 'on-fail': 'ignore' }
    case 'ClearFailures':
      return { op_no_wait: 'true' }
    case 'MigrateTo':
    case 'MigrateFrom':
      return {
        migrate_source: hostName(work, activeNodeOf(work, id)),
        migrate_target: hostName(work, place),
        ...(action.task === 'MigrateTo' && connects === null && { 'record-pending': 'true' }),
      }
    default:
      return {}
  }
}

/** The call id of a monitor that is cancelled because it is no longer wanted, rather than for a change of role. */
function obsoleteCall(work: SchedulerState, { host, key: { interval } }: Action, id: number): number | undefined {
  const wanted =
    !resourceAt(work, id).maintenance && configuredMonitors(work, id).items.some(one => one.interval === interval)
  return wanted || host === null
    ? undefined
    : historyOn(work, id, host).items.findLast(one => one.interval === interval)?.call
}

/** The expected exit code of a monitor, unless it is 0. A probe expects the state before the transition, other monitors the one after. */
function expectedOf(work: SchedulerState, { key, host }: Action, id: number): number | undefined {
  const { active, place, role, next } = resourceAt(work, id)
  const probes = key.interval === 0
  if (probes ? !active.items.some(one => one === host) : place !== host) return ocf.notRunning
  return (probes ? role : next) === promoted ? ocf.promoted : undefined
}

/** On a guest node, the meta-attributes that name the physical host. */
function guestMeta(work: SchedulerState, action: Action, id: number): Values {
  const launcher = launcherOf(work, action.host)
  if (launcher === null) return {}
  const [before, after] = [activeNodeOf(work, launcher), resourceAt(work, launcher).place]
  const hosts: Partial<Record<Task, number | null>> = {
    Stop: before,
    Demote: before,
    Start: after,
    Promote: after,
    Monitor: after,
  }
  const host = hostName(work, hosts[announcedTask(action)])
  const target = resourceAt(work, id).meta.get('container-attribute-target')?.text
  return host === undefined ? {} : { physical_host: host, container_attribute_target: target }
}

/** The IP address of the replica in which a bundled resource runs. */
function addressOf(decision: Pick<Decision, 'work' | 'input'>, id: number): string | undefined {
  const { bundle, number } = resourceAt(decision.work, id)
  return bundle === null || number === null
    ? undefined
    : replicaAddress(decision, resourceAt(decision.work, bundle).replicas.at(number)?.address ?? null)
}

export function replicaAddress(decision: Pick<Decision, 'work' | 'input'>, address: number | null): string | undefined {
  const element = address === null ? undefined : elementOf(decision, address)
  return element && pairIn(element, 'instance_attributes', 'ip')
}
