import { counted } from '../../core/lists.ts'
import { ink as terminal } from '../../explore-runner/explore-models.ts'
import { type Colours, count, listed, wrapped } from '../../report/check-text.ts'
import { type ConfCheck, type ConfFinding, faultsText, type SampleResult, statusText } from './finding.ts'
import type { OfferedFix } from './fix.ts'
import type { Recommended } from './recommend.ts'
import { survivalText } from './survival-text.ts'

/** The text report of one configuration. It fits in 100 columns and contains no timings. */
export function confText(check: ConfCheck, ink: Colours = terminal()): string {
  const { file, verdict, distinct, generated, findings, reasons, undecided, proved } = check
  const mark = verdict === 'holds' ? ink.good(verdict) : ink.bad(verdict)
  const counts = `${count(distinct)} distinct, ${count(generated)} generated`
  const extent = check.stopped ? 'partly explored' : counts
  const scope = check.whole
    ? `with any number of faults (a search with ${faultBoundText(check)}: ${extent})`
    : `${scopeOf(check)}; ${extent}`
  const lines = [`${ink.bold(file)}  ${mark}  ${ink.dim(scope)}`]
  if (check.corosync2) lines.push('  this is a file for corosync 2, and is checked as such; corosync 3 refuses it')
  if (check.corosync2?.assumption) lines.push(`  ${check.corosync2.assumption}`)
  // The summary of a single node assumes that its own votes suffice.
  const isContradicted = check.survival?.nodes === 1 && check.findings.some(one => one.severity === 'error')
  for (const line of check.survival && !isContradicted ? survivalText(check.survival) : []) lines.push(`  ${line}`)
  for (const finding of findings)
    lines.push(
      ...(finding.accepted === undefined
        ? findingText(finding, file, ink)
        : wrapped(`  accepted ${finding.property}: ${finding.accepted}`, 4)),
    )
  for (const line of check.outdated ?? []) lines.push(...wrapped(`  note: ${line}`, 4))
  for (const reason of reasons) lines.push(...wrapped(`  note: ${reason}`, 4))
  if (undecided.length > 0) lines.push(...wrapped(`  not decided: ${undecided.join(', ')}`, 4))
  if (check.few) lines.push(...sampleText(check.few, undecided))
  if (proved.length > 0)
    lines.push(...wrapped(`  proved for any number of faults, at any moment: ${proved.join(', ')}`, 4))
  return `${lines.join('\n')}\n`
}

/** States the smaller cluster's size, so that its result is not mistaken for that of the real one. */
function sampleText({ nodes, ...few }: SampleResult, undecided: readonly string[]): string[] {
  const [violated, proved] = [few.violated, few.proved].map(names => names.filter(one => undecided.includes(one)))
  const listLine = (names: readonly string[] = [], what: string) =>
    names.length === 0 ? [] : wrapped(`  with ${nodes} nodes and the same options ${what}: ${names.join(', ')}`, 4)
  return [...listLine(violated, 'violated'), ...listLine(proved, 'proved for any number of faults')]
}

function faultBoundText({ searched }: ConfCheck): string {
  return `up to ${counted(searched, 'fault')}`
}

/** Describes the bounds of the search. */
function scopeOf(check: ConfCheck): string {
  const { abandoned } = check
  const all = [
    'any boot order',
    faultBoundText(check),
    ...(abandoned > 0 ? [counted(abandoned, 'interrupted membership change')] : []),
  ]
  return `with ${listed(all)}`
}

/** Renders a finding, with each node's status after the last step. */
function findingText(finding: ConfFinding, file: string, ink: Colours): string[] {
  const { property, severity, meaning, remedy, schedule, at } = finding
  const shown = severity === 'error' ? ink.bad(severity) : ink.bold(severity)
  const steps = schedule.flatMap(({ text, views }, i) => [
    ...wrapped(`${String(i + 1).padStart(4)}. ${text}`, 6),
    ...wrapped(`        ${views.join('; ') || 'no node is up'}`, 10).map(ink.dim),
  ])
  const nodes = schedule.at(-1)?.nodes ?? []
  return [
    ...wrapped(`  ${shown} ${property}${at ? ` (${file}:${at.line})` : ''}: ${meaning}`, 4),
    ...(remedy ? wrapped(`    ${remedy}`, 4).map(ink.dim) : []),
    ...(schedule.length === 0 ? [] : [`    ${counted(schedule.length, 'step')}, ${faultsText(finding)}:`, ...steps]),
    ...(nodes.length === 0 ? [] : ['      corosync-quorumtool -s then shows']),
    ...nodes.flatMap(node => wrapped(`        on node ${node.id}: ${statusText(node)}`, 10)),
  ]
}

