import { createRequire } from 'node:module'
import type { Script } from 'node:vm'

// Importing a built-in module evaluates all its lazy exports, which takes as long as loading the bundle.
const require = createRequire(import.meta.url)
const { existsSync, readFileSync }: typeof import('node:fs') = require('node:fs')
const { join }: typeof import('node:path') = require('node:path')
const vm: typeof import('node:vm') = require('node:vm')

/** The folder of the bundle's chunks. Each is a function of `exports`, `require` and `__dirname`. Those in common use have a code cache beside them. */
export const chunkFolder: string = join(import.meta.dirname, 'chunks')
export const firstChunk = 'quick-verbs.cjs'

export interface Bundle {
  readonly run: (argv: readonly string[]) => Promise<void>
  /** The chunks that have been loaded so far, by their files. */
  readonly scripts: ReadonlyMap<string, Script>
}

/** Loads a chunk when a command first needs it. V8 ignores a code cache from another release or with other flags. */
export function loadBundle(isCached = true): Bundle {
  const scripts = new Map<string, Script>()
  const modules = new Map<string, object>()

  function compile(chunk: string): Script {
    const filename = join(chunkFolder, chunk)
    const cachedData = isCached && existsSync(`${filename}.cache`) ? readFileSync(`${filename}.cache`) : undefined
    const script = new vm.Script(readFileSync(filename, 'latin1'), { filename, cachedData })
    scripts.set(filename, script)
    return script
  }

  function load(id: string): object {
    if (id.startsWith('node:')) return lazily(id)
    if (!id.startsWith('./')) return require(id)
    const known = modules.get(id)
    if (known) return known
    const exports = {}
    modules.set(id, exports)
    compile(id).runInThisContext()(exports, load, import.meta.dirname)
    return exports
  }

  return { run: (load(`./${firstChunk}`) as Pick<Bundle, 'run'>).run, scripts }
}

/** Stands for a built-in module, which is loaded at its first use. Most commands use few of those that their modules import. */
function lazily(id: string): object {
  return new Proxy({}, { get: (_, name) => (name === '__esModule' ? undefined : require(id)[name]) })
}
