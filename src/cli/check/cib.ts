import { readFileSync } from 'node:fs'
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import type { QuorumSources } from '../../advise/cib/assumptions.ts'
import { type CibCheck, checkCib } from '../../advise/cib/check.ts'
import type { Overview } from '../../advise/cib/overview.ts'
import { cibJson, cibText, earlyText } from '../../advise/cib/report.ts'
import { checkedOf } from '../../advise/cib/summary.ts'
import { readAccepted } from '../../advise/corosync/accepted.ts'
import { sortedTroubles, statusText, troublesIn } from '../../diagnose/status/status.ts'
import type { Trouble } from '../../diagnose/status/trouble.ts'
import { clearProgress, ink } from '../../explore-runner/explore-models.ts'
import { parseReportRequest, type ReportRequest, summaries, writeOutput } from '../../explore-runner/reports.ts'
import { type Watch, watching } from '../../explore-runner/watch.ts'
import { compileBriefly } from '../../policy/compile-briefly.ts'
import { Intractable } from '../../policy/intractable.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { type Case, type Checked, junit } from '../../report/junit.ts'
import { sarif } from '../../report/sarif.ts'
import { troublesText } from '../../report/troubles-text.ts'
import type { ResourcesStatus } from '../../runtime/resources/status/status.ts'
import { packageRoot } from '../../spec-loader/load.ts'
import { type OpenedCib, openCib } from '../shared/load-cib.ts'
import { codeOfWorst, misuse } from '../shared/verdict-code.ts'
import { splitInFiles, withTroubles } from './status.ts'

export interface CheckCibOptions {
  readonly json?: boolean
  readonly report?: readonly string[]
  /** The results of the other files of a support archive, which belong in the reports. */
  readonly cases?: readonly Case[]
  readonly faults?: number
  /** Disables the reductions, however large the cluster is. */
  readonly exact?: boolean
  /** Checks the CIB of the running node with the state folder `state`, instead of a file. */
  readonly live?: boolean
  readonly state?: string
  readonly maxSeconds?: number
  readonly maxStates?: number
}

/** The default time limit for a search with more than one fault. */
const multiFaultSeconds = 900

/** Checks each CIB for mistakes, and for faults that the cluster would not survive. The worst verdict gives the exit code. */
export async function run(files: readonly string[], options: CheckCibOptions): Promise<number> {
  const unsupported = options.report?.find(text => !summaries.some(one => one === parseReportRequest(text)?.format))
  if (unsupported !== undefined) {
    process.stderr.write(
      `muster: report format ${unsupported} is not available for a CIB; available: ${summaries.join(', ')}\n`,
    )
    return misuse
  }
  compileBriefly()
  const reports = [...(options.json ? ['json'] : []), ...(options.report ?? [])].flatMap(
    one => parseReportRequest(one) ?? [],
  )
  const quiet = reports.some(one => one.file === undefined)
  const watch = watching(options.maxSeconds ?? ((options.faults ?? 1) > 1 ? multiFaultSeconds : undefined))
  const split = files.length > 1 ? splitInFiles(files) : []
  const checks: CibCheck[] = []
  const checked: Checked[] = []
  try {
    for (const file of files) {
      const before = process.cpuUsage()
      let overviewShown = false
      const early = (overview: Overview) => {
        clearProgress()
        if (!quiet) process.stdout.write(earlyText(file, overview))
        overviewShown = true
      }
      const opening = options.live ? openLive(options.state, quiet ? process.stderr : process.stdout) : openCib(file)
      const check = await opening
        .then(opened => checkOpened(file, opened, options, watch, early, split))
        .catch(error => refusalOf(file, error))
      clearProgress()
      if (typeof check === 'string') {
        process.stderr.write(check)
        return misuse
      }
      checks.push(check)
      checked.push(checkedOf(check, process.cpuUsage(before).user / 1e6))
      if (!quiet) process.stdout.write(cibText(check, ink(), { overviewShown }))
    }
  } finally {
    watch.release()
  }
  for (const { format, file } of reports) {
    const name = writeOutput(file, reportText(format, checks, checked, options.cases))
    if (!quiet) process.stdout.write(`wrote ${name}\n`)
  }
  return codeOfWorst(checks.map(one => one.verdict))
}

/** Returns the message of an error that the input caused, and rethrows any other error. */
export function refusalOf(file: string, error: unknown): string {
  if (error instanceof Intractable) return `muster: ${file}: ${error.message}\n`
  if (error instanceof WrongRequest) return `muster: ${error.message}\n`
  throw error
}

/** Returns the error text if the file is not a CIB. `shared` has the problems that only several files show. */
export async function checkOpened(
  file: string,
  { root, diagnostics, findings, xml, quorum, text = '' }: Omit<OpenedCib, 'text'> & { readonly text?: string },
  { faults = 1, exact, maxStates, json, report = [], conf }: CheckCibOptions & Pick<QuorumSources, 'conf'>,
  watch: Watch,
  early: (overview: Overview) => void = () => {},
  shared: readonly Trouble[] = [],
): Promise<CibCheck | string> {
  if (!root) return findings
  const accepted = readAccepted(file)
  if (typeof accepted === 'string') return `muster check: ${accepted}\n`
  const now = sortedTroubles([...shared.filter(one => one.file === file), ...troublesIn([{ file, text }])])
  if (!json && report.every(one => parseReportRequest(one)?.file !== undefined)) process.stdout.write(statusText(now))
  const check = await checkCib(file, root, diagnostics, {
    faults,
    xml,
    quorum,
    conf,
    now: Math.floor(Date.now() / 1000),
    ...(exact && { reduced: false }),
    ...(accepted && { accepted }),
    early,
    over: async (doing, states) => {
      watch.tell(() => `${file}: ${doing()}`)
      // Yield to the event loop, so that Ctrl-C is handled.
      await setImmediate()
      return maxStates !== undefined && states >= maxStates ? 'states' : watch.over()
    },
  })
  return withTroubles(check, now)
}

/** Prints the cluster's current problems first, so that `holds` is not mistaken for good health. */
async function openLive(state: string | undefined, output: NodeJS.WriteStream): Promise<Omit<OpenedCib, 'text'>> {
  const { fromRunning, runningCib } = await import('../shared/live.ts')
  const root = await runningCib(state)
  output.write(troublesText(await fromRunning(state, node => node<ResourcesStatus>({ do: 'resources' }))))
  return { root, diagnostics: [], findings: '' }
}

function reportText(
  format: ReportRequest['format'],
  checks: readonly CibCheck[],
  checked: readonly Checked[],
  cases?: readonly Case[],
): string {
  if (format === 'junit') return junit(checked, cases)
  const { version } = JSON.parse(readFileSync(path.join(packageRoot(), 'package.json'), 'utf8')) as { version: string }
  return `${JSON.stringify(format === 'json' ? cibJson(checks) : sarif(checked, version, [], cases), null, 2)}\n`
}
