import { closeSync, fstatSync, ftruncateSync, rmSync, writeSync } from 'node:fs'
import path from 'node:path'
import { createFile } from '../../os/trust.ts'

/** Space that a process holds in a memory-backed file system, for the time when another program has filled it. */
export interface MemoryReserve {
  /** Takes all that it lacks, or throws. */
  readonly fill: () => void
  /** Frees so many bytes, as far as it has them. */
  readonly release: (bytes: number) => void
}

/** A record takes a page, so this is enough for 128, or for a failover of some dozens of resources. */
const reserveBytes = 512 * 2 ** 10
const reserves = new Map<string, MemoryReserve>()

/** The reserve is a file without a name in `folder`, so it ends with the process. */
export function memoryReserveIn(folder: string): MemoryReserve {
  const known = reserves.get(folder)
  if (known) return known
  let handle: number | undefined

  function fill(): void {
    handle ??= unnamedFile(path.join(folder, `.reserve-${process.pid}`))
    for (let { size } = fstatSync(handle); size < reserveBytes;)
      size += writeSync(handle, Buffer.alloc(reserveBytes - size), 0, undefined, size)
  }

  function release(bytes: number): void {
    if (handle !== undefined) ftruncateSync(handle, Math.max(0, fstatSync(handle).size - bytes))
  }

  reserves.set(folder, { fill, release })
  return { fill, release }
}

function unnamedFile(file: string): number {
  const handle = createFile(file, 0o600)
  try {
    rmSync(file)
    return handle
  } catch (error) {
    closeSync(handle)
    throw error
  }
}
