import { exitCodes, type Judgement } from '../../../conformance/checker/traces/judgement.ts'
import { report } from '../../../conformance/checker/traces/report.ts'
import { Sites } from '../../../conformance/checker/traces/sites/sites.ts'
import { refuse } from '../shared/refuse.ts'
import { misuse } from '../shared/verdict-code.ts'
import type { ConformOptions } from './options.ts'
import { isEvidence, isRing, type Stored } from './recordings.ts'
import { checkTraceFiles, type TraceOptions } from './traces.ts'

export type Verdict = Judgement & { readonly recording: string }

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

/**
 * Checks each recording, and then the sites against each other, as the recording `sites`. One without events, such as an idle ticket's, is
 * left out unless all are. Returns a text on misuse.
 */
export async function verdictsOf(
  { recordings, named }: Pick<Stored, 'recordings' | 'named'>,
  options: TraceOptions = {},
  check: typeof checkTraceFiles = checkTraceFiles,
): Promise<Verdict[] | string> {
  const sites = new Sites(recordings.filter(one => isRing(one.name)).length > 1)
  const judged: Verdict[] = []
  for (const { name, files } of recordings) {
    const following = isEvidence(name) ? {} : { follower: () => sites.follow(name) }
    const judgement = await check(files, { ...options, ...following })
    if (typeof judgement === 'string') return judgement
    judged.push({ recording: name, ...judgement })
  }
  const own = judged.map(one => ({ ...one, notes: [...one.notes, ...sites.notes(one.recording)] }))
  const across = sites.verdict(
    own.filter(one => !isEvidence(one.recording)),
    options.since,
  )
  const all = across ? [...own, { recording: 'sites', ...across }] : own
  const verdicts: Verdict[] = JSON.parse(
    JSON.stringify(all, (_, value) => (typeof value === 'string' ? named(value) : value)),
  )
  return own.every(isEmpty) ? verdicts.slice(0, own.length) : verdicts.filter(one => !isEmpty(one))
}

function isEmpty(one: Judgement): boolean {
  return one.judgement === 'undetermined' && one.reasons.every(why => why.includes('no event of that time'))
}

function worstOf(verdicts: readonly Verdict[], unread: readonly string[]): Verdict {
  const first = verdicts[0] as Verdict
  const failed =
    verdicts.find(one => one.judgement === 'rejected') ?? verdicts.find(one => one.judgement === 'undetermined')
  return (
    failed ?? (unread.length > 0 ? { ...first, judgement: 'undetermined', reasons: unread, diagnostics: [] } : first)
  )
}
