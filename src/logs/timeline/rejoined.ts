import { logTime } from '../../formats/log-times.ts'
import { isDaemonLine, programLine } from '../../formats/program-line.ts'
import type { LoggedLine } from '../lines.ts'

/** Mail programs break lines at 70 to 80 columns, and only where the next word does not fit. */
const column = { least: 66, most: 82 }
const mostPieces = 8
const quotation = /^[>\s]*/
/** Matches the start of a log line. A time followed only by a year is instead the end of a recorded failure. */
const beginsLine = new RegExp(String.raw`^(?:\S{1,200}?[:-])??${logTime}(?! \d{4}$)`)
const isNoRest = /^(?:$|[-.`~_=*]{2,}|\[\.\.\.|\[?\w+@\S+.*[#$] |\0)/

/** Joins the lines that a mail program has wrapped, and passes all lines to `hear`. `end` flushes the last one. */
export function rejoined(hear: (line: LoggedLine) => void): {
  readonly hear: (line: LoggedLine) => void
  readonly end: () => void
} {
  let held: { readonly line: LoggedLine; readonly width: number; readonly pieces: number } | undefined

  function end(): void {
    if (held) hear(held.line)
    held = undefined
  }

  function take(line: LoggedLine): void {
    const width = line.text.length
    const text = width > 2 * column.most ? '' : line.text.replace(quotation, '').trimEnd()
    if (held && !line.found && continues(held.line.text, held.width, text) && held.pieces < mostPieces) {
      held = { line: { ...held.line, text: `${held.line.text.trimEnd()} ${text}` }, width, pieces: held.pieces + 1 }
      return
    }
    end()
    // Quote markers are added after wrapping, so they do not count towards the width.
    if (!line.found && text !== '' && text.length <= column.most && beginsLine.test(text))
      held = { line, width, pieces: 1 }
    else hear(line)
  }
  return { hear: take, end }
}

function continues(before: string, width: number, text: string): boolean {
  if (isNoRest.test(text) || beginsLine.test(text)) return false
  const [word = ''] = text.split(/\s/, 1)
  return width + 1 + word.length > column.least && !(isDaemonLine(text) && programLine(before)?.said)
}
