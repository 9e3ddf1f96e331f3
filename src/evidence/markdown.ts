import { match } from 'ts-pattern'
import { countOf } from '../core/lists.ts'
import { count } from '../report/check-text.ts'
import type { Extent, Row } from './rows.ts'

const quoted = (all: readonly string[]): string => all.map(one => `\`${one.replaceAll('`', "'")}\``).join(', ')

const columns = {
  Machine: row => row.name,
  'Safety properties': row => count(row.safety.length),
  Liveness: ({ liveness, assumedLiveness: { length: assumed } }) =>
    `${liveness.length || 'none'}${assumed > 0 ? `, and ${assumed} with assumptions` : ''}`,
  'Largest search': ({ largest: [first] }) => (first ? sizeText(first) : 'none'),
  'Searched without': row => row.omitted.join(', ') || '–',
  'Conditions both ways': ({ conditions, uncovered }) => shareText(conditions, uncovered) || '–',
  'Mutants caught': caughtText,
  'Known violations': row => count(row.violations.length),
} satisfies Record<string, (row: Row) => string>

function shareText(all: number, uncovered: readonly string[]): string {
  return all === 0 ? '' : `${Math.floor((100 * (all - uncovered.length)) / all)} % of ${count(all)}`
}

function caughtText({ mutation }: Row): string {
  if (!mutation) return 'not measured'
  const { killed, of, byProperties, current } = mutation
  const caught =
    byProperties === undefined
      ? `${killed} of ${of}`
      : `${byProperties} of ${of} by properties, ${killed - byProperties} more by scenarios`
  return current ? caught : `${caught} (earlier specs)`
}

/** Its cells are sentences, so they are not padded. */
function guaranteesText(rows: readonly Row[]): string {
  const lines = rows.flatMap(row => {
    if (!row.guarantee) return []
    const searches = row.guarantee.searches.map(
      one => `${countOf(one.nodes, 'node')}, ${one.faults} (${quoted([one.model])})`,
    )
    return [lineOf([row.name, row.guarantee.text, searches.join('; ') || 'no search', caughtText(row)])]
  })
  return [
    '| Machine | Guarantee | Checked exhaustively up to | Mutants caught |\n',
    '|---|---|---|---|\n',
    ...lines,
  ].join('')
}

/** Like `guaranteesText`, but with the races of each search, and without a draw, which later changes outdate. */
function claimsText(rows: readonly Row[]): string {
  const lines = rows.flatMap(({ name, guarantee }) => {
    if (!guarantee) return []
    const searches = guarantee.searches.map(
      one =>
        `${quoted([one.model])}: ${countOf(one.nodes, 'node')}, ${one.faults}${one.races ? `; ${one.races}` : ''}.`,
    )
    return [lineOf([name, guarantee.text, searches.join(' ') || 'no search'])]
  })
  return ['| Machine | Guarantee | Checked exhaustively up to |\n', '|---|---|---|\n', ...lines].join('')
}

function lineOf(cells: readonly string[]): string {
  return `| ${cells.map(one => one.replaceAll('|', '\\|').replace(/\s+/g, ' ')).join(' | ')} |\n`
}

function tableText(rows: readonly Row[], wanted: readonly (keyof typeof columns)[]): string {
  const cells = [wanted, ...rows.map(row => wanted.map(name => columns[name](row)))]
  const widths = wanted.map((_, i) => Math.max(...cells.map(line => line[i]?.length ?? 0)))
  const lines = cells.map(line => `| ${line.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' | ')} |\n`)
  return lines.toSpliced(1, 0, `|${widths.map(width => '-'.repeat(width + 2)).join('|')}|\n`).join('')
}

function sizeText({ states, nodes }: Extent): string {
  return `${countOf(states, 'state')}, ${countOf(nodes, 'node')}`
}

/** The details that a page about bounds leaves to the command's own output. */
const inventories = ['Machines', 'Safety', 'Liveness', 'Injected signals', 'Mutants', 'Known violations']

function detailsText(row: Row, omitted: readonly string[]): string {
  const { checks, mutation } = row
  const extentText = (one?: Extent): string =>
    one ? `\`${one.model}\` has ${[sizeText(one), ...one.bounds].join(', ')}` : ''
  const passing = [
    countOf(checks.searches, 'exhaustive search', 'exhaustive searches'),
    countOf(checks.walks, 'seeded walk'),
    countOf(checks.scenarios, 'scenario'),
  ]
  const equivalent = mutation?.equivalent ? `, not counting ${mutation.equivalent} marked as equivalent` : ''
  const time = mutation?.maxSeconds ? `, with ${mutation.maxSeconds} CPU seconds each` : ''
  const unreached = mutation?.notReached ? `; ${mutation.notReached} not reached` : ''
  const items: readonly (readonly [string, string])[] = [
    ['Machines', quoted(row.machines.filter(one => one !== row.name))],
    ['In no search that holds', quoted(row.unsearched)],
    ['Without a violation', passing.join(', ')],
    ['With the deployed settings', row.asDeployed === undefined ? '' : countOf(row.asDeployed, 'search', 'searches')],
    ['Operands of `and` and `or` both ways', shareText(row.operands, row.uncoveredOperands)],
    ['Left out for their cost', checks.deferred > 0 ? countOf(checks.deferred, 'model') : ''],
    ['Safety', quoted(row.safety)],
    ['Safety in walks only', quoted(row.safetyInWalks)],
    ['Liveness', quoted(row.liveness)],
    ['Liveness with assumptions', quoted(row.assumedLiveness)],
    ['Most states', extentText(row.largest[0])],
    ['Most nodes', extentText(row.largest[1])],
    ['Injected signals', quoted(row.signals)],
    ['Faults in walks only', row.faultsInWalks.join(', ')],
    ['Mutants', mutation ? `drawn with seed ${mutation.seed}${time}${equivalent}${unreached}` : ''],
    ['Inconclusive', row.inconclusive.map(one => `${quoted([one.model])} is ${one.verdict}`).join(', ')],
    ['Known violations', row.violations.map(one => `${quoted([one.check])} (${one.properties.join(', ')})`).join(', ')],
  ]
  const lines = items
    .filter(([label, text]) => text !== '' && !omitted.includes(label))
    .map(([label, text]) => folded(`- ${label}: ${text}.`))
  const claims = (row.guarantee?.claims ?? []).map(one =>
    lineOf([one.text, ...[one.property, one.search, one.mutant].map(name => quoted([name]))]),
  )
  const head = '\n| Claim | Property | Search | Mutant that it catches |\n|---|---|---|---|\n'
  return `### ${row.name}\n\n${lines.join('\n')}\n${claims.length > 0 ? head + claims.join('') : ''}`
}

function folded(line: string): string {
  return (line.match(/\S.{0,115}(?= |$)|\S+/g) ?? []).join('\n  ')
}

export function evidenceText(rows: readonly Row[], omitted: readonly string[] = []): string {
  return [
    tableText(rows, Object.keys(columns) as (keyof typeof columns)[]),
    ...rows.map(row => detailsText(row, omitted)),
  ].join('\n')
}

const marked =
  /^(\uFEFF?<!-- evidence( short| guarantees| claims| bounds)? -->(\r?\n))(?:(?!<!--)[\s\S])*(<!-- end -->)/gm

export function hasMarks(page: string): boolean {
  return page.search(marked) >= 0
}

/** Fills a page's sections from `<!-- evidence -->` to `<!-- end -->`. The first mark may name the form `short`, `guarantees`, `claims` or `bounds`. */
export function withEvidence(page: string, rows: readonly Row[]): string {
  const short = ['Machine', 'Safety properties', 'Liveness', 'Conditions both ways', 'Mutants caught'] as const
  return page.replace(marked, (_, open: string, form: string | undefined, newline: string, end: string) => {
    const text = match(form)
      .with(' short', () => tableText(rows, short))
      .with(' guarantees', () => guaranteesText(rows))
      .with(' claims', () => claimsText(rows))
      .otherwise(() => evidenceText(rows, form ? inventories : []))
    return open + `\n${text}\n`.replaceAll('\n', newline) + end
  })
}
