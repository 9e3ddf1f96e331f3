import { lstatSync, renameSync } from 'node:fs'
import path from 'node:path'
import { freeBytes, isNoSpace } from './files.ts'
import { PortError } from './host.ts'
import type { Ports } from './ports.ts'
import { openTrace, type TraceFile } from './trace-file.ts'

/** With these, a full disk suspends the trace instead of halting the node. */
interface Suspension {
  readonly now: () => number
  readonly log: (text: string) => void
}

const resumeCheckMs = 5000
const minFreeBytes = 256 * 2 ** 10

/**
 * Opens a trace. The file is renamed to FILE.1, and a new one begins with the node's whole state, when it reaches half of the `limit` in
 * bytes, and when a suspended trace resumes.
 */
export function openRotating(
  file: string,
  secrets: 'hidden' | 'clear',
  limit: number | undefined,
  suspension?: Suspension,
): TraceFile & Pick<Ports, 'rotate'> {
  const found = lstatSync(file, { throwIfNoEntry: false })
  if (found && !found.isFile()) {
    if (limit === undefined) return openTrace(file, secrets)
    throw new Error(`${file}: --trace-limit requires a regular file`)
  }
  const fileLimit = (limit ?? Number.POSITIVE_INFINITY) / 2
  let current = openTrace(file, secrets)
  let bytesLeft = fileLimit - (found?.size ?? 0)
  /** While the trace is suspended: the time of the next attempt to resume it. */
  let resumeAt: number | undefined

  function suspendFor(error: unknown): void {
    if (!suspension || !isNoSpace((error as Error).cause)) throw error
    if (resumeAt === undefined) suspension.log(`the disk of ${file} is full: the trace is suspended`)
    resumeAt = suspension.now() + resumeCheckMs
  }

  function isDue(): boolean {
    if (!suspension || resumeAt === undefined) return bytesLeft <= 0
    if (suspension.now() < resumeAt) return false
    resumeAt = suspension.now() + resumeCheckMs
    try {
      return freeBytes(path.dirname(file)) >= minFreeBytes
    } catch {
      // The operator may have removed the folder to free space. Opening the trace creates it again.
      return true
    }
  }

  function beginFile(header: string): void {
    try {
      current.close()
      // An operator may have moved it away, and a failed attempt leaves it empty.
      if (lstatSync(file, { throwIfNoEntry: false })?.size) renameSync(file, `${file}.1`)
      current = openTrace(file, secrets)
    } catch (error) {
      throw new PortError(`${file}: the trace cannot be rotated: ${(error as Error).message}`, { cause: error })
    }
    current.record(header)
    // A state that is larger than the limit must not be written at every step.
    bytesLeft = Math.max(fileLimit - Buffer.byteLength(header), header.length)
    if (resumeAt !== undefined) suspension?.log(`the trace resumes in a new ${file}; its earlier part is ${file}.1`)
    resumeAt = undefined
  }

  return {
    record: line => {
      if (resumeAt !== undefined) return
      try {
        current.record(line)
        bytesLeft -= Buffer.byteLength(line) + 1
      } catch (error) {
        suspendFor(error)
      }
    },
    rotate: header => {
      try {
        if (isDue()) beginFile(header())
      } catch (error) {
        suspendFor(error)
      }
    },
    close: () => current.close(),
  }
}
