import { execSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../spec-loader/project.ts'

interface Manifest {
  readonly name: string
  readonly version: string
  readonly files: readonly string[]
  readonly devDependencies: Readonly<Record<string, string>>
}

export function manifest(): Manifest {
  return JSON.parse(readFileSync(path.join(packageRoot(), 'package.json'), 'utf8'))
}

/** The file name that `npm pack` uses. */
export function tarballName(): string {
  const { name, version } = manifest()
  return `${name}-${version}.tgz`
}

/** Packs the running Muster, whether it is a checkout or an installed package. */
export function packed(): Buffer {
  const copy = mkdtempSync(path.join(tmpdir(), 'muster-pack-'))
  try {
    const tops = manifest()
      .files.filter(one => !one.startsWith('!'))
      .map(one => one.replace(/\/.*/, ''))
    for (const top of new Set(tops)) cpSync(path.join(packageRoot(), top), path.join(copy, top), { recursive: true })
    // npm 10 runs `prepare` in spite of --ignore-scripts, and an installed package cannot build itself.
    writeFileSync(path.join(copy, 'package.json'), `${JSON.stringify({ ...manifest(), scripts: {} }, null, 2)}\n`)
    execSync('npm pack --loglevel=error --pack-destination=.', { cwd: copy, stdio: 'pipe' })
    return readFileSync(path.join(copy, tarballName()))
  } finally {
    rmSync(copy, { recursive: true })
  }
}
