import type { CibCheck } from '../../advise/cib/check.ts'
import { splitAmong, statusText, troublesIn, verdictOf } from '../../diagnose/status/status.ts'
import type { StatusText, Trouble } from '../../diagnose/status/trouble.ts'
import type { Verdict } from '../../explore/results/report.ts'
import { withoutEscapes } from '../../formats/ansi.ts'
import { isMonitorXml, looksLikeStatusPart } from '../../formats/cib/recognise.ts'
import { looksLikeMembership } from '../../formats/input/detect.ts'
import { readText } from '../../formats/input/files.ts'
import { maxStatusBytes, wholeOutputOf } from '../../formats/input/status-file.ts'
import { refuse } from '../shared/refuse.ts'
import { exitCodes } from '../shared/verdict-code.ts'

/** Reports the problems that status outputs show, without a search. */
export function checkStatus(files: readonly string[], json: boolean): number {
  const texts: StatusText[] = []
  for (const file of files)
    try {
      texts.push({ file, text: withoutEscapes(readText(file, maxStatusBytes)) })
    } catch (error) {
      return refuse(`${file} cannot be read: ${(error as Error).message}`)
    }
  const other = texts.find(
    ({ text }) =>
      !looksLikeMembership(text) && !looksLikeStatusPart(text) && !isMonitorXml(text) && !text.includes('Current DC: '),
  )
  return other ? refuse(`${other.file} is no status: check it separately`) : reportStatus(texts, json)
}

/** Finds the outputs of crm_mon that are from the sides of a split. A file that cannot be read is reported when it is checked. */
export function splitInFiles(files: readonly string[]): readonly Trouble[] {
  return splitAmong(files.map(file => ({ file, text: wholeOutputOf(file).text })))
}

/** An output that yields no diagnosis may be truncated, so its verdict is `incomplete`. */
export function reportStatus(texts: readonly StatusText[], json: boolean): number {
  const now = troublesIn(texts)
  const verdict = now.length === 0 ? 'incomplete' : verdictOf(now)
  const names = texts.map(one => one.file).join(', ')
  process.stdout.write(
    json
      ? `${JSON.stringify({ version: 1, verdict, now }, null, 2)}\n`
      : `${statusText(now) || 'No votes, links to other nodes or faults are shown.\n'}${names}  ${verdict}\n`,
  )
  return exitCodes[verdict]
}

/** Adds the current problems to a check. A cluster with a current fault does not hold, whichever faults it would survive. */
export function withTroubles(
  explored: CibCheck,
  now: readonly Trouble[],
): CibCheck & { readonly now?: readonly Trouble[] } {
  if (now.length === 0) return explored
  const verdict = verdictOf(now)
  const check = verdict !== 'holds' && explored.explored?.overview.assumed ? presentOnly(explored, verdict) : explored
  if (verdict === 'holds' || check.verdict === 'violated') return { ...check, now }
  const reason = verdict === 'violated' ? 'the status shows a present fault' : 'the status leaves a question open'
  return { ...check, now, verdict, reasons: [reason, ...check.reasons] }
}

/**
 * A status shows neither options nor constraints, so they were assumed. This drops the findings about future faults and, if the status
 * itself shows a fault, all findings except the diagnostics from reading it.
 */
function presentOnly(check: CibCheck, shown: Verdict): CibCheck {
  const findings = check.findings
    .filter(one => one.schedule.length === 0 && (shown !== 'violated' || one.property === 'read'))
    .map(one => (one.property === 'read' ? one : { ...one, meaning: `If the assumptions hold: ${one.meaning}` }))
  const counts = findings.some(one => one.severity !== 'note' && one.accepted === undefined)
  return { ...check, findings, verdict: counts ? 'violated' : 'incomplete' }
}
