import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'

/** Compiles a C client of this folder into `folder`, and returns its path. */
export function compiled(name: string, library: string, folder: string): string {
  const source = path.join(packageRoot(), 'conformance/suites/corosync-ipc', `${name}.c`)
  const program = path.join(folder, name)
  execFileSync('gcc', ['-O2', source, `-l${library}`, '-o', program])
  return program
}

/** A group name as cpg-probe takes it. */
export function hexOf(group: string): string {
  return Buffer.from(group, 'latin1').toString('hex')
}
