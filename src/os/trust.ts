/**
 * Checks the owner and mode of keys, state folders and sockets. A path is trusted if no other user can change its target: every folder
 * and link in it belongs to a trusted user, and no other user can write to those folders.
 */
import type { Stats } from 'node:fs'
import type { IpcNetConnectOpts, Socket } from 'node:net'
import { clusterAccount, isPrivateGroup } from './accounts.ts'

// See accounts.ts.
const fs = process.getBuiltinModule('node:fs')
const net = process.getBuiltinModule('node:net')
const path = process.getBuiltinModule('node:path')
const { O_RDONLY, O_WRONLY, O_CREAT, O_EXCL, O_NOFOLLOW, O_NONBLOCK } = fs.constants

/** Thrown when another user could read or change a file that must be private. */
export class Untrusted extends Error {
  readonly code = 'EPERM'
}

interface Policy {
  /** A further user who may own components of the path. */
  readonly alsoTrusted?: number | undefined
  /** Checks only the symbolic links in the path, not its folders. */
  readonly anyFolder?: boolean
  /** Missing components, including the last, are created as folders with this mode. */
  readonly create?: number
}

const [stickyBit, groupWrite, othersWrite, groupAndOthers] = [0o1000, 0o020, 0o002, 0o077]
const maxLinks = 40
const maxKeyBytes = 2 ** 20

/** Creates a folder for state, or checks the one that exists. */
export function makeTrustedFolder(folder: string, mode = 0o755): void {
  const real = resolve(folder, { create: mode })
  const stats = fs.lstatSync(real)
  checkOwner(real, stats)
  if (!stats.isDirectory()) throw Object.assign(new Error(`${folder} is not a folder`), { code: 'ENOTDIR' })
  checkNotWritable(real, stats)
}

/** Creates the folder of a file for `openTrusted`, without following another user's link. */
export function makeFolderOf(file: string): void {
  resolve(path.dirname(file), { anyFolder: true, create: 0o755 })
}

/** Checks the path of a file or socket, and its owner if it exists. */
export function checkTrusted(file: string): void {
  const real = resolve(file, {})
  const stats = fs.lstatSync(real, { throwIfNoEntry: false })
  if (stats) checkOwner(real, stats)
}

/** Connects to a unix socket of a trusted user. As with any other failure, a refusal is the socket's `error` event. */
export function connectTrusted(options: IpcNetConnectOpts, connected?: () => void): Socket {
  try {
    const real = resolve(options.path, {})
    checkOwner(real, fs.lstatSync(real))
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    const text = `connect ${code} ${options.path}${error instanceof Untrusted ? `: ${message}` : ''}`
    return new net.Socket().destroy(Object.assign(new Error(text), { code, syscall: 'connect' }))
  }
  return net.createConnection(options, connected)
}

/**
 * Reads a key that only its owner can read, or a `public` one, such as a certificate, that only its owner can change. pcs gives
 * booth's key to hacluster, who can run anything as root through the CIB anyway.
 */
export function readKeyFile(file: string, kind: 'secret' | 'public' = 'secret'): Buffer {
  const policy = { alsoTrusted: clusterAccount()?.uid }
  // The checks use the open descriptor, so the file cannot be swapped. O_NONBLOCK keeps a FIFO from blocking the daemon.
  const real = resolve(file, policy)
  const handle = fs.openSync(real, O_RDONLY | O_NONBLOCK | (isKernelLink(real) ? 0 : O_NOFOLLOW))
  try {
    const stats = fs.fstatSync(handle)
    checkOwner(file, stats, policy)
    if (!stats.isFile()) throw new Untrusted(`${file} is not a regular file`)
    if (kind === 'public') checkNotWritable(file, stats)
    else if (stats.mode & groupAndOthers)
      throw new Untrusted(`${file}: users other than the owner can read or change this key (mode ${modeOf(stats)})`)
    if (stats.size > maxKeyBytes) throw new Error(`${file}: ${stats.size} bytes are too many for a key`)
    return fs.readFileSync(handle)
  } finally {
    fs.closeSync(handle)
  }
}

/** Reads a state file. Throws if another user could have written it. */
export function readTrustedFile(file: string): string {
  const handle = openTrusted(file, O_RDONLY)
  try {
    checkNotWritable(file, fs.fstatSync(handle))
    return fs.readFileSync(handle, 'utf8')
  } finally {
    fs.closeSync(handle)
  }
}

