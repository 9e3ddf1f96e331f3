import { spawn } from 'node:child_process'
import type { Pieces } from '../../formats/input/decompressed.ts'
import { shortLine } from '../../formats/input/muster-report.ts'

const patienceMs = 10 * 60_000

export class ProgramFailure extends Error {
  readonly exitCode: number | null
  constructor(message: string, exitCode: number | null) {
    super(message)
    this.exitCode = exitCode
  }
}

/** Streams the output of a program, which runs without a shell. If it fails, the stream ends with its last error line. */
export async function* outputOf(program: string, args: readonly string[]): Pieces {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] })
  let errors = ''
  child.stderr.on('data', more => {
    errors = `${errors}${more}`.slice(-2000)
  })
  child.on('error', error => {
    errors = `${program} cannot be run: ${(error as NodeJS.ErrnoException).code}`
  })
  const closed = new Promise<number | null>(resolve => child.on('close', resolve))
  function end(error?: Error): void {
    if (child.pid !== undefined) child.kill('SIGKILL')
    child.stdout.destroy(error)
    child.stderr.destroy()
  }
  const timer = setTimeout(() => end(new Error(`${program} did not end in ${patienceMs / 60_000} minutes`)), patienceMs)
  try {
    yield* child.stdout
    const code = await closed
    // A line in parentheses is a pointer to the help.
    const why = errors.split('\n').findLast(line => /^[^(\s]/.test(line)) ?? `${program} exited with ${code}`
    if (code !== 0) throw new ProgramFailure(shortLine(why), code)
  } finally {
    clearTimeout(timer)
    end()
  }
}
