import { type Action, activeNodeOf, type Resource, type SchedulerState, type Task } from '../../../gen/policy/state.ts'
import { boolValue, emptyContext, merged, textValue } from '../../../gen/policy/values.ts'
import { tags } from '../../../gen/tags.ts'
import type { GraphAction } from '../../formats/cib/print-graph.ts'
import { printXml, type Tag, tag } from '../../formats/cib/print-xml.ts'
import type { Decision } from '../decide.ts'
import { actionAt, actionsFor, hostAt, hostName, launcherOf, memoised, resourceAt } from '../lookup.ts'
import { longName, nameAction } from '../names.ts'
import { type Attributes, attributesIn, featureSet } from './attributes.ts'
import { fenceAction } from './fencing.ts'
import { announcedTask } from './notifications.ts'

/** The transition graph as XML: one synapse for each action, with its attributes and inputs. */
export function graphText(decision: Decision): string {
  const { work, synapses, input } = decision
  const attributesOf = attributesIn(decision)
  const named = memoised((id: number) => nameAction(id, work, input))
  const head = memoised((id: number) => headOf(work, actionAt(work, id), named(id)))
  const all = synapses.items.map(({ action: id, inputs }, at) => {
    const action = actionAt(work, id)
    const children = [
      ...(action.resource === null || action.pseudo
        ? []
        : [tag('primitive', primitiveOf(work, resourceAt(work, action.resource)))]),
      attributesTag(attributesOf(action, named(id))),
      ...nodeLists(decision, action),
    ]
    const triggers = [...inputs.items].sort((a, b) => a - b).map(one => tag('trigger', {}, [head(one)]))
    return tag('synapse', { id: at, priority: priorityOf(work, action) || undefined }, [
      tag('action_set', {}, [
        tag(head(id).name, { ...head(id).attributes, 'shutdown-lock': lockTime(work, action) }, children),
      ]),
      tag('inputs', {}, triggers),
    ])
  })
  return printXml(tag('transition_graph', optionsOf(work), all))
}

export function priorityOf(work: SchedulerState, { priority, resource }: Action): number {
  return Math.max(0, priority, resource === null ? 0 : resourceAt(work, resource).priority)
}

export function startFailureIsFatal(work: SchedulerState): boolean {
  return boolValue(merged(work.cib.settings, emptyContext), 'start-failure-is-fatal', true)
}

function optionsOf(work: SchedulerState): Tag['attributes'] {
  const settings = merged(work.cib.settings, emptyContext)
  const migrations = settings.get('migration-limit')?.number ?? 0
  return {
    'cluster-delay': textValue(settings, 'cluster-delay', '60s'),
    'fencing-timeout': textValue(settings, 'fencing-timeout', textValue(settings, 'stonith-timeout', '60s')),
    'failed-stop-offset': 'INFINITY',
    'failed-start-offset': startFailureIsFatal(work) ? 'INFINITY' : '1',
    'batch-limit': textValue(settings, 'batch-limit', '0'),
    transition_id: 1,
    'migration-limit': migrations > 0 ? migrations : undefined,
  }
}

/** A resource as the executor knows it. */
export type Primitive = {
  readonly id: string
  readonly 'long-id': string | undefined
  readonly class: string | undefined
  readonly provider: string | undefined
  readonly type: string | undefined
}

/** Anonymous clone instances use their shared name, unless an old history numbers them. */
export function primitiveOf(work: SchedulerState, resource: Resource): Primitive {
  const { name, unique, removed, renamed, alias } = resource
  const entry = work.cib.resources.at(resource.entry)
  const agent = { class: entry?.class, provider: entry?.provider || undefined, type: entry?.type }
  const numbered = renamed && alias !== null ? `${name}:${alias}` : undefined
  if (removed && renamed) return { id: numbered ?? name, 'long-id': longName(resource), ...agent }
  if (unique) return { id: longName(resource), 'long-id': undefined, ...agent }
  return { id: name, 'long-id': numbered ?? longName(resource), ...agent }
}

