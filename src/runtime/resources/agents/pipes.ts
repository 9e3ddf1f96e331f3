import { createRequire } from 'node:module'
import { Socket } from 'node:net'
import type { Readable } from 'node:stream'

/** A pipe(2). Node's `'pipe'` option creates a socket instead, which a child cannot open as `/dev/stderr`. */
interface Pipe {
  readonly reader: Readable
  /** The descriptor for the child. */
  readonly writer: number
  readonly closeWriter: () => void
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
export function openPipe(): Pipe | undefined {
  libc ??= load()
  const { pipe2, close } = libc
  const ends = new Int32Array(2)
  if (pipe2(ends, O_CLOEXEC) !== 0) return undefined
  const [fd = -1, writer = -1] = ends
  return { reader: new Socket({ fd, readable: true, writable: false }), writer, closeWriter: () => close(writer) }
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
