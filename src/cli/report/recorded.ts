import { statSync } from 'node:fs'
import path from 'node:path'
import { firstHeaderOf } from '../../../conformance/checker/traces/segments.ts'
import { parseSegmentName, segmentsIn, segmentsOver, storeFolder } from '../../trace/segments.ts'
import { foldersIn } from '../shared/stores.ts'
import type { Recorded } from './logs.ts'
import type { ReportOptions } from './options.ts'

const timeOf = (segment: string): number => parseSegmentName(segment)?.time ?? 0

/** Returns `undefined` if no daemon has recorded anything in the window, or if the stores cannot be read. */
export function recordedIn(states: readonly string[], { since, until }: ReportOptions): Recorded | undefined {
  try {
    const segments = states
      .flatMap(state => foldersIn(storeFolder(state)).map(name => path.join(storeFolder(state), name)))
      .flatMap(store => segmentsOver(segmentsIn(store), { since, until }))
      .filter(file => (statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? -1) >= since)
    if (segments.length === 0) return undefined
    const isStart = (file: string): boolean => timeOf(file) >= since && firstHeaderOf([file])?.resumes === undefined
    const first = segments.reduce((least, file) => Math.min(least, timeOf(file)), Infinity)
    return { from: Math.max(since, first), hasStart: segments.some(isStart) }
  } catch {
    // The collection of the traces reports that.
    return undefined
  }
}
