import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { isLibrary } from '../lang/library.ts'
import { packageRoot, type Source } from '../spec-loader/load.ts'

export interface ModelCheck {
  readonly holds: boolean
  /** The verdict with its counts, or the error message. */
  readonly summary: string
  /** The whole output of `muster check`. */
  readonly text: string
  /** The HTML file of the first counterexample. */
  readonly page: string | undefined
}

/** Limits the search, so that a model with unbounded states does not run for as long as the editor. */
const maxSeconds = 120

/** Copies the texts, saved or not, to an empty folder and checks a model there. A child process keeps the server responsive. */
export function checkModel(
  model: string,
  sources: readonly Source[],
  folder: string,
  signal: AbortSignal,
): Promise<ModelCheck> {
  for (const { module, text } of sources.filter(one => !isLibrary(one))) {
    const file = path.join(folder, 'spec', `${module}.mu`)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  const page = path.join(folder, `${model}.html`)
  const muster = path.join(packageRoot(), 'dist', 'src', 'cli', 'main.js')
  const args = [muster, 'check', model, '--spec', 'spec', '--max-seconds', `${maxSeconds}`, '--report', `html=${page}`]
  return new Promise(resolve => {
    execFile(process.execPath, args, { cwd: folder, signal, maxBuffer: 2 ** 26 }, (error, stdout, stderr) => {
      const [summary = ''] = (stdout || stderr || String(error)).split('\n')
      resolve({ holds: !error, summary, text: stderr + stdout, page: existsSync(page) ? page : undefined })
    })
  })
}
