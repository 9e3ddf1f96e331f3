import type { Span } from '../core/diagnostic.ts'
import type { Report } from './report.ts'

/** `key: value`, as written. */
export interface ConfKey {
  readonly name: string
  readonly value: string
  readonly nameSpan: Span
  /** For an empty value, the position after the colon. */
  readonly valueSpan: Span
}

export interface ConfSection {
  readonly name: string
  readonly nameSpan: Span
  /** The line of the closing brace, if there is one. */
  readonly lastLine?: number
  readonly keys: readonly ConfKey[]
  readonly sections: readonly ConfSection[]
}

interface OpenSection {
  readonly name: string
  readonly nameSpan: Span
  lastLine?: number
  readonly keys: ConfKey[]
  readonly sections: ConfSection[]
}

/** A longer file is rejected before it is parsed. */
export const longestFile = 1024 * 1024
/** In bytes, without the line end. */
const longestLine = 510
const maxDepth = 8

/**
 * Parses a corosync.conf into nested sections, by corosync's grammar: `name {`, `key: value`, `}`, and `#` at the beginning of a
 * line. The root section has no name. Parsing continues after an error.
 */
export function parseConf(text: string, report: Report): ConfSection {
  const root: OpenSection = { name: '', nameSpan: { start: 0, end: 0, line: 1, column: 1 }, keys: [], sections: [] }
  if (text.length > longestFile) {
    report.error('CF005', root.nameSpan, `the file is longer than ${longestFile} characters`)
    return root
  }
  const open: OpenSection[] = [root]
  // The number of open sections beyond `maxDepth`. Their braces must still match.
  let excessDepth = 0
  let start = text.startsWith('\ufeff') ? 1 : 0
  if (start === 1) {
    const message = 'the file begins with a byte order mark, which corosync reads as part of its first line'
    report.error('CF006', { ...root.nameSpan, end: 1 }, message, 'save it as UTF-8 without a byte order mark')
  }
  for (let line = 1; start <= text.length; line++) {
    const found = text.indexOf('\n', start)
    const end = found < 0 ? text.length : found
    if (!report.full()) {
      const read = readLine(text, { start, end, line, column: 1 }, report)
      if (read.kind === 'open' && (excessDepth > 0 || open.length > maxDepth)) {
        if (excessDepth++ === 0) report.error('CF005', read.span, `sections are nested deeper than ${maxDepth}`)
      } else if (read.kind === 'close' && excessDepth > 0) excessDepth--
      else apply(read, open, report)
    }
    start = end + 1
  }
  if (open.length > 1) {
    const innermost = open[open.length - 1] as OpenSection
    const inside = misplaced(root)
    const hint = inside
      ? `a } seems to be missing before line ${inside.nameSpan.line}, where ${inside.name} begins`
      : 'add a } at its end'
    report.error('CF003', innermost.nameSpan, `the section ${innermost.name} is not closed`, hint)
  }
  return root
}

/** Finds the first nested section that belongs at an outer level, which suggests a missing brace. */
function misplaced({ name, sections }: ConfSection): ConfSection | undefined {
  const outer = ['totem', 'nodelist', 'quorum', 'logging']
  for (const one of sections) {
    if ((name !== '' && outer.includes(one.name)) || (name === 'node' && one.name === 'node')) return one
    const found = misplaced(one)
    if (found) return found
  }
  return undefined
}

type Line =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'open'; readonly name: string; readonly span: Span }
  | { readonly kind: 'close'; readonly span: Span }
  | { readonly kind: 'key'; readonly key: ConfKey }

function apply(line: Line, open: OpenSection[], report: Report): void {
  const here = open[open.length - 1] as OpenSection
  switch (line.kind) {
    case 'nothing':
      return
    case 'key':
      here.keys.push(line.key)
      return
    case 'open': {
      const section: OpenSection = { name: line.name, nameSpan: line.span, keys: [], sections: [] }
      here.sections.push(section)
      open.push(section)
      return
    }
    case 'close':
      if (open.length > 1) (open.pop() as OpenSection).lastLine = line.span.line
      else report.error('CF004', line.span, 'there is no section to close here', 'remove it, or open a section above')
  }
}

/** As in corosync, an opening brace anywhere in the line takes precedence over a colon. */
function readLine(text: string, whole: Span, report: Report): Line {
  const nothing: Line = { kind: 'nothing' }
  if (whole.end - whole.start > longestLine / 3 && bytesOf(text, whole) > longestLine) {
    report.error('CF005', whole, `the line is longer than ${longestLine} bytes`)
    return nothing
  }
  const at = (from: number, to: number): Span => trimmed(text, whole, from, to)
  const content = at(whole.start, whole.end - (text[whole.end - 1] === '\r' ? 1 : 0))
  if (content.start >= content.end || text[content.start] === '#') return nothing
  const of = (span: Span): string => text.slice(span.start, span.end)
  const nulIndex = of(content).indexOf('\0')
  if (nulIndex >= 0) {
    const offset = content.start + nulIndex
    report.error('CF006', at(offset, offset + 1), 'U+0000 is not allowed in a configuration')
    return nothing
  }
  const brace = of(content).indexOf('{')
  if (brace >= 0) {
    const name = sectionName(text, at(content.start, content.start + brace))
    const rest = at(content.start + brace + 1, content.end)
    if (name.start === name.end) report.error('CF002', content, 'the section has no name')
    if (rest.start < rest.end) report.error('CF002', rest, 'nothing may follow { on its line', ownLine)
    return { kind: 'open', name: of(name), span: name.start < name.end ? name : content }
  }
  const colon = of(content).indexOf(':')
  if (colon >= 0) {
    const name = at(content.start, content.start + colon)
    const value = at(content.start + colon + 1, content.end)
    return { kind: 'key', key: { name: of(name), value: of(value), nameSpan: name, valueSpan: value } }
  }
  if (of(content).includes('}')) {
    if (of(content) !== '}') report.error('CF002', content, '} must be on a line of its own', ownLine)
    return { kind: 'close', span: content }
  }
  const [, key, value] = /^([a-z0-9_]+)[ \t]*[= \t][ \t]*(.+)$/.exec(of(content)) ?? []
  const opens = /^[a-z_]+$/i.test(of(content))
  const hint = opens ? `a section begins with ${of(content)} {` : key && `write ${key}: ${value}`
  report.error('CF001', content, 'this is neither a section, nor `key: value`, nor a closing brace', hint)
  return nothing
}

const ownLine = 'braces and comments must be on lines of their own'

function bytesOf(text: string, { start, end }: Span): number {
  return new TextEncoder().encode(text.slice(start, end)).length
}

/** Colons between a name and its brace do not count: `totem: {`. */
function sectionName(text: string, name: Span): Span {
  let end = name.end
  while (end > name.start + 1 && (text[end - 1] === ':' || isBlank(text.charCodeAt(end - 1)))) end--
  return { ...name, end }
}

/** The span from `from` to `to` without blanks and tabs at either end. */
function trimmed(text: string, line: Span, from: number, to: number): Span {
  let start = from
  let end = to
  while (start < end && isBlank(text.charCodeAt(start))) start++
  while (end > start && isBlank(text.charCodeAt(end - 1))) end--
  return { start, end, line: line.line, column: start - line.start + 1 }
}

function isBlank(unit: number): boolean {
  return unit === 0x20 || unit === 0x09
}
