import path from 'node:path'
import type { NodeId } from '../../core/machine.ts'
import { type Files, isNoSpace, replaceFile, unusedName } from '../host/files.ts'
import { PortError } from '../host/host.ts'
import type { Log } from '../host/log.ts'

/** Keeps the readable copy of the CIB when the state file can no longer be trusted. */
export interface Salvage {
  /** Logs the damage, and preserves `current-cib.xml`. */
  readonly onDamage: (text: string) => void
  /** Whether the folder shows that it has ever lost a state. */
  readonly isDamaged: () => boolean
}

/** To be called before the store is opened, since that creates the state file. */
export function salvage(files: Files, folder: string, self: NodeId, log: Log): Salvage {
  const [state, copy] = [path.join(folder, `kept_${self}`), path.join(folder, 'current-cib.xml')]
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

  if (!exists(state) && exists(copy))
    onDamage(`${state} is missing: it was deleted, or this is the folder of another node`)
  return { onDamage, isDamaged: () => exists(recovered(1)) || exists(`${state}.damaged`) }
}
