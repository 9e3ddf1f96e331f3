import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { Space } from '../explore/world/space.ts'
import type { TModel } from '../lang/typed.ts'
import { html, type ViewerParts } from '../report/html.ts'
import { itf } from '../report/itf.ts'
import { type Case, type Checked, junit } from '../report/junit.ts'
import { mermaid } from '../report/mermaid.ts'
import { sarif } from '../report/sarif.ts'
import { shiviz } from '../report/shiviz.ts'
import type { Story } from '../report/story.ts'
import { storyOfPath } from '../report/story-of-path.ts'
import { packageRoot } from '../spec-loader/load.ts'
import type { ModelResult } from './explore-models.ts'

/** A summary covers a whole check. A drawing shows one counterexample or run. */
export const summaries = ['junit', 'sarif', 'json'] as const
export const drawings = ['html', 'itf', 'shiviz', 'mermaid'] as const
type Summary = (typeof summaries)[number]
type Drawing = (typeof drawings)[number]

/** A parsed `--report FORMAT[=FILE]`. Without a file, the report goes to standard output. */
export interface ReportRequest {
  readonly format: Summary | Drawing
  readonly file?: string
}

/** Returns `undefined` for an unknown format. */
export function parseReportRequest(text: string): ReportRequest | undefined {
  const [format = '', ...rest] = text.split('=')
  const known = [...summaries, ...drawings].find(one => one === format)
  return known && { format: known, ...(rest.length > 0 && { file: rest.join('=') }) }
}

export interface Result {
  readonly model: TModel
  readonly result: ModelResult
}

/** Everything that decides the exit code of a command. */
interface Reported {
  readonly results: readonly Result[]
  /** A model passes if it matches its `expect`, whatever its verdict. */
  readonly checksExpectations?: boolean
  /** The results whose counterexamples are drawn, if not all. */
  readonly drawn?: readonly Result[]
  readonly cases: readonly Case[]
  readonly json: object
}

/** Writes the requested reports, with a separate file for each counterexample. Returns the names of the files. */
export function writeReports(wanted: readonly ReportRequest[], reported: Reported): string[] {
  return wanted.flatMap(one => {
    const summary = summaries.find(format => format === one.format)
    if (summary) return [writeOutput(one.file, summaryText(summary, reported))]
    return writeDrawings(one.format as Drawing, one.file, reported.drawn ?? reported.results)
  })
}

function writeDrawings(format: Drawing, file: string | undefined, results: readonly Result[]): string[] {
  const found = results.flatMap(({ result: { closed, report } }) =>
    report.findings.map(finding => ({ closed, finding })),
  )
  return found.map(({ closed, finding }, i) => {
    const space = new Space(closed, () => {})
    const text =
      format === 'itf' ? `${JSON.stringify(itf(space, finding), null, 1)}\n` : draw(format, storyOfPath(space, finding))
    return writeOutput(file && numbered(file, i), text)
  })
}

export function draw(format: Exclude<Drawing, 'itf'>, story: Story): string {
  if (format === 'shiviz') return shiviz(story)
  if (format === 'mermaid') return mermaid(story)
  return html(story, viewerParts('viewer'))
}

/** The build writes this file. */
export function pageScriptFile(): string {
  return path.join(packageRoot(), 'dist', 'src', 'report', 'timeline.cjs')
}

export function viewerParts(page: 'viewer' | 'lanes'): ViewerParts {
  const parts = (...names: readonly string[]): string =>
    names.map(name => readFileSync(path.join(packageRoot(), 'src', 'report', 'viewer', name), 'utf8')).join('')
  if (page === 'viewer')
    return { script: parts('viewer.js', 'viewer-controls.js'), style: parts('theme.css', 'viewer.css') }
  const script = `${parts('lanes.js')};\nif (by('chart')) {\n${readFileSync(pageScriptFile(), 'utf8')}}\n`
  return { script, style: parts('theme.css', 'lanes.css', 'tracks.css', 'bars.css') }
}

export function writeOutput(file: string | undefined, text: string): string {
  if (file === undefined) process.stdout.write(text)
  else {
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  return file ?? '-'
}

/** `out.html`, `out-2.html`, … */
export function numbered(file: string, i: number): string {
  if (i === 0) return file
  const { dir, name, ext } = path.parse(file)
  return path.join(dir, `${name}-${i + 1}${ext}`)
}

function deadlockOf({ deadlock }: TModel) {
  return deadlock ? [{ ...deadlock, name: 'deadlock', severity: 'error' as const, span: deadlock.condition.span }] : []
}

function summaryText(format: Summary, { results, checksExpectations, cases, json }: Reported): string {
  if (format === 'json') return `${JSON.stringify(json, null, 2)}\n`
  const checked = results.map(
    ({ model, result }): Checked => ({
      report: result.report,
      cpuSeconds: result.cpuSeconds,
      unmet: result.unmet,
      ...(checksExpectations && { expected: model.expect.violated.map(one => one.property) }),
      notesFail: true,
      file: relative(model.file),
      line: model.span.line,
      properties: [...model.properties, ...deadlockOf(model)].map(one => ({
        name: one.name,
        severity: one.severity,
        file: relative(one.file),
        line: one.span.line,
        text: one.text,
      })),
    }),
  )
  if (format === 'junit') return junit(checked, cases)
  const machines = results.flatMap(({ result: { closed } }) => [
    ...closed.nodes.flatMap(node => node.stack.machines),
    ...closed.monitors.map(one => one.machine),
  ])
  const { version } = JSON.parse(readFileSync(path.join(packageRoot(), 'package.json'), 'utf8')) as { version: string }
  return `${JSON.stringify(sarif(checked, version, machines, cases), null, 2)}\n`
}

/** Returns the path relative to the working directory if the file lies below it, and otherwise unchanged. */
export function relative(file: string): string {
  const from = path.relative(process.cwd(), path.resolve(packageRoot(), file))
  return from.startsWith('..') ? file : from
}
