import type { Outcome } from './play.ts'

/** A table in Markdown: a row for each scenario and size, and for each stack the outcome and the time without service. */
export function tableOf(outcomes: readonly Outcome[]): string[] {
  const stacks = [...new Set(outcomes.map(one => one.stack.name))]
  const headOf = ({ scenario, nodes }: Outcome): string => `\`${scenario.name}\` | ${nodes}`
  const rows = [...new Set(outcomes.map(headOf))].map(head => {
    const found = stacks.map(stack => outcomes.find(one => headOf(one) === head && one.stack.name === stack))
    return [head, ...found.flatMap(one => (one ? cellsOf(one) : ['', '']))]
  })
  const titles = ['scenario', 'nodes', ...stacks.flatMap(stack => [stack, 'down'])]
  return [titles, titles.map(() => '---'), ...rows].map(cells => `| ${cells.join(' | ')} |`)
}

export function cellsOf({ failures, missed, fenced, remark, downtime }: Outcome): string[] {
  const verdict = failures.length > 0 ? 'FAILED' : missed ? 'missed' : 'ok'
  const details = [
    verdict,
    ...(fenced.length > 0 ? [`${fenced.join(' and ')} fenced`] : []),
    ...(remark ? [remark] : []),
  ]
  return [details.join(', '), downtime === undefined || verdict !== 'ok' ? '' : `${downtime.toFixed(1)} s`]
}
