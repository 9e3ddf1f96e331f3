import { departuresOf } from '../core/deployed.ts'
import { count, counted, listed } from '../core/lists.ts'
import type { Node } from '../core/stack.ts'
import type { Growth } from '../explore/results/growth.ts'
import type { Finding, Report, Undecided } from '../explore/results/report.ts'
import { firstStep } from '../explore/results/rootless.ts'
import { lostRank } from '../explore/spread/ranks.ts'

/** The functions that colour terminal output. `plain` adds no colours. */
export interface Colours {
  readonly good: (text: string) => string
  readonly bad: (text: string) => string
  readonly dim: (text: string) => string
  readonly bold: (text: string) => string
}
export const plain: Colours = { good: text => text, bad: text => text, dim: text => text, bold: text => text }

/** The result of checking one model, as text for the terminal. */
export function checkText(report: Report, cpuSeconds: number, ink: Colours = plain): string {
  const mark = report.verdict === 'holds' ? ink.good('holds') : ink.bad(report.verdict)
  const counts = `${count(report.distinct)} distinct, ${count(report.generated)} generated, depth ${report.depth}, ${cpuSeconds.toFixed(2)} s CPU`
  const lines = [`${ink.bold(report.model)}  ${mark}  ${ink.dim(counts)}`]
  if (report.bounded > 0)
    lines.push(
      ink.dim(`  ${count(report.bounded)} states are outside the model's bounds (within …) and were not expanded`),
    )
  for (const finding of report.findings) lines.push(...findingText(finding, ink))
  for (const one of report.vacuous) lines.push(...wrapped(`  never reached: ${one}`, 4))
  for (const one of report.neverTrue ?? []) lines.push(...wrapped(`  note: never true: ${one}`, 4).map(ink.dim))
  for (const one of report.assumed ?? []) lines.push(...wrapped(`  assumed: ${one}`, 4))
  if (report.undecided) lines.push(...report.undecided.flatMap(one => undecidedText(one, ink)))
  else if (report.limit === lostRank)
    lines.push(
      `  stopped at the limit of ${lostRank}: a process of the search, or its host, no longer answers.`,
      '  If --checkpoint has written a file, --resume continues from it on any number of ranks.',
    )
  else if (report.limit !== undefined) {
    lines.push(
      `  stopped at the limit of ${report.limit}${report.phase ? ` (${report.phase})` : ''}.${report.grew ? ' What grew most:' : ''}`,
    )
    for (const one of report.growing ?? []) lines.push(`    ${growthText(one)}`)
    for (const one of report.grew ?? []) lines.push(`    ${count(one.size)} ${one.what}`)
    if (report.growing?.length)
      lines.push(
        ink.dim(
          '  If the state space is infinite: bound a variable with `within`, messages with `links soup` or `timers early <= 1`.',
        ),
      )
  }
  return `${lines.join('\n')}\n`
}

/** The line that says in which settings a model differs from real nodes, if it does. */
export function departuresText(nodes: readonly Node[]): string {
  const all = departuresOf(nodes)
  return all.length === 0 ? '' : `${wrapped(`  not as deployed: ${all.join(', ')}`, 4).join('\n')}\n`
}

export function growthText({ what, measure, reached }: Growth): string {
  return `${what} (${measure === 'size' ? `${count(reached)} items` : `reached ${count(Math.round(reached))}`})`
}

function whenText({ length, path, leadIn = [] }: Finding): string {
  const after = `after ${counted(length, 'step')}`
  if (length > 0) return after
  if (path.length > 0) return 'in an initial state'
  return leadIn.length > 1 ? 'before `begins` is reached' : 'before the first step'
}

function undecidedText({ bound, run }: Undecided, ink: Colours): string[] {
  return [
    `  ${ink.bad(run.property)} is undecided: a run leaves the bound ${bound} ${whenText(run)}, before its goal:`,
    ...findingText(run, ink).slice(1),
    ...wrapped(
      `  It may go on like this for ever. Widen the bound, or let the counter wrap. \`assume within ${bound}\` accepts that such runs are not checked.`,
      2,
    ),
  ]
}

/** A counterexample, step by step. */
export function findingText(finding: Finding, ink: Colours): string[] {
  const title = `  ${ink.bad(finding.property)} ${finding.property === 'breach' ? '(a runtime error in the spec) occurs' : 'is violated'} ${whenText(finding)}:`
  const first = firstStep(finding)
  const steps = (finding.leadIn ?? finding.steps).flatMap((step, i) => [
    ...(i === finding.loop ? [ink.bold('      then this cycle repeats forever:')] : []),
    ...wrapped(`${String(i + first).padStart(4)}. ${step.text}`, 6),
    ...step.changes.flatMap(change => wrapped(`        ${change}`, 10).map(ink.dim)),
  ])
  return [
    title,
    ...wrapped(`      ${finding.text}`, 6).map(ink.dim),
    ...steps,
    ...(finding.witness ? wrapped(`      now ${finding.property} is false for ${finding.witness}`, 8) : []),
    ...(finding.starvedTimers
      ? wrapped(`      timers that the cycle starves: ${finding.starvedTimers.join(', ')}`, 8)
      : []),
    ...(finding.missingFairness
      ? wrapped(`      missing fairness, if a real node has it: ${finding.missingFairness.join(', or ')}`, 8)
      : []),
    ...(finding.length > 0 || first === 0 ? [ink.dim(`      replay: --path ${finding.path.join('/')}`)] : []),
  ]
}

/** Wraps text at spaces to 100 columns, and indents the continuation lines. */
export function wrapped(text: string, indent: number): string[] {
  const lines: string[] = []
  let line = ''
  for (const word of text.split(/(?<=\S) (?=\S)/)) {
    if (line !== '' && line.length + 1 + word.length > 100) {
      lines.push(line)
      line = ' '.repeat(indent) + word
    } else line = line === '' ? word : `${line} ${word}`
  }
  return [...lines, line]
}

export { count, listed }
