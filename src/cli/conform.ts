import { readFileSync } from 'node:fs'
import path from 'node:path'
import pc from 'picocolors'
import { conform } from '../../conformance/traces/conform.ts'
import { exitCodes } from '../../conformance/traces/judgement.ts'
import { lawsOf } from '../../conformance/traces/laws.ts'
import { recordedBy } from '../../conformance/traces/recorded-by.ts'
import { report } from '../../conformance/traces/report.ts'
import { captureHead, isCapture } from '../formats/pcap.ts'
import { printDiagnostics } from '../lang/print-diagnostic.ts'
import { isLog, logHead } from '../logs/recognise.ts'
import { loadSpecs, packageRoot } from '../specs/load.ts'
import { conformLogs } from './conform-logs.ts'
import { seriesIn } from './conform-series.ts'
import { headOf, plainHeadOf, withFiles } from './input-files.ts'
import { notJudged } from './other-kind.ts'
import { logFileOf } from './read-logs.ts'

export interface ConformOptions {
  readonly json?: boolean
  readonly model?: string
  /** A folder of specs to judge by instead of the shipped ones. */
  readonly spec?: string
  readonly schema?: boolean
  /** Captures are explained by the machine as well. */
  readonly explain?: boolean
  /** Files with the keys of a captured ring over knet. */
  readonly authkey?: readonly string[]
  /** The corosync.conf of the cluster whose logs are judged. */
  readonly config?: string
}

/**
 * Judges the traces of one run, or the logs of one cluster, all files together, or captures of the wire, each file for
 * itself; which they are, their content tells. Of logs FILE=ID says whose they are. Exit codes: accepted 0, rejected 1, undetermined 2, misuse 4; of several captures the first that is
 * rejected gives the code, else the first that is undetermined. An explanation that does not reach the end makes 2: the machine
 * cannot do what was seen, which may be the fault of either.
 */
export async function run(files: readonly string[], options: ConformOptions): Promise<number> {
  if (options.schema) {
    process.stdout.write(readFileSync(path.join(packageRoot(), 'src', 'trace', 'trace.schema.json'), 'utf8'))
    return 0
  }
  if (files.length === 0) {
    process.stderr.write(
      'muster: conform takes the traces of one run, the logs of one cluster, or captures; or pe-input files with their log\n',
    )
    return 4
  }
  return await withFiles(files, async (kept, nameOf) => {
    const series = seriesIn(kept)
    if (!series) return await judge(kept, options, nameOf)
    const other = (['authkey', 'config', 'explain', 'model', 'spec'] as const).find(name => options[name])
    if (other === undefined)
      return (await import('./conform-transitions.ts')).conformTransitions(series, options.json === true, nameOf)
    process.stderr.write(`muster: --${other} is not for inputs of Pacemaker's scheduler\n`)
    return 4
  })
}

async function judge(
  files: readonly string[],
  options: ConformOptions,
  nameOf: (file: string) => string,
): Promise<number> {
  const kinds = files.map(kindOf)
  const [kind = 'trace'] = kinds
  const other = kinds.findIndex(one => one !== kind)
  if (other >= 0) {
    process.stderr.write(
      `muster: ${nameOf(files[0] ?? '')} is a ${kind}, ${nameOf(files[other] ?? '')} a ${kinds[other]}: judge them one by one\n`,
    )
    return 4
  }
  if (options.config !== undefined && kind !== 'log') {
    process.stderr.write(`muster: --config is for logs, and ${files[0]} is a ${kind}\n`)
    return 4
  }
  const forCaptures = (['explain', 'authkey'] as const).find(name => options[name])
  if (forCaptures && kind !== 'capture') {
    process.stderr.write(`muster: --${forCaptures} is for captures, and ${files[0]} is a ${kind}\n`)
    return 4
  }
  const foreign = kind === 'trace' && !options.json ? files.find(file => notJudged(file) !== undefined) : undefined
  const empty = files.find(file => nameOf(file) !== file && headOf(file, 1).length === 0)
  if (empty !== undefined && !options.json) {
    process.stdout.write(`undetermined: nothing came through ${nameOf(empty)}\n`)
    return exitCodes.undetermined
  }
  if (foreign !== undefined) {
    process.stdout.write(`undetermined: ${nameOf(foreign)} is ${notJudged(foreign)}\n`)
    return exitCodes.undetermined
  }
  const specs = await loadSpecs(options.spec)
  if (!specs.program) {
    const sources = new Map(specs.sources.map(source => [source.file, source.text]))
    process.stderr.write(printDiagnostics(specs.diagnostics, sources, { colour: pc.isColorSupported }))
    return 4
  }
  const json = options.json === true
  if (kind === 'capture') return (await import('./conform-captures.ts')).conformCaptures(files, specs.program, options)
  if (kind === 'log')
    return await conformLogs(files.map(logFileOf), specs.program, { json, config: options.config, nameOf })
  const program = options.spec === undefined ? await recordedBy(files, specs.program) : specs.program
  const judgement = conform(files, await lawsOf(program, options.model))
  process.stdout.write(json ? `${JSON.stringify({ version: 1, ...judgement }, null, 2)}\n` : report(judgement))
  return exitCodes[judgement.judgement]
}

/** A file that cannot be read is none of the others: the reader of traces says what is wrong with it. */
function kindOf(argument: string): 'trace' | 'capture' | 'log' {
  const { file, node } = logFileOf(argument)
  if (isCapture(headOf(file, captureHead))) return 'capture'
  return node !== undefined || isLog(plainHeadOf(file, logHead)) ? 'log' : 'trace'
}
