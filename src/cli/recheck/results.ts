import { copyFileSync, existsSync, linkSync, mkdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import path from 'node:path'
import { replaceFile } from '../../runtime/host/file-work.ts'
import { realFiles } from '../../runtime/host/files.ts'
import { parseRecheck, type Recheck, recheckFolder, verdictFile } from '../../trace/rechecks.ts'
import { foldersIn } from '../shared/stores.ts'

/** The evidence of so many first rejections is kept, and that of the latest. */
const firstKept = 3
/** The limit on the segments that lead up to a rejected one. */
const leadInBytes = 8 * 2 ** 20

/** The stored verdict and evidence of one recording. */
export class Results {
  readonly #folder: string
  readonly #file: string

  constructor(state: string, recording: string) {
    this.#folder = path.resolve(recheckFolder(state, recording))
    this.#file = verdictFile(state, recording)
  }

  read(): Recheck {
    return existsSync(this.#file) ? parseRecheck(readFileSync(this.#file, 'utf8')) : {}
  }

  /** Reads the file again, because the operator may have cleared it during a check. */
  update(change: Recheck): void {
    mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
    replaceFile(realFiles, this.#file, `${JSON.stringify({ ...this.read(), ...change }, null, 2)}\n`)
  }

  /** Keeps a rejected segment from rotation, with those before it and the checker's report. Returns their folder. */
  keep(leadIn: readonly string[], rejected: string, report: string): string {
    this.#removeFrom(firstKept)
    const folder = path.join(this.#folder, path.basename(rejected, '.jsonl.gz'))
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    let bytes = 0
    for (const file of [rejected, ...leadIn.toReversed()]) {
      if (file !== rejected) bytes += statSync(file, { throwIfNoEntry: false })?.size ?? Infinity
      if (bytes <= leadInBytes) linkOrCopy(file, path.join(folder, path.basename(file)))
    }
    replaceFile(
      realFiles,
      path.join(folder, 'rejection.txt'),
      report.replaceAll(path.dirname(rejected), () => folder),
    )
    return folder
  }

  clear(): void {
    const latest = this.read().latest === 'accepted' ? 'accepted' : undefined
    this.update({ latest, rejected: undefined, undetermined: undefined })
    this.#removeFrom(0)
  }

  #removeFrom(index: number): void {
    for (const name of foldersIn(this.#folder).slice(index)) rmSync(path.join(this.#folder, name), { recursive: true })
  }
}

/** A link takes no space, but the store may be on a disk of its own. */
function linkOrCopy(from: string, to: string): void {
  rmSync(to, { force: true })
  try {
    linkSync(from, to)
  } catch {
    copyFileSync(from, to)
  }
}
