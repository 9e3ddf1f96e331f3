import type { NodeId } from '../../core/machine.ts'
import type { NodeState, Stack } from '../../core/stack.ts'
import { encodeKept } from '../../trace/events.ts'
import type { Json } from '../../trace/values.ts'
import { checkedLine, withChecksum } from './checksum.ts'
import { type FileWork, replacing } from './file-work.ts'
import { type Files, isNoSpace } from './files.ts'
import { beginJournal, type CommitRecord, type Journal, journalFile, replayJournal } from './journal.ts'
import { witnessState } from './witness.ts'

/** The intact content of a state file, with its journal replayed. */
export interface StateFile {
  readonly checksum: string
  readonly lives: number
  /** `null` if no state has been saved yet. */
  readonly kept: Stored | null
}

export interface StateWriter {
  /** Replaces the state atomically and durably, and returns the file's checksum. After an error of `isNoSpace`, the old state is in place. */
  readonly write: (state: NodeState | undefined) => FileWork<string>
  /** The size of the last state that was to be written, or of its journal. */
  readonly bytes: () => number
}

const maxFileBytes = 16 * 2 ** 20
/** This is enough for the largest CIB, its history, and the conflicting CIBs that are preserved for the operator. */
const maxStateBytes = 160 * 2 ** 20
/** A larger state is stored in a journal, so that a save writes only the change. */
const journalThreshold = 64 * 2 ** 10

/** The stored state is unusable. Starting without it could violate guarantees that earlier incarnations gave. */
export class StoreError extends Error {
  constructor(file: string, why: string) {
    super(`${file}: ${why}`)
    this.name = 'StoreError'
  }
}

/** Durable fields by machine, as stored in JSON. */
export type Stored = Readonly<Record<string, Readonly<Record<string, Json>>>>

/** The first line of the state file; the second is its checksum. Version 1 has the state itself in `kept`, and version 2 has a commit record in `journal`. */
interface Content {
  readonly version?: number
  readonly node: NodeId
  /** The number of starts of the node, including the one that wrote the file. */
  readonly lives: number
  readonly kept?: Stored | null
  readonly journal?: CommitRecord
}

export function stateWriter(
  files: Files,
  file: string,
  stack: Stack,
  head: Pick<Content, 'node' | 'lives'>,
): StateWriter {
  let journal: Journal | undefined
  /** Whether the last save is known to have left a state file without a journal. */
  let knownUnjournalled = false
  let bytes = 0

  function* commit(content: Pick<Content, 'kept' | 'journal'>): FileWork<string> {
    const text = withChecksum(JSON.stringify({ muster: 'kept', version: content.journal ? 2 : 1, ...head, ...content }))
    yield* replacing(file, text)
    return text.slice(text.indexOf('\n') + 1, -1)
  }

  function* writeSnapshot(state: NodeState | undefined): FileWork<string> {
    const stored = state ? encodeKept(stack, state) : null
    const snapshot = JSON.stringify(stored)
    bytes = Buffer.byteLength(snapshot)
    if (bytes > maxStateBytes) throw new RangeError(`it has more than ${maxStateBytes} bytes`)
    // Journals alternate between two files, so that the old journal stays valid until the state file is replaced.
    const slotInUse = knownUnjournalled ? undefined : readContent(files, file)?.journal?.slot
    knownUnjournalled = false
    const large = state !== undefined && snapshot.length > journalThreshold
    journal = large
      ? yield* beginJournal({ files, file, stack }, slotInUse === 'a' ? 'b' : 'a', { state, snapshot })
      : undefined
    const checksum = yield* commit(journal ? { journal: journal.commitRecord() } : { kept: stored })
    witnessState(snapshot)
    if (slotInUse) yield* emptyJournal(journalFile(file, slotInUse))
    knownUnjournalled = !large
    return checksum
  }

  return {
    bytes: () => bytes,
    *write(state) {
      try {
        if (!state || !journal || !(yield* journal.add(state))) return yield* writeSnapshot(state)
        const record = journal.commitRecord()
        bytes = record.length
        return yield* commit({ journal: record })
      } catch (error) {
        journal = undefined
        throw error
      }
    },
  }
}

/** The new state is committed already, so a full disk is no failure of the save. */
function* emptyJournal(file: string): FileWork {
  try {
    yield ['write', file, '']
  } catch (error) {
    if (!isNoSpace(error)) throw error
  }
}

/** Returns `undefined` if the file is missing. */
export function readStateFile(
  files: Files,
  file: string,
  self: NodeId,
): StateFile | { readonly damage: string } | undefined {
  const content = readContent(files, file)
  if (content === undefined) return undefined
  if (content === null) return { damage: 'its checksum does not match' }
  const { version, journal, checksum, lives } = content
  if (version !== 1 && version !== 2) throw new StoreError(file, `is of version ${version}, not 1 or 2`)
  if (content.node !== self) throw new StoreError(file, `belongs to node ${content.node}, not to node ${self}`)
  const journalPath = journal && journalFile(file, journal.slot)
  const kept = journalPath
    ? (replayJournal(readText(files, journalPath, 3 * maxStateBytes) ?? '', journal) as Stored)
    : content.kept
  return kept === undefined
    ? { damage: `${journalPath} is missing or does not match its checksum` }
    : { checksum, lives, kept }
}

/** Returns `undefined` if the file is missing, and `null` if it is damaged. */
function readContent(files: Files, file: string): (Content & { readonly checksum: string }) | null | undefined {
  const text = readText(files, file)
  if (text === undefined) return undefined
  const { line, sum } = checkedLine(text) ?? {}
  return line !== undefined && `${line}\n${sum}\n` === text ? { ...JSON.parse(line), checksum: sum } : null
}

/** Returns `undefined` if the file is missing. */
export function readText(files: Files, file: string, maxBytes: number = maxFileBytes): string | undefined {
  try {
    const size = files.size(file)
    if (size === undefined) return undefined
    if (size > maxBytes) throw new StoreError(file, `is longer than ${maxBytes} bytes`)
    return files.read(file)
  } catch (error) {
    if (error instanceof StoreError) throw error
    throw new StoreError(file, `cannot be read: ${(error as Error).message}`)
  }
}
