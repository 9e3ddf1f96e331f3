import { spawn } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import type { SuiteResult } from './suite.ts'

/** Runs suites in a child process and returns their results. Throws if the process ends without a report. */
export async function runInChild(
  names: readonly string[],
  outside: string | undefined,
): Promise<readonly SuiteResult[]> {
  const main = fileURLToPath(new URL('../main.js', import.meta.url))
  const env = { ...process.env, MUSTER_CORPUS: outside ?? '' }
  const child = spawn(process.execPath, [main, ...names, '--json'], { env, stdio: ['ignore', 'pipe', 'inherit'] })
  const end = () => void child.kill()
  process.once('exit', end)
  let text = ''
  child.stdout.setEncoding('utf8').on('data', more => {
    text += more
  })
  const how = await new Promise<number | string>((resolve, reject) => {
    child.once('error', reject)
    child.once('close', (code, signal) => resolve(code ?? signal ?? 'nothing'))
  })
  process.off('exit', end)
  // Exit code 1 means that a suite failed, which the report describes.
  if (how !== 0 && how !== 1) throw new Error(`the process that ran ${names.join(', ')} ended with ${how}`)
  return (JSON.parse(text) as { readonly suites: readonly SuiteResult[] }).suites
}
