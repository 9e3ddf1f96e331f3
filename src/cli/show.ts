import { merge } from '../../conformance/checker/traces/merge.ts'
import { isPlainTrace, recordingKind } from '../formats/input/detect.ts'
import { printDiagnostics } from '../lang/print-diagnostic.ts'
import { incidentOf } from '../logs/incident/incident.ts'
import { pictureOf } from '../logs/incident/picture.ts'
import type { Story } from '../report/story.ts'
import { storyOfTrace } from '../report/story-of-trace.ts'
import { draw, drawings, wantedReport, written } from '../search/reports.ts'
import type { Event, Header } from '../trace/format.ts'
import { logFileOf, tellersIn } from './shared/read-logs.ts'
import { misuse } from './shared/verdict-code.ts'

export interface ShowOptions {
  readonly report: readonly string[]
}

/** Draws recorded runs, or what the logs of a cluster tell: all files together, in one order of all nodes. */
export async function run(files: readonly string[], options: ShowOptions): Promise<number> {
  const wanted = options.report.map(wantedReport)
  for (const [i, one] of wanted.entries())
    if (!one || !drawings.some(format => format === one.format && format !== 'itf')) {
      process.stderr.write(`muster: show supports html, shiviz and mermaid, not ${options.report[i]}\n`)
      return misuse
    }
  const plain = files.find(isPlainTrace)
  if (plain !== undefined) {
    process.stderr.write(`muster: ${plain} is a plain trace, which cannot be drawn: check it with muster conform\n`)
    return misuse
  }
  if (files.every(file => recordingKind(file) === 'log')) {
    const tellers = await tellersIn(files.map(logFileOf), undefined, file => file)
    if (typeof tellers === 'string') {
      process.stderr.write(`muster: ${tellers}\n`)
      return misuse
    }
    return show(pictureOf(files.join(', '), await incidentOf(tellers)))
  }
  const headers: Header[] = []
  const events: Event[] = []
  for (const next of merge(files, () => () => true)) {
    if (next.kind === 'header') headers.push(next.header)
    if (next.kind === 'event') events.push(next.event)
    if (next.kind === 'problem') {
      process.stderr.write(`${printDiagnostics([next.diagnostic], new Map(), { colour: false })}`)
      return misuse
    }
  }
  return show(storyOfTrace(files.join(', '), headers, events))

  function show(story: Story): number {
    for (const one of wanted) if (one) written(one.file, draw(one.format as 'html' | 'shiviz' | 'mermaid', story))
    return 0
  }
}
