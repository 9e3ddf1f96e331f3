import path from 'node:path'
import type { Departure } from '../../../gen/cluster/departure.ts'
import type { Shutdown } from '../../../gen/ticket/cib-writer.ts'
import { rec } from '../../core/value.ts'
import type { System } from './system.ts'

/** The file exists in a node's state folder from its clean shutdown until its next start. */
export const departureFile = 'departure.json'

const largestRecord = 2 ** 20

export function printDeparture({ activeHere, activeElsewhere, lastNode }: Departure, boot: string): string {
  const record = { version: 1, boot, activeHere: activeHere.items, activeElsewhere: activeElsewhere.items, lastNode }
  return `${JSON.stringify(record)}\n`
}

/** Reads a ticket's entry from the record in this folder. Returns `null` if the record is missing or damaged. */
export function readShutdown(
  folder: string,
  ticket: string,
  system: Pick<System, 'files' | 'bootId'>,
): Shutdown | null {
  const file = path.join(folder, departureFile)
  try {
    if ((system.files.size(file) ?? Number.POSITIVE_INFINITY) > largestRecord) return null
    const { version, boot, activeHere, activeElsewhere, lastNode } = JSON.parse(system.files.read(file))
    const lists = Array.isArray(activeHere) && Array.isArray(activeElsewhere)
    if (version !== 1 || typeof boot !== 'string' || !lists || typeof lastNode !== 'boolean') return null
    const rebooted = ![boot, ''].includes(system.bootId()) && boot !== ''
    return rec({
      activeHere: activeHere.includes(ticket),
      activeElsewhere: activeElsewhere.includes(ticket),
      lastNode,
      rebooted,
    })
  } catch {
    return null
  }
}