/** Renders the proposed fix and its result. `isCut` says that the search for it ran out of time. */
export function fixText(
  fix: OfferedFix | undefined,
  { findings, survival }: ConfCheck,
  isCut = false,
  ink: Colours = terminal(),
): string {
  if (!fix && isCut) return '  fix: none found within the time limit (--max-seconds)\n'
  if (!fix)
    return findings.some(one => one.severity !== 'note' && one.accepted === undefined)
      ? '  fix: no change of options leaves fewer findings\n'
      : '  fix: there is nothing to change\n'
  const { changes, diff, left, verdict } = fix
  const now =
    left.length === 0
      ? `then it ${verdict === 'holds' ? ink.good('holds') : `is ${verdict}`}`
      : `remaining: ${left.map(one => `${one.property} (${one.severity})`).join(', ')}`
  // Also report how the fix changes the failures that the cluster survives.
  const before = survival ? survivalText(survival) : []
  const other = fix.survival ? survivalText(fix.survival).filter(line => !before.includes(line)) : []
  const isLeast =
    left.length > 0 && isCut ? '; another change may leave fewer findings: the time limit was reached' : ''
  return [
    ...wrapped(`  fix: ${changes.join(', ')}; ${now}${isLeast}`, 4),
    ...other.map(line => `    then: ${line}`),
    ...diff
      .trimEnd()
      .split('\n')
      .map(line => `    ${line}`),
  ]
    .map(line => `${line}\n`)
    .join('')
}

/** Renders the advice on fencing and on a quorum device, including any warnings that the device introduces. */
export function recommendedText({ fencing, device }: Recommended): string {
  const lines: string[] = []
  if (fencing)
    lines.push(
      ...wrapped(
        '  recommended: fencing. Configure it in Pacemaker, not in corosync.conf: a tested fence device for each node, and ' +
          'stonith-enabled=true',
        4,
      ),
    )
  if (device) {
    const { nodes, faults, gone, left, diff } = device
    const after = [
      ...(gone.length > 0 ? [`resolved: ${gone.join(', ')}`] : []),
      left.length > 0 ? `it introduces ${left.join(', ')} (warning)` : 'no other findings',
    ]
    const extent = `${nodes} nodes, up to ${counted(faults, 'fault')}`
    lines.push(
      ...wrapped(
        '  recommended: a quorum device on another host (corosync-qnetd there, corosync-qdevice on each node). In an even ' +
          `split the half that gets its vote keeps quorum; ${after.join('; ')} (${extent})`,
        4,
      ),
      ...diff
        .trimEnd()
        .split('\n')
        .map(line => `    ${line}`),
    )
  }
  return lines.map(line => `${line}\n`).join('')
}

/** The JSON report, version 2. */
export function confJson(
  checks: readonly {
    readonly check: ConfCheck
    readonly fix?: OfferedFix | undefined
    readonly recommended?: Recommended
  }[],
): object {
  return {
    version: 2,
    configurations: checks.map(({ check: { cpuSeconds, findings, ...check }, fix, recommended }) => ({
      ...check,
      cpuSeconds: Math.round(cpuSeconds * 1000) / 1000,
      findings: findings.map(findingJson),
      ...(fix && { fix: { ...fix, left: fix.left.map(one => one.property) } }),
      ...(recommended && { recommended }),
    })),
  }
}

function findingJson({ at, ...finding }: ConfFinding): object {
  return { ...finding, length: finding.schedule.length, ...(at && { line: at.line, column: at.column }) }
}
