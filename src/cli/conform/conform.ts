import { readFileSync } from 'node:fs'
import path from 'node:path'
import { exitCodes } from '../../../conformance/checker/traces/judgement.ts'
import { report } from '../../../conformance/checker/traces/report.ts'
import type { Diagnosis } from '../../diagnose/diagnosis.ts'
import { isArchive, isFolder } from '../../formats/input/archive.ts'
import { hasStatus, isPlainTrace, notTrace, type RecordingKind, recordingKind } from '../../formats/input/detect.ts'
import { withFiles } from '../../formats/input/files.ts'
import { seriesIn } from '../../formats/input/series.ts'
import { isReport } from '../../formats/input/support.ts'
import type { TProgram } from '../../lang/typed.ts'
import { loadSpecs, loadUsed, packageRoot, readSources, shippedFolder } from '../../spec-loader/load.ts'
import { parseSegmentName } from '../../trace/segments.ts'
import { logFileOf } from '../shared/read-logs.ts'
import { refuse } from '../shared/refuse.ts'
import { hasWindow, isReversed, onlyTraces } from '../shared/window.ts'
import { conformLogs, incidentIn } from './logs.ts'
import type { ConformOptions } from './options.ts'
import { withRecordings } from './recordings.ts'
import type { InputSources } from './replays.ts'
import { conformStored } from './stored.ts'
import { conformSupport } from './support.ts'
import { checkTraceFiles, programOf } from './traces.ts'

