import { availableParallelism } from 'node:os'
import path from 'node:path'
import { defaultExclude, defineConfig } from 'vitest/config'
import { slowTests } from './src/testing/slow-tests.ts'

const root = import.meta.dirname

// Muster refuses state and keys that a group may write. Many systems give their users the umask 002.
process.umask(0o022)

/** Tests try what was built, as it ships. Node loads that by itself, and it runs twice as fast as what vitest transforms. */
const whatWasBuilt = {
  name: 'what-was-built',
  enforce: 'pre' as const,
  resolveId(source: string, importer: string | undefined) {
    if (!importer?.endsWith('.test.ts') || !/^\..*\.ts$/.test(source)) return undefined
    const file = path.relative(root, path.resolve(path.dirname(importer), source))
    return path.join(root, 'dist', file.replace(/\.ts$/, '.js'))
  },
}

// The modes `quick` and `slow` divide the test files between them. Any other mode runs them all.
export default defineConfig(({ mode }) => ({
  plugins: [whatWasBuilt],
  test: {
    include: mode === 'slow' ? [...slowTests] : ['src/**/*.test.ts', 'conformance/**/*.test.ts'],
    exclude: [...defaultExclude, ...(mode === 'quick' ? slowTests : [])],
    globalSetup: 'src/testing/build.ts',
    setupFiles: 'src/testing/setup.ts',
    server: { deps: { external: [/\/dist\//] } },
    // Only what hangs: how long a test takes depends on the machine and on what else it does.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    // Not threads: a child process that one test starts holds the sockets of all threads for a moment, even those that were closed since.
    pool: 'forks',
    // What one file has loaded, the next one of the same process has, too.
    isolate: false,
    // By default a core is left alone; nobody waits beside.
    maxWorkers: availableParallelism(),
  },
}))
