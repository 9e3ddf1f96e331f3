import path from 'node:path'
import { verdictOnFolder } from '../../../../gen/cluster/inheritance.ts'
import type { NodeId } from '../../../core/machine.ts'
import { replaceFile } from '../../host/file-work.ts'
import { type Files, isNoSpace, unusedName } from '../../host/files.ts'
import { PortError } from '../../host/host.ts'
import type { Log } from '../../host/log.ts'

/** Keeps the readable copy of the CIB when the state file can no longer be trusted. */
export interface Salvage {
  /** Logs the damage, and preserves `current-cib.xml`. */
  readonly onDamage: (text: string) => void
  /** Whether the folder shows that it has ever lost a state. */
  readonly isDamaged: () => boolean
  /** Why this start finds no state in a folder that was used, as a clause. */
  readonly loss: string | undefined
}

const losses: Readonly<Record<string, string>> = {
  StateMissing: 'its state file was missing',
  StateOfOtherUser: 'another node id had used its state folder',
}

/** To be called before the store is opened, since that creates the state file. */
export function salvage(files: Files, folder: string, self: NodeId, log: Log): Salvage {
  const [state, copy] = [path.join(folder, `kept_${self}`), path.join(folder, 'current-cib.xml')]
  /** Holds the id of the last node that found this folder without its own state. */
  const owner = path.join(folder, 'taken-over')
  const recovered = (count: number): string => path.join(folder, `recovered-cib-${count}.xml`)
  const exists = (file: string): boolean => files.size(file) !== undefined

  function preserve(): string {
    const file = unusedName(files, recovered)
    try {
      // The original stays if it can, since `--cib` may name it.
      replaceFile(files, file, files.read(copy))
    } catch (error) {
      if (!isNoSpace(error))
        throw new PortError(`${copy} cannot be preserved: ${(error as Error).message}`, { cause: error })
      files.rename(copy, file)
    }
    return file
  }

  function onDamage(text: string): void {
    log('state', exists(copy) ? `${text}. The last copy of its CIB is kept as ${preserve()}` : text, 'error')
  }

  function takeOver(text: string): void {
    onDamage(text)
    try {
      replaceFile(files, owner, String(self))
    } catch (error) {
      throw new PortError(`${owner} cannot be written: ${(error as Error).message}`, { cause: error })
    }
  }

  const wasUsed = [copy, `${state}.reserve-1`, path.join(folder, 'active-resources.json')].some(exists)
  const verdict = verdictOnFolder(self, exists(state), wasUsed, exists(owner) ? Number(files.read(owner)) || 0 : null)
  if (verdict === 'StateMissing') takeOver(`${state} is missing: it was deleted, or this is the folder of another node`)
  if (verdict === 'StateOfOtherUser') {
    const outdated = unusedName(files, count => `${state}.outdated-${count}`)
    files.rename(state, outdated)
    takeOver(`${state} is kept as ${outdated}, because another node id has used this folder since`)
  }
  return { onDamage, isDamaged: () => [recovered(1), `${state}.damaged`, owner].some(exists), loss: losses[verdict] }
}
