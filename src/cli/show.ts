import { exitCodes } from '../../conformance/checker/traces/judgement.ts'
import { merge } from '../../conformance/checker/traces/merge.ts'
import { chainsOf, firstHeaderOf } from '../../conformance/checker/traces/segments.ts'
import { lanesOf } from '../diagnose/report/lanes.ts'
import { pictureOf } from '../diagnose/report/picture.ts'
import { draw, drawings, parseReportRequest, viewerParts, writeOutput } from '../explore-runner/reports.ts'
import { isArchive, isFolder } from '../formats/input/archive.ts'
import { isPlainTrace, notTrace, recordingKind } from '../formats/input/detect.ts'
import { statsOf, withFiles } from '../formats/input/files.ts'
import { inputName } from '../formats/input/series.ts'
import { printDiagnostics } from '../lang/print-diagnostic.ts'
import { lanesHtml } from '../report/lanes.ts'
import type { Story } from '../report/story.ts'
import { storyOfTrace } from '../report/story-of-trace.ts'
import { daemonStacks } from '../spec-loader/daemons.ts'
import { compactVersion, type Event, type Header } from '../trace/format.ts'
import { parseSegmentName } from '../trace/segments.ts'
import { type Stored, withRecordings } from './conform/recordings.ts'
import { type Findings, withFindings } from './explain-files.ts'
import { type OutputOptions, printResult } from './shared/output.ts'
import { logFileOf } from './shared/read-logs.ts'
import { refuse } from './shared/refuse.ts'
import { misuse } from './shared/verdict-code.ts'
import { hasWindow, isReversed, onlyTraces } from './shared/window.ts'
import type { Drawing, ReplayOptions } from './show-replay.ts'

interface ShowOptions extends ReplayOptions {
  readonly logs?: boolean
  readonly report: readonly string[]
}

/** Draws traces, or the events in the logs of a cluster, with all files merged into one order. */
export async function run(files: readonly string[], options: ShowOptions & OutputOptions): Promise<number> {
  const title = files.map(one => (one === '-' ? 'standard input' : one)).join(', ')
  const wanted = options.report.map(parseReportRequest)
  for (const [i, one] of wanted.entries())
    if (!one || !drawings.some(format => format === one.format && format !== 'itf')) {
      process.stderr.write(`muster: show supports html, shiviz and mermaid, not ${options.report[i]}\n`)
      return misuse
    }
  const drawn = wanted.flatMap(one => (one ? [{ ...one, format: one.format as Drawing['format'] }] : []))
  const outputs = drawn.flatMap(one => one.file ?? [])
  if (options.json && outputs.length < drawn.length)
    return refuse('--json needs standard output, so give each report a file')
  if (isReversed(options)) return refuse('--since is after --until')
  const code = await withFiles(files, async (given, nameOf) => {
    const missing = given.find(one => !statsOf(logFileOf(one).file))
    if (missing !== undefined) return refuse(`${missing} cannot be read`)
    return options.logs
      ? showFiles(given, drawn, { title, nameOf }, options)
      : withRecordings(given, nameOf, stored =>
          stored.recordings.length > 0
            ? showStored(stored, given, drawn, { title, nameOf }, options)
            : showFiles(given, drawn, { title, nameOf }, options),
        )
  })
  if (code === 0 && drawn.length === 0) process.stderr.write('muster: nothing was drawn: add --report html=FILE\n')
  if (code !== misuse) printResult(options, { changed: outputs.length > 0, files: outputs }, '')
  return code
}

interface Source {
  readonly title: string
  readonly nameOf: (file: string) => string
}

async function showStored(
  stored: Stored,
  given: readonly string[],
  drawn: readonly Drawing[],
  { title, nameOf }: Source,
  options: ShowOptions,
): Promise<number> {
  const { recordings, others, omissions, unread, named } = stored
  // Logs cannot be cut to a window, and belong to no single recording.
  const isWhole = !hasWindow(options) && options.recording === undefined
  if (others.length > 0 && !isWhole)
    return refuse(`${nameOf(others[0] as string)} has no trace store: draw it separately`)
  for (const line of [...omissions, ...unread]) process.stderr.write(`muster: ${line}\n`)
  const heading = title.length > 100 ? `${recordings.flatMap(one => one.files).length} segments` : title
  const { replayFor, drawReplay } = await import('./show-replay.ts')
  const replay = await replayFor(recordings, drawn, { ...options, named })
  if (typeof replay === 'string') return refuse(replay)
  const write = ({ incident, omitted = [] }: Partial<Findings> = {}): number =>
    written(drawn, drawReplay(heading, replay, drawn, { incident, unread: [...omissions, ...unread, ...omitted] }))
  const hasLogs = isWhole && drawn.some(one => one.format === 'html')
  return hasLogs
    ? await withFindings(
        given.filter(one => !parseSegmentName(one)),
        nameOf,
        replay,
        write,
      )
    : write()
}

