import { logLine } from '../../formats/corosync-log.ts'
import { messageOf } from '../../formats/corosync-messages.ts'
import { logTime } from '../../formats/log-times.ts'
import { isDaemonLine, programLine } from '../../formats/program-line.ts'
import type { LoggedLine } from '../lines.ts'
import { complaint, factIn } from './match.ts'

const mostPieces = 12
const mostRecent = 16
/** Mail programs break lines at 70 to 80 columns, and only where the next word does not fit. */
const column = { least: 66, most: 82 }
const quotation = /^[>\s]*/
/** Matches the start of a log line. A time followed only by a year is instead the end of a recorded failure. */
const beginsLine = new RegExp(
  String.raw`^(?:\S{1,200}?(?:[:-]|>: )|\d{1,7} +)??${logTime}(?! \d{4}$)|^(?:\S+ )?\S+\[\d+\]: .|^(?:\S+ )?kernel: .|^\[(?:\w{3} ${logTime} \d{4}| *\d+\.\d{6})\][ []`,
)
/** Matches empty lines, rules, omission marks, shell prompts, and lines that were cut off within their timestamp. */
const isNoRest = /^(?:$|[-.`~_=*]{2,}|\[\.\.\.|\[?\w+@\S+.*[#$](?: |$)|\0|\d{4}-[\d:T.-]*$|[A-Z][a-z]{2} [ \d:]*$)/
/** Matches the blank before a further log line in the same line, as in a post whose line breaks were lost. */
const flowed = / (?=[A-Z][a-z]{2} +\d+ [\d:]{8} (?:\[\d+\] )?[\w.-]+ +[\w-]+(?:\[\d+\])?: )(?<=\S.{30} )/

/** Joins the pieces of wrapped and multi-line messages, and passes each whole message to `hear`. `end` flushes the last one. */
export function wholeMessages(hear: (line: LoggedLine) => void): {
  readonly hear: (line: LoggedLine) => void
  readonly end: () => void
} {
  let held: LoggedLine[] = []
  /** The last line that was continued. A terminal breaks different lines at one width, also within words. */
  let broken = ''
  /** The latest messages, which may have a name whole that a line break has cut. */
  const recent: string[] = []

  function end(): void {
    const [first] = held
    if (!first) return
    // Markdown ends each line with two blanks.
    const pieces = held.map(({ text }) => (text.endsWith('  ') ? text.slice(0, -2) : text))
    const [head = ''] = pieces
    const width = head.length
    const isCut = held.length > 1 && width > column.most && width === broken.length && !broken.endsWith(head.slice(-4))
    if (held.length > 1) broken = head
    const [text, used] = isCut ? uncut(pieces, width) : held.length > 1 ? joined(pieces, recent) : [first.text, 1]
    if (recent.push(text) > mostRecent) recent.shift()
    const parts = text.length > 120 ? text.split(flowed) : [text]
    for (const part of parts) hear(part === first.text ? first : { ...first, text: part, found: logLine(part) })
    held = held.slice(used)
    end()
  }

  function take(line: LoggedLine): void {
    if (held.length >= mostPieces || !mayContinue(held.at(-1), line)) end()
    held.push(line)
  }
  return { hear: take, end }
}

function mayContinue(before: LoggedLine | undefined, line: LoggedLine): boolean {
  const text = unquoted(line.text)
  if (!before?.text || isNoRest.test(text) || beginsLine.test(text)) return false
  // A line that was cut off after its first characters begins like the one before.
  if (unquoted(before.text).startsWith(text)) return false
  // A line may be broken directly after its prefix.
  return !(line.found || isDaemonLine(text)) || !(before.found ?? programLine(before.text))?.said
}

/** Returns the message that begins with the first piece, and the number of pieces that belong to it. */
function joined(pieces: readonly string[], recent: readonly string[]): [text: string, used: number] {
  const [first = '', ...rest] = pieces
  let [text, used] = [first.trimEnd(), 1]
  for (const piece of rest) {
    const glue = cutsWord(text, unquoted(piece), recent) ? '' : glueOf(text, pieces[used - 1] ?? '', piece)
    if (glue === undefined) break
    text += glue + unquoted(piece)
    used++
  }
  if (isKnown(text)) return [text, used]
  // Lines that were broken at another width, or within a word, are recognised by their wording alone.
  for (let count = 1; count <= pieces.length; count++)
    for (const glue of [' ', '']) {
      const whole = [first.trimEnd(), ...rest.slice(0, count - 1).map(unquoted)].join(glue)
      if (isKnown(whole)) return [whole, count]
    }
  return [text, used]
}

/** Whether a break lies within a word: its parts form one that occurs nearby, or only they complete the wording of the message. */
function cutsWord(message: string, next: string, recent: readonly string[]): boolean {
  const [start, rest] = [/[\w.-]+$/.exec(message.slice(-80))?.[0], /^[\w.-]*\w/.exec(next.slice(0, 80))?.[0]]
  if (!start || !rest || message.length < column.least) return false
  const word = start + rest
  if ([message, next, ...recent].some(one => one.includes(word) && one.split(/[^\w.-]+/).includes(word))) return true
  const details = detailsIn(message + next)
  return details > 0 && details > Math.max(detailsIn(message), detailsIn(`${message} ${next}`))
}

/** Counts the details that a wording finds in a line. */
function detailsIn(text: string): number {
  const line = programLine(text)
  const { kind = 'error', tail, explanation, ...details } = (line && factIn(line)) ?? {}
  return /^(?:error|warning|remark)$/.test(kind) ? 0 : Object.keys(details).length
}

function uncut(pieces: readonly string[], width: number): [text: string, used: number] {
  const used = pieces.findIndex(({ length }) => length !== width) + 1 || pieces.length
  // A post may have indented or quoted all lines alike.
  const [first = '', ...rest] = pieces.slice(0, used)
  const margin = quotation.exec(first)?.[0] ?? ''
  return [first + rest.map(one => (one.startsWith(margin) ? one.slice(margin.length) : one)).join(''), used]
}

/** Returns the text between a message and the next line, or `undefined` if that line is not its rest. */
function glueOf(message: string, lastPiece: string, next: string): string | undefined {
  const [word = ''] = unquoted(next).split(/\s/, 1)
  const isMailed = unquoted(lastPiece).length <= column.most && lastPiece.length + 1 + word.length > column.least
  if (isMailed && unquoted(next).length <= column.most && beginsLine.test(unquoted(message))) return ' '
  const said = programLine(message)?.said
  if (!said) return undefined
  const count = (pattern: RegExp) => said.match(pattern)?.length ?? 0
  if (count(/"/g) % 2 === 1) return said.endsWith('"') ? '' : ' '
  if (count(/[[{(]/g) > count(/[\]})]/g)) return ' '
  const isIndented = /^\s/.test(next.replace(/^>+ ?/, '')) && !/^\s/.test(message)
  const isUnfinished = /[,:\\]$/.test(said) || isIndented || (lastPiece.length >= 79 && /^[a-z]/.test(word))
  return isUnfinished && complaint.test(message) ? ' ' : undefined
}

function isKnown(text: string): boolean {
  const found = logLine(text)
  if (found) return messageOf(found)?.values !== undefined
  const line = programLine(text)
  return !/^(?:error|warning|remark)$/.test((line && factIn(line))?.kind ?? 'error')
}

function unquoted(text: string): string {
  return text.replace(quotation, '').trimEnd()
}
