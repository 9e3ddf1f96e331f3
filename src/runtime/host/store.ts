import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { jsonWithDelta } from '../../core/delta.ts'
import type { NodeId } from '../../core/machine.ts'
import type { NodeState, Stack } from '../../core/stack.ts'
import { decodeKept, encodeKept } from '../../trace/events.ts'
import type { Json } from '../../trace/values.ts'
import { type FileWork, runNow } from './file-work.ts'
import { type Files, isNoSpace, realFiles, unusedName } from './files.ts'
import { PortError } from './host.ts'
import { differences, journalFile } from './journal.ts'
import { openReserve, type Reserve } from './reserve.ts'
import { readStateFile, readText, type StateFile, type Stored, StoreError, stateWriter } from './state-file.ts'

export { type Stored, StoreError }

/** The stored data that a node finds when it starts. */
interface LoadedState {
  /** The number of earlier starts of the node. */
  readonly incarnation: number
  /** Absent at the first start, and if no earlier incarnation saved a state. */
  readonly state?: NodeState
}

/** The durable state of one node, in its state folder: the file `kept_<nodeid>`, with its journal and its reserve. */
export interface Store {
  readonly file: string
  readonly kept: LoadedState
  /** Whether the file counted starts but had no state, because each of them had ended before its first step was saved. */
  readonly wasBlank: boolean
  /** Whether a damaged file was set aside. */
  readonly wasDamaged: boolean
  /**
   * Saves the state atomically and durably before returning, or throws a `PortError`. On a full disk, the state of the `deferrable`
   * machine may be left as it was last saved: see `DiskSpace.isComplete`.
   */
  readonly save: (state: NodeState) => void
  /** The work of one such save. After an error it may be tried again. */
  readonly saving: (state: NodeState) => FileWork
  /** Work that shows whether the disk takes writes, and changes nothing. */
  readonly probing: () => FileWork
  /** Whether only another probe can show that the disk has space again. */
  readonly awaitsProbe: () => boolean
  /** Notices a full disk. Returns whether a save could now leave the reserve. */
  readonly checkDisk: () => boolean
  readonly disk: DiskSpace
}

interface DiskSpace {
  readonly isFull: () => boolean
  /** Whether the last save has included this machine, or all. */
  readonly isComplete: (machine?: string) => boolean
}

/** The file is intact, but its state does not match the types of the current spec. */
export class MisfitError extends StoreError {
  constructor(file: string, why: string) {
    super(file, `was stored by another spec: ${why}`)
  }
}

/** Converts the stored state before it is decoded, or returns the reason for refusing it. */
type Adapt = (stored: Stored) => Stored | string

export interface StoreOptions {
  readonly adapt?: Adapt
  readonly files?: Files
  /** For a node that can rejoin without its state: a damaged file is renamed instead of refused, and this logs it. */
  readonly onDamage?: (text: string) => void
  /** Marks a state that may lack its latest changes, because its reserve is damaged. It is saved before the reserve is renewed. */
  readonly asOutdated?: (stored: Stored) => Stored
  /** The size of the reserve for a full disk. Without one, a save on a full disk fails. */
  readonly reserveBytes?: number
  /** A machine that tolerates the loss of its latest changes, which may therefore wait until the disk has space. */
  readonly deferrable?: string
}

/** The share of the reserve that the deferrable machine can fill. The rest is for ring ids and other state that cannot wait. */
const deferrableShare = 0.75
/** Allows for the rounding of files to whole blocks. */
const slackBytes = 16 * 2 ** 10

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
  const reserve = openReserve(files, file, name => readText(files, name))
  const { kept, found, wasDamaged = false } = load(file, stack, self, reserve, options)
  const lives = kept.incarnation + 1
  const writer = stateWriter(files, file, stack, { node: self, lives })
  const deferrable = stack.machines.findIndex(one => one.name === options.deferrable)
  /** The content of the state file, to which the reserve's record refers. It is unknown after an error. */
  let base: Base | undefined = found && lazyBase(stack, found)
  let saved = kept.state
  let [full, complete, hasFailed] = [false, true, false]
  /** The last probe found no space, although the file system reports some. ext4 and quotas do that. */
  let isRefused = false

  function hasFreeSpace(bytes: number): boolean {
    if (isRefused) return false
    try {
      return (files.freeBytes?.(folder) ?? Number.POSITIVE_INFINITY) >= writer.bytes() + bytes + slackBytes
    } catch {
      // The next save reports what is wrong with the folder.
      return true
    }
  }

  /** Returns the error if the disk is full. */
  function* writeStateFile(state: NodeState | undefined): FileWork<Error | undefined> {
    try {
      // This spares encoding a large state for a disk that still fails.
      if (hasFailed) yield ['write', `${file}.new`, '']
      base = { checksum: yield* writer.write(state), state: () => state }
    } catch (error) {
      if (isNoSpace(error)) return error as Error
      base = undefined
      hasFailed = true
      throw error
    }
    hasFailed = false
    isRefused = false
    saved = state
    yield* reserve.clear()
    yield* reserve.allocate(options.reserveBytes ?? 0)
    return undefined
  }

  function* writeReserve(state: NodeState | undefined, share: number): FileWork<boolean> {
    if (!base || reserve.capacity() === 0) return false
    const before = base.state()
    const delta = before && state ? differences(stack, before, state) : { '=': state ? encodeKept(stack, state) : null }
    if (!(yield* reserve.write({ base: base.checksum, lives, delta }, share * reserve.capacity()))) return false
    saved = state
    return true
  }

  function* saving(state: NodeState | undefined): FileWork {
    // Encoding a large state for a write that must fail would only waste time.
    const noSpace =
      reserve.used() > 0 && !hasFreeSpace(0)
        ? new Error('ENOSPC: no space left on device')
        : yield* writeStateFile(state)
    if (noSpace) {
      const old = saved?.[deferrable]
      const deferred = state && old && old !== state[deferrable] ? state.with(deferrable, old) : undefined
      const whole = yield* writeReserve(state, deferred ? deferrableShare : 1)
      if (!whole && !(deferred && (yield* writeReserve(deferred, 1)))) throw noSpace
    }
    full = noSpace !== undefined || (full && !hasFreeSpace(0))
    complete = saved === state
  }

  function* probing(): FileWork {
    try {
      yield ['write', `${file}.new`, '\n']
      isRefused = false
    } catch (error) {
      if (!isNoSpace(error)) throw error
      isRefused ||= hasFreeSpace(0)
      full = true
    }
    yield ['remove', `${file}.new`]
  }

  function orHalt(write: () => void): void {
    try {
      write()
    } catch (error) {
      throw new PortError(`${file}: the state cannot be saved: ${(error as Error).message}`, { cause: error })
    }
  }

  const save = (state: NodeState | undefined): void => orHalt(() => runNow(files, saving(state)))
  // An incarnation that was killed may have left a rename unsynced. A record in the reserve must not refer to such a state file.
  if (found) orHalt(() => files.syncFolder(folder))
  save(kept.state)
  return {
    file,
    kept,
    wasBlank: found?.kept === null && kept.state === undefined,
    wasDamaged,
    save,
    saving,
    probing,
    awaitsProbe: () => isRefused,
    checkDisk: () => {
      const hasSpace = hasFreeSpace(0)
      full ||= !hasSpace
      return full && hasSpace
    },
    disk: {
      isFull: () => full,
      isComplete: (machine = options.deferrable) => complete || machine !== options.deferrable,
    },
  }
}

