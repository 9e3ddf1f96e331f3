import { appendFileSync, mkdirSync, statfsSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { archiveLimits, contentsOf } from './archive.ts'
import type { Pieces } from './decompressed.ts'

const leftFree = 64 * 2 ** 20
const maxEntries = 200_000

/**
 * Writes the wanted regular files of a tarball below a private folder, and returns messages about what was not read. Links, modes and
 * owners are not restored, and no name leads out of the folder.
 */
export async function unpack(
  archive: string,
  folder: string,
  wanted: (name: string) => boolean,
  maxBytes: number,
): Promise<readonly string[]> {
  const limits = { ...archiveLimits, nesting: 1, entries: maxEntries, unpacked: maxBytes }
  const divert = (label: string, pieces: Pieces): Promise<void> =>
    save(path.join(folder, label.slice(archive.length)), pieces, maxBytes)
  return (await contentsOf([archive], wanted, limits, { divert })).gaps
}

/** Writes a new private file. Throws at the limit, and before the disk is full. */
export async function save(file: string, pieces: Pieces, maxBytes: number): Promise<void> {
  mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
  writeFileSync(file, '', { flag: 'wx', mode: 0o600 })
  let bytes = 0
  for await (const piece of pieces) {
    bytes += piece.length
    if (bytes > maxBytes) throw new Error(`it is larger than ${maxBytes / 2 ** 20} MiB`)
    const { bsize, blocks, bavail } = statfsSync(file)
    if (blocks > 0 && bsize * bavail < leftFree) throw new Error(`the disk of ${path.dirname(file)} is nearly full`)
    appendFileSync(file, piece)
  }
}
