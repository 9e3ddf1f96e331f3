import { existsSync, statSync } from 'node:fs'
import path from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { leadInMs } from '../../../conformance/checker/traces/conform.ts'
import type { Judgement } from '../../../conformance/checker/traces/judgement.ts'
import { report } from '../../../conformance/checker/traces/report.ts'
import { readTrace } from '../../trace/read.ts'
import type { Recheck } from '../../trace/rechecks.ts'
import { parseSegmentName, segmentsIn } from '../../trace/segments.ts'
import { checkTraceFiles } from '../conform/traces.ts'
import type { Results } from './results.ts'

/** Progress is stored after so many segments, which are six idle hours. */
const batchSize = 36
const longestReason = 300
const maxUnchecked = 50

const timeOf = (segment: string): number => parseSegmentName(segment)?.time ?? 0
const sizeOf = (file: string): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0

/**
 * Checks the segments of a recording that are new or have grown. They are selected by name and size, so a clock that is set back hides
 * none. A batch that is not accepted is halved until the segment is found, and the check resumes after that.
 */
export async function advance(folder: string, results: Results): Promise<void> {
  const segments = segmentsIn(folder)
  const indexOf = (name: string | undefined): number => segments.findIndex(one => path.basename(one) === name)

  async function check(from: number, to: number): Promise<void> {
    const last = segments[to - 1] as string
    const cursor = { segment: path.basename(last), bytes: sizeOf(last) }
    const before = segments.slice(Math.max(indexOf(results.read().barrier) + 1, from - batchSize), from)
    const since = timeOf(segments[from] as string) - leadInMs
    const leadIn = before.slice(
      Math.max(
        0,
        before.findLastIndex(one => timeOf(one) <= since),
      ),
    )
    const files = [...leadIn, ...segments.slice(from, to)].filter(one => existsSync(one))
    if (!files.includes(last) || !files.some(hasRecords)) return
    const judgement = await checkTraceFiles(files).catch((error: Error) => `the checker failed: ${error.message}`)
    // The daemon may have rotated a file away meanwhile.
    if (!files.every(one => existsSync(one))) return await check(from, to)
    if (typeof judgement !== 'string' && judgement.judgement === 'accepted')
      return results.update({
        cursor,
        latest: 'accepted',
        until: judgement.period?.until,
        unchecked: uncheckedOf(judgement),
      })
    if (to - from === 1)
      return results.update({ cursor, barrier: cursor.segment, ...failure(judgement, leadIn, last, results) })
    await check(from, (from + to) >> 1)
    await check((from + to) >> 1, to)
  }

  const { cursor, barrier } = results.read()
  const at = indexOf(cursor?.segment)
  const hasGrown = at >= 0 && cursor?.segment !== barrier && sizeOf(segments[at] as string) !== cursor?.bytes
  for (let from = hasGrown ? at : at + 1; from < segments.length; from += batchSize)
    await check(from, Math.min(from + batchSize, segments.length))
}

function uncheckedOf({ notes, unobserved = [] }: Judgement): string[] {
  return [...notes, ...unobserved].slice(0, maxUnchecked).map(one => one.replace(/\p{Cc}+/gu, ' '))
}

/** A segment has no event before its first flush, and may have none after a power loss. */
function hasRecords(segment: string): boolean {
  const [first, second] = readTrace(segment)
  return first?.kind === 'problem' || second !== undefined
}

function failure(
  judgement: Exclude<Judgement, { judgement: 'accepted' }> | string,
  leadIn: readonly string[],
  segment: string,
  results: Results,
): Recheck {
  const { rejected, undetermined } = results.read()
  if (typeof judgement === 'string' || judgement.judgement === 'undetermined') {
    const text = typeof judgement === 'string' ? judgement : judgement.reasons.join('; ')
    const why = text.replace(/\p{Cc}+/gu, ' ').slice(0, longestReason)
    return {
      latest: 'undetermined',
      undetermined: { count: (undetermined?.count ?? 0) + 1, time: timeOf(segment), why },
    }
  }
  const { time } = judgement.rejection
  const evidence = results.keep(leadIn, segment, stripVTControlCharacters(report(judgement)))
  return { latest: undefined, until: time, rejected: { count: (rejected?.count ?? 0) + 1, time, evidence } }
}
