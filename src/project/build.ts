/* The script `build` of the package. Node runs it from source. It ignores type errors, which `npm run types` reports. */

import { spawnSync } from 'node:child_process'
import { utimesSync } from 'node:fs'
import path from 'node:path'

const root = path.resolve(import.meta.dirname, '..', '..')
/** Coverage needs source maps, and the ordinary modules in place of the bundle. */
const isForCoverage = process.argv.includes('--coverage')

function run(script: string, ...args: readonly string[]): void {
  const { status } = spawnSync(process.execPath, [script, ...args], { cwd: root, stdio: 'inherit' })
  if (status !== 0) process.exit(status ?? 1)
}

run('node_modules/nearley/bin/nearleyc.js', 'src/lang/grammar.ne', '-o', 'src/lang/grammar.gen.ts')
run('src/project/build-specs.ts')
run('node_modules/typescript/bin/tsc', '--noCheck', ...(isForCoverage ? ['--inlineSourceMap'] : []))
run('dist/src/testing/prune-dist.js')
if (!isForCoverage) run('dist/src/cli/bundle/build.js')
// The tests take this time for the end of the build.
utimesSync(path.join(root, 'dist', 'trees'), new Date(), new Date())
