import { deflateRawSync, inflateRawSync } from 'node:zlib'
import type { Json } from '../../trace/values.ts'
import { checkedLine, withChecksum } from './checksum.ts'
import { type FileWork, replacing } from './file-work.ts'
import { type Files, isNoSpace } from './files.ts'

/*
 * The reserve holds a node's latest state while the disk is full. It is two preallocated files, which are overwritten in place, so a
 * save needs no new block and no inode. Both get the same record, one after the other: a power loss can tear only one of them, and
 * damage to one never brings back an older record.
 */

/** A state, as its difference from the state file. */
export interface ReserveRecord {
  /** The checksum of the state file that the record applies to. With any other state file, the record is obsolete. */
  readonly base: string
  readonly lives: number
  /** A delta for `jsonWithDelta`. */
  readonly delta: Json
}

export interface Reserve {
  /** The record that an earlier incarnation left, or `damaged` if neither copy is intact. */
  readonly found: ReserveRecord | 'damaged' | undefined
  /** The size of each copy in bytes. It is 0 until `allocate` has succeeded, and so is the result of `used` without a record. */
  readonly capacity: () => number
  readonly used: () => number
  /** Creates the files with this size, unless they have it already or the disk is full. The reserve must be empty. */
  readonly allocate: (bytes: number) => FileWork
  /** Stores a record durably. Returns `false`, and changes nothing, if it takes more than `limit` bytes. */
  readonly write: (record: ReserveRecord, limit: number) => FileWork<boolean>
  readonly clear: () => FileWork
}

const empty = withChecksum('')
const maxRecordBytes = 256 * 2 ** 20

/** Opens the reserve of the state file `file`. `read` returns the text of a file, if it exists. */
export function openReserve(files: Files, file: string, read: (file: string) => string | undefined): Reserve {
  const names = [`${file}.reserve-1`, `${file}.reserve-2`]
  const texts = names.map(read)
  const lines = texts.map(text => (text === undefined ? undefined : checkedLine(text)?.line))
  const line = lines.find(one => one !== undefined)
  const sizes = texts.map(text => text?.length ?? 0)
  let current = line === undefined ? undefined : withChecksum(line)
  /** The copies that may differ from `current`. One that may be torn comes first. */
  let stale = names.filter((_, i) => texts[i] !== undefined && (line === undefined || lines[i] !== line))
  const existing = (): readonly string[] => names.filter((_, i) => sizes[i] !== 0 || texts[i] !== undefined)
  const capacity = (): number => (files.overwrite ? Math.min(...sizes) : 0)

  function* put(text: string): FileWork {
    // While one copy is being overwritten, the other must hold the last record.
    for (; stale[0] !== undefined; stale.shift()) yield ['overwrite', stale[0], current ?? empty]
    for (const name of text === (current ?? empty) ? [] : existing()) {
      stale.unshift(name)
      yield ['overwrite', name, text]
    }
    stale = []
    current = text
  }

  return {
    found: line ? decoded(line) : line === undefined && stale.length > 0 ? 'damaged' : undefined,
    capacity,
    used: () => (current === undefined || current === empty ? 0 : current.length),
    *allocate(bytes) {
      try {
        for (const [i, name] of names.entries())
          if (files.overwrite && (sizes[i] ?? 0) < bytes) {
            yield* replacing(name, empty.padEnd(bytes))
            sizes[i] = bytes
          }
      } catch (error) {
        if (!isNoSpace(error)) throw error
      }
    },
    *write(record, limit) {
      const text = withChecksum(deflateRawSync(JSON.stringify(record)).toString('base64'))
      if (text.length > Math.min(limit, capacity())) return false
      yield* put(text)
      return true
    },
    clear: () => put(empty),
  }
}

function decoded(line: string): ReserveRecord {
  return JSON.parse(inflateRawSync(Buffer.from(line, 'base64'), { maxOutputLength: maxRecordBytes }).toString())
}
