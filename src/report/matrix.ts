import type { Severity } from '../lang/tree.ts'
import { wrapped } from './check-text.ts'
import { plain, scriptJson, xml } from './escape.ts'

/** The findings, which are the violated properties, for each combination of votequorum options and cluster size. */
export interface Matrix {
  /** The maximum number of faults in the search. */
  readonly faults: number
  readonly columns: readonly { readonly name: string; readonly severity: Severity; readonly meaning: string }[]
  readonly rows: readonly MatrixRow[]
  /** The options that the table does not cover. */
  readonly leftOut: readonly string[]
}

export interface MatrixRow {
  readonly nodes: number
  /** The options that are on. */
  readonly options: readonly string[]
  /** The properties that have no finding, but whose search was incomplete. */
  readonly undecided: readonly string[]
  readonly cpuSeconds: number
  readonly findings: readonly {
    readonly property: string
    readonly severity: Severity
    readonly meaning: string
    readonly remedy?: string
    /** The minimum number of faults that leads to the finding. `needs` describes them. */
    readonly faults: number
    readonly needs: string
    /** The steps of the shortest counterexample. */
    readonly schedule: readonly {
      readonly text: string
      /** The memberships after the step, each with its quorum state. */
      readonly views: readonly string[]
      /** The status that each node would report. */
      readonly nodes: readonly string[]
    }[]
  }[]
}

/** The columns that have a finding in some row, most severe first, including `refused` if corosync rejects some row. */
export function columnsOf({ columns, rows }: Matrix): readonly { name: string; severity: Severity; meaning: string }[] {
  const ranks = ['error', 'warning', 'note']
  const found = rows.flatMap(row => row.findings)
  const refused = found.find(one => one.property === 'refused')
  const all = refused ? [{ name: 'refused', severity: refused.severity, meaning: 'corosync does not start.' }] : []
  const withFindings = columns.filter(({ name }) => found.some(one => one.property === name))
  return [...all, ...withFindings].sort((a, b) => ranks.indexOf(a.severity) - ranks.indexOf(b.severity))
}

/** The text of a cell: the minimum number of faults, a dot if there is no finding, or a question mark if it is undecided. */
export function cellOf(row: MatrixRow, name: string): string {
  const found = row.findings.find(one => one.property === name)
  return found ? `${found.faults}` : row.undecided.includes(name) ? '?' : '·'
}

const short: Readonly<Record<string, string>> = {
  two_node: '2',
  wait_for_all: 'w',
  last_man_standing: 'l',
  auto_tie_breaker: 'a',
}
/** The letters for the algorithms of the quorum device. A row has at most one, which is the last letter in the column `opts`. */
const devices: Readonly<Record<string, string>> = { 'qdevice: ffsplit': 'f', 'qdevice: lms': 'm' }

/** Whether corosync refuses to start with this row's configuration. */
function isRefused({ findings }: MatrixRow): boolean {
  return findings.some(one => one.property === 'refused')
}
function hasDevice({ options }: MatrixRow): boolean {
  return options.some(name => name in devices)
}

/**
 * The table as text, with one line per cluster size and choice of options. Refused rows with a quorum device are omitted: their refusal
 * does not depend on the cluster size, so one sentence above the table covers them.
 */
export function matrixText(matrix: Matrix): string {
  const columns = columnsOf(matrix)
  const letters = [...Object.entries(short), ...Object.entries(devices)].map(([name, letter]) => `${letter} ${name}`)
  const legend = columns.map(({ name, severity, meaning }, i) => `  ${letterOf(i)}  ${severity} ${name}: ${meaning}`)
  const shown = matrix.rows.filter(row => !hasDevice(row) || !isRefused(row))
  const lines = shown.map(row => {
    const options = Object.entries(short).map(([name, letter]) => (row.options.includes(name) ? letter : '-'))
    options.push(row.options.map(name => devices[name] ?? '').join('') || '-')
    return `  ${String(row.nodes).padStart(5)}  ${options.join('')}   ${columns.map(({ name }) => cellOf(row, name).padStart(2)).join(' ')}`
  })
  return [
    ...wrapped(
      `The fewest faults (partitions, crashes and losses of the quorum device, up to ${matrix.faults}, with any boot order) that lead to each finding; a dot: none does; a question mark: the search is incomplete.`,
      0,
    ),
    ...wrapped(`Options: ${letters.join(', ')}. Not covered: ${matrix.leftOut.join(', ')}.`, 0),
    ...wrapped(
      'With a quorum device corosync rejects two_node, last_man_standing, and auto_tie_breaker where it is on: those combinations have no rows.',
      0,
    ),
    '',
    ...legend.flatMap(line => wrapped(line, 5)),
    '',
    `  nodes  opts    ${columns.map((_, i) => letterOf(i).padStart(2)).join(' ')}`,
    ...lines,
  ]
    .map(line => `${line.trimEnd()}\n`)
    .join('')
}

function letterOf(i: number): string {
  return String.fromCharCode(65 + i)
}

/** The table as JSON, version 2. */
export function matrixJson(matrix: Matrix): object {
  const rows = matrix.rows.map(({ cpuSeconds, ...row }) => ({
    ...row,
    cpuSeconds: Math.round(cpuSeconds * 1000) / 1000,
  }))
  return { version: 2, ...matrix, columns: columnsOf(matrix), rows }
}

/** The table as a self-contained HTML page. The selected cell is part of its URL. */
export function matrixHtml(
  matrix: Matrix,
  { script, style }: { readonly script: string; readonly style: string },
): string {
  const policy = "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:"
  const columns = columnsOf(matrix)
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>What the options of votequorum allow</title>
<style>
${style}</style>
</head>
<body>
<header>
  <h1>What the options of votequorum allow</h1>
  <p>A number is the fewest faults, partitions, crashes and losses of the quorum device, that lead to a finding, with any boot order;
  up to ${matrix.faults} were tried. <b>·</b> none does; <b>?</b> not every history was explored. Every node has one vote.
  Select a number to see the shortest counterexample, with what <code>corosync-quorumtool -s</code> shows on every node.
  Not covered: ${xml(plain(matrix.leftOut.join(', ')))}.</p>
  <fieldset id="sizes"><legend>nodes</legend></fieldset>
  <fieldset id="options"><legend>options</legend></fieldset>
  <fieldset id="more"><legend>rows</legend></fieldset>
</header>
<main>
  <div id="scroll"><table id="table"></table></div>
  <aside id="story" aria-live="polite"><p>Nothing is selected.</p></aside>
</main>
<script type="application/json" id="matrix">${scriptJson({ ...matrix, columns })}</script>
<script>
${script}</script>
</body>
</html>
`
}
