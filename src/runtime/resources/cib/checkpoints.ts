import path from 'node:path'
import { printVerbatim } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { type FileWork, replacing } from '../../host/file-work.ts'
import type { Files } from '../../host/files.ts'

/** `muster tools install` puts a link of this name into the state folder. It leads to where `pcs config checkpoint` looks. */
export const checkpointLink = 'pcs-checkpoints'

/** Pacemaker reuses its numbers after as many versions. */
const numbers = 100

/** The work of saving the present CIB as Pacemaker does, if the state folder has that link. Muster never reads these files. */
export function checkpointOf(files: Files, state: string, exported: () => Element): FileWork {
  const folder = path.join(state, checkpointLink)
  return writing(folder, files.size(folder) === undefined ? undefined : exported())
}

function* writing(folder: string, root: Element | undefined): FileWork {
  if (!root) return
  const file = path.join(folder, `cib-${Number(root.attributes.epoch) % numbers}.raw`)
  yield ['remove', `${file}.sig`]
  yield* replacing(file, printVerbatim(root))
}
