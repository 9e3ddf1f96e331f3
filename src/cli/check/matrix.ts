import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { ExploreLimits } from '../../advise/corosync/explore.ts'
import { leftOutOfMatrix, matrixOf } from '../../advise/corosync/matrix.ts'
import { causeRows, type JobRunner, matrixRows } from '../../advise/corosync/table-jobs.ts'
import { interruptible } from '../../explore-runner/drive.ts'
import { type CheckLimits, clearProgress } from '../../explore-runner/explore-models.ts'
import type { Leader } from '../../explore-runner/mpi/leader.ts'
import { maxProcesses } from '../../explore-runner/process-pool.ts'
import { parseReportRequest, writeOutput } from '../../explore-runner/reports.ts'
import { causesOf, causesText } from '../../report/causes.ts'
import { type Matrix, matrixHtml, matrixJson, matrixText } from '../../report/matrix.ts'
import { packageRoot } from '../../spec-loader/load.ts'
import { refuse } from '../shared/refuse.ts'

interface CheckMatrixOptions extends CheckLimits {
  readonly json?: boolean
  readonly faults?: number
  readonly abandoned?: number
  readonly promises?: 'manual' | 'corosync31'
  readonly proofWork?: number
  readonly nodes?: string
  /** Lists the histories that are worth reproducing on real nodes, instead of the table. */
  readonly candidates?: boolean
  readonly spec?: string
  readonly report?: readonly string[]
}

const maxNodes = 16
const defaultFaults = 2
/** The default state limit of each search with `--candidates`. */
const maxCandidateStates = 50_000

/** Prints the findings for each combination of votequorum options. Exit codes: 0 all rows are decided, 2 some are not. */
export async function run(options: CheckMatrixOptions, leader?: Leader): Promise<number> {
  const sizes = sizesOf(options.nodes ?? '2..4')
  const wanted = (options.report ?? []).map(parseReportRequest)
  if (!sizes) return refuse(`--nodes takes a number or a range such as 2..8, from 1 to ${maxNodes}`)
  if (wanted.some(one => one?.format !== 'html' && one?.format !== 'json'))
    return refuse('--matrix supports only json and html reports')
  const limits = { ...limitsIn(options), faults: options.faults ?? defaultFaults }
  if (options.candidates && wanted.length > 0) return refuse('--candidates supports only text and --json')
  if (options.candidates) return await candidates(sizes, { maxStates: maxCandidateStates, ...limits }, options, leader)
  const result = await collectRows(options, leader, runner => matrixRows(sizes, limits, runner))
  const { faults } = limits
  const matrix: Matrix = { faults, ...matrixOf(result.rows), leftOut: leftOutOfMatrix }
  const quiet = options.json === true || wanted.some(one => one?.file === undefined)
  if (options.json) process.stdout.write(`${JSON.stringify(matrixJson(matrix), null, 2)}\n`)
  else if (!quiet) process.stdout.write(matrixText(matrix))
  for (const one of wanted) {
    if (!one) continue
    const file = writeOutput(
      one.file,
      one.format === 'html' ? page(matrix) : `${JSON.stringify(matrixJson(matrix), null, 2)}\n`,
    )
    if (!quiet) process.stdout.write(`wrote ${file}\n`)
  }
  return !result.ended && matrix.rows.every(row => row.undecided.length === 0) ? 0 : 2
}

async function candidates(
  sizes: readonly number[],
  limits: ExploreLimits,
  options: CheckMatrixOptions,
  leader: Leader | undefined,
): Promise<number> {
  const { rows, ended } = await collectRows(options, leader, runner => causeRows(sizes, limits, runner))
  const left = rows.flatMap(({ nodes, options, stopped }) =>
    stopped === undefined ? [] : [{ nodes, options, stopped }],
  )
  process.stdout.write(
    options.json
      ? `${JSON.stringify({ version: 1, faults: limits.faults, causes: causesOf(rows), left }, null, 2)}\n`
      : causesText(rows),
  )
  return left.length === 0 && !ended ? 0 : 2
}

/** Extracts the search limits of one row. `workers` is omitted, since each process searches whole rows. */
function limitsIn({
  json,
  nodes,
  candidates,
  report,
  workers,
  ...limits
}: CheckMatrixOptions): Omit<ExploreLimits, 'faults'> {
  return limits
}

/** Collects the rows, and shows their count on a terminal. After Ctrl-C it returns the rows that were started. */
async function collectRows<R>(
  { workers }: CheckMatrixOptions,
  leader: Leader | undefined,
  rowsOf: (runner: JobRunner) => AsyncIterable<R>,
): Promise<{ readonly rows: readonly R[]; readonly ended: boolean }> {
  const interrupt = interruptible()
  const rows: R[] = []
  const runner = { processes: workers ?? maxProcesses, ended: interrupt.asked, ...(leader && { leader }) }
  for await (const row of rowsOf(runner)) {
    rows.push(row)
    if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${rows.length} rows`)
  }
  clearProgress()
  interrupt.release()
  if (interrupt.asked()) process.stderr.write(`muster: Ctrl-C: only ${rows.length} rows were started\n`)
  return { rows, ended: interrupt.asked() }
}

function page(matrix: Matrix): string {
  const part = (name: string) => readFileSync(path.join(packageRoot(), 'src', 'report', 'viewer', name), 'utf8')
  return matrixHtml(matrix, { script: part('matrix.js'), style: part('matrix.css') })
}

/** Parses a cluster size such as `4`, or a range such as `2..8`. */
function sizesOf(text: string): number[] | undefined {
  const found = text.match(/^(\d{1,2})(?:\.\.(\d{1,2}))?$/)
  if (!found) return undefined
  const [from, to] = [Number(found[1]), Number(found[2] ?? found[1])]
  if (from < 1 || to < from || to > maxNodes) return undefined
  return Array.from({ length: to - from + 1 }, (_, i) => from + i)
}
