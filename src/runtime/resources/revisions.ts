import path from 'node:path'
import type { Announced } from '../../../gen/cluster/messages.ts'
import type { Revised, Superseded } from '../../../gen/cluster/properties.ts'
import type { Discarded } from '../../../gen/cluster/replication.ts'
import type { Revision } from '../../../gen/cluster/revisions.ts'
import { tags } from '../../../gen/tags.ts'
import type { Named } from '../../core/machine.ts'
import { decrypted } from '../../trace/encrypted.ts'
import type { Listener } from '../groups/listeners.ts'
import { replacing } from '../host/file-work.ts'
import { ringName } from '../ring/ring-name.ts'
import { nameIn } from './cluster.ts'
import type { ResourceContext } from './context.ts'

const revisionText = ({ epoch, ring }: Revision): string => `epoch ${epoch} (ring ${ringName(ring)})`
export const discardedFile = ({ epoch, ring }: Revision): string => `discarded-cib-${ringName(ring)}-${epoch}.xml`

export function conflictText(node: string, revision: Revision): string {
  return (
    `CIB conflict: ${node} had changes that the cluster's CIB lacks, or the CIB of another cluster. Its version is kept as ${discardedFile(revision)} in its state ` +
    'folder. Merge what you need, and apply that with muster cib replace --force'
  )
}

/** Logs each change of the CIB, and writes the version that lost a conflict to the state folder. */
export function revisionLog(folder: string, { cluster, writer, log }: ResourceContext): Listener {
  function keep({ configuration: lost }: Discarded): void {
    const file = path.join(folder, discardedFile(lost.lineage.at(0) as Revision))
    const commands = [...lost.standby].map(
      ([id, on]) => `<!-- set by command: node ${id} ${on ? 'standby' : 'online'} -->\n`,
    )
    const text = decrypted(lost.cluster.source) + commands.join('')
    writer.update(
      file,
      () => replacing(file, text),
      error =>
        log('cib', `cannot write ${file}: ${error.message}. The state file has that CIB; the next ring tries again`),
    )
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    Revised: signal => {
      const { revision, parent } = signal as Revised
      if (revision.epoch > parent.epoch) log('cib', `CIB changed: ${revisionText(revision)}`)
    },
    Superseded: signal => {
      const { old, new: now } = signal as Superseded
      if (now.ring.seq > 0) log('cib', `CIB synchronised: ${revisionText(now)} replaces ${revisionText(old)}`)
    },
    Discarded: signal => keep(signal as Discarded),
    Announced: signal => {
      const { word, from } = signal as Announced
      if (word.kind === tags.ConflictReport)
        for (const one of word.revisions) log('cib', conflictText(nameIn(cluster(), from), one), 'warning')
    },
  }
  return { handlerFor: kind => signalHandlers[kind] }
}
