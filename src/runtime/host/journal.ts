import { createHash, type Hash } from 'node:crypto'
import path from 'node:path'
import { deltaOf, jsonWithDelta } from '../../core/delta.ts'
import type { NodeState, Stack } from '../../core/stack.ts'
import { same, type Value } from '../../core/value.ts'
import type { Json } from '../../trace/values.ts'
import { type FileWork, replacing } from './file-work.ts'
import type { Files } from './files.ts'

/*
 * A journal stores a large durable state as lines of JSON: a snapshot, then one delta for each save. The state file holds a
 * `CommitRecord` with the committed length. Text that a crash left beyond that length is ignored; a shorter journal is damaged.
 */

/** Describes the committed prefix of the file `NAME.SLOT`. `length` is in UTF-16 code units. */
export interface CommitRecord {
  readonly slot: 'a' | 'b'
  readonly length: number
  readonly sha256: string
}

export interface Journal {
  readonly commitRecord: () => CommitRecord
  /** Appends a delta. Returns `false` if the deltas would outgrow the snapshot, or appending is unsupported: begin a new journal. */
  readonly add: (state: NodeState) => FileWork<boolean>
}

export const journalFile = (file: string, slot: CommitRecord['slot']): string => `${file}.${slot}`

/** `snapshot` is the JSON of `state`. `slot` must differ from the slot in the commit record on disk. */
export function* beginJournal(
  { files, file, stack }: { readonly files: Files; readonly file: string; readonly stack: Stack },
  slot: CommitRecord['slot'],
  { state, snapshot }: { readonly state: NodeState; readonly snapshot: string },
): FileWork<Journal> {
  const name = journalFile(file, slot)
  const hash: Hash = createHash('sha256').update(`${snapshot}\n`)
  const snapshotLength = snapshot.length + 1
  let [length, last] = [snapshotLength, state]
  // A power loss must not restore an older commit record that names this slot.
  yield ['syncFolder', path.dirname(file)]
  yield* replacing(name, `${snapshot}\n`)
  return {
    commitRecord: () => ({ slot, length, sha256: hash.copy().digest('hex') }),
    *add(now) {
      if (!files.append) return false
      const line = `${JSON.stringify(differences(stack, last, now))}\n`
      if (length + line.length > 2 * snapshotLength) return false
      yield ['append', name, line]
      hash.update(line)
      length += line.length
      last = now
      return true
    },
  }
}

/** Applies the deltas to the snapshot. Returns `undefined` if the text does not match the committed checksum. */
export function replayJournal(text: string, { length, sha256 }: CommitRecord): Json | undefined {
  const committed = text.slice(0, length)
  if (createHash('sha256').update(committed).digest('hex') !== sha256) return undefined
  const lines = committed.trimEnd().split('\n')
  return lines.map(line => JSON.parse(line) as Json).reduce((state, delta) => jsonWithDelta(state, delta))
}

/** The delta between the durable fields of two states. */
export function differences(stack: Stack, before: NodeState, after: NodeState): Json {
  const all: Record<string, Record<string, Json>> = {}
  for (const [i, machine] of stack.machines.entries())
    for (const { name, shape, durable } of machine.state) {
      const [old, now] = [before, after].map(state => (state[i] as unknown as Record<string, Value>)[name] as Value)
      if (durable && !same(old, now))
        all[machine.name] = { ...all[machine.name], [name]: deltaOf(shape, old as Value, now as Value) }
    }
  return all
}
