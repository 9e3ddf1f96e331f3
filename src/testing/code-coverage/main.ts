/*
 * `npm run coverage [-- FILES]` runs vitest with V8's coverage, and prints c8's figures by folder. The lines of each file are in
 * coverage/lcov-report. `../build.ts` then compiles with source maps and without the bundle.
 *
 * Node passes NODE_V8_COVERAGE to its threads and child processes, even to those with an environment of their own. A process does not
 * count if a signal kills it, or if it is an agent that `posix_spawn` started. A file that is never loaded counts with all its lines,
 * but with only one branch, since V8 knows the branches only of functions that have run. In a loaded file, comments and types
 * between the functions count as covered lines.
 */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { dumpCompactor } from './dumps.ts'
import { folderTable } from './table.ts'

const root = path.resolve(import.meta.dirname, '..', '..', '..', '..')
const output = path.join(root, 'coverage')
const folders = { raw: path.join(output, 'raw'), compacted: path.join(output, 'tmp') }
const sweepMs = 1000

async function run(tool: string, args: readonly string[], env: NodeJS.ProcessEnv = process.env): Promise<number> {
  const file = path.join(root, 'node_modules', '.bin', tool)
  const [code] = await once(spawn(process.execPath, [file, ...args], { cwd: root, env, stdio: 'inherit' }), 'exit')
  return code ?? 1
}

rmSync(output, { recursive: true, force: true })
for (const folder of Object.values(folders)) mkdirSync(folder, { recursive: true })
const compactor = dumpCompactor({ ...folders, measured: path.join(root, 'dist') })
const sweeper = setInterval(compactor.sweep, sweepMs)
const tested = await run('vitest', ['run', ...process.argv.slice(2)], { ...process.env, NODE_V8_COVERAGE: folders.raw })
clearInterval(sweeper)
const dumps = compactor.finish()
const reported = await run('c8', ['report', '--temp-directory', folders.compacted])
if (reported === 0) {
  const summary = JSON.parse(readFileSync(path.join(output, 'coverage-summary.json'), 'utf8'))
  process.stdout.write(`${folderTable(summary, root)}\nMeasured in ${dumps} processes and threads.\n`)
}
process.exitCode = tested || reported
