import { merge } from '../../conformance/checker/traces/merge.ts'
import { chainsOf, firstHeaderOf } from '../../conformance/checker/traces/segments.ts'
import { diagnose } from '../diagnose/diagnosis.ts'
import { lanesOf } from '../diagnose/report/lanes.ts'
import { pictureOf } from '../diagnose/report/picture.ts'
import { draw, drawings, parseReportRequest, viewerParts, writeOutput } from '../explore-runner/reports.ts'
import { isArchive, isFolder } from '../formats/input/archive.ts'
import { isPlainTrace, notTrace, recordingKind } from '../formats/input/detect.ts'
import { withFiles } from '../formats/input/files.ts'
import { inputName } from '../formats/input/series.ts'
import { printDiagnostics } from '../lang/print-diagnostic.ts'
import { lanesHtml } from '../report/lanes.ts'
import type { Story } from '../report/story.ts'
import { storyOfTrace } from '../report/story-of-trace.ts'
import { daemonStacks } from '../spec-loader/daemons.ts'
import { compactVersion, type Event, type Header } from '../trace/format.ts'
import { type Recording, type Stored, withRecordings } from './conform/recordings.ts'
import { type InputSources, withReplays } from './conform/replays.ts'
import { conformSupport } from './conform/support.ts'
import { type OutputOptions, printResult } from './shared/output.ts'
import { logFileOf, readLogSources } from './shared/read-logs.ts'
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
  const written = drawn.flatMap(one => one.file ?? [])
  if (options.json && written.length < drawn.length)
    return refuse('--json needs standard output, so give each report a file')
  if (isReversed(options)) return refuse('--since is after --until')
  const code = await withFiles(files, (given, nameOf) =>
    options.logs
      ? showFiles(given, drawn, { title, nameOf }, options)
      : withRecordings(given, nameOf, stored =>
          stored.recordings.length > 0
            ? showStored(stored, drawn, title, options)
            : showFiles(given, drawn, { title, nameOf }, options),
        ),
  )
  if (code === 0 && drawn.length === 0) process.stderr.write('muster: nothing was drawn: add --report html=FILE\n')
  if (code === 0) printResult(options, { changed: written.length > 0, files: written }, '')
  return code
}

interface Source {
  readonly title: string
  readonly nameOf: (file: string) => string
  /** Messages about the parts of an archive that could not be read. */
  readonly gaps: readonly string[]
  readonly sources: InputSources
}

async function showStored(
  stored: Stored,
  drawn: readonly Drawing[],
  title: string,
  options: ShowOptions,
): Promise<number> {
  const { recordings, others, omissions, unread } = stored
  if (others.length > 0) return refuse(`${others[0]} has no trace store: draw it separately`)
  for (const line of [...omissions, ...unread]) process.stderr.write(`muster: ${line}\n`)
  const heading = title.length > 100 ? `${recordings.flatMap(one => one.files).length} segments` : title
  return await showReplay(recordings, drawn, heading, {
    ...options,
    named: stored.named,
    unread: [...omissions, ...unread],
  })
}

async function showReplay(
  recordings: readonly Recording[],
  drawn: readonly Drawing[],
  title: string,
  options: ReplayOptions,
): Promise<number> {
  const texts = await (await import('./show-replay.ts')).drawReplay(title, recordings, drawn, options)
  if (typeof texts === 'string') return refuse(texts)
  for (const [i, text] of texts.entries()) writeOutput(drawn[i]?.file, text)
  return 0
}

async function showFiles(
  given: readonly string[],
  drawn: readonly Drawing[],
  { title, nameOf }: Pick<Source, 'title' | 'nameOf'>,
  options: ShowOptions,
): Promise<number> {
  if (options.recording !== undefined || options.allSteps)
    return refuse('--recording and --all-steps apply only to trace stores')
  const recordings = given.filter(one => inputName(one) === undefined)
  if (recordings.length === 0) return refuse('pe-input files are drawn with the log that names them: give that too')
  if (recordings.some(one => isFolder(one) || isArchive(one)))
    return hasWindow(options)
      ? refuse(onlyTraces)
      : await conformSupport(given, (logs, sources, gaps) => showLogs(logs, drawn, { title, nameOf, gaps, sources }))
  const plain = recordings.find(isPlainTrace)
  if (plain !== undefined)
    return refuse(`${nameOf(plain)} is a plain trace, which cannot be drawn: check it with muster conform`)
  const sources = { files: given.filter(one => !recordings.includes(one)), reports: [] }
  if (recordings.map(logFileOf).every(({ file, node }) => node !== undefined || recordingKind(file) === 'log'))
    return hasWindow(options)
      ? refuse(onlyTraces)
      : await showLogs(recordings, drawn, { title, nameOf, gaps: [], sources })
  if (options.logs) return refuse('--logs does not apply to traces')
  const headers = recordings.map(one => firstHeaderOf([one]))
  const run = [{ name: 'node', files: recordings }]
  if (hasWindow(options) || headers.some(one => one?.version === compactVersion))
    return await showReplay(run, drawn, title, { ...options, allSteps: true })
  const recorded = recordedStory(recordings, title, nameOf)
  if (typeof recorded === 'number') return recorded
  // Only Muster's daemons have a history. A full trace can be drawn even if it cannot be replayed.
  const hasHistory =
    headers.every(one => daemonStacks.includes(one?.stack ?? '')) && drawn.some(one => one.format === 'html')
  const replay = hasHistory && (await import('./show-replay.ts'))
  const pages =
    replay && (await replay.drawReplay(title, run, [{ format: 'html' }], { ...options, allSteps: true, recorded }))
  for (const { format, file } of drawn)
    writeOutput(file, (format === 'html' && Array.isArray(pages) && pages[0]) || draw(format, recorded))
  return 0
}

async function showLogs(
  files: readonly string[],
  drawn: readonly Drawing[],
  { title, nameOf, gaps, sources }: Source,
): Promise<number> {
  const unread = [...gaps]
  const logSources = await readLogSources(files.map(logFileOf), undefined, nameOf, unread)
  if (typeof logSources === 'string') return refuse(logSources)
  const incident = await withReplays(diagnose(logSources), logSources, sources)
  const heading = files.length > 3 && title.length > 100 ? `${files.length} logs` : title
  for (const { format, file } of drawn)
    if (format === 'html') writeOutput(file, lanesHtml(lanesOf(heading, incident, unread), viewerParts('lanes')))
    else writeOutput(file, draw(format, pictureOf(title, incident)))
  return 0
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
