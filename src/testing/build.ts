import { execFileSync } from 'node:child_process'
import { readdirSync, statSync } from 'node:fs'
import path from 'node:path'

const root = path.resolve(import.meta.dirname, '..', '..')

/** Vitest's global setup: compiles the program if its sources have changed. */
export default function build(): void {
  // Coverage needs source maps, so it forces a build. Later runs can reuse that build.
  const mapped = process.env.NODE_V8_COVERAGE !== undefined
  if (!mapped && newest('src', 'gen', 'conformance', 'spec', 'package-lock.json', 'tsconfig.json') < builtAt()) return
  // The build runs the parser, which must not count as tested. Node would restore a variable that is only deleted.
  const env = { ...process.env, NODE_V8_COVERAGE: '' }
  execFileSync(process.execPath, ['src/project/build.ts', ...(mapped ? ['--coverage'] : [])], {
    cwd: root,
    env,
    stdio: 'inherit',
  })
}

/** The time at which the last build ended. */
function builtAt(): number {
  return statSync(path.join(root, 'dist', 'trees'), { throwIfNoEntry: false })?.mtimeMs ?? 0
}

/** Returns the latest modification time. Folders count too, so that removed and renamed files are noticed. */
function newest(...places: readonly string[]): number {
  const all = places.flatMap(place => {
    const at = path.join(root, place)
    const within = statSync(at).isDirectory() ? readdirSync(at, { recursive: true, encoding: 'utf8' }) : []
    return [at, ...within.map(name => path.join(at, name))]
  })
  return Math.max(...all.map(one => statSync(one).mtimeMs))
}
