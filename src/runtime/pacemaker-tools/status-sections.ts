import { active } from '../../../gen/policy/actions/actions.ts'
import { type Resource, started, stopped, topOf, unpromoted } from '../../../gen/policy/state.ts'
import { durationValue, emptyContext, merged } from '../../../gen/policy/values.ts'
import { tags } from '../../../gen/tags.ts'
import { type Tag, tag } from '../../formats/cib/print-xml.ts'
import { childrenOf, within } from '../../formats/cib/xml.ts'
import { allPrimitives, grouped, hostAt, primitivesOf, resourceAt, roleName } from '../../policy/lookup.ts'
import { longName } from '../../policy/names.ts'
import { textsOf } from '../../policy/parameters.ts'
import type { Status } from '../../policy/simulation/cluster-status.ts'
import { type Display, pendingTask, underWay, unusualOutcomes } from '../../policy/simulation/primitive-line.ts'
import { pacemakerVersion } from '../protocol/tool-requests.ts'
import { exit, ToolError } from './exit.ts'
import { type FailedAction, failedActions } from './failures.ts'

/** The sections of crm_mon's XML that agents read. Agents parse it with grep, so attributes are in Pacemaker's order. */
export function statusSections(status: Status): readonly Tag[] {
  const { work } = status
  const display = { ...status, pending: true, unusual: unusualOutcomes(work) }
  const attributes = nodeAttributes(status)
  const failures = failedActions(status).map(failureOf)
  return [
    summary(status),
    tag('nodes', {}, nodes(status)),
    tag('resources', {}, resources(display, work.top.items)),
    ...(attributes.length > 0 ? [tag('node_attributes', {}, attributes)] : []),
    ...(failures.length > 0 ? [tag('failures', {}, failures)] : []),
  ]
}

export function instanceCounts(status: Status): Readonly<Record<'number' | 'disabled' | 'blocked', number>> {
  const primitives = shownPrimitives(status)
  return {
    number: primitives.length,
    disabled: primitives.filter(one => one.target === stopped || one.target === unpromoted).length,
    blocked: primitives.filter(one => one.blocked).length,
  }
}

function shownPrimitives(status: Status): readonly Resource[] {
  return allPrimitives(status.work).flatMap(id => (isShown(status, id) ? [resourceAt(status.work, id)] : []))
}

function failureOf({
  resource,
  node,
  task,
  interval,
  code,
  result,
  executionStatus,
  reason,
  call,
  at,
}: FailedAction): Tag {
  return tag('failure', {
    op_key: `${resource}_${task}_${interval}`,
    node,
    exitstatus: result,
    exitreason: reason,
    exitcode: code,
    call,
    status: executionStatus ?? 'complete',
    'last-rc-change': `${new Date(at * 1000).toISOString().slice(0, 19).replace('T', ' ')}Z`,
    queued: 0,
    exec: 0,
    interval,
    task,
  })
}

const policies = {
  Ignore: 'ignore',
  Freeze: 'freeze',
  [tags.StopResources]: 'stop',
  DemoteAll: 'demote',
  FenceAll: 'suicide',
}

function summary(status: Status): Tag {
  const { input, work } = status
  const { cib, options } = work
  const dc = input.nodes[cib.coordinator ?? -1]
  return tag('summary', {}, [
    tag('stack', { type: 'corosync' }),
    element('current_dc', {
      present: dc !== undefined,
      ...(dc && { version: pacemakerVersion, name: dc.name, id: dc.id, with_quorum: cib.quorate }),
    }),
    tag('nodes_configured', { number: input.nodes.length }),
    tag('resources_configured', instanceCounts(status)),
    element('cluster_options', {
      'stonith-enabled': options.fencing,
      'symmetric-cluster': options.symmetric,
      'no-quorum-policy': policies[options.policy],
      'maintenance-mode': options.maintenance,
      'stop-all-resources': options.stopAll,
      'stonith-timeout-ms': durationValue(merged(cib.settings, emptyContext), 'stonith-timeout', 60_000),
      'priority-fencing-delay-ms': options.priorityDelay * 1000,
    }),
  ])
}

