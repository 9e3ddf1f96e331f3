import { isUtf8 } from 'node:buffer'
import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs'
import type { Diagnostic } from '../core/diagnostic.ts'
import { maxDepth, tooDeepAt } from './depth.ts'
import { misformed } from './envelope.ts'
import { compactVersion, type Event, formatVersion, type Header, longestLine } from './format.ts'
import { firstError, offsetOf } from './json-offset.ts'
import { longestSegment, parseSegmentName, segmentText } from './segments.ts'
import type { JsonPath } from './values.ts'
import { WrittenEvent } from './written.ts'

/** One parsed line of a trace. `at` includes the line's text, so that a later error can be shown in context. */
export type Line =
  | { readonly kind: 'header'; readonly header: Header; readonly at: LineLocation }
  | { readonly kind: 'event'; readonly event: Event; readonly at: LineLocation }
  /** The last line of an incarnation, truncated by a crash. */
  | { readonly kind: 'torn'; readonly at: LineLocation }
  /** The file is invalid from here on. No further line follows. */
  | { readonly kind: 'problem'; readonly diagnostic: Diagnostic }

export interface LineLocation {
  readonly file: string
  /** From 1. */
  readonly line: number
  readonly text: string
}

/** A line as a byte range in a block of the file. Its text is decoded on demand. */
class RawLine implements LineLocation {
  readonly file: string
  readonly line: number
  readonly bytes: Buffer
  readonly start: number
  readonly end: number
  /** The line is not valid UTF-8, for example because it was torn within a character. */
  readonly garbled: boolean
  constructor(file: string, line: number, bytes: Buffer, start: number, end: number, garbled: boolean) {
    this.file = file
    this.line = line
    this.bytes = bytes
    this.start = start
    this.end = end
    this.garbled = garbled
  }
  get text(): string {
    return this.bytes.toString('utf8', this.start, this.end)
  }
}

/**
 * Reads the lines of a trace file lazily, and checks the structure of each header and event. `decodeInput` checks later whether their
 * values fit the machines.
 */
export function* readTrace(file: string): Generator<Line> {
  const seenNodes = new Set<number>()
  let torn: { at: LineLocation; diagnostic: Diagnostic } | undefined
  // A power loss may leave a segment empty.
  let sawLine = parseSegmentName(file) !== undefined
  let compact = false
  for (const raw of rawLines(file)) {
    if ('severity' in raw) return yield { kind: 'problem', diagnostic: raw }
    const line = lineOf(raw, compact)
    sawLine = true
    if (torn) {
      if (line.kind !== 'header') return yield { kind: 'problem', diagnostic: torn.diagnostic }
      yield { kind: 'torn', at: torn.at }
      torn = undefined
    }
    if (line.kind === 'problem' && (raw.garbled || line.diagnostic.code === 'TR001')) {
      torn = { at: raw, diagnostic: line.diagnostic }
      continue
    }
    if (line.kind === 'header') {
      seenNodes.add(line.header.node)
      compact = line.header.version === compactVersion
    }
    if (line.kind === 'event' && !seenNodes.has(line.event.node)) {
      const why = `node ${line.event.node} has no header above its first event`
      return yield { kind: 'problem', diagnostic: problemAt(raw, 'TR004', ['node'], why) }
    }
    yield line
    if (line.kind === 'problem') return
  }
  // A file without any header is not a trace, even if its only line looks torn.
  if (torn) yield seenNodes.size > 0 ? { kind: 'torn', at: torn.at } : { kind: 'problem', diagnostic: torn.diagnostic }
  if (!sawLine) yield { kind: 'problem', diagnostic: unreadable(file, 'the file is empty') }
}

/** Most lines are events in the recorder's exact format. These are only scanned, and their members are parsed on demand. */
function lineOf(raw: RawLine, compact: boolean): Line {
  if (raw.garbled) return { kind: 'problem', diagnostic: diagnostic(raw, 'TR002', 0, 'the line is not UTF-8') }
  const event = !compact && WrittenEvent.of(raw.bytes, raw.start, raw.end)
  // Headers are long-lived, so they must not hold a reference to their block.
  return event
    ? { kind: 'event', event, at: raw }
    : parseLine({ file: raw.file, line: raw.line, text: raw.text }, compact)
}

