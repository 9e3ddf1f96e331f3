import { type LogLine, logLine } from '../formats/corosync-log.ts'
import { plainLine } from '../formats/input/plain-line.ts'
import { decoded } from '../formats/input/text.ts'
import { timeIn } from '../formats/log-times.ts'
import { lineSplitter, type TextLine } from '../formats/text-lines.ts'

/** A log file. Each call of `pieces` yields its decompressed chunks from the beginning. */
export interface LogText {
  readonly file: string
  readonly pieces: () => AsyncIterable<Uint8Array>
  /** If present, this yields the lines of one host in order, and is used instead of all lines of the file. */
  readonly lines?: () => AsyncIterable<LoggedLine[]>
}

/** A line of corosync or another program, with the changes made by copying and wrapping undone. */
export interface LoggedLine extends TextLine {
  readonly found: LogLine | undefined
  /** Lines are missing here. */
  readonly gap: boolean
  /** The line may have been truncated, for example by corosync or a pager. */
  readonly short: boolean
}

/** libqb truncates messages at 512 characters, so a line of nearly that length may be incomplete. */
const mayBeShort = 500
/** Matches the messages with which journald, rsyslog and libqb report lost lines. */
export const lost: RegExp =
  /Suppressed \d+ messages|lost \d+ messages|drop messages due to rate-limiting|\d+ messages lost/
/** Matches the omission marks written by people, by `grep -C`, and by the journal between two boots. */
const leftOut = /^\W*(?:\.{2,}|\u00e2\u0080\u00a6|-{2,}|snip\w*|cut|omitted|-- \S.* --)\W*$/i
/** The rest of a line that a mail program, or a terminal, has wrapped. */
const wrapped = /^\s*(?:Members\b|joined:|left:|failed:|\d+(?: \d+)*\s*$)/

/** Yields the lines of a log in batches. */
export async function* linesOf(text: LogText): AsyncGenerator<LoggedLine[]> {
  const { take, end } = lineSplitter()
  const clean = cleaner()
  for await (const piece of decoded(text.pieces())) yield clean(take(piece))
  yield clean(end())
  yield clean(undefined)
}

/** Normalises lines and detects gaps. One line is held back, since the next one may continue it. */
function cleaner(): (lines: readonly TextLine[] | undefined) => LoggedLine[] {
  let last: LoggedLine | undefined

  function readOn(line: TextLine): LoggedLine | undefined {
    if (line.text === '') {
      const before = last
      last = loggedLine(line, '', undefined, false)
      return before
    }
    const text = plainLine(line.text)
    const zeros = text.includes('\0')
    const found = zeros ? undefined : logLine(text)
    if (!found && last?.found && wrapped.test(text)) {
      const whole = `${last.text.trimEnd()} ${text.trim()}`
      last = { ...last, text: whole, found: logLine(whole) }
      return undefined
    }
    const before = last
    const explains = text.startsWith('--') && last?.text.startsWith('-- ') === true
    const gap = !found && (zeros || lost.test(text) || (leftOut.test(text) && !explains) || isProse(text))
    last = loggedLine(line, text, found, gap)
    return before
  }

  return lines => {
    if (lines) {
      const parts = lines.some(({ text }) => text.includes('\0')) ? lines.flatMap(aroundZeros) : lines
      return parts.map(readOn).filter(line => line !== undefined)
    }
    const rest = last ? [last] : []
    last = undefined
    return rest
  }
}

function loggedLine(line: TextLine, text: string, found: LogLine | undefined, gap: boolean): LoggedLine {
  const { number, cut, open, times = 1 } = line
  const short = cut || text.length >= mayBeShort || text.endsWith('>') || text.endsWith('\u00e2\u0080\u00a6')
  return { text, number, cut, open, times, found, gap, short }
}

/** Splits a line at NUL bytes. A crash leaves them in place of the last lines, and logging resumes in the same line. */
function aroundZeros(line: TextLine): TextLine | TextLine[] {
  const [first, last] = [line.text.indexOf('\0'), line.text.lastIndexOf('\0')]
  if (first < 0) return line
  const rest = line.text.slice(last + 1)
  if (first === last && first > 0 && timeIn(rest.slice(0, 40)) === undefined)
    return { ...line, text: line.text.replace('\0', '') }
  return [{ ...line, text: '\0', open: false }, ...(rest === '' ? [] : [{ ...line, text: rest }])]
}

/** Detects text written by a person, where log lines may be missing. The explanations of `journalctl -x` begin with dashes. */
function isProse(text: string): boolean {
  return /^(?!-- )[^\s#]/.test(text) && timeIn(text) === undefined && !/^\S+(?:\[\d+\])?: /.test(text)
}
