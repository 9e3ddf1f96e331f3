import { active } from '../../../gen/policy/actions/actions.ts'
import { type Resource, started, stopped, topOf, unpromoted } from '../../../gen/policy/state.ts'
import { durationValue, emptyContext, merged } from '../../../gen/policy/values.ts'
import { tags } from '../../../gen/tags.ts'
import { type Tag, tag } from '../../formats/cib/print-xml.ts'
import { childrenOf, within } from '../../formats/cib/xml.ts'
import type { Status } from '../../policy/crm-simulate/cluster-status.ts'
import { type Display, pendingTask, underWay, unusualOutcomes } from '../../policy/crm-simulate/primitive-line.ts'
import { shownMembers } from '../../policy/crm-simulate/scope.ts'
import { allPrimitives, grouped, hostAt, primitivesOf, resourceAt, roleName } from '../../policy/lookup.ts'
import { longName } from '../../policy/names.ts'
import { textsOf } from '../../policy/parameters.ts'
import { pacemakerVersion } from '../protocol/tool-requests.ts'
import { codeTexts } from '../resources/agents/operation.ts'
import { exit, ToolError } from './exit.ts'
import { type FailedAction, failedActions } from './failures.ts'
import { historyTag } from './fencing-line.ts'
import { type ResourceHistory, shownHistories, taskOf } from './operation-history.ts'
import { bansOf, ticketsOf } from './status-constraints.ts'
import type { Section, View } from './status-view.ts'
import { timeText } from './time-text.ts'

interface XmlOptions {
  /**
   * Adds the names that Pacemaker 3.0.2 has for the options of fencing. pcs validates a whole status against the schema of the
   * installed Pacemaker, and earlier releases forbid them.
   */
  readonly newerNames: boolean
}

/** The sections of crm_mon's XML. Agents parse it with grep, so attributes are in Pacemaker's order. */
export function statusSections(view: View, options: XmlOptions): readonly Tag[] {
  const { work, scope, sections } = view
  const display = { ...view, pending: true, unusual: unusualOutcomes(work) }
  const top = work.top.items.filter(id => scope.hasResource(id) && scope.isNear(id))
  const listed = (name: string, items: readonly Tag[]): readonly Tag[] =>
    items.length > 0 ? [tag(name, {}, items)] : []
  const when = (section: Section, made: () => readonly Tag[]): readonly Tag[] => (sections.has(section) ? made() : [])
  const history = sections.has('operations') ? 'operations' : 'failcounts'
  const hasFencings = [...sections].some(one => one.startsWith('fencing-'))
  return [
    ...listed('summary', summary(view, options)),
    ...when('nodes', () => [tag('nodes', {}, nodes(view))]),
    ...when('resources', () => [tag('resources', {}, resources(display, top))]),
    ...when('attributes', () => listed('node_attributes', nodeAttributes(view))),
    ...when(history, () => {
      const all = shownHistories(view, scope, history)
      return [
        tag(
          'node_history',
          {},
          all.map(one => tag('node', { name: one.node }, one.resources.map(historyOf))),
        ),
      ]
    }),
    ...when('failures', () => listed('failures', failedActions(view).map(failureOf))),
    ...listed('fence_history', hasFencings ? view.fencings.map(historyTag) : []),
    ...when('tickets', () =>
      listed(
        'tickets',
        ticketsOf(view).map(one => element('ticket', { ...one })),
      ),
    ),
    ...when('bans', () => listed('bans', bans(view))),
  ]
}

