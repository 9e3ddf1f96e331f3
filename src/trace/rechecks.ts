/*
 * The results of `muster recheck`. `STATE/recheck/RECORDING` has the verdict, and a folder of segments for each rejection whose evidence
 * is kept. The command writes them, and the daemon only reads the verdict.
 */
import path from 'node:path'

/** Times are milliseconds since 1970. */
export interface Recheck {
  /** The verdict on the latest records. */
  readonly latest?: 'accepted' | 'undetermined' | undefined
  /** The time of the last event that was checked. */
  readonly until?: number | undefined
  /** These two last until the operator clears them. Each counts segments, and describes the latest. */
  readonly rejected?: { readonly count: number; readonly time: number; readonly evidence: string } | undefined
  readonly undetermined?: { readonly count: number; readonly time: number; readonly why: string } | undefined
  /** What the latest acceptance leaves out. */
  readonly unchecked?: readonly string[]
  /** The last segment that was checked, and its size then. */
  readonly cursor?: { readonly segment: string; readonly bytes: number }
  /** The last segment that was not accepted. No later check replays it. */
  readonly barrier?: string
}

export const verdicts = ['accepted', 'rejected', 'undetermined', 'unchecked'] as const

export interface RecordingStatus extends Pick<Recheck, 'until' | 'rejected' | 'undetermined'> {
  readonly name: string
  readonly verdict: (typeof verdicts)[number]
}

/** The field `traces` of `muster status`. */
export interface TracesStatus {
  readonly recordings: readonly RecordingStatus[]
  /** The cause of a present gap. */
  readonly gap?: string | undefined
}

export const recheckFolder = (state: string, recording = ''): string => path.join(state, 'recheck', recording)

export const verdictFile = (state: string, recording: string): string =>
  path.join(recheckFolder(state, recording), 'verdict.json')

/** A damaged file counts as none, so the recording is checked again from its beginning. */
export function parseRecheck(text: string): Recheck {
  const isTime = (time: unknown): boolean => typeof time === 'number' && Math.abs(time) < 8e15
  try {
    const found: Recheck = JSON.parse(text)
    const { latest = 'accepted', until = 0, rejected, undetermined, cursor, barrier = '', unchecked = [] } = found
    const isValid =
      verdicts.includes(latest) &&
      isTime(until) &&
      Array.isArray(unchecked) &&
      [rejected, undetermined].every(one => one === undefined || (isTime(one.time) && Number.isInteger(one.count))) &&
      [barrier, cursor === undefined ? '' : cursor.segment, ...unchecked].every(one => typeof one === 'string')
    return isValid ? found : {}
  } catch {
    return {}
  }
}

export function recordingStatus(name: string, { latest, until, rejected, undetermined }: Recheck): RecordingStatus {
  return { name, verdict: rejected ? 'rejected' : (latest ?? 'unchecked'), until, rejected, undetermined }
}

export function verdictText({ verdict, until, rejected, undetermined }: RecordingStatus): string {
  const earlier = (count: number): string =>
    count > 1 ? ` and in ${count - 1} earlier segment${count > 2 ? 's' : ''}` : ''
  const parts = [
    rejected && `REJECTED at ${utcText(rejected.time)}${earlier(rejected.count)}, see ${rejected.evidence}`,
    until !== undefined && `${verdict === 'accepted' ? verdict : 'checked'} up to ${utcText(until)}`,
    undetermined && `undetermined at ${utcText(undetermined.time)}${earlier(undetermined.count)}: ${undetermined.why}`,
  ]
  return parts.filter(Boolean).join('; ') || 'not checked yet'
}

/** A time as `--since` takes it. */
export const utcText = (time: number): string => new Date(time).toISOString().replace(/\.\d+/, '')