function headOf(
  work: SchedulerState,
  action: Action,
  { element, id, operation, key, longKey, node }: GraphAction,
): Tag {
  return tag(element, {
    mode: action.task === 'ClearHistory' ? 'cib' : undefined,
    id,
    operation,
    operation_key: key,
    internal_operation_key: longKey,
    ...(node && { on_node: node.name, on_node_uuid: node.id, router_node: hostName(work, routerOf(work, action)) }),
  })
}

/** For a stop that creates a shutdown lock, the time at which the node's shutdown was requested. */
function lockTime(work: SchedulerState, { resource, host, task }: Action): number | undefined {
  if (task !== 'Stop' || resource === null || host === null || resourceAt(work, resource).lock !== host)
    return undefined
  return hostAt(work, host).attributes.get('shutdown')?.number ?? work.cib.now
}

const beforeMove: readonly Task[] = ['Cancel', 'Stop', 'Demote', 'MigrateTo', 'MigrateFrom']

/** The router node: the cluster node that holds the connection to a remote node while an action runs there. */
function routerOf(work: SchedulerState, action: Action): number | null {
  const connection = action.host === null || action.task === 'Fence' ? null : hostAt(work, action.host).connection
  if (connection === null) return null
  const { place, migration } = resourceAt(work, connection)
  const now = activeNodeOf(work, connection)
  return migration === null && beforeMove.includes(announcedTask(action)) ? (now ?? place) : (place ?? now)
}

/** A parameter whose name is not a valid XML attribute name becomes a `param` element. */
function attributesTag({ parameters, meta }: Attributes): Tag {
  const prefixed = Object.entries(meta).map(
    ([name, value]) => [`CRM_meta_${name.replaceAll('-', '_')}`, value] as const,
  )
  const all = [...prefixed, ...Object.entries({ ...parameters, crm_feature_set: featureSet })]
    .filter(([, value]) => value !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1))
  const allowed = (name: string) => /^[A-Za-z_][\w.-]*$/.test(name)
  return tag(
    'attributes',
    Object.fromEntries(all.filter(([name]) => allowed(name))),
    all.filter(([name]) => !allowed(name)).map(([name, value]) => tag('param', { name, value })),
  )
}

/** The nodes that the action takes down or whose maintenance state it changes, so that the controller expects the change. */
function nodeLists({ work, input }: Decision, action: Action): readonly Tag[] {
  if (action.task === tags.MaintenanceUpdate) {
    const changed = work.hosts.items.flatMap(({ reach, maintenance, maintained }, at) =>
      reach === tags.ClusterMember || maintenance === maintained
        ? []
        : [tag('node', { id: input.nodes[at]?.id, node_in_maintenance: Number(maintenance) })],
    )
    return [tag('maintenance', {}, changed)]
  }
  const downed = downedBy(work, action).map(host => tag('node', { id: input.nodes[host]?.id }))
  return downed.length === 0 ? [] : [tag('downed', {}, downed)]
}

function downedBy(work: SchedulerState, action: Action): readonly number[] {
  const { task, host, resource, pseudo } = action
  if (host === null) return []
  if (task === 'Shutdown') return [host]
  if (task === 'Fence') return fenceAction(work, action) === 'on' ? [] : [host, ...guestsOn(work, host)]
  if (task !== 'Stop' || pseudo || resource === null) return []
  const { connects } = resourceAt(work, resource)
  return connects === null || actionsFor(work, resource).some(one => one.task === 'MigrateFrom') ? [] : [connects]
}

function guestsOn(work: SchedulerState, host: number): readonly number[] {
  return work.hosts.items.flatMap(({ connection }, guest) =>
    connection !== null && launcherOf(work, guest) !== null && resourceAt(work, connection).active.items.includes(host)
      ? [guest]
      : [],
  )
}
