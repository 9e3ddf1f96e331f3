import type { Random } from '../../../core/random.ts'
import type { Files } from '../../../runtime/host/files.ts'

type Contents = ReadonlyMap<string, string>

/** The disk of a simulated machine. What was not synced may or may not survive a power loss. */
export interface Disk extends Files {
  readonly losePower: () => void
  /** Writes a file without fsync, which only a full disk refuses. */
  readonly writeCached: (file: string, text: string) => void
  /** Restores the files under `folder` as they were at this time; before 0 there were none. */
  readonly restore: (folder: string, time: number) => void
  readonly contents: () => Contents
  /** Takes the files under `folder` from another disk. */
  readonly copyFrom: (other: Disk, folder: string) => void
  /** Truncates the files under `folder`. */
  readonly tear: (folder: string) => void
}

interface DiskFaults {
  readonly full: () => boolean
  readonly fsyncFails: () => boolean
}

export function createDisk(r: Random, now: () => number, faults: DiskFaults): Disk {
  const folders = new Set<string>()
  const synced: { readonly at: number; readonly contents: Contents }[] = []
  let cached = new Map<string, string>()
  const sync = (): void => void synced.push({ at: now(), contents: new Map(cached) })
  const torn = (text: string): string => text.slice(0, Math.floor((text.length * r.between(0, 9)) / 10))

  function read(file: string): string {
    const text = cached.get(file)
    if (text === undefined) throw failure('ENOENT', 'no such file or directory')
    return text
  }

  return {
    makeFolder: folder => void folders.add(folder),
    size: file => (folders.has(file) ? 0 : cached.get(file)?.length),
    read,
    write: (file, text) => {
      const full = faults.full()
      if (!full && !(faults.fsyncFails() && r.chance(0.5))) return void cached.set(file, text)
      cached.set(file, torn(text))
      throw full ? failure('ENOSPC', 'no space left on device') : failure('EIO', 'i/o error, fsync')
    },
    writeCached: (file, text) => {
      if (faults.full()) throw failure('ENOSPC', 'no space left on device')
      cached.set(file, text)
    },
    append: (file, text) => {
      const full = faults.full()
      const failed = full || (faults.fsyncFails() && r.chance(0.5))
      cached.set(file, read(file) + (failed ? torn(text) : text))
      if (failed) throw full ? failure('ENOSPC', 'no space left on device') : failure('EIO', 'i/o error, fsync')
    },
    // This needs no free space, and is durable without a sync of the folder.
    overwrite: (file, text) => {
      const failed = faults.fsyncFails() && r.chance(0.5)
      const written = failed ? torn(text) : text
      const result = written + read(file).slice(written.length)
      cached.set(file, result)
      synced.push({ at: now(), contents: new Map(synced.at(-1)?.contents).set(file, result) })
      if (failed) throw failure('EIO', 'i/o error, fsync')
    },
    remove: file => void cached.delete(file),
    freeBytes: () => (faults.full() ? 0 : Number.POSITIVE_INFINITY),
    rename: (from, to) => {
      cached.set(to, read(from))
      cached.delete(from)
    },
    syncFolder: () => {
      if (faults.fsyncFails()) throw failure('EIO', 'i/o error, fsync')
      sync()
    },
    losePower: () => {
      if (r.chance(0.5)) sync()
      else cached = new Map(synced.at(-1)?.contents)
    },
    restore: (folder, time) => {
      for (const file of cached.keys()) if (file.startsWith(folder)) cached.delete(file)
      for (const [file, text] of synced.findLast(one => one.at <= time)?.contents ?? [])
        if (file.startsWith(folder)) cached.set(file, text)
      sync()
    },
    contents: () => cached,
    copyFrom: (other, folder) => {
      for (const [file, text] of other.contents()) if (file.startsWith(folder)) cached.set(file, text)
      sync()
    },
    tear: folder => {
      for (const [file, text] of cached) if (file.startsWith(folder)) cached.set(file, torn(text))
      sync()
    },
  }
}

export function failure(code: string, message: string): Error {
  return Object.assign(new Error(`${code}: ${message}`), { code })
}
