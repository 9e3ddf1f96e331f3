import { closeSync, constants, fchmodSync, fstatSync, ftruncateSync, readSync, writeSync } from 'node:fs'
import { makeFolderOf, openTrusted } from '../../os/trust.ts'
import { revealing } from '../../trace/encrypted.ts'
import { withoutKeys } from '../../trace/keys.ts'
import { PortError } from './host.ts'

export interface TraceFile {
  /**
   * Writes one line before returning, so a killed process loses no line that it acted on. On failure, removes the partial line and
   * throws a `PortError`.
   */
  readonly record: (line: string) => void
  readonly close: () => void
}

/**
 * Opens a trace for appending, readable only by its owner. A last line that a crash truncated is terminated first. The keys of
 * encrypted texts are removed from every line.
 */
export function openTrace(file: string, secrets: 'hidden' | 'clear' = 'hidden'): TraceFile {
  const revealed = secrets === 'clear' ? revealing() : undefined
  makeFolderOf(file)
  const handle = openTrusted(file, constants.O_RDWR | constants.O_APPEND | constants.O_CREAT)
  const write = (text: string) => {
    try {
      writeAll(handle, Buffer.from(text))
    } catch (error) {
      throw new PortError(`${file}: the trace cannot be written: ${(error as Error).message}`, { cause: error })
    }
  }
  try {
    restrictMode(handle)
    if (endsMidLine(handle)) write('\n')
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

/** Sets mode 0600, because opening an existing file keeps its mode. Devices, pipes and other users' files are left alone. */
function restrictMode(handle: number): void {
  const stats = fstatSync(handle)
  if (stats.isFile() && stats.uid === process.geteuid?.()) fchmodSync(handle, 0o600)
}

/** Writes all bytes or none: a partial write to a full disk is truncated away. */
function writeAll(handle: number, bytes: Uint8Array): void {
  let written = 0
  try {
    while (written < bytes.length) written += writeSync(handle, bytes, written)
  } catch (error) {
    if (written > 0 && fstatSync(handle).isFile()) ftruncateSync(handle, fstatSync(handle).size - written)
    throw error
  }
}

function endsMidLine(handle: number): boolean {
  const { size } = fstatSync(handle)
  if (size === 0) return false
  const last = Buffer.alloc(1)
  readSync(handle, last, 0, 1, size - 1)
  return last[0] !== 0x0a
}
