import { closeSync, constants, fsyncSync, openSync, renameSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { createFile, makeTrustedFolder, openTrusted, readTrustedFile } from '../../os/trust.ts'

/** The file system calls behind durable state. Each throws when the system refuses. */
export interface Files {
  /** Throws if another user could change the folder. */
  readonly makeFolder: (folder: string) => void
  /** In bytes; `undefined` when there is no such file. */
  readonly size: (file: string) => number | undefined
  readonly read: (file: string) => string
  /** Creates or replaces with mode 0600, writes, and calls fsync. */
  readonly write: (file: string, text: string) => void
  /** Writes behind what a file has, and calls fsync. Without it, a large state is written whole each time. */
  readonly append?: (file: string, text: string) => void
  /** Survives a power loss only after `syncFolder`. */
  readonly rename: (from: string, to: string) => void
  readonly syncFolder: (folder: string) => void
}

export const realFiles: Files = {
  makeFolder: folder => makeTrustedFolder(folder),
  size: file => statSync(file, { throwIfNoEntry: false })?.size,
  read: readTrustedFile,
  write: (file, text) => writeSynced(createFile(file, 0o600), text),
  append: (file, text) =>
    writeSynced(openTrusted(file, constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT), text),
  rename: (from, to) => renameSync(from, to),
  syncFolder: folder => closing(openSync(folder, 'r'), fsyncSync),
}

/** A crash at any instant leaves the old file or the new one. */
export function replaceFile(files: Files, file: string, text: string): void {
  files.write(`${file}.new`, text)
  files.rename(`${file}.new`, file)
  files.syncFolder(path.dirname(file))
}

function writeSynced(handle: number, text: string): void {
  closing(handle, () => {
    // In whole: a disk that fills up takes a part first.
    writeFileSync(handle, text)
    fsyncSync(handle)
  })
}

function closing(handle: number, use: (handle: number) => void): void {
  try {
    use(handle)
  } finally {
    closeSync(handle)
  }
}
