import path from 'node:path'
import type { Files } from '../host/files.ts'

/** Stores the id of this boot in the state folder. Returns whether the folder proves a reset since the last daemon started. */
export function recordBoot(files: Files, folder: string, boot: string | undefined): boolean {
  const file = path.join(folder, 'last-boot')
  try {
    const last = files.size(file) ? files.read(file) : undefined
    if (!boot || last === `${boot}\n`) return false
    // A failed write must not leave the old id, which the next daemon would take for proof of another reset.
    files.remove?.(file)
    files.write(file, `${boot}\n`)
    return last?.endsWith('\n') === true
  } catch {
    return false
  }
}
