import { EventEmitter } from 'node:events'
import { createRequire } from 'node:module'
import { constants } from 'node:os'
import { isMainThread } from 'node:worker_threads'
import { withAgentLimit } from './open-files.ts'

/** The part of `ChildProcess` that callers use. */
export interface Child extends Pick<EventEmitter, 'once'> {
  readonly pid?: number | undefined
  readonly exitCode: number | null
  readonly signalCode: string | null
}

class Spawned extends EventEmitter implements Child {
  readonly pid: number
  exitCode: number | null = null
  signalCode: string | null = null
  constructor(pid: number) {
    super()
    this.pid = pid
  }
}

type Strings = readonly (string | null)[]

interface Libc {
  readonly spawn: (
    pid: Int32Array,
    file: string,
    actions: Buffer,
    attributes: Buffer,
    args: Strings,
    env: Strings,
  ) => number
  readonly init: (actions: Buffer) => number
  readonly open: (actions: Buffer, fd: number, file: string, flags: number, mode: number) => number
  readonly dup2: (actions: Buffer, from: number, to: number) => number
  readonly destroy: (actions: Buffer) => number
  readonly waitpid: (pid: number, status: Int32Array, options: number) => number
  readonly attributes: Buffer
}

const [SETSIGDEF, SETSIGMASK, SETSID, WNOHANG] = [0x04, 0x08, 0x80, 1]
/** More than any C library needs for its opaque structures. */
const opaqueBytes = 1024
const actions = Buffer.alloc(opaqueBytes)
const result = new Int32Array(new ArrayBuffer(opaqueBytes))
const children = new Set<Spawned>()
let libc: Libc | null | undefined

/**
 * Starts a program in a new session, without standard input. Node's `spawn` forks, which copies the page tables of the whole heap and
 * costs milliseconds for each monitor; `posix_spawn` does not. On any failure it returns undefined, and the caller uses Node's.
 */
export function posixSpawn(
  file: string,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  [output, errors]: readonly [number, number],
): Child | undefined {
  if (libc === undefined) libc = load()
  const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`)
  if (!libc || !file.startsWith('/') || [file, ...args, ...variables].some(one => one.includes('\0'))) return undefined
  if (libc.init(actions) !== 0) return undefined
  const { spawn, attributes } = libc
  const failure =
    libc.open(actions, 0, '/dev/null', 0, 0) ||
    libc.dup2(actions, output, 1) ||
    libc.dup2(actions, errors, 2) ||
    withAgentLimit(() => spawn(result, file, actions, attributes, [file, ...args, null], [...variables, null]))
  libc.destroy(actions)
  if (failure !== 0) return undefined
  const child = new Spawned(result[0] as number)
  children.add(child)
  return child
}

/** Polls all children, because several exits may raise only one SIGCHLD. */
function reap({ waitpid }: Libc): void {
  for (const child of [...children]) {
    if (waitpid(child.pid, result, WNOHANG) !== child.pid) continue
    const status = result[0] as number
    const signal = status & 0x7f
    children.delete(child)
    if (signal === 0) child.exitCode = (status >> 8) & 0xff
    else child.signalCode = Object.entries(constants.signals).find(([, n]) => n === signal)?.[0] ?? `signal ${signal}`
    child.emit('exit', child.exitCode, child.signalCode)
  }
}

/** Only the main thread gets signals. */
function load(): Libc | null {
  if (process.platform !== 'linux' || !isMainThread) return null
  try {
    const library = createRequire(import.meta.url)('koffi').load(null)
    const func = (name: string, parameters: string) => library.func(`int ${name}(${parameters})`)
    const attributes = Buffer.alloc(opaqueBytes)
    // Node ignores SIGPIPE, which an agent would inherit.
    const failure =
      func('posix_spawnattr_init', 'void *')(attributes) ||
      func('posix_spawnattr_setsigdefault', 'void *, void *')(attributes, Buffer.alloc(opaqueBytes, 0xff)) ||
      func('posix_spawnattr_setsigmask', 'void *, void *')(attributes, Buffer.alloc(opaqueBytes)) ||
      func('posix_spawnattr_setflags', 'void *, short')(attributes, SETSIGDEF | SETSIGMASK | SETSID)
    if (failure !== 0) return null
    const loaded: Libc = {
      spawn: func('posix_spawn', 'void *, const char *, void *, void *, const char **, const char **'),
      init: func('posix_spawn_file_actions_init', 'void *'),
      open: func('posix_spawn_file_actions_addopen', 'void *, int, const char *, int, unsigned int'),
      dup2: func('posix_spawn_file_actions_adddup2', 'void *, int, int'),
      destroy: func('posix_spawn_file_actions_destroy', 'void *'),
      waitpid: func('waitpid', 'int, void *, int'),
      attributes,
    }
    process.on('SIGCHLD', () => reap(loaded))
    return loaded
  } catch {
    return null
  }
}
