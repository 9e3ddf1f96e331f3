import type { ResourcesStatus } from '../runtime/resources/status.ts'

const maxListed = 10

/** Lists the current problems of a running cluster, which a check of its configuration does not show. It is empty if there are none. */
export function troublesText({ quorate, notes, nodes, resources }: ResourcesStatus): string {
  const unclean = nodes.flatMap(one => (one.is === 'unclean' ? one.name : []))
  const wanted = resources.filter(one => !one.disabled && !one.removed)
  const down = wanted.filter(
    ({ on, failedOn = [] }) => on.length > 0 && on.every(node => unclean.includes(node) || failedOn.includes(node)),
  )
  const stopped = wanted.filter(one => one.on.length === 0)
  const lines = [
    ...(quorate ? [] : ['This partition has no quorum']),
    ...notes,
    ...listed('Unclean nodes', unclean),
    ...listed(
      'Failed, or on an unclean node',
      down.map(one => one.name),
    ),
    ...listed(
      'Stopped, although enabled',
      stopped.map(one => one.name),
    ),
  ]
  if (lines.length === 0) return ''
  const items = lines.map(line => `  * ${line}\n`).join('')
  return `The cluster now (see muster resource status):\n${items}The verdict is on its configuration, not on this state.\n\n`
}

function listed(what: string, names: readonly string[]): readonly string[] {
  const more = names.length > maxListed ? ` and ${names.length - maxListed} more` : ''
  return names.length === 0 ? [] : [`${what}: ${names.slice(0, maxListed).join(', ')}${more}`]
}
