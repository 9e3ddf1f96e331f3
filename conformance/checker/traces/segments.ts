import type { Header } from '../../../src/trace/format.ts'
import { type Line, problemAt, readTrace } from '../../../src/trace/read.ts'

interface Segment {
  readonly lines: Iterable<Line>
  readonly header: Header | undefined
  /** The time of its first event. */
  readonly time: number
}

/** The lines of each trace. Files that were rotated from one are joined again, in whatever order they are given. */
export function joinSegments(files: readonly string[]): Iterator<Line>[] {
  const segments = files.map(open)
  if (!segments.some(one => one.header?.resumes)) return segments.map(one => one.lines[Symbol.iterator]())
  const chains: Segment[][] = []
  for (const segment of segments.toSorted((a, b) => a.time - b.time)) {
    const chain = segment.header?.resumes && chains.findLast(([first]) => first?.header?.node === segment.header?.node)
    if (chain) chain.push(segment)
    else chains.push([segment])
  }
  return chains.map(joined)
}

/** Each file is read once, since it may be a pipe. */
function open(file: string): Segment {
  const rest = readTrace(file)
  const ahead = [rest.next(), rest.next()].flatMap(one => (one.done ? [] : [one.value]))
  const [first, second] = ahead
  function* lines(): Generator<Line> {
    yield* ahead
    yield* rest
  }
  return {
    lines: lines(),
    header: first?.kind === 'header' ? first.header : undefined,
    time: second?.kind === 'event' ? second.event.time : Number.MAX_VALUE,
  }
}

/** Concatenates rotated files, and drops each header that only resumes the previous file. */
function* joined(chain: readonly Segment[]): Generator<Line> {
  let incarnation: number | undefined
  let next = 0
  for (const { lines } of chain)
    for (const line of lines) {
      if (line.kind === 'event') next = line.event.index + 1
      if (line.kind === 'header') {
        const { resumes, node } = line.header
        if (resumes && incarnation !== undefined) {
          if (line.header.incarnation === incarnation && resumes.index === next) continue
          const why = `this file does not continue the previous one of node ${node}: check them separately`
          return yield { kind: 'problem', diagnostic: problemAt(line.at, 'TR003', ['resumes', 'index'], why) }
        }
        incarnation = line.header.incarnation
      }
      yield line
    }
}