function nodes(status: Status): readonly Tag[] {
  const { work, input } = status
  const running = grouped(shownPrimitives(status).flatMap(one => one.active.items.map(host => [host, one] as const)))
  return input.nodes.map(({ name, id, kind }, at) => {
    const { online, standby, failStandby, maintenance, pending, unclean, shutdown } = hostAt(work, at)
    return element('node', {
      name,
      id,
      online,
      standby,
      standby_onfail: failStandby,
      maintenance,
      pending,
      unclean,
      shutdown,
      expected_up: !shutdown && work.cib.nodes.at(at)?.peer?.expected === 'member',
      is_dc: at === work.cib.coordinator,
      resources_running: running.get(at)?.length ?? 0,
      type: kind === 'cluster' ? 'member' : 'remote',
    })
  })
}

function isShown({ work }: Status, id: number): boolean {
  return !resourceAt(work, id).removed || primitivesOf(work, id).some(one => resourceAt(work, one).active.size > 0)
}

function resources(display: Display, ids: readonly number[]): readonly Tag[] {
  return ids.filter(id => isShown(display, id)).map(id => resourceOf(display, id))
}

function resourceOf(display: Display, id: number): Tag {
  const resource = resourceAt(display.work, id)
  const { sort, name, members, managed, unique, failed, promotable, target } = resource
  if (sort === 'Primitive') return primitive(display, id)
  if (sort === 'Bundle') throw new ToolError(exit.unimplemented, `${name}: bundles are not supported`)
  const inner = resources(display, members.items)
  const disabled = target === stopped || target === unpromoted
  if (sort === 'Group')
    return element('group', { id: longName(resource), number_resources: members.size, managed, disabled }, inner)
  const state = { managed, disabled, failed, failure_ignored: resource.ignoresFailures }
  return element(
    'clone',
    { id: name, multi_state: promotable, unique, ...state, target_role: targetRole(resource) },
    inner,
  )
}

function primitive(display: Display, id: number): Tag {
  const { work, input } = display
  const resource = resourceAt(work, id)
  const { blocked, managed, failed, role } = resource
  const entry = work.cib.resources.at(resource.entry)
  const task = pendingTask(display, resource)
  const replica = role === started && resourceAt(work, topOf(work, id)).promotable
  const locations = resource.active.items.map(host =>
    element('node', { name: input.nodes[host]?.name, id: input.nodes[host]?.id, cached: hostAt(work, host).online }),
  )
  const attributes = {
    id: resource.unique ? longName(resource) : resource.name,
    resource_agent: [entry?.class, entry?.provider, entry?.type].filter(Boolean).join(':'),
    role: underWay[task ?? ''] ?? roleName(replica ? unpromoted : role),
    target_role: targetRole(resource),
    active: active(work, resource),
    orphaned: resource.removed,
    blocked,
    managed,
    failed,
    failure_ignored: resource.ignoresFailures,
    nodes_running_on: locations.length,
    pending: task === 'monitor' ? 'Monitoring' : undefined,
  }
  return element('resource', attributes, locations)
}

/** The scheduler stores values in lower case, and crm_mon capitalises them. */
function targetRole({ meta }: Resource): string | undefined {
  return meta.get('target-role')?.text.replace(/^./, first => first.toUpperCase())
}

const internal = /^(#|fail-count-|last-failure-|shutdown|terminate|standby|probe_complete)/

export function nodeAttributes({ work, input: { document, nodes } }: Status): readonly Tag[] {
  return nodes.flatMap(({ name, id }, at) => {
    const [entry, state] = [
      childrenOf(within(document.configuration, 'nodes'), 'node'),
      childrenOf(document.status, 'node_state'),
    ].map(all => all.find(one => one.attributes.id === id))
    const holders = hostAt(work, at).online ? [entry, within(state, 'transient_attributes')] : []
    const values = new Map(
      holders.flatMap(holder => [...textsOf(document, holder, 'instance_attributes', emptyContext)]),
    )
    const shown = [...values.keys()].filter(key => !internal.test(key)).sort()
    const pairs = shown.map(key => tag('attribute', { name: key, value: values.get(key) }))
    return pairs.length > 0 ? [tag('node', { name }, pairs)] : []
  })
}

type Values = Readonly<Record<string, string | number | boolean | undefined>>

function element(name: string, values: Values, children: readonly Tag[] = []): Tag {
  return tag(name, Object.fromEntries(Object.entries(values).map(([key, value]) => [key, value?.toString()])), children)
}
