import {
  closeSync,
  constants,
  fsyncSync,
  openSync,
  renameSync,
  rmSync,
  statfsSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { open, rename, rm } from 'node:fs/promises'
import os from 'node:os'
import { createFile, makeTrustedFolder, openTrusted, readTrustedFile } from '../../os/trust.ts'
import { fileCallWitness, witnessFileCall } from './witness.ts'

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
  /** Overwrites the beginning of an existing file in place, and calls fsync. Without this function, a store has no reserve. */
  readonly overwrite?: (file: string, text: string) => void
  /** Removes a file, if it exists. */
  readonly remove?: (file: string) => void
  /** The bytes that new files in this folder can take. */
  readonly freeBytes?: (folder: string) => number
  /** Survives a power loss only after `syncFolder`. */
  readonly rename: (from: string, to: string) => void
  readonly syncFolder: (folder: string) => void
  /** Makes one of these calls without blocking the thread. */
  readonly inBackground?: (change: FileChange) => Promise<void>
}

/** A call of `Files` that writes to the disk, with its arguments. */
export type FileChange =
  | readonly [call: 'write' | 'append' | 'overwrite', file: string, text: string]
  | readonly [call: 'rename', from: string, to: string]
  | readonly [call: 'remove' | 'syncFolder', file: string]

export const realFiles: Files = {
  makeFolder: folder => makeTrustedFolder(folder),
  size: file => statSync(file, { throwIfNoEntry: false })?.size,
  read: readTrustedFile,
  write: (file, text) => writeSynced(createFile(file, 0o600), text),
  append: (file, text) => writeSynced(openTrusted(file, O_WRONLY | O_APPEND | O_CREAT), text),
  overwrite: (file, text) => writeSynced(openTrusted(file, O_WRONLY), text, 'overwrite'),
  remove: file => rmSync(file, { force: true }),
  freeBytes,
  rename: (from, to) => {
    renameSync(from, to)
    witnessFileCall('rename')
  },
  syncFolder: folder => withDescriptor(openSync(folder, 'r'), handle => sync(handle, 'syncFolder')),
  inBackground: changeInBackground,
}

/** The files are in a trusted folder, and were checked when the daemon read them. No link is followed. */
async function changeInBackground([call, file, other = '']: FileChange): Promise<void> {
  const note = fileCallWitness()
  if (call === 'remove') return rm(file, { force: true })
  if (call === 'rename') return rename(file, other).then(() => note(call))
  if (call === 'write') await rm(file, { force: true })
  const handle = await open(file, openFlags[call], 0o600)
  try {
    if (call !== 'syncFolder') await handle.writeFile(other).then(() => note(call === 'append' ? 'write' : call))
    await handle.sync().then(() => note(call === 'syncFolder' ? call : 'sync'))
  } finally {
    await handle.close()
  }
}

const { O_RDONLY, O_WRONLY, O_CREAT, O_EXCL, O_APPEND, O_NOFOLLOW } = constants
const openFlags = {
  write: O_WRONLY | O_CREAT | O_EXCL,
  append: O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW,
  overwrite: O_WRONLY | O_NOFOLLOW,
  syncFolder: O_RDONLY,
}

/** The first of the numbered names, from 1, that no file has. */
export function unusedName(files: Files, nameOf: (count: number) => string): string {
  let count = 1
  while (files.size(nameOf(count)) !== undefined) count++
  return nameOf(count)
}

/** Whether a call failed for lack of blocks, inodes or quota. After such an error from `replacing`, the old file is in place. */
export function isNoSpace(error: unknown): boolean {
  const { code, errno } = (error ?? {}) as NodeJS.ErrnoException
  // Node has no name for EDQUOT.
  return code === 'ENOSPC' || errno === -os.constants.errno.EDQUOT
}

/** Saving a state creates up to this many files. */
const inodesNeeded = 2

export function freeBytes(folder: string): number {
  const { bsize, blocks, bfree, bavail, files, ffree } = statfsSync(folder)
  // A file system without a limit reports totals of 0.
  if (files > 0 && ffree < inodesNeeded) return 0
  return blocks === 0 ? Number.POSITIVE_INFINITY : bsize * (process.geteuid?.() === 0 ? bfree : bavail)
}

function writeSynced(handle: number, text: string, call: 'write' | 'overwrite' = 'write'): void {
  withDescriptor(handle, () => {
    // Unlike `writeSync`, this continues after a short write, so a full disk causes an error.
    writeFileSync(handle, text)
    witnessFileCall(call)
    sync(handle, 'sync')
  })
}

function sync(handle: number, call: 'sync' | 'syncFolder'): void {
  fsyncSync(handle)
  witnessFileCall(call)
}

function withDescriptor(handle: number, use: (handle: number) => void): void {
  try {
    use(handle)
  } finally {
    closeSync(handle)
  }
}
