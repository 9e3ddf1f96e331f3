import path from 'node:path'
import type { Announced } from '../../../../gen/cluster/messages.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { decrypted } from '../../../trace/encrypted.ts'
import { tryToReport } from '../../daemon/reporting.ts'
import type { Listener } from '../../groups/listeners.ts'
import { type FileWork, replacing } from '../../host/file-work.ts'
import type { ResourceContext } from '../context.ts'
import { limitationNotes } from '../unsupported.ts'
import { checkpointOf } from './checkpoints.ts'

const changes: readonly string[] = ['Loaded', 'Synchronized', 'Reconfigured']

/** A size of the encrypted text. A larger CIB is copied only at the next minute tick or at shutdown, which keeps changes cheap. */
const maxEagerCopyBytes = 64 * 2 ** 10

const tokenRoundMs = 50

const withoutPosition = (note: string): string => note.replace(/:\d+:\d+/, '')

/**
 * Logs the unsupported features that are new in each CIB, and copies its XML to the state folder for the operator, since the state file
 * has it encrypted. Muster never reads that copy.
 */
export function currentCib(
  folder: string,
  { cluster, system, log, writer }: ResourceContext,
  exported: () => Element,
): Listener {
  const file = path.join(folder, 'current-cib.xml')
  let last: string | undefined
  let written: string | undefined
  let failing = false
  let logged: ReadonlySet<string> = new Set()

  function changed(): void {
    // Let the acknowledgement and the token go out first: a large CIB is slow to parse.
    if (last === undefined) publish()
    else if (last !== cluster().source) system.clock.after(tokenRoundMs, () => tryToReport(log, publish))
  }

  function publish(): void {
    if (last === cluster().source) return
    last = cluster().source
    const notes = limitationNotes(cluster())
    for (const note of notes) if (!logged.has(withoutPosition(note))) log('cib', note, 'warning')
    logged = new Set(notes.map(withoutPosition))
    if (written === undefined || Math.min(last.length, written.length) <= maxEagerCopyBytes) write()
  }

  function flush(): void {
    if (last !== undefined) publish()
    write()
  }

  function write(): void {
    if (last === undefined || last === written) return
    writer.update(file, writing, error => {
      // The next minute tick tries again.
      if (!failing) log('cib', `cannot update ${file}: ${error.message}`, 'warning')
      failing = true
    })
  }

  function* writing(): FileWork {
    const source = last as string
    if (source === written) return
    const checkpoint = checkpointOf(system.files, folder, exported)
    yield* replacing(file, decrypted(source))
    yield* checkpoint
    written = source
    failing = false
  }

  return {
    handlerFor: kind => {
      if (kind === 'Announced') return signal => (signal as Announced).word.kind === tags.ClockTick && flush()
      if (kind === tags.ReadyToExit) return flush
      return changes.includes(kind) ? changed : undefined
    },
  }
}