/**
 * `muster conform`: checks the traces of one run or the logs of one cluster together, or each packet capture separately. The content of
 * the files determines their kind; FILE=ID names the node that wrote a log. Exit codes: 0 accepted, 1 rejected, 2 undetermined, 4 misuse.
 * A partly explained capture gives 2, since either the spec or the captured program may be at fault.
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
  if (isReversed(options)) return refuse('--since is after --until')
  return await withFiles(files, (paths, nameOf) =>
    withRecordings(paths, nameOf, async stored => {
      // Segments may be given together with the trace files of other nodes.
      const isMixed =
        stored.others.length > 0 && paths.every(one => parseSegmentName(one) || stored.others.includes(one))
      if (stored.recordings.length > 0 && !isMixed) return await conformStored(stored, options)
      if (stored.hasReport)
        for (const line of [...stored.omissions, 'the report has no traces']) process.stderr.write(`muster: ${line}\n`)
      return await conformOthers(paths, options, nameOf)
    }),
  )
}

async function conformOthers(
  paths: readonly string[],
  options: ConformOptions,
  nameOf: (file: string) => string,
): Promise<number> {
  const series = paths.some(isArchive) ? undefined : seriesIn(paths)
  const hasReports = paths.some(one => isFolder(one) || isArchive(one))
  if ((series || hasReports) && hasWindow(options)) return refuse(onlyTraces)
  const conformReports = () => conformSupport(paths, (logs, sources) => conformLogFiles(logs, options, nameOf, sources))
  if (!series) return await (hasReports ? conformReports() : conformFiles(paths, options, nameOf))
  const other = (['app', 'authkey', 'config', 'explain', 'map', 'mixed', 'model', 'spec'] as const).find(
    name => options[name],
  )
  if (other !== undefined) return misuse(`muster: --${other} does not apply to pe-input files\n`)
  // The incident is reported first, but only the transitions determine the verdict.
  let incident: Diagnosis | undefined
  if (series.logs.length > 0 && !options.json && paths.every(isReport)) await conformReports()
  else if (series.logs.length > 0)
    await conformSupport(paths, async (logs, sources) => {
      incident = await incidentIn(logs.map(logFileOf), nameOf, sources)
      return 0
    })
  return (await import('./transitions.ts')).conformTransitions(series, options.json === true, nameOf, incident)
}

async function conformFiles(
  files: readonly string[],
  options: ConformOptions,
  nameOf: (file: string) => string,
): Promise<number> {
  // The events of a plain trace may be mixed with any other lines.
  const plain = options.map !== undefined || files.some(isPlainTrace)
  const kinds = files.map(file => (plain ? 'trace' : kindOf(file)))
  const [kind = 'trace'] = kinds
  if (hasWindow(options) && kinds.some(one => one !== 'trace')) return refuse(onlyTraces)
  const statuses = files.filter((file, i) => kinds[i] === 'trace' && hasStatus(file))
  if (statuses.length > 0 && kinds.includes('log') && !options.json) {
    const code = await conformFiles(
      files.filter(one => !statuses.includes(one)),
      options,
      nameOf,
    )
    process.stdout.write((await import('../shared/status-report.ts')).statusReport(statuses, nameOf))
    return code
  }
  const other = kinds.findIndex(one => one !== kind)
  if (other >= 0) {
    const stray = files.find((file, i) => kinds[i] === 'trace' && notTrace(file) !== undefined)
    if (stray !== undefined) return misuse(`muster: ${nameOf(stray)} is ${notTrace(stray)}\n`)
    process.stderr.write(
      `muster: ${nameOf(files[0] ?? '')} is a ${kind}, ${nameOf(files[other] ?? '')} a ${kinds[other]}: check them separately\n`,
    )
    return 4
  }
  if (options.config !== undefined && kind !== 'log' && kind !== 'capture') {
    process.stderr.write(`muster: --config is for logs and captures of booth, and ${files[0]} is a ${kind}\n`)
    return 4
  }
  const forCaptures = (['explain', 'authkey'] as const).find(name => options[name])
  if (forCaptures && kind !== 'capture') {
    process.stderr.write(`muster: --${forCaptures} is for captures, and ${files[0]} is a ${kind}\n`)
    return 4
  }
  const foreign =
    kind === 'trace' && !plain && !options.json ? files.find(file => notTrace(file) !== undefined) : undefined
  if (foreign !== undefined) {
    process.stdout.write(
      `undetermined: ${nameOf(foreign) === '-' ? 'standard input' : nameOf(foreign)} is ${notTrace(foreign)}\n`,
    )
    return exitCodes.undetermined
  }
  if (kind === 'trace') return await conformTraces(files, options, nameOf)
  if (kind === 'log') {
    const code = await conformLogFiles(files, options, nameOf)
    const both = files.map(one => logFileOf(one).file).find(hasStatus)
    if (both !== undefined) {
      const name = nameOf(both) === '-' ? 'standard input' : nameOf(both)
      process.stderr.write(`muster: ${name} also has a status output, which muster check reads\n`)
    }
    return code
  }
  const program = await programFor(options, ['totem/evs', 'totem/properties/wire', 'ticket/properties/captures'])
  if (typeof program === 'string') return misuse(program)
  return (await import('./captures.ts')).conformCaptures(files, program, options)
}

/** Loads `--spec`, or only these shipped modules: checking all of them takes longer than reading most inputs. */
async function programFor({ spec }: ConformOptions, modules: readonly string[]): Promise<TProgram | string> {
  if (spec !== undefined) return programOf(await loadSpecs(spec))
  const roots = readSources(shippedFolder()).filter(one => modules.includes(one.module))
  return programOf(await loadUsed(shippedFolder(), ...roots))
}

async function conformLogFiles(
  files: readonly string[],
  options: ConformOptions,
  nameOf: (file: string) => string,
  sources: InputSources = { files: [], reports: [] },
): Promise<number> {
  const program = await programFor(options, ['totem/properties/logs'])
  if (typeof program === 'string') return misuse(program)
  return await conformLogs(files.map(logFileOf), program, {
    json: options.json === true,
    config: options.config,
    nameOf,
    sources,
  })
}

async function conformTraces(
  files: readonly string[],
  options: ConformOptions,
  nameOf: (file: string) => string,
): Promise<number> {
  const judgement = await checkTraceFiles(files, options)
  if (typeof judgement === 'string') return misuse(judgement)
  const text = options.json ? `${JSON.stringify({ version: 1, ...judgement }, null, 2)}\n` : report(judgement)
  process.stdout.write(files.reduce((all, file) => all.replaceAll(file, () => nameOf(file)), text))
  return exitCodes[judgement.judgement]
}

function misuse(text: string): number {
  process.stderr.write(text)
  return 4
}

/** FILE=ID marks a text file as a log, even if it is not recognised as one. */
function kindOf(argument: string): RecordingKind {
  const { file, node } = logFileOf(argument)
  const kind = recordingKind(file)
  return kind === 'trace' && node !== undefined ? 'log' : kind
}
