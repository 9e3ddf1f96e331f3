import { lstatSync, renameSync } from 'node:fs'
import { PortError } from './host.ts'
import type { Ports } from './ports.ts'
import { openTrace, type TraceFile } from './trace-file.ts'

/** Opens a trace. With a `limit` in bytes, the file is renamed to FILE.1 when it reaches half of the limit. */
export function openRotating(
  file: string,
  secrets: 'hidden' | 'clear',
  limit: number | undefined,
): TraceFile & Pick<Ports, 'rotate'> {
  if (limit === undefined) return openTrace(file, secrets)
  const found = lstatSync(file, { throwIfNoEntry: false })
  if (found && !found.isFile()) throw new Error(`${file}: --trace-limit requires a regular file`)
  let current = openTrace(file, secrets)
  let bytesLeft = limit / 2 - (found?.size ?? 0)
  return {
    record: line => {
      current.record(line)
      bytesLeft -= Buffer.byteLength(line) + 1
    },
    rotate: header => {
      if (bytesLeft > 0) return
      const line = header()
      try {
        current.close()
        // An operator may have moved it away.
        if (lstatSync(file, { throwIfNoEntry: false })) renameSync(file, `${file}.1`)
        current = openTrace(file, secrets)
      } catch (error) {
        throw new PortError(`${file}: the trace cannot be rotated: ${(error as Error).message}`, { cause: error })
      }
      current.record(line)
      // A state that is larger than the limit must not be written at every step.
      bytesLeft = Math.max(limit / 2 - Buffer.byteLength(line), line.length)
    },
    close: () => current.close(),
  }
}
