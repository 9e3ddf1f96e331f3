import pc from 'picocolors'
import { counted } from '../../../src/core/lists.ts'
import type { Judgement, Rejection } from './judgement.ts'
import { runtimeLines, specialLines, timeText } from './runtime/report.ts'
import { rules } from './runtime/rules.ts'

/** Formats a verdict as the command prints it. */
export function report(judgement: Judgement): string {
  const { events, nodes, lives, crashes, unverified, properties, notes, outcomes = [] } = judgement
  const lines: string[] = []
  const extent = `${counted(events, 'event')} of ${counted(nodes.length, 'node')} with ${counted(lives, 'process start')}, ${counted(crashes, 'crash', 'crashes')}`
  switch (judgement.judgement) {
    case 'accepted':
      lines.push(
        `${pc.green('accepted')}: ${extent}${properties.length === 0 && outcomes.every(one => one.outcome === 'not judged') ? ', step by step; no property was checked' : ''}`,
      )
      break
    case 'rejected':
      lines.push(...rejected(judgement.rejection), `  accepted before it: ${extent}`)
      break
    case 'undetermined':
      lines.push(`${pc.yellow('undetermined')}: ${judgement.reasons.join('; ')}`)
      for (const { file, span, code, message } of judgement.diagnostics)
        lines.push(`  ${file}:${span.line}:${span.column}: error ${code}: ${message}`)
  }
  lines.push(...specialLines(judgement))
  if (properties.length > 0) lines.push(`  checked against: ${properties.join(', ')}`)
  lines.push(...ofModel(judgement))
  lines.push(...runtimeLines(judgement))
  if (unverified > 0) lines.push(`  ${counted(unverified, 'message')} came from nodes without a trace of that time`)
  const { unobserved = [], limits = [], warnings = [] } = judgement
  const isOwn = (note: string): boolean => !limits.includes(note) && !warnings.some(one => one.note === note)
  for (const note of [...notes, ...unobserved].filter(isOwn)) lines.push(`  not checked: ${note}`)
  if (limits.length > 0)
    lines.push('  standing limits, which every run has:', ...limits.map(one => `    not checked: ${one}`))
  return `${lines.join('\n')}\n`.replace(/(?<=\b(?:node|from|to) )\d+\b/g, id => judgement.addresses?.[id] ?? id)
}

function ofModel({ model, order, outcomes = [] }: Judgement): string[] {
  if (model === undefined) return []
  const each = outcomes.map(({ kind, name, model: its, outcome, detail }) => {
    const result =
      outcome === 'not judged' ? `not checked: ${detail}` : `${outcome} ${outcome === 'undetermined' ? '' : detail}`
    return `    ${kind} ${name}${its === model ? '' : ` (${its})`}: ${result}`.trimEnd()
  })
  return [`  model ${model}${order ? `, in the order of the ${order}` : ''}`, ...each]
}

/** A step evaluates up to about thirty conditions. The JSON output lists them all. */
const maxConditionsShown = 8

function rejected(one: Rejection): string[] {
  const lines = [
    `${pc.red('rejected')} at ${one.file}:${one.line}:${one.column}, event ${one.index} of node ${one.node}` +
      `${one.incarnation > 0 ? ` (incarnation ${one.incarnation})` : ''}${one.time === 0 ? '' : `, ${timeText(one.time)}`}: ${one.input}`,
    `  ${one.why}`,
  ]
  if (one.expected !== undefined) lines.push(`  expected: ${one.expected}`, `  found:    ${one.found ?? 'nothing'}`)
  if (one.rule) lines.push(`  rule ${one.rule}: ${rules[one.rule]}`)
  const { handler } = one
  if (handler) lines.push(`  handler ${handler.file}:${handler.line}:${handler.column}: ${handler.text}`)
  if (one.site) {
    const { file, line, column, text, reason, kind } = one.site
    const guard =
      kind === 'assign' ? 'assignment' : kind === 'assert' ? 'property' : kind === 'when' ? 'guard' : 'condition'
    lines.push(`  ${guard} ${file}:${line}:${column}: ${text}${reason ? ` — ${reason}` : ''}`)
  }
  const shown = one.way.slice(-maxConditionsShown)
  if (shown.length > 0) lines.push(`  the ${shown.length < one.way.length ? 'last ' : ''}conditions evaluated:`)
  for (const { site, held } of shown)
    lines.push(`    ${site.file}:${site.line} ${held ? 'held  ' : 'failed'} ${site.text}`)
  return lines
}
