import { exitCodes } from '../../../conformance/checker/traces/judgement.ts'
import { report } from '../../../conformance/checker/traces/report.ts'
import { checkRecordings, type Verdict } from '../../../conformance/checker/traces/sites/recordings.ts'
import { refuse } from '../shared/refuse.ts'
import { misuse } from '../shared/verdict-code.ts'
import type { ConformOptions } from './options.ts'
import type { Stored } from './recordings.ts'
import { checkTraceFiles, type TraceOptions } from './traces.ts'

export type { Verdict }

/** `muster conform` of trace stores. The JSON has the worst verdict at its top, as for one run, and all of them in `recordings`. */
export async function conformStored(stored: Stored, options: ConformOptions): Promise<number> {
  const other = (['authkey', 'config', 'explain', 'map'] as const).find(name => options[name])
  if (other !== undefined) return refuse(`--${other} does not apply to trace stores`)
  if (stored.others.length > 0) return refuse(`${stored.others[0]} has no trace store: check it separately`)
  const verdicts = await verdictsOf(stored, options)
  if (typeof verdicts === 'string') {
    process.stderr.write(verdicts)
    return misuse
  }
  for (const line of [...stored.omissions, ...stored.unread]) process.stderr.write(`muster: ${line}\n`)
  const worst = worstOf(verdicts, stored.unread)
  const texts = verdicts.map(one => (verdicts.length > 1 ? `Recording ${one.recording}\n${report(one)}` : report(one)))
  const json = { version: 1, ...worst, recordings: verdicts, omissions: stored.omissions }
  process.stdout.write(options.json ? `${JSON.stringify(json, null, 2)}\n` : texts.join('\n'))
  return exitCodes[worst.judgement]
}

/** The verdicts on all recordings, with the names that their files have in an archive. Returns a text on misuse. */
export async function verdictsOf(
  { recordings, named }: Stored,
  options: TraceOptions = {},
): Promise<Verdict[] | string> {
  const verdicts = await checkRecordings(
    recordings,
    (files, own) => checkTraceFiles(files, { ...options, ...own }),
    options.since,
  )
  if (typeof verdicts === 'string') return verdicts
  return JSON.parse(JSON.stringify(verdicts, (_, value) => (typeof value === 'string' ? named(value) : value)))
}

function worstOf(verdicts: readonly Verdict[], unread: readonly string[]): Verdict {
  const first = verdicts[0] as Verdict
  const failed =
    verdicts.find(one => one.judgement === 'rejected') ?? verdicts.find(one => one.judgement === 'undetermined')
  return (
    failed ?? (unread.length > 0 ? { ...first, judgement: 'undetermined', reasons: unread, diagnostics: [] } : first)
  )
}