function parseLine(at: LineLocation, compact: boolean): Line {
  let json: unknown
  try {
    json = JSON.parse(at.text)
  } catch {
    const offset = firstError(at.text)
    const found = offset >= at.text.length ? 'the line ends too early' : `unexpected ${JSON.stringify(at.text[offset])}`
    return { kind: 'problem', diagnostic: diagnostic(at, 'TR001', offset, `not JSON: ${found}`) }
  }
  const deep = tooDeepAt(at.text)
  if (deep !== undefined)
    return {
      kind: 'problem',
      diagnostic: diagnostic(at, 'TR002', deep, `the line is nested more than ${maxDepth} deep`),
    }
  const isHeader = typeof json === 'object' && json !== null && 'muster' in json
  const version = isHeader ? ((json as { version?: unknown }).version ?? formatVersion) : formatVersion
  if (version !== formatVersion && version !== compactVersion) {
    const why = `version ${JSON.stringify(version)} of the trace format; this Muster reads versions ${formatVersion} and ${compactVersion}`
    return { kind: 'problem', diagnostic: problemAt(at, 'TR005', ['version'], why) }
  }
  const wrong = misformed(isHeader ? 'header' : compact ? 'compactEvent' : 'event', json)
  if (wrong) return { kind: 'problem', diagnostic: problemAt(at, 'TR003', wrong.path, wrong.why) }
  if (isHeader) return { kind: 'header', header: json as Header, at }
  return { kind: 'event', event: compact ? withEmptyResults(json as Event) : (json as Event), at }
}

function withEmptyResults({ node, index, time, input, seen }: Event): Event {
  return { node, index, time, input, seen, effects: [], digest: '' }
}

/** A diagnostic at the member of a line's JSON that `path` leads to. */
export function problemAt(at: LineLocation, code: string, path: JsonPath, message: string): Diagnostic {
  return diagnostic(at, code, offsetOf(at.text, path), message)
}

function diagnostic(at: LineLocation, code: string, offset: number, message: string): Diagnostic {
  const span = { start: offset, end: offset + 1, line: at.line, column: offset + 1 }
  return { severity: 'error', code, message, file: at.file, span }
}

function unreadable(file: string, message: string): Diagnostic {
  return diagnostic({ file, line: 1, text: '' }, 'TR006', 0, message)
}

const blockSize = 1 << 18

/** Yields the non-empty lines of a file, and a diagnostic if it cannot be read or a line is too long. */
export function* rawLines(file: string): Generator<RawLine | Diagnostic> {
  let descriptor: number
  try {
    descriptor = openSync(file, 'r')
  } catch (error) {
    yield unreadable(file, (error as Error).message)
    return
  }
  try {
    yield* linesOf(file, file.endsWith('.gz') ? decompressing(descriptor) : block => readSync(descriptor, block))
  } finally {
    closeSync(descriptor)
  }
}

/** Fills a block with the next bytes of a file, and returns their number. */
type Read = (block: Buffer) => number

function decompressing(descriptor: number): Read {
  let text: Buffer | undefined
  return block => {
    if (!text && fstatSync(descriptor).size > longestSegment) throw new Error('it is too large: decompress it first')
    text ??= segmentText(readFileSync(descriptor))
    const size = text.copy(block)
    text = text.subarray(size)
    return size
  }
}

function* linesOf(file: string, read: Read): Generator<RawLine | Diagnostic> {
  let partial = Buffer.alloc(0)
  let line = 0
  for (;;) {
    // The read size grows with a long line, so that its beginning is not copied once per block.
    const capacity = Math.max(blockSize, partial.length)
    const block = Buffer.allocUnsafe(capacity)
    let size: number
    try {
      size = read(block)
    } catch (error) {
      yield unreadable(file, (error as Error).message)
      return
    }
    const bytes = partial.length === 0 ? block.subarray(0, size) : Buffer.concat([partial, block.subarray(0, size)])
    const end = size === 0 ? bytes.length : bytes.lastIndexOf(10) + 1
    partial = bytes.subarray(end)
    if (partial.length > longestLine) {
      const why = `the line has more than ${longestLine} bytes`
      yield diagnostic({ file, line: line + 1, text: '' }, 'TR002', 0, why)
      return
    }
    const lines = bytes.subarray(0, end)
    const valid = isUtf8(lines)
    for (let start = line === 0 ? bomLength(lines) : 0; start < end;) {
      const newline = lines.indexOf(10, start)
      const to = newline < 0 ? end : newline
      const raw = new RawLine(file, ++line, lines, start, to, !valid && !isUtf8(lines.subarray(start, to)))
      start = raw.end + 1
      const length = raw.end - raw.start
      if (length > longestLine && raw.text.length > longestLine)
        yield diagnostic({ file, line, text: '' }, 'TR002', 0, 'the line is too long')
      else if (length > 1 || (length === 1 && lines[raw.start] !== 13)) yield raw
    }
    if (size === 0) return
  }
}

function bomLength(bytes: Buffer): number {
  return bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? 3 : 0
}
