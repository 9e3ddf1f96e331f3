import { createRequire } from 'node:module'

// Importing a built-in module evaluates all its lazy exports, which takes as long as loading the bundle.
const require = createRequire(import.meta.url)
const { readFileSync }: typeof import('node:fs') = require('node:fs')
const { join }: typeof import('node:path') = require('node:path')
const { Script }: typeof import('node:vm') = require('node:vm')

export const bundleFile = join(import.meta.dirname, 'check.cjs')
export const cacheFile = `${bundleFile}.cache`

export interface Bundle {
  readonly run: (argv: readonly string[]) => Promise<void>
  /** The bytecode of the functions that have run so far. */
  readonly codeCache: () => Buffer
}

/** Evaluates the bundle of `muster check`. V8 ignores a code cache from another release or with other flags. */
export function loadBundle(cached = true): Bundle {
  const script = new Script(readFileSync(bundleFile, 'latin1'), {
    filename: bundleFile,
    ...(cached && { cachedData: readFileSync(cacheFile) }),
  })
  const exports = {} as Pick<Bundle, 'run'>
  script.runInThisContext()(exports, require, import.meta.dirname)
  return { run: exports.run, codeCache: () => script.createCachedData() }
}
