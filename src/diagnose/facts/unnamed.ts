import { logTime } from '../../formats/log-times.ts'
import { historyLine } from '../../formats/muster-outputs.ts'
import type { ProgramLine } from '../../formats/program-line.ts'
import { unnamedProgram } from './fact.ts'
import { factIn } from './match.ts'

// Lines that have a time but no program: those of a service's own log, and those whose prefix a poster has shortened.

/** A time that is followed by a year and no message is instead the end of a wrapped line. */
const timed = new RegExp(
  String.raw`^[>\s]{0,12}\[?(?:${logTime}|\d\d:\d\d:\d\dZ?)\]?(?! (?:19|20)\d\d\b)\s+(?=.{0,400}?\S \S)`,
)
/** Services write the severity in capitals, behind at most a few fields such as the time zone and a process id. */
const severity =
  /^(?:\S{1,40} +){0,4}?\[?(?:(ERROR|FATAL|PANIC|CRIT(?:ICAL)?)|WARN(?:ING)?|Warning(?=\])|Note(?=\])|NOTICE|INFO|LOG|DEBUG)\b[\]:]{0,2}\s*/
/** The wordings of these programs and kinds are too specific to be those of a service. */
const programs = ['pacemaker', 'watchdog-mux', 'dlm_controld']
const specific = /^(?:operation-|planned|fence|no-device|banned|watchdog-|lock)/

/** Reads a line that `programLine` does not. Returns `undefined` if it does not begin with a time. */
export function unnamedLine(text: string): ProgramLine | undefined {
  const [time] = timed.exec(text) ?? []
  if (time === undefined || historyLine.test(text)) return undefined
  const rest = text.slice(time.length, time.length + 1_000).trim()
  const program = programs.find(one => specific.test(factIn({ program: one, said: rest })?.kind ?? ''))
  if (program) return { program, said: rest }
  const [stated, error] = severity.exec(rest) ?? []
  const [host] = /^\d+(?:\.\d+){3}(?= )/.exec(rest) ?? []
  if (!stated) return { program: unnamedProgram, ...(host && { host }), said: rest.slice(host?.length).trim() }
  return { program: unnamedProgram, said: rest.slice(stated.length), level: error ? 'error' : 'warning' }
}

/** Whether such a line of a text states a fact. */
export function hasUnnamedFact(text: string): boolean {
  return text.split('\n', 10_000).some(one => {
    const line = unnamedLine(one)
    return line !== undefined && factIn(line) !== undefined
  })
}
