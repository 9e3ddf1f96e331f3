/*
 * A sequence of changes to files is written once, as a generator of its calls. `runNow` makes the calls on this thread, as a daemon does
 * while it starts. `runInBackground` makes them in the thread pool, as it must from then on.
 */
import path from 'node:path'
import { type FileChange, type Files, isNoSpace } from './files.ts'

/** The error of a call is thrown at its `yield`. */
export type FileWork<T = void> = Generator<FileChange, T, void>

export function runNow<T>(files: Files, work: FileWork<T>): T {
  let next = work.next()
  while (!next.done) {
    try {
      changeNow(files, next.value)
    } catch (error) {
      next = work.throw(error)
      continue
    }
    next = work.next()
  }
  return next.value
}

/** `around` encloses each stretch of the work that runs on this thread, with the beginning of its call. */
export function runInBackground<T>(
  files: Files,
  work: FileWork<T>,
  around: (stretch: () => void) => void = stretch => stretch(),
): Promise<T> {
  const { inBackground = async change => changeNow(files, change) } = files
  return new Promise((resolve, reject) => {
    const proceed = (resume: () => IteratorResult<FileChange, T>): void =>
      around(() => {
        try {
          const next = resume()
          if (next.done) return resolve(next.value)
          inBackground(next.value).then(
            () => proceed(() => work.next()),
            error => proceed(() => work.throw(error)),
          )
        } catch (error) {
          reject(error)
        }
      })
    proceed(() => work.next())
  })
}

export function changeNow(files: Files, [call, file, other = '']: FileChange): void {
  files[call]?.(file, other)
}

/** Replaces a file atomically: a crash at any instant leaves the old file or the new one. */
export function* replacing(file: string, text: string): FileWork {
  try {
    yield ['write', `${file}.new`, text]
    yield ['rename', `${file}.new`, file]
  } catch (error) {
    // A partial file would take the last free space.
    if (isNoSpace(error)) yield ['remove', `${file}.new`]
    throw error
  }
  try {
    yield ['syncFolder', path.dirname(file)]
  } catch (error) {
    // Either file may survive a crash now, so this error must not pass for `isNoSpace`.
    throw new Error((error as Error).message, { cause: error })
  }
}

export function replaceFile(files: Files, file: string, text: string): void {
  runNow(files, replacing(file, text))
}

/** Writes files in the background, one at a time, so that a slow disk takes only one thread of the pool. */
export interface FileWriter {
  /** Takes the place of any work for this file that has not begun. */
  readonly update: (file: string, work: () => FileWork, onError: (error: Error) => void) => void
  /** Resolves when all work has ended. */
  readonly idle: () => Promise<void>
}

export function fileWriter(files: Files): FileWriter {
  const waiting = new Map<string, () => Promise<void>>()
  let running: Promise<void> | undefined

  async function drain(): Promise<void> {
    for (const [file, write] of waiting) {
      waiting.delete(file)
      await write()
    }
    running = undefined
  }

  return {
    update: (file, work, onError) => {
      waiting.set(file, () => runInBackground(files, work()).catch(onError))
      running ??= drain()
    },
    idle: async () => running,
  }
}
