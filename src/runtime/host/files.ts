import { closeSync, constants, fsyncSync, openSync, renameSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { createFile, makeTrustedFolder, openTrusted, readTrustedFile } from '../../os/trust.ts'

/** The file system calls that durable state needs. Each throws if it fails. */
export interface Files {
  /** Throws if another user could change the folder. */
  readonly makeFolder: (folder: string) => void
  /** Returns the size in bytes, or `undefined` if the file does not exist. */
  readonly size: (file: string) => number | undefined
  readonly read: (file: string) => string
  /** Creates or replaces with mode 0600, writes, and calls fsync. */
  readonly write: (file: string, text: string) => void
  /** Appends and calls fsync. Without this function, every save writes a large state in full. */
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
  syncFolder: folder => withDescriptor(openSync(folder, 'r'), fsyncSync),
}

/** Replaces a file atomically: a crash at any instant leaves the old file or the new one. */
export function replaceFile(files: Files, file: string, text: string): void {
  files.write(`${file}.new`, text)
  files.rename(`${file}.new`, file)
  files.syncFolder(path.dirname(file))
}

function writeSynced(handle: number, text: string): void {
  withDescriptor(handle, () => {
    // Unlike `writeSync`, this continues after a short write, so a full disk causes an error.
    writeFileSync(handle, text)
    fsyncSync(handle)
  })
}

function withDescriptor(handle: number, use: (handle: number) => void): void {
  try {
    use(handle)
  } finally {
    closeSync(handle)
  }
}
