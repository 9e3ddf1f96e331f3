import path from 'node:path'
import { printVerbatim } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { type Files, replaceFile } from '../../host/files.ts'

/** `muster tools install` puts a link of this name into the state folder. It leads to where `pcs config checkpoint` looks. */
export const checkpointLink = 'pcs-checkpoints'

/** Pacemaker reuses its numbers after as many versions. */
const numbers = 100

/** Saves a version of the CIB as Pacemaker does, if the state folder has that link. Muster never reads these files. */
export function writeCheckpoint(files: Files, state: string, exported: () => Element): void {
  const folder = path.join(state, checkpointLink)
  if (files.size(folder) === undefined) return
  const root = exported()
  const file = path.join(folder, `cib-${Number(root.attributes.epoch) % numbers}.raw`)
  files.remove?.(`${file}.sig`)
  replaceFile(files, file, printVerbatim(root))
}
