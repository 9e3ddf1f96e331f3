import { tags } from '../../../gen/tags.ts'
import { plural } from '../../core/lists.ts'
import type { Status } from '../../policy/crm-simulate/cluster-status.ts'
import { nodeList } from '../../policy/crm-simulate/node-list.ts'
import { type Item, remarks, section } from '../../policy/crm-simulate/outline.ts'
import { resourceList } from '../../policy/crm-simulate/resource-list.ts'
import { pacemakerVersion } from '../protocol/tool-requests.ts'
import type { FencingEvent } from '../resources/fencing/fence-history.ts'
import { type FailedAction, failedActions } from './failures.ts'
import { statusLine } from './fencing-line.ts'
import { type ResourceHistory, shownHistories, taskOf } from './operation-history.ts'
import { bansOf, ticketsOf } from './status-constraints.ts'
import { instanceCounts, nodeAttributes } from './status-sections.ts'
import type { Section, View } from './status-view.ts'
import { timeText } from './time-text.ts'

interface TextOptions {
  readonly inactive: boolean
  /** Otherwise a failed fencing is hidden once a later fencing of the same target has ended. */
  readonly supersededFencings: boolean
  readonly failedPlan: readonly string[]
}

/** The text of `crm_mon --one-shot`, of which pcs, crmsh and agents parse parts. */
export function statusText(view: View, options: TextOptions): string {
  const { work, scope, sections, fencings } = view
  const history = sections.has('operations') ? 'operations' : 'failcounts'
  const having = (wanted: (event: FencingEvent) => boolean) => () => fencings.filter(wanted).map(statusLine)
  const isCurrent = (event: FencingEvent): boolean =>
    options.supersededFencings ||
    fencings.find(one => one.target === event.target && one.status !== 'pending') === event
  const parts: readonly (readonly [Section, heading: string, items: () => readonly Item[]])[] = [
    ['nodes', 'Node List', () => nodeList(work, scope)],
    ['resources', options.inactive ? 'Full List of Resources' : 'Active Resources', () => resourceItems(view, options)],
    ['attributes', 'Node Attributes', () => attributeItems(view)],
    [history, history === 'operations' ? 'Operations' : 'Migration Summary', () => historyItems(view, history)],
    ['failures', 'Failed Resource Actions', () => failedActions(view).map(failureLine)],
    ['fencing-failed', 'Failed Fencing Actions', having(one => one.status === 'failed' && isCurrent(one))],
    ['tickets', 'Tickets', () => ticketItems(view)],
    ['bans', 'Negative Location Constraints', () => banItems(view)],
    sections.has('fencing-succeeded')
      ? ['fencing-succeeded', 'Fencing History', having(one => one.status !== 'failed')]
      : ['fencing-pending', 'Pending Fencing Actions', having(one => one.status === 'pending')],
  ]
  // Pacemaker prints the heading of an empty history too.
  const listed = (heading: string, items: readonly Item[], always = false): string[] =>
    always || items.length > 0 ? [section(heading, items)] : []
  const failures = options.failedPlan.map(
    note => `${' '.repeat(14)}*** Resource management is FAILING ***\n  ${note}\n`,
  )
  return [
    ...listed('Cluster Summary', summary(view)),
    ...(sections.has('maint-mode') ? [...warnings(view), ...failures] : []),
    ...parts.flatMap(([name, heading, items]) =>
      sections.has(name) ? listed(heading, items(), name === history) : [],
    ),
  ].join('\n')
}

const policies = {
  Ignore: 'Ignore',
  Freeze: 'Freeze resources',
  [tags.StopResources]: 'Stop ALL resources',
  DemoteAll: 'Demote promotable resources and stop all other resources',
  FenceAll: 'Suicide',
}

