import type { NodeStatus, ResourceStatus, ResourcesStatus } from '../runtime/resources/status.ts'

const titles: Readonly<Record<NodeStatus['is'], string>> = {
  online: 'Online',
  standby: 'Standby',
  maintenance: 'Maintenance',
  leaving: 'Leaving',
  offline: 'OFFLINE',
  unclean: 'UNCLEAN (to be fenced)',
}

/** In the manner of crm_mon. */
export function resourcesText(status: ResourcesStatus): string {
  const { nodes, resources, tickets, notes } = status
  const listed = Object.entries(titles).flatMap(([is, title]) => {
    const names = nodes.filter(node => node.is === is).map(node => node.name)
    return names.length === 0 ? [] : [`  * ${title}: [ ${names.join(' ')} ]`]
  })
  const width = Math.max(0, ...resources.map(one => one.name.length + one.agent.length))
  const failures = resources.flatMap(one => one.failures.map(text => `  * ${one.name}: ${text}`))
  const granted = Object.entries(tickets).map(([name, is]) => `  * ${name}: ${is}`)
  const waits =
    status.waitsFor.length === 0
      ? []
      : [`Waiting for these nodes to join; they must run the same release, with --cib: ${status.waitsFor.join(' ')}`]
  return [
    `Ring ${status.ring}: ${status.quorate ? 'partition with quorum' : 'partition WITHOUT quorum'}${status.settled ? '' : ', transition in progress'}`,
    ...waits,
    ...['', 'Node List:', ...listed],
    ...['', 'Full List of Resources:', ...resources.map(one => resourceLine(one, width, nodes))],
    ...(notes.length > 0 ? ['', ...notes] : []),
    ...(failures.length > 0 ? ['', 'Failed Resource Actions (--cleanup RESOURCE clears them):', ...failures] : []),
    ...(granted.length > 0 ? ['', 'Tickets:', ...granted] : []),
    '',
  ].join('\n')
}

function resourceLine(one: ResourceStatus, width: number, nodes: readonly NodeStatus[]): string {
  const { name, agent, doing } = one
  // Nobody knows whether it still runs there.
  const unclean = (node: string) => nodes.some(({ name, is }) => name === node && is === 'unclean')
  const on = one.on.map(node => (unclean(node) ? `${node} (UNCLEAN)` : node))
  const where = on.length === 0 ? 'Stopped' : `Started ${on.length === 1 ? on[0] : `[ ${on.join(' ')} ]`}`
  const role = one.promoted ? `, Promoted ${one.promoted.join(' ')}` : ''
  const now = doing.length === 0 ? '' : ` (${doing.join(', ')})`
  return `  * ${name} (${agent}):${' '.repeat(width - name.length - agent.length)} ${where}${role}${now}`
}

/** One line that says where everything is: for whoever logs it. */
export function resourcesLine({ quorate, resources }: ResourcesStatus): string {
  const all = resources.map(({ name, on }) => `${name} ${on.length === 0 ? 'stopped' : `on ${on.join(' ')}`}`)
  return `${quorate ? 'quorate' : 'not quorate'}: ${all.join(', ') || 'no resources'}`
}
