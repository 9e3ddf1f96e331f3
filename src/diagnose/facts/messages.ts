import { logLine } from '../../formats/corosync-log.ts'
import { messageOf } from '../../formats/corosync-messages.ts'
import { logTime } from '../../formats/log-times.ts'
import { isDaemonLine, programLine } from '../../formats/program-line.ts'
import type { LoggedLine } from '../lines.ts'
import { complaint, factIn } from './match.ts'

const mostPieces = 12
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

  function end(): void {
    const [first] = held
    if (!first) return
    const pieces = held.map(one => one.text)
    const width = first.text.length
    const isCut =
      held.length > 1 && width > column.most && width === broken.length && !broken.endsWith(first.text.slice(-4))
    if (held.length > 1) broken = first.text
    const [text, used] = isCut ? uncut(pieces, width) : held.length > 1 ? joined(pieces) : [first.text, 1]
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
function joined(pieces: readonly string[]): [text: string, used: number] {
  const [first = '', ...rest] = pieces
  let [text, used] = [first.trimEnd(), 1]
  for (const piece of rest) {
    const glue = glueOf(text, pieces[used - 1] ?? '', piece)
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
