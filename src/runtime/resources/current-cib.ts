import path from 'node:path'
import { decrypted } from '../../trace/encrypted.ts'
import type { Listener } from '../groups/listeners.ts'
import { replaceFile } from '../host/files.ts'
import type { Surroundings } from './surroundings.ts'
import { limitationNotes } from './unsupported.ts'

const changes: readonly string[] = ['Loaded', 'Synchronized', 'Reconfigured']

/**
 * For the operator, once for each CIB: logs what nodes do not support of it, and writes its XML to the state folder, since the
 * state file has it encrypted. Nothing reads that copy.
 */
export function currentCib(folder: string, { cluster, system, log }: Surroundings): Listener {
  const file = path.join(folder, 'current-cib.xml')
  let last: string | undefined
  function publish(): void {
    if (last === cluster().source) return
    last = cluster().source
    for (const note of limitationNotes(cluster())) log('cib', note)
    try {
      replaceFile(system.files, file, decrypted(last))
    } catch (error) {
      log('cib', `cannot update ${file}: ${(error as Error).message}`)
    }
  }
  return { hears: kind => (changes.includes(kind) ? publish : undefined) }
}