function summary(view: View): readonly Item[] {
  const { work, input, sections } = view
  const dc = input.nodes[work.cib.coordinator ?? -1]?.name
  const quorum = `partition ${work.cib.quorate ? 'with' : 'WITHOUT'} quorum`
  const { number, disabled, blocked } = instanceCounts(view)
  const unusual = remarks(
    disabled > 0 && `${disabled} DISABLED`,
    blocked > 0 && `${blocked} BLOCKED from further action due to failure`,
  )
  const counted = (count: number, noun: string): string => `${count} ${plural(count, noun)} configured`
  const root = input.document.root.attributes
  const author = Object.entries({ by: 'update-user', via: 'update-client', on: 'update-origin' }).map(([word, name]) =>
    root[name] === undefined ? '' : ` ${word} ${root[name]}`,
  )
  const lines: readonly (readonly [Section, string])[] = [
    ['stack', 'Stack: corosync'],
    ['dc', `Current DC: ${dc === undefined ? 'NONE' : `${dc} (version ${pacemakerVersion}-muster) - ${quorum}`}`],
    ['times', `Last updated: ${timeText(view.now)}`],
    ['times', `Last change:  ${root['cib-last-written'] ?? ''}${author.join('')}`],
    ['counts', counted(input.nodes.length, 'node')],
    ['counts', counted(number, 'resource instance') + unusual],
    ['options', `STONITH of failed nodes ${work.options.fencing ? 'enabled' : 'disabled'}`],
    ['options', `Cluster is ${work.options.symmetric ? 'symmetric' : 'asymmetric'}`],
    ['options', `No quorum policy: ${policies[work.options.policy]}`],
  ]
  return lines.flatMap(([name, line]) => (sections.has(name) || (name === 'dc' && dc === undefined) ? line : []))
}

function warnings({ work: { options } }: Status): readonly string[] {
  const head = `${' '.repeat(14)}*** Resource management is DISABLED ***\n  The cluster will`
  if (options.maintenance) return [`${head} not attempt to start, stop or recover services\n`]
  return options.stopAll ? [`${head} keep all resources stopped\n`] : []
}

function resourceItems(view: View, { inactive }: TextOptions): readonly Item[] {
  const all = resourceList(view, { pending: true, scope: view.scope })
  const shown = inactive ? all : active(all)
  return shown.length > 0 ? shown : ['No active resources']
}

function active(items: readonly Item[]): readonly Item[] {
  return items.flatMap((item): Item[] => {
    if (typeof item === 'string') return /^(?:.*\t )?Stopped|^No resources$/.test(item) ? [] : [item]
    const inner = active(item.items)
    const idle = item.heading.startsWith('Resource Group') ? item.items.length - inner.length : 0
    const heading = item.heading + remarks(idle > 0 && `${idle} ${plural(idle, 'member')} inactive`)
    return inner.length > 0 ? [{ heading, items: inner }] : []
  })
}

function attributeItems(view: View): readonly Item[] {
  return nodeAttributes(view).map(({ attributes, children }) => ({
    heading: `Node: ${attributes.name}`,
    items: children.map(({ attributes: a }) => `${String(a.name).padEnd(32)}\t: ${String(a.value).padEnd(10)}`),
  }))
}

function historyItems(view: View, shown: 'operations' | 'failcounts'): readonly Item[] {
  return shownHistories(view, view.scope, shown).map(({ node, resources }) => ({
    heading: `Node: ${node}`,
    items: resources.map(historyItem),
  }))
}

function historyItem({ name, threshold, failCount, lastFailure, operations }: ResourceHistory): Item {
  const heading = [
    `${name}: migration-threshold=${threshold}`,
    ...(failCount > 0 ? [`fail-count=${failCount}`] : []),
    ...(lastFailure > 0 ? [`last-failure='${timeText(lastFailure)}'`] : []),
  ].join(' ')
  const items = operations.map(
    one => `(${one.call}) ${taskOf(one)}${one.interval > 0 ? `: interval="${one.interval}ms"` : ''}`,
  )
  return items.length > 0 ? { heading, items } : heading
}

function ticketItems(view: View): readonly Item[] {
  return ticketsOf(view).map(({ id, status, standby }) => `${id}: ${status}${standby ? ' [standby]' : ''}`)
}

function banItems(view: View): readonly Item[] {
  return bansOf(view).map(
    ({ id, resource, node, promotedOnly }) =>
      `${id}\tprevents ${resource} from running ${promotedOnly ? 'in Promoted role ' : ''}on ${node}`,
  )
}

function failureLine({ resource, node, task, interval, result, executionStatus, reason, at }: FailedAction): string {
  const action = interval > 0 ? `${intervalText(interval)}-interval ${task}` : task === 'monitor' ? 'probe' : task
  const outcome =
    executionStatus === undefined
      ? `returned '${result}'${remarks(reason)}`
      : `could not be executed (${[executionStatus, reason].filter(Boolean).join(': ')})`
  return `${resource} ${action} on ${node} ${outcome} at ${timeText(at)}`
}

/** `1m30s` */
function intervalText(ms: number): string {
  const parts = [Math.floor(ms / 86_400_000), Math.floor(ms / 3_600_000) % 24, Math.floor(ms / 60_000) % 60]
  return [...parts, (ms % 60_000) / 1000].map((count, at) => (count > 0 ? `${count}${'dhms'[at]}` : '')).join('')
}
