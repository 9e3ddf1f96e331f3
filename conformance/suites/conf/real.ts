import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import path from 'node:path'

/** The verdict of real corosync on a file. */
export interface Verdict {
  readonly accepted: boolean
  /** Its output, without timestamps. */
  readonly message: string
}

const timeoutMs = 10_000

/** Runs `corosync -t`, which only validates the file. Resolves to `undefined` if corosync is not installed. */
export function askCorosync(text: string, folder: string, name: string): Promise<Verdict | undefined> {
  const file = path.join(folder, `${name}.conf`)
  writeFileSync(file, text)
  return new Promise((resolve, reject) => {
    // corosync opens the configured log file relative to its working directory.
    execFile('corosync', ['-t', '-c', file], { cwd: folder, timeout: timeoutMs }, (error, stdout, stderr) => {
      if (error && 'code' in error && error.code === 'ENOENT') resolve(undefined)
      else if (error?.killed) reject(new Error(`corosync -t has no answer to ${file} after ${timeoutMs} ms`))
      else resolve({ accepted: error === null, message: plain(`${stdout}${stderr}`) })
    })
  })
}

function plain(text: string): string {
  const lines = text.split('\n').map(line => line.replace(/^\w{3} \d\d [\d:.]+ /, '').trim())
  return lines.filter(line => line !== '' && !line.includes('exiting')).join('; ')
}
