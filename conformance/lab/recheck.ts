import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseSegmentName } from '../../src/trace/segments.ts'
import { report } from '../checker/traces/report.ts'
import { checkTraces } from './check-traces.ts'

/** The verdict on a run that breaks an assumption of the models on purpose. */
export interface ExpectedVerdict {
  readonly verdict: 'rejected' | 'undetermined'
  /** The report has to match this. */
  readonly cause: RegExp
  readonly because: string
}

interface RecheckOptions {
  /** Without it, the traces have to be accepted. */
  readonly expected?: ExpectedVerdict | undefined
  /** Some nodes ran corosync between a stop and their next start. */
  readonly mixed?: boolean
}

/** Checks the trace stores below these folders, which hold at most one cluster. Returns the failures. Finding no trace is one. */
export async function recheckStores(
  folders: readonly string[],
  options: RecheckOptions & { readonly only?: 'node' | 'ticket' } = {},
): Promise<string[]> {
  const recordingOf = (file: string): string => path.basename(path.dirname(file))
  const files = folders.flatMap(segmentsBelow).filter(file => recordingOf(file).startsWith(options.only ?? ''))
  if (files.length === 0) return [`no daemon has recorded a trace in ${folders.join(', ')}`]
  const recordings = [...new Set(files.map(recordingOf))].map(name => files.filter(one => recordingOf(one) === name))
  return (await Promise.all(recordings.map(one => recheckFiles(one, options)))).flat()
}

/** Checks the traces of one cluster or ticket, and returns the failures. */
export async function recheckFiles(
  files: readonly string[],
  { expected, mixed = false }: RecheckOptions = {},
): Promise<string[]> {
  const judgement = await checkTraces({ files, mixed }).catch((error: Error) => error)
  // The other scenarios of the suite still get their results.
  if (!('judgement' in judgement)) return [`the recheck of ${files[0]} has crashed: ${judgement.stack}`]
  const text = report(judgement).trim()
  if (process.env.MUSTER_VERBOSE) console.error(`${files[0]}: ${text}`)
  if (judgement.judgement === (expected?.verdict ?? 'accepted') && (expected?.cause.test(text) ?? true)) return []
  const verdict = expected ? `${expected.verdict} with ${expected.cause}, because ${expected.because}` : 'accepted'
  return [`expected: the traces are ${verdict}`, ...text.split('\n').slice(0, 12)]
}

/** Throws if a recheck has failures. */
export function assertRechecked(failures: readonly string[]): void {
  if (failures.length > 0) throw new Error(failures.join('\n'))
}

/** A store is written once a second. Without this wait, killing the daemons would leave the end of a scenario unchecked. */
export function storesFlushed(): Promise<void> {
  return sleep(1200)
}

export function segmentsBelow(folder: string): string[] {
  return (existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : []).flatMap(entry => {
    const file = path.join(folder, entry.name)
    return entry.isDirectory() ? segmentsBelow(file) : parseSegmentName(file) ? [file] : []
  })
}
