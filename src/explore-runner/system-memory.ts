import { readFileSync } from 'node:fs'

/** The limit of the process's container on its resident memory, in bytes. */
export function containerLimit(): number {
  return process.constrainedMemory() || Number.POSITIVE_INFINITY
}

/** The limit of `ulimit -d` in bytes. It applies to `dataSize`, which includes pages that are not resident. */
export function dataLimit(): number {
  return numberIn('limits', /^Max data size +(\d+)/m) ?? Number.POSITIVE_INFINITY
}

export function dataSize(): number {
  return 1024 * (numberIn('status', /^VmData:\s+(\d+)/m) ?? 0)
}

/** Only Linux has these files. */
function numberIn(file: string, pattern: RegExp): number | undefined {
  try {
    return Number(pattern.exec(readFileSync(`/proc/self/${file}`, 'latin1'))?.[1]) || undefined
  } catch {
    return undefined
  }
}