/** Creates a file in a trusted folder. An existing file or link of that name is removed first, so no link is followed. */
export function createFile(file: string, mode: number): number {
  const open = (): number => fs.openSync(file, O_WRONLY | O_CREAT | O_EXCL, mode)
  try {
    return open()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    fs.unlinkSync(file)
    return open()
  }
}

export function writeNewFile(file: string, text: string, mode: number): void {
  const handle = createFile(file, mode)
  try {
    fs.writeFileSync(handle, text)
  } finally {
    fs.closeSync(handle)
  }
}

/**
 * Opens a file, possibly in a shared folder such as /tmp or /var/log, without following another user's link. Unless `owner` is
 * `any`, as for a log that logrotate has created, a file or FIFO of another user is refused too.
 */
export function openTrusted(file: string, flags: number, mode = 0o600, owner: 'trusted' | 'any' = 'trusted'): number {
  const real = resolve(file, { anyFolder: true })
  const isInherited = isKernelLink(real)
  const handle = fs.openSync(real, isInherited ? flags : flags | O_NOFOLLOW, mode)
  try {
    const stats = fs.fstatSync(handle)
    if (owner === 'trusted' && !isInherited && !stats.isCharacterDevice()) checkOwner(file, stats)
    return handle
  } catch (error) {
    fs.closeSync(handle)
    throw error
  }
}

/** Resolves symbolic links, and checks each component. The last one need not exist, and is checked only if it is a link. */
function resolve(file: string, policy: Policy): string {
  const rest = (path.isAbsolute(file) ? file : `${process.cwd()}/${file}`).split('/').filter(Boolean)
  let [real, links] = ['/', 0]
  for (let name = rest.shift(); name !== undefined; name = rest.shift()) {
    const next = path.join(real, name)
    if (policy.create !== undefined && !fs.lstatSync(next, { throwIfNoEntry: false }))
      fs.mkdirSync(next, { mode: policy.create, recursive: true })
    const stat = isKernelLink(next) ? fs.statSync : fs.lstatSync
    const stats = rest.length > 0 ? stat(next) : stat(next, { throwIfNoEntry: false })
    if (stats?.isSymbolicLink()) {
      checkOwner(next, stats, policy)
      if (++links > maxLinks) throw Object.assign(new Error(`${file}: too many symbolic links`), { code: 'ELOOP' })
      const target = fs.readlinkSync(next)
      rest.unshift(...target.split('/').filter(Boolean))
      if (path.isAbsolute(target)) real = '/'
      continue
    }
    if (stats && rest.length > 0 && !policy.anyFolder) {
      checkOwner(next, stats, policy)
      // In a sticky folder, others cannot replace the next part, whose owner is checked in turn.
      if (!(stats.mode & stickyBit)) checkNotWritable(next, stats)
    }
    real = next
  }
  return real
}

/** Recognises the magic links of /proc, such as the target of /dev/stdout. Their targets need not be paths in this namespace. */
function isKernelLink(file: string): boolean {
  return /^\/proc\/\d+\/(?:root|cwd|fd\/\d+)$/.test(file)
}

/**
 * Root, this process's user, and the one that MUSTER_TRUSTED_UID names. As in git, root also trusts the user who ran sudo. In a user
 * namespace, the real root is the owner of `/`.
 */
function isTrusted(uid: number): boolean {
  const own = process.geteuid?.() ?? uid
  if (uid === 0 || uid === own) return true
  const { MUSTER_TRUSTED_UID, SUDO_UID } = process.env
  return String(uid) === MUSTER_TRUSTED_UID || (own === 0 && String(uid) === SUDO_UID) || uid === fs.statSync('/').uid
}

function checkOwner(file: string, stats: Stats, { alsoTrusted }: Policy = {}): void {
  if (isTrusted(stats.uid) || stats.uid === alsoTrusted) return
  const subject = stats.isSymbolicLink() ? `the link ${file}` : file
  throw new Untrusted(
    `${subject} belongs to another user (uid ${stats.uid}): run as that user, change its owner, or set MUSTER_TRUSTED_UID`,
  )
}

function checkNotWritable(file: string, stats: Stats): void {
  const isShared = stats.mode & othersWrite || (stats.mode & groupWrite && (stats.uid === 0 || !isPrivateGroup(stats)))
  if (isShared) throw new Untrusted(`other users can write to ${file} (mode ${modeOf(stats)}): run chmod go-w on it`)
}

function modeOf({ mode }: Stats): string {
  return (mode & 0o7777).toString(8)
}
