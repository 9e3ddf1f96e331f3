import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { packageRoot } from '../spec-loader/load.ts'

/** A compiled file, such as `src/cli/main.js`, for tests that need real processes. */
export function built(name: string): string {
  return path.join(packageRoot(), 'dist', name)
}

/** The compiled main file of `muster`. */
export const cli = built('src/cli/main.js')

interface Ran {
  readonly status: number
  readonly stdout: string
  readonly stderr: string
}

let calls = 0

/**
 * Runs `muster ARGS…` in this process, by importing its main file again, and captures its output and exit code. Calls must not overlap,
 * since all output of the process is captured meanwhile.
 */
export async function muster(...args: readonly string[]): Promise<Ran> {
  const output = { stdout: '', stderr: '' }
  const { argv, exitCode } = process
  const listeners = new Set(process.stdout.listeners('error'))
  const restore = (['stdout', 'stderr'] as const).map(name => {
    const stream = process[name]
    const { write } = stream
    stream.write = ((text: string | Uint8Array) => {
      output[name] += typeof text === 'string' ? text : Buffer.from(text).toString('utf8')
      return true
    }) as typeof write
    return () => {
      stream.write = write
    }
  })
  process.argv = [process.execPath, cli, ...args]
  process.exitCode = undefined
  try {
    await import(`${pathToFileURL(cli).href}?call=${calls++}`)
    const status = Number(process.exitCode ?? 0)
    if (args.includes('--json') && !args.includes('--help'))
      (await import('./output-schema.ts')).holdAgainstSchema(args, status, output.stdout)
    return { status, ...output }
  } finally {
    for (const one of restore) one()
    for (const one of process.stdout.listeners('error'))
      if (!listeners.has(one)) process.stdout.off('error', one as () => void)
    Object.assign(process, { argv, exitCode })
  }
}
