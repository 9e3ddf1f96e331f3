import path from 'node:path'
import type { Announced } from '../../../gen/cluster.ts'
import { decrypted } from '../../trace/encrypted.ts'
import type { Listener } from '../groups/listeners.ts'
import { replaceFile } from '../host/files.ts'
import type { Surroundings } from './surroundings.ts'
import { limitationNotes } from './unsupported.ts'

const changes: readonly string[] = ['Loaded', 'Synchronized', 'Reconfigured']

/** Of the encrypted text. The copy of a larger CIB waits for the next tick of the minute or the shutdown, so that a change is cheap. */
const largestAtOnce = 64 * 2 ** 10

const tokenRoundMs = 50

const withoutPlace = (note: string): string => note.replace(/:\d+:\d+/, '')

/**
 * For the operator: logs what nodes do not support of a CIB, unless the last had it too, and writes its XML to the state folder, since the
 * state file has it encrypted. Nothing reads that copy.
 */
export function currentCib(folder: string, { cluster, system, log }: Surroundings): Listener {
  const file = path.join(folder, 'current-cib.xml')
  let last: string | undefined
  let written: string | undefined
  let logged: ReadonlySet<string> = new Set()

  function changed(): void {
    // The acknowledgement and the token go round first: a copy takes two syncs, and a large CIB takes long to read.
    if (last === undefined) publish()
    else if (last !== cluster().source) system.clock.after(tokenRoundMs, publish)
  }

  function publish(): void {
    if (last === cluster().source) return
    last = cluster().source
    const notes = limitationNotes(cluster())
    for (const note of notes) if (!logged.has(withoutPlace(note))) log('cib', note)
    logged = new Set(notes.map(withoutPlace))
    if (written === undefined || Math.min(last.length, written.length) <= largestAtOnce) write()
  }

  function flush(): void {
    if (last !== undefined) publish()
    write()
  }

  function write(): void {
    if (last === undefined || last === written) return
    written = last
    try {
      replaceFile(system.files, file, decrypted(last))
    } catch (error) {
      log('cib', `cannot update ${file}: ${(error as Error).message}`)
    }
  }

  return {
    hears: kind => {
      if (kind === 'Announced') return signal => (signal as Announced).word.kind === 'Ticks' && flush()
      if (kind === 'Released') return flush
      return changes.includes(kind) ? changed : undefined
    },
  }
}
