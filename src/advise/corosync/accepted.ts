import { existsSync } from 'node:fs'
import { readNamedText } from '../../formats/input/files.ts'
import { bySeverity } from '../../report/severity.ts'
import type { ConfCheck } from './finding.ts'

/** The findings that the user has accepted: the reason and its line, by the name of the finding. */
export interface Accepted {
  readonly file: string
  readonly reasons: ReadonlyMap<string, { readonly reason: string; readonly line: number }>
}

/** Reads `FILE.accepted`, which has one `finding: reason` per line. Returns an error message if it is unreadable or malformed. */
export function readAccepted(conf: string): Accepted | undefined | string {
  const file = `${conf}.accepted`
  if (!existsSync(file)) return undefined
  const reasons = new Map<string, { reason: string; line: number }>()
  let lines: string[]
  try {
    lines = readNamedText(file).split(/\r\n|\r|\n/)
  } catch (error) {
    return (error as Error).message
  }
  for (const [i, text] of lines.entries()) {
    if (/^\s*(#|$)/.test(text)) continue
    const [, name, reason] = /^\s*([A-Za-z]+)\s*:\s*(\S.*)$/.exec(text) ?? []
    if (name === undefined || reason === undefined)
      return `${file}:${i + 1}: expected \`finding: reason\`, as in \`oneQuorate: fencing is tested every month\``
    reasons.set(name, { reason: reason.trim(), line: i + 1 })
  }
  return { file, reasons }
}

/** Marks accepted findings, which then do not count for the verdict. Entries whose finding does not occur are listed as outdated. */
export function withAccepted(check: ConfCheck, { file, reasons }: Accepted): ConfCheck {
  const findings = check.findings
    .map(one => ({ ...one, ...(reasons.has(one.property) && { accepted: reasons.get(one.property)?.reason ?? '' }) }))
    .sort((a, b) => Number('accepted' in a) - Number('accepted' in b) || bySeverity(a, b))
  const unused = [...reasons].filter(([name]) => !check.findings.some(one => one.property === name))
  const hasUnaccepted = findings.some(one => one.accepted === undefined && one.severity !== 'note')
  const allAccepted = check.verdict === 'violated' && !hasUnaccepted
  const verdict = allAccepted
    ? check.reasons.length > 0 || check.undecided.length > 0
      ? 'incomplete'
      : 'holds'
    : check.verdict
  const outdated = unused.map(([name, { line }]) => `${file}:${line}: ${name} no longer occurs`)
  return { ...check, findings, verdict, ...(outdated.length > 0 && { outdated }) }
}
