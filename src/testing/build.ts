import { spawnSync } from 'node:child_process'
import { readdirSync, statSync } from 'node:fs'
import path from 'node:path'

const root = path.resolve(import.meta.dirname, '..', '..')

/**
 * Before any test: the program is compiled from the present sources, unless it was since they changed. Type errors do not
 * stop it: `npm run types` is there for those.
 */
export default function build(): void {
  // Coverage is told of the sources; what was built for it does for everybody else, too.
  const mapped = process.env.NODE_V8_COVERAGE !== undefined
  if (!mapped && newest('src', 'gen', 'conformance', 'spec', 'package-lock.json', 'tsconfig.json') < builtAt()) return
  run('node_modules/.bin/nearleyc', 'src/lang/grammar.ne', '-o', 'src/lang/grammar.gen.ts')
  run('node_modules/.bin/tsc', '-p', 'tsconfig.json', '--noCheck', ...(mapped ? ['--inlineSourceMap'] : []))
  run(process.execPath, 'dist/src/testing/prune-dist.js')
  run(process.execPath, 'dist/src/specs/keep-trees.js')
}

/** When the last step of the last build ended. */
function builtAt(): number {
  return statSync(path.join(root, 'dist', 'trees'), { throwIfNoEntry: false })?.mtimeMs ?? 0
}

/** Folders count, too: they change with the names in them. */
function newest(...places: readonly string[]): number {
  const all = places.flatMap(place => {
    const at = path.join(root, place)
    const within = statSync(at).isDirectory() ? readdirSync(at, { recursive: true, encoding: 'utf8' }) : []
    return [at, ...within.map(name => path.join(at, name))]
  })
  return Math.max(...all.map(one => statSync(one).mtimeMs))
}

function run(command: string, ...args: readonly string[]): void {
  const { status, stdout, stderr, error } = spawnSync(command, args, { cwd: root, encoding: 'utf8' })
  if (status !== 0) throw new Error(`${command} ${args.join(' ')}\n${error ?? ''}${stdout}${stderr}`)
}
