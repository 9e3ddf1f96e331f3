import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../spec-loader/project.ts'

/** The folder with the project's own test data. Its README describes each archive. */
export const archivesFolder: string = path.join(packageRoot(), 'conformance', 'corpus')

export interface Unpacked {
  /** It has one subfolder for each archive. */
  readonly folder: string
  readonly remove: () => void
}

/** Unpacks archives, such as `vqsim`, into a new temporary folder. Each caller has its own copy, and may change it. */
export function unpack(...names: readonly string[]): Unpacked {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-data-'))
  for (const name of names)
    execFileSync('tar', ['-xzf', path.join(archivesFolder, `${name}.tar.gz`), '-C', folder], { stdio: 'pipe' })
  return { folder, remove: () => rmSync(folder, { recursive: true, force: true }) }
}
