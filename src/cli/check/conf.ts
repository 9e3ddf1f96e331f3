import { type AdviceOptions, checkConf, withDifferences } from '../../advise/corosync/check.ts'
import { type Fix, fixOf, type OfferedFix } from '../../advise/corosync/fix.ts'
import { type Recommended, recommended } from '../../advise/corosync/recommend.ts'
import { confJson, confText, fixText, recommendedText } from '../../advise/corosync/report.ts'
import { type CheckedConf, confSummary } from '../../advise/corosync/summary.ts'
import { type Survival, survivalOf } from '../../advise/corosync/survival.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { clearProgress } from '../../search/explore-models.ts'
import { parseReportRequest, type ReportRequest, summaries, writeOutput } from '../../search/reports.ts'
import { type Watch, watching } from '../../search/watch.ts'
import { codeOfWorst, misuse } from '../shared/verdict-code.ts'

export interface CheckConfOptions extends AdviceOptions {
  readonly json?: boolean
  /** Searches for the smallest change of options that removes the findings. */
  readonly fix?: boolean
  readonly report?: readonly string[]
}

async function offered({ conf, ...fix }: Fix, options: CheckConfOptions): Promise<OfferedFix> {
  return { ...fix, ...(await surviving(conf, options)) }
}

async function surviving(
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
  const none = wanted.find(({ report }) => !summaries.some(one => one === report?.format))
  if (none) {
    process.stderr.write(
      `muster: report format ${none.text} is not available for a corosync.conf; available: ${summaries.join(', ')}\n`,
    )
    return misuse
  }
  const watch = watching(options.maxSeconds)
  try {
    const within = { ...options, ...shareOf(options, files.length), watch }
    const told = await toldOf(files, within)
    if (typeof told === 'string') {
      process.stderr.write(told)
      return misuse
    }
    const reports = wanted.flatMap(({ report }) => report ?? [])
    await say(told, within, reports)
    return codeOfWorst(told.map(one => one.check.verdict))
  } finally {
    watch.release()
  }
}

/** Divides the time limit evenly among the files. With `--fix`, half of each share is left for checking the changes. */
function shareOf({ maxSeconds, fix }: CheckConfOptions, files: number): Pick<CheckConfOptions, 'maxSeconds'> {
  return maxSeconds === undefined ? {} : { maxSeconds: maxSeconds / files / (fix ? 2 : 1) }
}

/** Returns the error text if a file is not a valid corosync.conf. */
export async function toldOf(
  files: readonly string[],
  options: CheckConfOptions,
): Promise<readonly CheckedConf[] | string> {
  const told: CheckedConf[] = []
  for (const file of files) {
    const one = await checkConf(file, { ...options, tell: text => void process.stderr.write(text) })
    clearProgress()
    if (typeof one === 'string') return one
    const { check, ...more } = withDifferences(one, told)
    told.push({ ...more, check: { ...check, ...(await surviving(one.conf, options)) } })
  }
  return told
}

/** Writes the results. The findings of each file are printed before the search for its fix begins. */
async function say(told: readonly CheckedConf[], options: Watched, reports: readonly ReportRequest[]): Promise<void> {
  const quiet = options.json === true || reports.some(({ file }) => file === undefined)
  const cures: { readonly fix?: OfferedFix; readonly recommended: Recommended }[] = []
  for (const one of told) {
    if (!quiet) process.stdout.write(confText(one.check))
    if (!options.fix) continue
    const found = await fixOf(one, options)
    const fix = found && (await offered(found, options))
    clearProgress()
    if (!quiet) process.stdout.write(fixText(fix, one.check, options.watch.over() !== false))
    const more = await recommended(one, options)
    clearProgress()
    cures.push({ ...(fix && { fix }), recommended: more })
    if (!quiet) process.stdout.write(recommendedText(more))
  }
  const json = confJson(told.map(({ check }, i) => ({ check, ...cures[i] })))
  if (options.json) process.stdout.write(`${JSON.stringify(json, null, 2)}\n`)
  for (const { format, file } of reports) {
    const name = writeOutput(file, confSummary(format, told, json))
    if (!quiet) process.stdout.write(`wrote ${name}\n`)
  }
}

type Watched = CheckConfOptions & { readonly watch: Watch }
