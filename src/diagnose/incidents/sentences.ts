import { listed } from '../../report/check-text.ts'
import { describe } from '../facts/describe.ts'
import type { Fact } from '../facts/fact.ts'
import type { Claim } from '../state/claims.ts'
import type { Period } from '../state/periods.ts'
import type { Search } from '../state/state.ts'

/** A fact that a search may not have found. A claim cites those that were found, and needs at least one. */
type Found = Fact | undefined

export function claim(text: string, ...from: readonly Found[]): Claim {
  return { text, from: from.filter(one => one !== undefined) }
}

/** Builds a claim that describes and cites each fact in its template. If a value is missing, the claim is not supported. */
export function say(parts: TemplateStringsArray, ...values: readonly (Found | string)[]): Claim {
  if (values.includes(undefined)) return claim('')
  const text = String.raw({ raw: parts }, ...values.map(one => (typeof one === 'object' ? describe(one) : one)))
  return claim(parts.at(-1)?.endsWith('.') ? capitalised(text) : text, ...values.filter(one => typeof one === 'object'))
}

/** Asks for something that the logs do not show. */
export function open(text: string, ...from: readonly Found[]): Claim {
  return { ...claim(text, ...from), open: true }
}

/** Marks a cause as only possible. */
export function guessed(cause: Claim): Claim {
  return { ...cause, isGuess: true }
}

/** Marks a quotation as the essence of its incident, which a summary repeats. */
export function essential(quotation: Claim): Claim {
  return { ...quotation, quotation: quotation.text }
}

/** Holds only while the period has no end. */
export function lasting(period: Period, text: string, from: Fact = period.main): Claim {
  return { text, from: [from], lasting: period }
}

/** Says that the logs lack the event that would end a period. */
export function unended(period: Period, awaited: string, from: Fact = period.last): Claim {
  return { ...lasting(period, `No recognised line shows ${awaited}.`, from), open: true }
}

/** Holds only if the search finds nothing. */
export function unless(without: Search, text: string, ...from: readonly Found[]): Claim {
  return { ...claim(text, ...from), without }
}

/** Turns a clause into a sentence. */
export function sentence(clause: Claim): Claim {
  return { ...clause, text: `${capitalised(clause.text)}.` }
}

/** Only known first words are capitalised, so that names keep their case. */
function capitalised(text: string): string {
  const common = /^(?:the|this|an?(?! is | was | on )|no|(?:un)?fencing|ticket|on|its|link|ring|nodes?(?= \d))(?= )/
  return text.replace(common, word => word.charAt(0).toUpperCase() + word.slice(1))
}

/** Returns the time of day of a line after a preposition, or nothing if the line has no time. */
export function timed(preposition: string, fact: Pick<Fact, 'told'> | undefined): string {
  const [clock] = /\d\d:\d\d:\d\d/.exec(fact?.told.time ?? '') ?? []
  return clock ? ` ${preposition} ${clock}` : ''
}

/** Shortens a timestamp by its fraction and time zone. The rest is enough to find the line. */
export function clockOf(time = ''): string {
  return time.replace(/^(\d{4}-\d\d-\d\d)T/, '$1 ').replace(/(\d\d:\d\d:\d\d)[.,\d]*(?:Z|[+-]\d\d:?\d\d)?$/, '$1')
}

/** Returns the words that begin the answer to whether an incident is over. Later events may be missing from the logs. */
export function overSince(end: Fact, onset: Fact): string {
  if (end.program === 'status') return 'Yes, if the status is newer than the logs:'
  const isSameDay = new Date(end.at).getUTCDate() === new Date(onset.at).getUTCDate()
  return end.told.time ? `Yes,${isSameDay ? timed('as of', end) : ` as of ${clockOf(end.told.time)}`}:` : 'Yes:'
}

/** Quotes the first message, the first that is known as a fault, and the last two, each once. */
export function quoting(lead: string, facts: readonly Fact[], messageOf = (fact: Fact) => fact.reason): Claim {
  const distinct = new Map(facts.map(one => [normalised(messageOf(one) ?? ''), one]))
  const all = [...distinct].filter(([text]) => text.length > 2)
  const known = all.findIndex(([, fact]) => isKnownFault(fact))
  const some = all.filter((_, i) => i === 0 || i === known || i >= all.length - 2)
  const quoted = new Set(some.map(([message]) => `"${withoutRepetitions(message)}"`))
  return claim(`${lead} ${[...quoted].join(', then ')}.`, ...some.map(([, fact]) => fact))
}

/** Removes what differs between the copies of a message: the agent's own prefix, and a full stop. */
function normalised(message: string): string {
  return message.replace(/^\w{3} +\d+ [\d:]{8} ERROR: |\.$/g, '')
}

/** An agent passes on the output of a program that has tried several times as one message. */
function withoutRepetitions(message: string): string {
  return message.replace(/(?<!\S)(\S.{19,199}?)(?: \1)+(?!\S)/g, '$1')
}

/** Whether the tables of meanings have the message of a fact as a fault. */
export function isKnownFault({ explanation }: Fact): boolean {
  return explanation?.severity === 'fault'
}

/** Lists the distinct values that facts have for a detail. */
export function namesIn(facts: readonly Fact[], detail: 'resource' | 'to', most?: number): string {
  return listed([...new Set(facts.map(one => one[detail] ?? ''))], most)
}
