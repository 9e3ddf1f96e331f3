import { type AdviceOptions, checkConf, withDifferences } from '../../advise/corosync/check.ts'
import { type Fix, fixOf, type OfferedFix } from '../../advise/corosync/fix.ts'
import { type Recommended, recommended } from '../../advise/corosync/recommend.ts'
import { confJson, confText, fixText, recommendedText } from '../../advise/corosync/report.ts'
import { type CheckedConf, confSummary } from '../../advise/corosync/summary.ts'
import { type Survival, survivalOf } from '../../advise/corosync/survival.ts'
import { clearProgress } from '../../explore-runner/explore-models.ts'
import { parseReportRequest, type ReportRequest, summaries, writeOutput } from '../../explore-runner/reports.ts'
import { type Watch, watching } from '../../explore-runner/watch.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import type { Case } from '../../report/junit.ts'
import { codeOfWorst, misuse } from '../shared/verdict-code.ts'

export interface CheckConfOptions extends AdviceOptions {
  readonly json?: boolean
  /** Searches for the smallest change of options that removes the findings. */
  readonly fix?: boolean
  readonly report?: readonly string[]
  /** The results of the other files of a support archive, which belong in the reports. */
  readonly cases?: readonly Case[]
}

async function offeredFix({ conf, ...fix }: Fix, options: CheckConfOptions): Promise<OfferedFix> {
  return { ...fix, ...(await survivalField(conf, options)) }
}

async function survivalField(
  conf: CorosyncConf,
  { promises }: CheckConfOptions,
): Promise<{ readonly survival?: Survival }> {
  const survival = await survivalOf(conf, promises === 'manual' ? 'Manual' : 'Corosync31')
  return survival ? { survival } : {}
}

/**
 * Checks each corosync.conf, and compares the files of one cluster, which should be identical. The worst verdict gives the exit code. The
 * time limit and Ctrl-C apply to the whole command.
 */
export async function run(files: readonly string[], options: CheckConfOptions): Promise<number> {
  const wanted = (options.report ?? []).map(text => ({ text, report: parseReportRequest(text) }))
  const unsupported = wanted.find(({ report }) => !summaries.some(one => one === report?.format))
  if (unsupported) {
    process.stderr.write(
      `muster: report format ${unsupported.text} is not available for a corosync.conf; available: ${summaries.join(', ')}\n`,
    )
    return misuse
  }
  const watch = watching(options.maxSeconds)
  try {
    const within = { ...options, ...shareOf(options, files.length), watch }
    const checked = await checkConfs(files, within)
    if (typeof checked === 'string') {
      process.stderr.write(checked)
      return misuse
    }
    const reports = wanted.flatMap(({ report }) => report ?? [])
    await writeResults(checked, within, reports)
    return codeOfWorst(checked.map(one => one.check.verdict))
  } finally {
    watch.release()
  }
}

/** Divides the time limit evenly among the files. With `--fix`, half of each share is left for checking the changes. */
function shareOf({ maxSeconds, fix }: CheckConfOptions, files: number): Pick<CheckConfOptions, 'maxSeconds'> {
  return maxSeconds === undefined ? {} : { maxSeconds: maxSeconds / files / (fix ? 2 : 1) }
}

/** Returns the error text if a file is not a valid corosync.conf. */
export async function checkConfs(
  files: readonly string[],
  options: CheckConfOptions,
): Promise<readonly CheckedConf[] | string> {
  const checked: CheckedConf[] = []
  for (const file of files) {
    const one = await checkConf(file, { ...options, tell: text => void process.stderr.write(text) })
    clearProgress()
    if (typeof one === 'string') return one
    const { check, ...more } = withDifferences(one, checked)
    checked.push({ ...more, check: { ...check, ...(await survivalField(one.conf, options)) } })
  }
  return checked
}

/** Writes the results. The findings of each file are printed before the search for its fix begins. */
async function writeResults(
  checked: readonly CheckedConf[],
  options: Watched,
  reports: readonly ReportRequest[],
): Promise<void> {
  const quiet = options.json === true || reports.some(({ file }) => file === undefined)
  const remedies: { readonly fix?: OfferedFix; readonly recommended: Recommended }[] = []
  for (const one of checked) {
    if (!quiet) process.stdout.write(confText(one.check))
    if (!options.fix) continue
    const found = await fixOf(one, options)
    const fix = found && (await offeredFix(found, options))
    clearProgress()
    if (!quiet) process.stdout.write(fixText(fix, one.check, options.watch.over() !== false))
    const more = await recommended(one, options)
    clearProgress()
    remedies.push({ ...(fix && { fix }), recommended: more })
    if (!quiet) process.stdout.write(recommendedText(more))
  }
  const json = confJson(checked.map(({ check }, i) => ({ check, ...remedies[i] })))
  if (options.json) process.stdout.write(`${JSON.stringify(json, null, 2)}\n`)
  for (const { format, file } of reports) {
    const name = writeOutput(file, confSummary(format, checked, json, options.cases))
    if (!quiet) process.stdout.write(`wrote ${name}\n`)
  }
}

type Watched = CheckConfOptions & { readonly watch: Watch }
