import { readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { storeFolder } from '../../../src/trace/segments.ts'
import type { Host } from '../../lab/hosts/host.ts'

/** What one daemon uses. Memory is its resident set, and disk the size of the files in its state folder. */
export interface Usage {
  readonly memoryKiB: number
  readonly descriptors: number
  readonly diskKiB: number
}

/** How far each measure may rise between the second and the last third of the soak: by this ratio, or else by this amount. */
const tolerances: Readonly<Record<keyof Usage, { readonly ratio: number; readonly amount: number }>> = {
  memoryKiB: { ratio: 1.1, amount: 4096 },
  descriptors: { ratio: 1, amount: 2 },
  diskKiB: { ratio: 1.05, amount: 16 },
}
export const measures = Object.keys(tolerances) as readonly (keyof Usage)[]

/** Reads the usage from the kernel. Throws if the daemon has exited. */
export function usageOf(host: Host, daemon: string, state: string): Usage {
  const process = host.file(`/proc/${Number(readFileSync(host.file(`/run/${daemon}.pid`), 'utf8'))}`)
  const folder = host.file(state)
  // The trace store grows for days before it reaches its limit.
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    file => !file.startsWith(storeFolder('')),
  )
  const bytes = files.map(file => statSync(path.join(folder, file), { throwIfNoEntry: false })?.size ?? 0)
  return {
    memoryKiB: Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`${process}/status`, 'utf8'))?.[1]),
    descriptors: readdirSync(`${process}/fd`).length,
    diskKiB: Math.round(bytes.reduce((sum, size) => sum + size, 0) / 1024),
  }
}

/**
 * The level of each third of a series. That is the median, which ignores running agents and the moment of a garbage collection. For the
 * disk it is the peak, because the node's store grows until it is compacted.
 */
export function levelsOfThirds(measure: keyof Usage, series: readonly number[]): readonly number[] {
  return [0, 1, 2].map(third => {
    const part = series.slice(Math.floor((third * series.length) / 3), Math.floor(((third + 1) * series.length) / 3))
    const rank = measure === 'diskKiB' ? part.length - 1 : Math.floor(part.length / 2)
    return part.toSorted((a, b) => a - b)[rank] ?? Number.NaN
  })
}

/** The first third is not compared, because caches and histories fill during it. */
export function levelsOff(measure: keyof Usage, series: readonly number[]): boolean {
  const [, before = Number.NaN, after = Number.NaN] = levelsOfThirds(measure, series)
  const { ratio, amount } = tolerances[measure]
  return after <= Math.max(before * ratio, before + amount)
}
