import { plural } from '../../core/lists.ts'
import { grouped } from '../../policy/lookup.ts'
import type { Status } from '../../policy/simulation/cluster-status.ts'
import { nodeList } from '../../policy/simulation/node-list.ts'
import { type Item, remarks, section } from '../../policy/simulation/outline.ts'
import { resourceList } from '../../policy/simulation/resource-list.ts'
import { pacemakerVersion } from '../protocol/tool-requests.ts'
import type { FencingEvent } from '../resources/fence-history.ts'
import { type FailedAction, failCounts, failedActions } from './failures.ts'
import { statusLine } from './fencing-line.ts'
import { instanceCounts, nodeAttributes } from './status-sections.ts'

interface TextOptions {
  readonly inactive: boolean
  readonly attributes: boolean
  readonly failCounts: boolean
  /** As --fence-history: 0 for none, 1 for failed and pending actions, 2 or 3 for all. */
  readonly fencing: number
  readonly events: readonly FencingEvent[]
  readonly failedPlan: readonly string[]
  /** Seconds since 1970. */
  readonly now: number
}

/** The text of `crm_mon --one-shot`, of which pcs and crmsh parse parts. */
export function statusText(status: Status, options: TextOptions): string {
  const resources = resourceList(status, { pending: true })
  const running = active(resources)
  const sections: readonly (readonly [heading: string, items: readonly Item[]])[] = [
    ['Node List', nodeList(status.work)],
    options.inactive
      ? ['Full List of Resources', resources]
      : ['Active Resources', running.length > 0 ? running : ['No active resources']],
    ['Node Attributes', options.attributes ? attributeItems(status) : []],
    ['Migration Summary', options.failCounts ? failCountItems(status) : []],
    ['Failed Resource Actions', failedActions(status).map(failureLine)],
    ...fencingSections(options),
  ]
  const shown = sections.flatMap(([heading, items]) => (items.length > 0 ? [section(heading, items)] : []))
  const failures = options.failedPlan.map(
    note => `${' '.repeat(14)}*** Resource management is FAILING ***\n  ${note}\n`,
  )
  return [section('Cluster Summary', summary(status, options.now)), ...warnings(status), ...failures, ...shown].join(
    '\n',
  )
}

function summary(status: Status, now: number): readonly Item[] {
  const { work, input } = status
  const dc = input.nodes[work.cib.coordinator ?? -1]?.name
  const quorum = `partition ${work.cib.quorate ? 'with' : 'WITHOUT'} quorum`
  const { number, disabled, blocked } = instanceCounts(status)
  const unusual = remarks(
    disabled > 0 && `${disabled} DISABLED`,
    blocked > 0 && `${blocked} BLOCKED from further action due to failure`,
  )
  const counted = (count: number, noun: string): string => `${count} ${plural(count, noun)} configured`
  return [
    'Stack: corosync',
    `Current DC: ${dc === undefined ? 'NONE' : `${dc} (version ${pacemakerVersion}-muster) - ${quorum}`}`,
    `Last updated: ${timeText(now)}`,
    counted(input.nodes.length, 'node'),
    counted(number, 'resource instance') + unusual,
  ]
}

function warnings({ work: { options } }: Status): readonly string[] {
  const head = `${' '.repeat(14)}*** Resource management is DISABLED ***\n  The cluster will`
  if (options.maintenance) return [`${head} not attempt to start, stop or recover services\n`]
  return options.stopAll ? [`${head} keep all resources stopped\n`] : []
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

function attributeItems(status: Status): readonly Item[] {
  return nodeAttributes(status).map(({ attributes, children }) => ({
    heading: `Node: ${attributes.name}`,
    items: children.map(({ attributes: a }) => `${String(a.name).padEnd(32)}\t: ${String(a.value).padEnd(10)}`),
  }))
}

function failCountItems(status: Status): readonly Item[] {
  const lines = failCounts(status).map(({ resource, node, count, at }) => {
    const { meta } = status.work.resources.items.find(one => one.name === resource.replace(/:\d+$/, '')) ?? {}
    const threshold = meta?.get('migration-threshold')?.score ?? 1_000_000
    const line = `${resource}: migration-threshold=${threshold} fail-count=${count} last-failure='${timeText(at)}'`
    return [node, line] as const
  })
  return [...grouped(lines)].map(([node, items]) => ({ heading: `Node: ${node}`, items }))
}

function failureLine({ resource, node, task, interval, result, executionStatus, reason, at }: FailedAction): string {
  const action = interval > 0 ? `${intervalText(interval)}-interval ${task}` : task === 'monitor' ? 'probe' : task
  const outcome =
    executionStatus === undefined
      ? `returned '${result}'${remarks(reason)}`
      : `could not be executed (${[executionStatus, reason].filter(Boolean).join(': ')})`
  return `${resource} ${action} on ${node} ${outcome} at ${timeText(at)}`
}

/** Below level 3, a failed fencing is hidden once a later fencing of the same target has ended. */
function fencingSections({ fencing, events }: TextOptions): readonly (readonly [string, readonly Item[]])[] {
  if (fencing === 0) return []
  const newest = events.toReversed()
  const isSuperseded = (event: FencingEvent, at: number): boolean =>
    newest.slice(0, at).some(one => one.target === event.target && one.status !== 'pending')
  const lines = (wanted: (event: FencingEvent, at: number) => boolean) => newest.filter(wanted).map(statusLine)
  return [
    [
      'Failed Fencing Actions',
      lines((one, at) => one.status === 'failed' && (fencing === 3 || !isSuperseded(one, at))),
    ],
    fencing === 1
      ? ['Pending Fencing Actions', lines(one => one.status === 'pending')]
      : ['Fencing History', lines(one => one.status !== 'failed')],
  ]
}

/** `1m30s` */
function intervalText(ms: number): string {
  const parts = [Math.floor(ms / 86_400_000), Math.floor(ms / 3_600_000) % 24, Math.floor(ms / 60_000) % 60]
  return [...parts, (ms % 60_000) / 1000].map((count, at) => (count > 0 ? `${count}${'dhms'[at]}` : '')).join('')
}

/** As ctime(3): `Fri Dec 25 18:22:20 2026`. */
function timeText(seconds: number): string {
  const [weekday, month, day = '', year, time] = new Date(seconds * 1000).toString().split(' ')
  return [weekday, month, day.replace(/^0/, ' '), time, year].join(' ')
}
