import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

/** The folder of package.json. This file runs from src/spec-loader and from dist/src/spec-loader. */
export function packageRoot(): string {
  const here = path.dirname(fileURLToPath(import.meta.url))
  const up = path.resolve(here, '..', '..')
  return path.basename(up) === 'dist' ? path.dirname(up) : up
}

export function packageVersion(): string {
  return JSON.parse(readFileSync(path.join(packageRoot(), 'package.json'), 'utf8')).version
}

/** Muster's own specs. Checks of corosync, Pacemaker and booth always use these, even inside a project. */
export function shippedFolder(): string {
  return path.join(packageRoot(), 'spec')
}

/** The default spec folder of a command: the project's, or outside a project the shipped one. */
export function specFolder(from?: string): string {
  const root = projectRoot(from)
  return root === undefined ? shippedFolder() : path.join(root, 'spec')
}

/** The nearest folder, from this one upwards, that has a `.mu` file below `spec/`. A copy of Muster does not count. */
export function projectRoot(from = process.cwd()): string | undefined {
  for (let folder = path.resolve(from); ; folder = path.dirname(folder)) {
    if (hasSpecs(folder)) return isMuster(folder) ? undefined : folder
    if (folder === path.dirname(folder)) return undefined
  }
}

/**
 * The command that starts this copy of Muster from a folder. npx finds it only in its checkout and in a project that
 * depends on it; elsewhere npx would fetch an unrelated package.
 */
export function commandName(from = process.cwd(), root = packageRoot()): 'muster' | 'npx muster' {
  const isThisCopy = (folder: string): boolean => existsSync(folder) && realpathSync(folder) === realpathSync(root)
  for (let folder = path.resolve(from); folder !== path.dirname(folder); folder = path.dirname(folder)) {
    if (!existsSync(path.join(folder, 'package.json'))) continue
    const isCheckout = isThisCopy(folder) && existsSync(path.join(folder, 'tsconfig.json'))
    return isCheckout || isThisCopy(path.join(folder, 'node_modules', 'muster-ha')) ? 'npx muster' : 'muster'
  }
  return 'muster'
}

/** Excludes the lock files and backups of editors, such as `.#lock.mu`. */
export function isSpecFile(file: string): boolean {
  return file.endsWith('.mu') && !path.basename(file).startsWith('.')
}

/** The paths of the specs below a folder, with `/` as separator. A recursive `readdirSync` would call `stat` on every file. */
export function* specFilesIn(folder: string, prefix = ''): Generator<string> {
  for (const one of readdirSync(folder, { withFileTypes: true })) {
    const at = `${folder}/${one.name}`
    const kind = one.isSymbolicLink() ? statSync(at, { throwIfNoEntry: false }) : one
    if (kind?.isDirectory()) yield* specFilesIn(at, `${prefix}${one.name}/`)
    else if (isSpecFile(one.name)) yield prefix + one.name
  }
}

function hasSpecs(folder: string): boolean {
  try {
    return !specFilesIn(path.join(folder, 'spec')).next().done
  } catch {
    return false
  }
}

function isMuster(folder: string): boolean {
  try {
    return JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8')).name === 'muster-ha'
  } catch {
    return false
  }
}
