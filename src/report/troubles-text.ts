import type { ResourcesStatus } from '../runtime/resources/status/status.ts'
import { problemTexts } from './resources-text.ts'

const maxListed = 10

/** Lists the current problems of a running cluster, which a check of its configuration does not show. It is empty if there are none. */
export function troublesText(status: ResourcesStatus): string {
  const stopped = status.resources.filter(one => !one.disabled && !one.removed && one.on.length === 0)
  const lines = [
    ...new Set([...problemTexts(status), ...status.notes]),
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
