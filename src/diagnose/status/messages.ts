import { logLine } from '../../formats/corosync-log.ts'
import { isDaemonLine, programLine } from '../../formats/program-line.ts'
import { type Explanation, explanationOf, generalExplanationOf, reasonExplanationOf } from '../meanings/lookup.ts'
import { about, type Line, type Trouble, trouble } from './trouble.ts'

const severities = { fault: 'error', possible: 'open', note: 'note' } as const
const longestQuote = 300

/** Matches the ways in which commands, scripts and agents mark an error. */
const markedError =
  /^(?:[^\s"']{1,80} ){0,6}?\[?(?:[\w.-]{1,40}: ?)?(?:ERROR|[Ee]rror|FATAL|[Ff]atal|CRIT(?:ICAL)?)[:\]]|^(?:[\w.-]{1,40}: )?(?:[Uu]nable to|[Cc]ould not|[Cc]annot|[Ff]ailed to) \w/
const mostUnknown = 3
/** pcs prints these after the errors themselves, or about pcsd, which the cluster does not need. The last is the heading of a stream. */
const routine =
  /^Error: Errors have occurred, therefore|^Warning: Unable to read the known-hosts file: No such|^error: (?:Either configure some|NOTE: Clusters with shared)|^\S+ Unable to authenticate$|^(?:[Ss]tandard|[Ss]td) error:(?: \((?:empty|none)\))?$/

/** Whether a line of an output is a known message, or is marked as an error. */
export function isMessage(text: string): boolean {
  return markedError.test(text) || explanationOf(text) !== undefined
}

/** Explains the messages in the output of commands and tasks, each once. Log lines and exit reasons have readers of their own. */
export function messageTroubles(lines: readonly Line[]): readonly Trouble[] {
  const found = new Map<string, Trouble>()
  const unknown: Trouble[] = []
  for (const at of lines) {
    if (!isMessage(at.text) || logLine(at.text) || /it-?reason/.test(at.text) || isLogged(at.text)) continue
    if (routine.test(at.text)) continue
    const known = explanationOf(at.text) ?? generalExplanationOf(at.text)
    const what = `The output has "${at.text.slice(0, longestQuote).replace(/\.$/, '')}".`
    const data = { headline: what, ...kindOf(at.text) }
    if (!known) unknown.push({ ...trouble('open', at, `${what} Muster does not know this error.`, lookUp), ...data })
    else if (!found.has(known.text))
      found.set(known.text, {
        ...trouble(severities[known.severity], at, `${what} ${known.text}`, known.advice),
        ...data,
        explanation: known.text,
      })
  }
  return [...found.values(), ...unknown.slice(0, mostUnknown)].map(one => about('message', one))
}

/** Recognises the errors of tools that a start or stop of the cluster bears on. */
function kindOf(message: string): Pick<Trouble, 'kind'> {
  if (message.startsWith('Error: error running crm_mon')) return { kind: 'no-status' }
  return /not ready - no quorum|has no quorum/.test(message) ? { kind: 'refused-without-quorum' } : {}
}

const lookUp = 'look this message up, and add the log of that node for that time'

/** A tool prints `error: …` as a daemon does. */
function isLogged(text: string): boolean {
  const program = programLine(text)?.program
  return program !== undefined && (program !== 'pacemaker' || isDaemonLine(text))
}

/** Adds what a message means to a problem that quotes it. Its advice comes before the general one, or before `then`. */
export function withMeaning(problem: Trouble, message: string | undefined, then = problem.next): Trouble {
  const known = message === undefined ? undefined : meaningOf(message)
  if (!known) return problem
  const rest = known.advice ? then : problem.next
  const next = [known.advice, rest].filter(Boolean).join(' Then ')
  return {
    ...problem,
    ...kindOf(message ?? ''),
    explanation: known.text,
    meaning: `${problem.meaning} ${known.text}`,
    ...(next && { next }),
  }
}

export function meaningOf(reason: string): Explanation | undefined {
  return explanationOf(reason) ?? reasonExplanationOf(reason)
}
