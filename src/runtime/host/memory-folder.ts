/* A folder for the records that have to outlast a daemon whatever the state of its disk, but not a reset of the machine. */
import {
  closeSync,
  existsSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { checkTrusted, createFile, makeTrustedFolder, readTrustedFile } from '../../os/trust.ts'
import { sha256 } from './checksum.ts'
import { isNoSpace } from './files.ts'
import { memoryReserveIn } from './memory-reserve.ts'

/** Small files that are written at once, and never synced. */
export interface RecordFolder {
  readonly names: () => readonly string[]
  /** It is `undefined` if the record is missing or unreadable. */
  readonly read: (name: string) => string | undefined
  /** Replaces a record atomically, or throws. */
  readonly write: (name: string, text: string) => void
  readonly remove: (name: string) => void
  /** The file of a record, for another process to write. A simulated folder has none. */
  readonly fileOf?: (name: string) => string
  /** Writes again the records of this process that another has deleted. Returns the reason if there is no space besides the reserve. */
  readonly probe?: () => string | undefined
  /** Removes the folder if it is empty. The next write makes it again. */
  readonly tidy: () => void
}

export function recordFolder(folder: string): RecordFolder {
  const unfinished = path.join(folder, '.new')

  function write(name: string, text: string): void {
    makeTrustedFolder(folder, 0o700)
    const handle = createFile(unfinished, 0o600)
    try {
      writeFileSync(handle, text)
      renameSync(unfinished, path.join(folder, name))
    } finally {
      closeSync(handle)
    }
  }

  function names(): readonly string[] {
    checkTrusted(folder)
    return readdirSync(folder).filter(name => !name.startsWith('.'))
  }

  return {
    names: () => attempt(names) ?? [],
    read: name => attempt(() => readTrustedFile(path.join(folder, name))),
    write,
    fileOf: name => path.join(folder, name),
    remove: name => attempt(() => rmSync(path.join(folder, name), { force: true })),
    tidy: () => attempt(() => rmdirSync(folder)),
  }
}

/** The record that names the inode of the state folder. The records of 0.7.0 have none, and count as this folder's. */
const ownerName = '.owner'
/** These tell of processes of the machine, whatever has become of the state folder. */
const ofMachine = /^(action-|status-of-|halted$)/
/** A record takes whole pages, and the keeper of an agent needs one more. */
const slackBytes = 2 * 4096

/** By folder and name, the records that this process has written and not removed. logind may delete a user's files at a logout. */
const writtenTo = new Map<string, Map<string, string>>()

/** The records of the daemon of a state folder, with a reserve. Those of a folder that once had the same path are removed. */
export function recordsOf(stateFolder: string, folder = memoryPathOf(stateFolder)): RecordFolder {
  const records = recordFolder(folder)
  const reserve = memoryReserveIn(path.dirname(folder))
  const owner = attempt(() => String(statSync(stateFolder, { bigint: true }).ino))
  const written = writtenTo.getOrInsert(folder, new Map())
  const remove = (name: string): void => {
    written.delete(name)
    records.remove(name)
  }
  const found = records.read(ownerName)
  if (owner !== undefined && found !== undefined && found !== owner)
    for (const name of [...records.names().filter(one => !ofMachine.test(one)), ownerName]) remove(name)
  let isMarked = false

  function writeWithReserve(name: string, text: string): void {
    try {
      records.write(name, text)
    } catch (error) {
      if (!isNoSpace(error)) throw error
      reserve.release(Buffer.byteLength(text) + slackBytes)
      records.write(name, text)
    }
    written.set(name, text)
  }

  function write(name: string, text: string): void {
    if (!isMarked && owner !== undefined) writeWithReserve(ownerName, owner)
    if (!isMarked) attempt(reserve.fill)
    isMarked = true
    writeWithReserve(name, text)
  }

  function probe(): string | undefined {
    try {
      for (const [name, text] of written) if (!existsSync(path.join(folder, name))) writeWithReserve(name, text)
      reserve.fill()
      records.write('.probe', '\n')
      return undefined
    } catch (error) {
      return `${path.dirname(folder)} ${isNoSpace(error) ? 'is full' : `takes no writes (${(error as Error).message})`}`
    } finally {
      records.remove('.probe')
      records.tidy()
    }
  }

  function tidy(): void {
    if (records.names().length > 0) return
    for (const name of [ownerName, '.new']) remove(name)
    records.tidy()
    isMarked = false
  }

  return { ...records, write, remove, probe, tidy }
}

/**
 * Where the daemon of this state folder keeps them. The choice must not change between two daemons, so it does not depend on the
 * environment or on free space. Only root may write to /run, and systems other than Linux have no /dev/shm.
 */
function memoryPathOf(stateFolder: string): string {
  const user = process.geteuid?.() ?? 0
  const roots = [...(user === 0 ? ['/run/muster-records'] : []), `/dev/shm/muster-records-${user}`]
  const last = path.join(process.platform === 'linux' ? '/tmp' : tmpdir(), `muster-records-${user}`)
  const real = attempt(() => realpathSync(stateFolder)) ?? path.resolve(stateFolder)
  return path.join(roots.find(canUse) ?? last, sha256(real).slice(0, 24))
}

function canUse(root: string): boolean {
  try {
    makeTrustedFolder(root, 0o700)
    return true
  } catch {
    return false
  }
}

function attempt<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
