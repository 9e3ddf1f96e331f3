import { readdirSync } from 'node:fs'
import { installedFolders } from '../../runtime/control/state-folder.ts'

/** The state folders that `--state` names, or else those of the installed daemons. */
export function stateFolders(given: readonly string[] | undefined): readonly string[] {
  return given ?? [...installedFolders('node'), ...installedFolders('ticket')]
}

/** The sorted names of the subfolders. A missing folder has none, and one that cannot be read is an error. */
export function foldersIn(folder: string): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .flatMap(one => (one.isDirectory() ? [one.name] : []))
      .sort()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return []
    throw error
  }
}
