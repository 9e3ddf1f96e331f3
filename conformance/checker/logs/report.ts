import pc from 'picocolors'
import { counted } from '../../../src/core/lists.ts'
import { plain } from '../../../src/report/escape.ts'
import type { LogJudgement, LogPlace } from './check.ts'

/** Formats the result of a log check as the command prints it. */
export function reportLogs(one: LogJudgement): string {
  const { judged, lines: read, nodes, laws: monitor, notes } = one
  const extent = `${counted(judged, 'line')} of ${counted(nodes.length, 'node')}`
  const lines: string[] = []
  switch (one.judgement) {
    case 'accepted':
      lines.push(`${pc.green('accepted')}: ${extent} (${nodes.join(', ')}); ${read} lines read`)
      break
    case 'undetermined':
      lines.push(`${pc.yellow('undetermined')}: ${one.reasons.map(plain).join('; ')}`)
      break
    case 'rejected': {
      const { law: property, site, expected, led } = one.rejection
      lines.push(
        `${pc.red('rejected')}: ${sayPlace(one.rejection)}`,
        `  expected: ${expected}`,
        `  property ${property}${site ? ` ${site.file}:${site.line}:${site.column}: ${site.text}` : ''}`,
      )
      if (led.length > 0) lines.push('  preceding events:')
      for (const before of led) lines.push(`    ${sayPlace(before)}`)
      lines.push(`  accepted before it: ${extent}`)
    }
  }
  lines.push(`  checked against: ${monitor}`)
  for (const note of notes) lines.push(`  not checked: ${note}`)
  return `${lines.join('\n')}\n`
}

function sayPlace({ file, line, column, node, said }: LogPlace): string {
  return `${file}:${line}:${column}: node ${node}: ${plain(said)
    .replace(/[\r\n\t]/g, ' ')
    .slice(0, 200)}`
}