function historyOf({ name, threshold, failCount, lastFailure, operations }: ResourceHistory): Tag {
  const failures = {
    'fail-count': failCount || undefined,
    'last-failure': lastFailure > 0 ? timeText(lastFailure) : undefined,
  }
  const entries = operations.map(one =>
    tag('operation_history', {
      call: one.call,
      task: taskOf(one),
      rc: one.code,
      rc_text: codeTexts[one.code] ?? 'unknown',
      interval: one.interval > 0 ? `${one.interval}ms` : undefined,
      'last-rc-change': one.at > 0 ? timeText(one.at) : undefined,
      'exec-time': `${one.duration}ms`,
      'queue-time': `${one.queued}ms`,
    }),
  )
  return element(
    'resource_history',
    { id: name, orphan: false, 'migration-threshold': threshold, ...failures },
    entries,
  )
}

function bans(view: View): readonly Tag[] {
  return bansOf(view).map(({ id, resource, node, score, promotedOnly }) =>
    element('ban', { id, resource, node, weight: score, 'promoted-only': promotedOnly, master_only: promotedOnly }),
  )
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

function summary(view: View, { newerNames }: XmlOptions): readonly Tag[] {
  const { input, work, sections } = view
  const { cib, options } = work
  const dc = input.nodes[cib.coordinator ?? -1]
  const root = input.document.root.attributes
  const timeout = durationValue(merged(cib.settings, emptyContext), 'stonith-timeout', 60_000)
  const all: readonly (readonly [Section, string, Values])[] = [
    ['stack', 'stack', { type: 'corosync' }],
    [
      'dc',
      'current_dc',
      {
        present: dc !== undefined,
        ...(dc && { version: pacemakerVersion, name: dc.name, id: dc.id, with_quorum: cib.quorate }),
      },
    ],
    ['times', 'last_update', { time: timeText(view.now) }],
    [
      'times',
      'last_change',
      {
        time: root['cib-last-written'] ?? '',
        user: root['update-user'] ?? '',
        client: root['update-client'] ?? '',
        origin: root['update-origin'] ?? '',
      },
    ],
    ['counts', 'nodes_configured', { number: input.nodes.length }],
    ['counts', 'resources_configured', instanceCounts(view)],
    [
      'options',
      'cluster_options',
      {
        ...(newerNames && { 'fencing-enabled': options.fencing, 'fencing-timeout-ms': timeout }),
        'stonith-enabled': options.fencing,
        'symmetric-cluster': options.symmetric,
        'no-quorum-policy': policies[options.policy],
        'maintenance-mode': options.maintenance,
        'stop-all-resources': options.stopAll,
        'stonith-timeout-ms': timeout,
        'priority-fencing-delay-ms': options.priorityDelay * 1000,
      },
    ],
  ]
  return all.flatMap(([section, name, values]) =>
    sections.has(section) || (section === 'dc' && !dc) ? element(name, values) : [],
  )
}

function nodes(status: View): readonly Tag[] {
  const { work, input } = status
  const running = grouped(shownPrimitives(status).flatMap(one => one.active.items.map(host => [host, one] as const)))
  return input.nodes.flatMap(({ name, id, kind }, at) => {
    if (!status.scope.hasNode(name)) return []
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

function resources(display: Display & View, ids: readonly number[]): readonly Tag[] {
  return ids.filter(id => isShown(display, id)).map(id => resourceOf(display, id))
}

function resourceOf(display: Display & View, id: number): Tag {
  const resource = resourceAt(display.work, id)
  const { sort, name, members, managed, unique, failed, promotable, target } = resource
  if (sort === 'Primitive') return primitive(display, id)
  if (sort === 'Bundle') throw new ToolError(exit.unimplemented, `${name}: bundles are not supported`)
  const inner = resources(display, shownMembers(display, display.scope, id))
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

export function nodeAttributes({ work, scope, input: { document, nodes } }: View): readonly Tag[] {
  return nodes.flatMap(({ name, id }, at) => {
    const [entry, state] = [
      childrenOf(within(document.configuration, 'nodes'), 'node'),
      childrenOf(document.status, 'node_state'),
    ].map(all => all.find(one => one.attributes.id === id))
    const holders = hostAt(work, at).online && scope.hasNode(name) ? [entry, within(state, 'transient_attributes')] : []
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
