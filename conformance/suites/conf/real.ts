import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import path from 'node:path'

/** What real corosync says of a file. */
export interface Verdict {
  readonly accepted: boolean
  /** Its words, without their times. */
  readonly message: string
}

const patience = 10_000

/** `corosync -t` reads a file, says whether it would start with it, and ends. `undefined`: there is no corosync here. */
export function askCorosync(text: string, folder: string, name: string): Promise<Verdict | undefined> {
  const file = path.join(folder, `${name}.conf`)
  writeFileSync(file, text)
  return new Promise((resolve, reject) => {
    // It opens the log file that it is told of, from the folder where it stands.
    execFile('corosync', ['-t', '-c', file], { cwd: folder, timeout: patience }, (error, stdout, stderr) => {
      if (error && 'code' in error && error.code === 'ENOENT') resolve(undefined)
      else if (error?.killed) reject(new Error(`corosync -t has no answer to ${file} after ${patience} ms`))
      else resolve({ accepted: error === null, message: plain(`${stdout}${stderr}`) })
    })
  })
}

function plain(text: string): string {
  const lines = text.split('\n').map(line => line.replace(/^\w{3} \d\d [\d:.]+ /, '').trim())
  return lines.filter(line => line !== '' && !line.includes('exiting')).join('; ')
}
