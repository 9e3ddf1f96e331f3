import { closeSync, constants, fchmodSync, fstatSync, ftruncateSync, readSync, writeSync } from 'node:fs'
import { makeFolderOf, openTrusted } from '../../os/trust.ts'
import { revealing } from '../../trace/encrypted.ts'
import { withoutKeys } from '../../trace/keys.ts'
import { PortError } from './host.ts'

export interface TraceFile {
  /**
   * One line; with the system when this returns, so that a killed process has lost no line that it acted on. It is whole, or
   * absent and this throws a `PortError`.
   */
  readonly record: (line: string) => void
  readonly close: () => void
}

/**
 * Opens a trace for appending, readable by its owner only. What a crash tore off at its end keeps a line of its own. Encrypted
 * texts lose their keys on the way.
 */
export function openTrace(file: string, secrets: 'hidden' | 'clear' = 'hidden'): TraceFile {
  const revealed = secrets === 'clear' ? revealing() : undefined
  makeFolderOf(file)
  const handle = openTrusted(file, constants.O_RDWR | constants.O_APPEND | constants.O_CREAT)
  const write = (text: string) => {
    try {
      writeWhole(handle, Buffer.from(text))
    } catch (error) {
      throw new PortError(`${file}: the trace cannot be written: ${(error as Error).message}`, { cause: error })
    }
  }
  try {
    restrict(handle)
    if (isTorn(handle)) write('\n')
  } catch (error) {
    closeSync(handle)
    throw error
  }
  let open = true
  return {
    record: line => {
      if (open) write(`${withoutKeys(revealed?.(line) ?? line)}\n`)
    },
    close: () => {
      if (open) closeSync(handle)
      open = false
    },
  }
}

/** A file that exists keeps its mode when it is opened. Devices, pipes and root's files are not ours to change. */
function restrict(handle: number): void {
  const stats = fstatSync(handle)
  if (stats.isFile() && stats.uid === process.geteuid?.()) fchmodSync(handle, 0o600)
}

/** A disk that fills up takes a part first, and refuses only the rest: that part is taken back. */
function writeWhole(handle: number, bytes: Uint8Array): void {
  let written = 0
  try {
    while (written < bytes.length) written += writeSync(handle, bytes, written)
  } catch (error) {
    if (written > 0 && fstatSync(handle).isFile()) ftruncateSync(handle, fstatSync(handle).size - written)
    throw error
  }
}

function isTorn(handle: number): boolean {
  const { size } = fstatSync(handle)
  if (size === 0) return false
  const last = Buffer.alloc(1)
  readSync(handle, last, 0, 1, size - 1)
  return last[0] !== 0x0a
}