function written(drawn: readonly Drawing[], texts: readonly string[]): number {
  for (const [i, text] of texts.entries()) writeOutput(drawn[i]?.file, text)
  return 0
}

async function showFiles(
  given: readonly string[],
  drawn: readonly Drawing[],
  source: Source,
  options: ShowOptions,
): Promise<number> {
  if (options.recording !== undefined || options.allSteps)
    return refuse('--recording and --all-steps apply only to trace stores')
  const recordings = given.filter(one => inputName(one) === undefined)
  if (recordings.length === 0) return refuse('pe-input files are drawn with the log that names them: give that too')
  const files = recordings.filter(one => !isFolder(one) && !isArchive(one) && logFileOf(one).node === undefined)
  const plain = files.find(isPlainTrace)
  if (plain !== undefined)
    return refuse(`${source.nameOf(plain)} is a plain trace, which cannot be drawn: check it with muster conform`)
  if (files.some(one => recordingKind(one) === 'trace' && notTrace(one) === undefined))
    return options.logs
      ? refuse('--logs does not apply to traces')
      : await showTraces(recordings, drawn, source, options)
  if (hasWindow(options)) return refuse(onlyTraces)
  return await withFindings(given, source.nameOf, undefined, ({ incident, logs, statuses, omitted }) => {
    const [first] = files
    if (logs.size + statuses.length + incident.answers.length === 0)
      return refuse(first ? `${source.nameOf(first)} is ${notTrace(first)}` : `${source.title} has no log or status`)
    const heading = logs.size > 3 && source.title.length > 100 ? `${logs.size} logs` : source.title
    const page = (): string => lanesHtml(lanesOf(heading, incident, omitted), viewerParts('lanes'))
    return written(
      drawn,
      drawn.map(({ format }) => (format === 'html' ? page() : draw(format, pictureOf(source.title, incident)))),
    )
  })
}

/** A full trace can be drawn even if it cannot be replayed. */
async function showTraces(
  files: readonly string[],
  drawn: readonly Drawing[],
  { title, nameOf }: Source,
  options: ShowOptions,
): Promise<number> {
  const headers = files.map(one => firstHeaderOf([one]))
  const needsReplay = hasWindow(options) || headers.some(one => one?.version === compactVersion)
  const recorded = needsReplay ? undefined : recordedStory(files, title, nameOf)
  if (typeof recorded === 'number') return recorded
  const drawRecorded = (story: Story, remark: string): number =>
    written(
      drawn,
      drawn.map(({ format }) => draw(format, { ...story, remarks: [remark] })),
    )
  // Only Muster's daemons have a history.
  const hasHistory =
    headers.every(one => daemonStacks.includes(one?.stack ?? '')) && drawn.some(one => one.format === 'html')
  if (recorded && !hasHistory) return drawRecorded(recorded, 'These steps were not checked: muster conform does that.')
  const { replayFor, drawReplay } = await import('./show-replay.ts')
  const replay = await replayFor([{ name: 'node', files }], drawn, { ...options, allSteps: true, recorded })
  if (typeof replay !== 'string') return written(drawn, drawReplay(title, replay, drawn, { recorded }))
  if (!recorded) return refuse(replay)
  process.stderr.write(`muster: ${replay}\n`)
  drawRecorded(recorded, `These steps have no verdict, because ${replay}.`)
  return exitCodes.undetermined
}

/** The steps of full traces as they were recorded, or an exit code. */
function recordedStory(files: readonly string[], title: string, nameOf: Source['nameOf']): Story | number {
  const headers: Header[] = []
  const events: Event[] = []
  for (const next of merge(chainsOf(files))) {
    if (next.kind === 'header') headers.push(next.header)
    if (next.kind === 'event') events.push(next.event)
    if (next.kind === 'problem') {
      const stray = files.find(one => recordingKind(one) !== 'log' && notTrace(one) !== undefined)
      if (stray !== undefined) return refuse(`${nameOf(stray)} is ${notTrace(stray)}`)
      process.stderr.write(`${printDiagnostics([next.diagnostic], new Map(), { colour: false })}`)
      return misuse
    }
  }
  return storyOfTrace(title, headers, events)
}
