import { createHash } from 'node:crypto'
import path from 'node:path'
import type { NodeId } from '../../core/machine.ts'
import type { NodeState, Stack } from '../../core/stack.ts'
import { decodeKept, encodeKept } from '../../trace/events.ts'
import type { Json } from '../../trace/values.ts'
import { type Files, realFiles, replaceFile } from './files.ts'
import { PortError } from './host.ts'
import { beginJournal, type CommitRecord, type Journal, journalFile, replayJournal } from './journal.ts'

/** The stored data that a node finds when it starts. */
interface LoadedState {
  /** The number of earlier starts of the node. */
  readonly incarnation: number
  /** Absent at the first start, and if no earlier incarnation saved a state. */
  readonly state?: NodeState
}

/** The durable state of one node, in its state folder. The file `kept_<nodeid>` holds the state, or the commit record of a journal. */
export interface Store {
  readonly file: string
  readonly kept: LoadedState
  /** Saves the state atomically and durably before returning, or throws a `PortError`. */
  readonly save: (state: NodeState) => void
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

/** The file is intact, but its state does not match the types of the current spec. */
export class MisfitError extends StoreError {
  constructor(file: string, why: string) {
    super(file, `was stored by another spec: ${why}`)
  }
}

/** Durable fields by machine, as stored in JSON. */
export type Stored = Readonly<Record<string, Readonly<Record<string, Json>>>>

/** Converts the stored state before it is decoded, or returns the reason for refusing it. */
type Adapt = (stored: Stored) => Stored | string

export interface StoreOptions {
  readonly adapt?: Adapt
  readonly files?: Files
  /** For a node that can rejoin without its state: a damaged file is renamed instead of refused, and this logs it. */
  readonly onDamage?: (text: string) => void
}

/**
 * Opens a node's store, and counts this start in it. A missing file means a first start. A damaged file is never silently treated as
 * one, because a node that forgets its ring sequence may reuse a ring id.
 */
export function openStore(folder: string, stack: Stack, self: NodeId, options: StoreOptions = {}): Store {
  const { files = realFiles } = options
  try {
    files.makeFolder(folder)
  } catch (error) {
    throw new StoreError(folder, `cannot be made: ${(error as Error).message}`)
  }
  const file = path.join(folder, `kept_${self}`)
  const kept = load(file, stack, self, options)
  const head = { node: self, lives: kept.incarnation + 1 }
  let journal: Journal | undefined
  /** Whether the last save is known to have left a state file without a journal. */
  let knownUnjournalled = false

  function writeSnapshot(state: NodeState | undefined): void {
    const stored = state ? encodeKept(stack, state) : null
    const snapshot = JSON.stringify(stored)
    if (Buffer.byteLength(snapshot) > maxStateBytes) throw new RangeError(`it has more than ${maxStateBytes} bytes`)
    // Journals alternate between two files, so that the old journal stays valid until the state file is replaced.
    const slotInUse = knownUnjournalled ? undefined : readContent(files, file)?.journal?.slot
    knownUnjournalled = false
    const large = state !== undefined && snapshot.length > journalThreshold
    journal = large
      ? beginJournal({ files, file, stack }, slotInUse === 'a' ? 'b' : 'a', { state, snapshot })
      : undefined
    replaceFile(
      files,
      file,
      withChecksum(journal ? { ...head, journal: journal.commitRecord() } : { ...head, kept: stored }),
    )
    if (slotInUse) files.write(journalFile(file, slotInUse), '')
    knownUnjournalled = !large
  }

  function save(state: NodeState | undefined): void {
    try {
      if (state && journal?.add(state))
        replaceFile(files, file, withChecksum({ ...head, journal: journal.commitRecord() }))
      else writeSnapshot(state)
    } catch (error) {
      journal = undefined
      throw new PortError(`${file}: the state cannot be saved: ${(error as Error).message}`, { cause: error })
    }
  }
  save(kept.state)
  return { file, kept, save }
}

/** The content of the state file. Version 1 has the state itself in `kept`, and version 2 has a commit record in `journal`. */
interface Content {
  readonly version?: number
  readonly node: NodeId
  /** The number of starts of the node, including the one that wrote the file. */
  readonly lives: number
  readonly kept?: Stored | null
  readonly journal?: CommitRecord
}

/** Formats the state file: one line of JSON, and a line with its SHA-256 to detect corruption. */
function withChecksum(content: Content): string {
  const line = JSON.stringify({ muster: 'kept', version: content.journal ? 2 : 1, ...content })
  return `${line}\n${createHash('sha256').update(line).digest('hex')}\n`
}

function load(file: string, stack: Stack, self: NodeId, options: StoreOptions): LoadedState {
  const { adapt = stored => stored, files = realFiles } = options
  const content = readContent(files, file)
  if (content === undefined) return { incarnation: 0 }
  if (content === null) return handleDamage(file, 'its checksum does not match', options)
  const { version, journal } = content
  if (version !== 1 && version !== 2) throw new StoreError(file, `is of version ${version}, not 1 or 2`)
  if (content.node !== self) throw new StoreError(file, `belongs to node ${content.node}, not to node ${self}`)
  const journalPath = journal && journalFile(file, journal.slot)
  const found = journalPath
    ? (replayJournal(readText(files, journalPath, 3 * maxStateBytes) ?? '', journal) as Stored)
    : content.kept
  if (found === undefined)
    return handleDamage(file, `${journalPath} is missing or does not match its checksum`, options)
  if (found === null) return { incarnation: content.lives }
  const stored = adapt(found)
  if (typeof stored === 'string') throw new MisfitError(file, stored)
  const state = decodeKept(stack, stored)
  // The path begins with `input.kept`, which has a meaning only in a trace.
  if ('why' in state) throw new MisfitError(file, [state.path.slice(2).join('.'), state.why].filter(Boolean).join(': '))
  return { incarnation: content.lives, state }
}

function handleDamage(file: string, why: string, { files = realFiles, onDamage }: StoreOptions): LoadedState {
  const damaged = `is damaged: ${why}`
  const advice = 'Move it away and start this node while the others are running: it then joins them without its state'
  if (!onDamage) throw new StoreError(file, `${damaged}. ${advice}`)
  try {
    files.rename(file, `${file}.damaged`)
  } catch (error) {
    throw new StoreError(file, `${damaged}, and it cannot be renamed: ${(error as Error).message}`)
  }
  onDamage(`${file} ${damaged}. It is kept as ${file}.damaged; this node rejoins without its state`)
  return { incarnation: 0 }
}

/** Returns `undefined` if the file is missing, and `null` if it is damaged. */
function readContent(files: Files, file: string): Content | null | undefined {
  const text = readText(files, file, maxFileBytes)
  if (text === undefined) return undefined
  const [line = '', sum = ''] = text.split('\n')
  const whole = `${line}\n${sum}\n` === text && createHash('sha256').update(line).digest('hex') === sum
  return whole ? (JSON.parse(line) as Content) : null
}

function readText(files: Files, file: string, maxBytes: number): string | undefined {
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