interface Base {
  readonly checksum: string
  /** `undefined` if the file holds no state, or one in the format of another release. */
  readonly state: () => NodeState | undefined
}

/** The state is decoded only if a node starts on a full disk. */
function lazyBase(stack: Stack, { checksum, kept }: StateFile): Base {
  let decoded: { readonly state?: NodeState } | undefined
  function decode(): { readonly state?: NodeState } {
    const state = kept && decodeKept(stack, kept)
    if (!state || 'why' in state) return {}
    return isDeepStrictEqual(JSON.parse(JSON.stringify(encodeKept(stack, state))), kept) ? { state } : {}
  }
  return {
    checksum,
    state: () => {
      decoded ??= decode()
      return decoded.state
    },
  }
}

function load(
  file: string,
  stack: Stack,
  self: NodeId,
  reserve: Reserve,
  options: StoreOptions,
): { readonly kept: LoadedState; readonly found?: StateFile; readonly wasDamaged?: true } {
  const { adapt = stored => stored, asOutdated, files = realFiles } = options
  const found = readStateFile(files, file, self)
  if (found === undefined) return { kept: { incarnation: 0 } }
  if ('damage' in found) return { kept: handleDamage(file, found.damage, options), wasDamaged: true }
  if (reserve.found === 'damaged') {
    const why = 'neither copy of its reserve matches its checksum'
    if (!options.onDamage) throw refusal(file, why)
    options.onDamage(`${file} is intact, but ${why}. It may lack changes that were made while the disk was full`)
  }
  const record = typeof reserve.found === 'object' && reserve.found.base === found.checksum ? reserve.found : undefined
  const incarnation = (record ?? found).lives
  const json = record ? (jsonWithDelta(found.kept as Json, record.delta) as Stored | null) : found.kept
  if (json === null) return { kept: { incarnation }, found }
  const adapted = adapt(json)
  if (typeof adapted === 'string') throw new MisfitError(file, adapted)
  const stored = reserve.found === 'damaged' && asOutdated ? asOutdated(adapted) : adapted
  const state = decodeKept(stack, stored)
  // The path begins with `input.kept`, which has a meaning only in a trace.
  if ('why' in state) throw new MisfitError(file, [state.path.slice(2).join('.'), state.why].filter(Boolean).join(': '))
  return { kept: { incarnation, state }, found }
}

function refusal(file: string, why: string): StoreError {
  const advice = 'Move it away and start this node while the others are running: it then joins them without its state'
  return new StoreError(file, `is damaged: ${why}. ${advice}`)
}

/** Renames the state file and its journals, without replacing those of an earlier damage. */
function handleDamage(file: string, why: string, { files = realFiles, onDamage }: StoreOptions): LoadedState {
  if (!onDamage) throw refusal(file, why)
  const aside = unusedName(files, count => `${file}.damaged${count > 1 ? `-${count}` : ''}`)
  try {
    for (const slot of ['a', 'b'] as const)
      if (files.size(journalFile(file, slot))) files.rename(journalFile(file, slot), journalFile(aside, slot))
    files.rename(file, aside)
  } catch (error) {
    throw new StoreError(file, `is damaged: ${why}, and it cannot be renamed: ${(error as Error).message}`)
  }
  onDamage(`${file} is damaged: ${why}. It is kept as ${aside}; this node rejoins without its state`)
  return { incarnation: 0 }
}
