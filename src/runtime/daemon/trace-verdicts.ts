import { readFile } from 'node:fs/promises'
import {
  parseRecheck,
  type RecordingStatus,
  recordingStatus,
  type TracesStatus,
  utcText,
  verdictFile,
  verdicts,
} from '../../trace/rechecks.ts'
import { gauge, printMetrics, type Sample } from '../control/metrics.ts'
import { type Clock, every } from '../host/clock.ts'
import type { Log } from '../host/log.ts'
import type { Service } from './service.ts'

const pollMs = 5000

export interface TraceVerdicts extends Required<Pick<Service, 'status' | 'metrics' | 'close'>> {
  readonly watch: (recording: string) => void
}

/** Publishes what `muster recheck` has found. Its files are read in the thread pool, so no step or request waits for the disk. */
export function traceVerdicts(state: string, clock: Clock, log: Log, gap: () => string | undefined): TraceVerdicts {
  const known = new Map<string, RecordingStatus>()
  let isReading = false
  let cancel: (() => void) | undefined

  async function refresh(): Promise<void> {
    if (isReading) return
    isReading = true
    for (const [name, before] of known) {
      const text = await readFile(verdictFile(state, name), 'utf8').catch((error: NodeJS.ErrnoException) =>
        error.code === 'ENOENT' ? '' : undefined,
      )
      if (text === undefined) continue
      const now = recordingStatus(name, parseRecheck(text))
      known.set(name, now)
      const { rejected } = now
      if (!rejected || rejected.time === before.rejected?.time) continue
      const remedy = 'Nothing is stopped. Save it with muster report, and then run muster recheck clear'
      log(
        'trace',
        `the recheck rejects the trace at ${utcText(rejected.time)}, see ${rejected.evidence}. ${remedy}`,
        'error',
      )
    }
    isReading = false
  }

  const current = (): TracesStatus => ({ recordings: [...known.values()], gap: gap() })
  return {
    watch: name => {
      known.set(name, recordingStatus(name, {}))
      cancel ??= every(clock, pollMs, () => void refresh())
      void refresh()
    },
    status: () => (known.size > 0 ? { traces: current() } : undefined),
    metrics: () => (known.size > 0 ? metricsOf(current()) : ''),
    close: () => cancel?.(),
  }
}

function metricsOf({ recordings, gap }: TracesStatus): string {
  const each = (read: (one: RecordingStatus) => number): Sample[] =>
    recordings.map(one => [{ recording: one.name }, read(one)])
  const states = recordings.flatMap(one =>
    verdicts.map((verdict): Sample => [{ recording: one.name, verdict }, Number(one.verdict === verdict)]),
  )
  const reach = each(one => Math.floor((one.until ?? 0) / 1000))
  const undetermined = each(one => one.undetermined?.count ?? 0)
  return printMetrics([
    gauge('muster_trace_verdict', 'The verdict of the recheck. A rejection lasts until it is cleared.', states),
    gauge('muster_trace_checked_timestamp_seconds', 'The time of the last event that was rechecked.', reach),
    gauge('muster_trace_undetermined_segments', 'Segments without a verdict, until they are cleared.', undetermined),
    gauge('muster_trace_gap', 'Whether the recording is suspended.', [[{}, Number(gap !== undefined)]]),
  ])
}
