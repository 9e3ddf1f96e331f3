import { createRequire } from 'node:module'
import { Socket } from 'node:net'

/** A pipe(2). Node's `'pipe'` option creates a socket instead, which a child cannot open as `/dev/stderr`. */
interface Pipe {
  /** This process's end. */
  readonly stream: Socket
  /** The descriptor for the child. */
  readonly theirs: number
  readonly closeTheirs: () => void
}

interface Libc {
  readonly pipe2: (ends: Int32Array, flags: number) => number
  /** Needed because, in a worker thread, Node's `closeSync` warns about descriptors that Node has not opened. */
  readonly close: (fd: number) => void
}

const O_CLOEXEC = 0o2000000
const absent: Libc = { pipe2: () => -1, close: () => undefined }
let libc: Libc | undefined

/** Returns undefined without Linux, the optional package koffi, or free descriptors. */
export function openPipe(carries: 'input' | 'output'): Pipe | undefined {
  libc ??= load()
  const { pipe2, close } = libc
  const ends = new Int32Array(2)
  if (pipe2(ends, O_CLOEXEC) !== 0) return undefined
  const readable = carries === 'output'
  const [fd = -1, theirs = -1] = readable ? ends : ends.toReversed()
  return { stream: new Socket({ fd, readable, writable: !readable }), theirs, closeTheirs: () => close(theirs) }
}

function load(): Libc {
  if (process.platform !== 'linux') return absent
  try {
    const library = createRequire(import.meta.url)('koffi').load(null)
    return { pipe2: library.func('int pipe2(void *, int)'), close: library.func('int close(int)') }
  } catch {
    return absent
  }
}
