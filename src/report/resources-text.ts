import { printable } from '../runtime/resources/agents/results.ts'
import type { FencingEvent } from '../runtime/resources/fencing/fence-history.ts'
import { remarksOn, roleTexts } from '../runtime/resources/status/state-text.ts'
import type {
  FailedOperation,
  NodeStatus,
  ResourceStatus,
  ResourcesStatus,
} from '../runtime/resources/status/status.ts'

const titles: Readonly<Record<NodeStatus['is'], string>> = {
  online: 'Online',
  standby: 'Standby',
  maintenance: 'Maintenance',
  leaving: 'Leaving',
  pending: 'Pending',
  offline: 'OFFLINE',
  unclean: 'UNCLEAN (to be fenced)',
}

const onFail = 'Standby after a failure'
const titleOf = ({ is, standbyOnFail }: NodeStatus): string => (is === 'online' && standbyOnFail ? onFail : titles[is])

/** The cluster status in the style of crm_mon. */
export function resourcesText(status: ResourcesStatus): string {
  const { nodes, resources, tickets } = status
  const listed = [undefined, true].flatMap(satellite =>
    [...Object.values(titles), onFail].flatMap(title => {
      const names = nodes.filter(node => titleOf(node) === title && node.satellite === satellite).map(node => node.name)
      return names.length === 0 ? [] : [`  * ${satellite ? 'Satellites ' : ''}${title}: [ ${names.join(' ')} ]`]
    }),
  )
  const unhealthy = ['red', 'yellow'].flatMap(health => {
    const names = nodes.filter(node => node.health === health).map(node => node.name)
    return names.length === 0 ? [] : [`  * Health is ${health.toUpperCase()}: [ ${names.join(' ')} ]`]
  })
  const failures = resources.flatMap(({ name, failures, failedOperations }) =>
    (failedOperations?.map(failedOperationText) ?? failures).map(text => `  * ${name}: ${text}`),
  )
  const constraints = [...new Set(resources.flatMap(one => one.constraints ?? []))].map(text => `  * ${text}`)
  const granted = Object.entries(tickets).map(([name, is]) => `  * ${name}: ${is}`)
  const problems = problemTexts(status)
  const notes = status.notes.filter(one => !problems.includes(one))
  return [
    `Ring ${status.ring}: ${status.quorate ? 'partition with quorum' : 'partition WITHOUT quorum'}${status.settled ? '' : ', transition in progress'}`,
    ...section(
      'Problems:',
      problems.map(one => `  * ${one}`),
    ),
    ...['', 'Node List:', ...listed, ...unhealthy],
    ...['', 'Full List of Resources:', ...resourceLines(status)],
    ...(notes.length > 0 ? ['', ...notes] : []),
    ...section('Node Attributes:', nodes.flatMap(attributeLine)),
    ...section('Moves and Bans (muster resource clear RESOURCE removes them):', constraints),
    ...section('Failed Resource Actions (muster resource cleanup RESOURCE clears them):', failures),
    ...section('Tickets:', granted),
    '',
  ].join('\n')
}

export function problemTexts({ problems }: Pick<ResourcesStatus, 'problems'>): string[] {
  return problems.map(one => one.text)
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length > 0 ? ['', title, ...lines] : []
}

function attributeLine({ name, attributes }: NodeStatus): readonly string[] {
  const quoted = (text: string): string => (/^[^\s"\p{C}]+$/u.test(text) ? text : JSON.stringify(text))
  const pairs = Object.entries(attributes).map(([key, value]) => `${quoted(key)}=${quoted(value)}`)
  return pairs.length > 0 ? [printable(`  * ${name}: ${pairs.join(' ')}`)] : []
}

/** `monitor found it stopped on alpha at … (interval 10s, fail count 2): no process`. */
export function failedOperationText({ node, interval, count, at, result, reason }: FailedOperation): string {
  const details = [
    ...(interval > 0 ? [`interval ${interval / 1000}s`] : []),
    // The record of a recurring monitor can outlast its fail count.
    count > 0 || interval > 0 ? `fail count ${count >= 1_000_000 ? 'INFINITY' : count}` : 'probe',
  ]
  return `${result} on ${node}${at ? ` at ${at}` : ''} (${details.join(', ')})${reason && `: ${printable(reason)}`}`
}

/** The members of a clone or group are consecutive, and are listed below a heading for it. */
function resourceLines({ resources, nodes }: ResourcesStatus): readonly string[] {
  const label = ({ name, agent, clone, group }: ResourceStatus): string =>
    `${clone ? '  ' : ''}${group ? '  ' : ''}  * ${name} (${agent}):`
  const width = resources.reduce((most, one) => Math.max(most, label(one).length), 0)
  return resources.flatMap((one, at) => {
    const { clone, group, promotable } = one
    const before = resources[at - 1]
    return [
      ...(clone && clone !== before?.clone ? [`  * Clone Set: ${clone}${promotable ? ' (promotable)' : ''}:`] : []),
      ...(group && group !== before?.group ? [`${clone ? '  ' : ''}  * Resource Group: ${group}:`] : []),
      `${label(one).padEnd(width)} ${stateText(one, nodes)}`,
    ]
  })
}

function stateText(one: ResourceStatus, nodes: readonly NodeStatus[]): string {
  const marks = remarksOn(one)
  return `${roleTexts(one, nodes).join(', ') || 'Stopped'}${marks.length > 0 ? ` (${marks.join(', ')})` : ''}`
}

/** The placement of all resources on one line, for logging. */
export function resourcesLine(status: ResourcesStatus): string {
  const { quorate, resources } = status
  const all = resources.map(({ name, on }) => `${name} ${on.length === 0 ? 'stopped' : `on ${on.join(' ')}`}`)
  const line = `${quorate ? 'quorate' : 'not quorate'}: ${all.join(', ') || 'no resources'}`
  return [line, ...problemTexts(status)].join('. ')
}

/** One line for each event, the oldest first. */
export function fenceHistoryText(events: readonly FencingEvent[]): string {
  if (events.length === 0) return 'No node has been fenced since the cluster started.\n'
  return events.map(one => `${(one.at ?? 'pending').padEnd(24)}  ${eventText(one)}\n`).join('')
}

function eventText({ target, action, executor, origin, status, via }: FencingEvent): string {
  if (via === 'confirmation') return `${target} was confirmed to be off, on ${executor}`
  const what = `${{ on: 'unfencing', off: 'power-off' }[action] ?? action} of ${target}`
  const result = {
    success: via === 'watchdog' ? 'by its watchdog succeeded' : `by ${executor} succeeded`,
    failed: 'FAILED on every member',
    pending: `by ${executor}`,
  }[status]
  return `${what} ${result}, ${origin === null ? 'ordered by the scheduler' : `requested on ${origin}`}`
}
