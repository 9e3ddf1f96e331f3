import { closeSync, fsyncSync, mkdirSync, openSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'

/** The file system calls behind durable state. Each throws when the system refuses. */
export interface Files {
  readonly makeFolder: (folder: string) => void
  /** In bytes; `undefined` when there is no such file. */
  readonly size: (file: string) => number | undefined
  readonly read: (file: string) => string
  /** Creates or truncates with mode 0600, writes, and calls fsync. */
  readonly write: (file: string, text: string) => void
  /** Writes behind what a file has, and calls fsync. Without it, a large state is written whole each time. */
  readonly append?: (file: string, text: string) => void
  /** Survives a power loss only after `syncFolder`. */
  readonly rename: (from: string, to: string) => void
  readonly syncFolder: (folder: string) => void
}

export const realFiles: Files = {
  makeFolder: folder => void mkdirSync(folder, { recursive: true }),
  size: file => statSync(file, { throwIfNoEntry: false })?.size,
  read: file => readFileSync(file, 'utf8'),
  write: (file, text) => writeSynced(file, 'w', text),
  append: (file, text) => writeSynced(file, 'a', text),
  rename: (from, to) => renameSync(from, to),
  syncFolder: folder => withFile(folder, 'r', fsyncSync),
}

/** A crash at any instant leaves the old file or the new one. */
export function replaceFile(files: Files, file: string, text: string): void {
  files.write(`${file}.new`, text)
  files.rename(`${file}.new`, file)
  files.syncFolder(path.dirname(file))
}

function writeSynced(file: string, flags: string, text: string): void {
  withFile(file, flags, handle => {
    // In whole: a disk that fills up takes a part first.
    writeFileSync(handle, text)
    fsyncSync(handle)
  })
}

function withFile(name: string, flags: string, use: (handle: number) => void): void {
  const handle = openSync(name, flags, 0o600)
  try {
    use(handle)
  } finally {
    closeSync(handle)
  }
}
