import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Store } from '../../../src/simulate/cluster/recording.ts'
import { segmentName } from '../../../src/trace/segments.ts'

/** Writes a store below a folder of its machine, and returns its files. */
export function writeStore({ machine, name, segments }: Store, folder: string): string[] {
  const own = path.join(folder, machine.name, 'traces', name)
  mkdirSync(own, { recursive: true })
  return segments.map(({ time, text }, i) => {
    const file = path.join(own, segmentName({ number: i + 1, time }))
    writeFileSync(file, gzipSync(text, { level: 1 }))
    return file
  })
}
