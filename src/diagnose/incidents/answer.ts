import type { Moment } from '../../history/moments.ts'
import { type Fact, followsForCertain, isOfFenceDevice, skew } from '../facts/fact.ts'
import { type Checked, type Claim, check, supported } from '../state/claims.ts'
import type { State } from '../state/state.ts'
import type { Account, Severity } from './account.ts'
import { type AnswerKind, kindOf } from './catalogue.ts'
import { chainOf, type Link } from './chain.ts'
import type { Incident } from './incidents.ts'
import { messageAfter, messagesBefore, possibleCause } from './messages.ts'
import { claim, guessed, isKnownFault, open, sentence } from './sentences.ts'

/** The explanation of one incident. */
export interface Answer {
  readonly kind: AnswerKind
  readonly severity: Severity
  readonly time?: string | undefined
  /** Whether the logs show its end. */
  readonly ended: boolean
  readonly what: readonly Checked[]
  readonly why: readonly Checked[]
  readonly over: readonly Checked[]
  readonly todo: readonly Checked[]
  /** `what`, `why` and `over` in one text. */
  readonly text: string
  readonly chain: readonly Link[]
  /** The statements about what the input leaves open. */
  readonly unknown: readonly string[]
  /** Only an answer from traces has these. Times are milliseconds since 1970. */
  readonly moments?: readonly (Moment & { readonly text: string })[]
  readonly outages?: readonly TracedOutage[]
}

export interface TracedOutage {
  readonly resource: string
  readonly left: string
  readonly reached: string | null
  readonly began: Moment
  readonly ended: Moment | null
  /** The bounds on its length in milliseconds. `most` is `null` if the traces give none. */
  readonly least: number
  readonly most: number | null
  /** The upper bound if the resource had failed unnoticed since its last check. */
  readonly mostIfUnnoticed: number | null
}

const mostAdvice = 2
export const noCause = 'Muster recognises no cause for it.'

/** Checks the claims of an incident against the state, and composes the answer from those that hold. */
export function answerOf(incident: Incident, state: State): Answer {
  const { path, severity } = incident
  const [head] = path
  const { aspect } = head.period
  const root = path.at(-1) ?? head
  const effect = effectOf(incident, state)
  const suspect = severity === 'fault' || /^(?:shutdown|token)$/.test(aspect) ? possibleCause(path, state) : undefined
  const causes = explained(
    supported(state, [...whyOf(path), suspect && guessed(suspect)]),
    aspect === 'fencing' ? effect : head.event,
  )
  // A guess gives way to what the logs have at that time.
  const errors = explained(supported(state, causes.why.length > 0 ? [] : messagesBefore(head, state)))
  const isExplained = severity === 'note' || causes.advice || root.reasons.length > 0
  const hasErrors = suspect?.from.length || errors.why[0]?.from.some(({ kind }) => kind !== 'warning')
  const guess = !isExplained && !hasErrors && root.usually && claim(root.usually, ...root.event.from)
  const what = check(state, [sentence(head.event), ...head.meaning, effect])
  const why = check(state, causes.why.length > 0 ? [...causes.why, guess] : [missingCause(head), guess, ...errors.why])
  const over = check(state, [...head.outcome, messageAfter(head, state)])
  const todo = check(state, adviceOf(incident, causes.advice ?? (hasErrors ? errors.advice : undefined)))
  return {
    kind: aspect === 'reboot' && severity === 'fault' && head.cause ? 'reset' : kindOf(aspect),
    severity,
    time: head.event.from[0]?.told.time,
    ended: head.end !== undefined,
    what,
    why,
    over,
    todo,
    text: textOf([...what, ...why, ...(head.end ? over : [])]).replace(/ Yes, as of (.*?): /, ' By $1 '),
    chain: chainOf(incident, suspect?.from ?? []),
    unknown: [...what, ...why, ...over, ...todo].flatMap(({ open, text }) => (open ? text : [])),
  }
}

export function textOf(statements: readonly { readonly text: string }[]): string {
  return statements.map(({ text }) => text).join(' ')
}

/** The advice on a message comes first, and then that on the first cause, unless the incident itself is urgent. */
function adviceOf({ path, severity }: Incident, ofMessage: Claim | undefined): Claim[] {
  const { aspect, end } = path[0].period
  const advisers =
    severity !== 'fault' || path[0].hasSurvived
      ? [path[0]]
      : /^(?:fencing|overlap)$/.test(aspect) && !end
        ? path
        : path.toReversed()
  const addsToMessage = ({ period, event: { from } }: Account) =>
    from[0] !== ofMessage?.from[0] || period.aspect === 'operation' || from[0]?.explanation?.general
  const all = [ofMessage ? [ofMessage] : [], ...advisers.filter(addsToMessage).map(one => one.advice)]
  const given = all.filter(some => some.length > 0)
  // The advice on a message says already what to read.
  const leadOf = (some: readonly Claim[]) =>
    (ofMessage && aspect === 'operation' && some.find(one => !one.open)) || some.slice(0, 1)
  return given.flatMap(some => (given.length > 1 ? leadOf(some) : some)).slice(0, mostAdvice)
}

/**
 * Adds the meaning of one cited message behind the sentence that cites it, and returns its advice. The last sentence has the earliest
 * cause. The message of `event` is explained only if no sentence cites a known one.
 */
function explained(claims: readonly Claim[], event?: Claim): { why: Claim[]; advice: Claim | undefined } {
  // A message that is cited only because its host still logged is not explained.
  const isShown = ({ kind, reason = '' }: Fact, text: string) =>
    !/^(?:error|warning|remark)$/.test(kind) || text.includes(reason.slice(0, -1))
  const knownIn = ({ text, from }: Claim) => from.filter(one => one.explanation && isShown(one, text))
  const matters = (one: Fact) => one.kind !== 'peer-disconnected' || !event?.from.some(isKnownFault)
  const citing = claims.findLast(one => !one.open && knownIn(one).some(matters))
  const source = citing ?? event ?? claim('')
  const known = knownIn(source)
  const fault = known.find(isKnownFault) ?? known.find(one => !one.explanation?.general)
  // The error of a tool is the cause of the agent's message beside it.
  const general = known.findLast(one => one.explanation?.general)
  const facts = [...new Set([general, fault])].filter(one => one !== undefined)
  // Such an error, or an unknown message before it, has the specific cause, so the usual ones are left out.
  const specific = source.from.filter(({ kind, explanation }) => kind.startsWith('agent-') && !explanation)
  const isUsual = (one: Fact) => one === general || (!general && specific.every(({ order }) => order > one.order))
  const meanings = facts.map(one => {
    const { text = '' } = one.explanation ?? {}
    return claim(isUsual(one) ? text : text.replace(/ Usual(?:ly| causes) .*/, ''), one)
  })
  const { advice } = facts[0]?.explanation ?? {}
  const last = citing ?? claims.findLast(({ isGuess }) => !isGuess)
  const why = claims.toSpliced(last ? claims.indexOf(last) + 1 : 0, 0, ...meanings)
  return { why, advice: advice ? claim(advice, facts[0]) : undefined }
}

/** Some messages give their own reason, and then only an earlier cause is missing. */
function missingCause({ period, event: { from } }: Account): Claim {
  const { kind = '', reason } = from[0] ?? {}
  if (period.aspect === 'fencing' && /^(?:device-failed|no-device|fence-failed|fence-given-up)$/.test(kind))
    return open(`No recognised line shows why ${period.node} needed fencing.`, ...from)
  const reasoned = /^(?:cannot-start|replica-unusable|foreign-packets|reload-failed|client-refused|timeouts-misfit)$/
  return open(reason && reasoned.test(kind) ? 'Muster recognises no cause beyond that.' : noCause, ...from)
}

/** Names the gravest effect of an incident, unless the answer says already how the resources were recovered. */
function effectOf({ path: [{ period: own, onset, end, meaning }], parts }: Incident, state: State): Claim | undefined {
  if (own.aspect === 'overlap' || (own.aspect === 'operation' && own.end) || (own.aspect === 'membership' && end))
    return undefined
  const isFencing = own.aspect === 'fencing'
  const notable = isFencing
    ? ['blocked', 'dlm']
    : [own.aspect !== 'quorum' && 'quorum', onset.action !== 'stop' && 'plan', 'blocked']
  // What a fenced node had planned came to nothing, and the account of a failure tells of its recovery.
  const isNew = ({ at, host, action, resource }: Fact) =>
    at >= onset.at && (isFencing ? host !== own.node : action !== 'Recover' || resource !== onset.resource)
  const told = new Set(meaning.flatMap(({ from }) => from))
  const effects = parts.filter(
    ({ period, event }) =>
      isNew(period.first) &&
      !period.facts.some(one => told.has(one)) &&
      !event.from.some(one => isOfFenceDevice(one) || isRedirected(one, state)),
  )
  // One instance of a clone matters less to clients.
  const weight = ({ event }: Account) => Number(!event.from[0]?.instance)
  const [effect] = notable.flatMap(one =>
    effects.filter(({ period }) => period.aspect === one).sort((a, b) => weight(b) - weight(a)),
  )
  const isLast = effect && [...told].every(one => !followsForCertain(one, effect.event.from[0] ?? effect.period.first))
  return effect && { ...effect.event, text: `${isLast ? 'Then' : 'Meanwhile'} ${effect.event.text}.` }
}

/** Whether a move was replaced at once by a start on another node, as after a second failure. */
function isRedirected({ to, resource, instance, at, order }: Fact, state: State): boolean {
  const starts = to && !instance ? state.all('operation-begun', { resource }, at, at + skew) : []
  const last = starts.findLast(one => one.action === 'start' && one.order > order)
  return last !== undefined && last.node !== to
}

/** Gives the reasons of each step of a path, and then its cause. Only the first cause is called one; earlier events just precede it. */
function whyOf(path: readonly Account[]): Claim[] {
  return path.flatMap(({ reasons, stated, period }, i) => {
    const cause = path[i + 1]
    if (!cause) return reasons
    const leads = stated ? ['Because', 'That was because'] : ['Most likely because', 'Before that,']
    const text = `${leads[i === 0 && reasons.length === 0 ? 0 : 1]} ${cause.event.text}.`
    // A pause or a crash is logged only when it has ended, and a wrong key only after a while.
    return [
      ...reasons,
      {
        ...cause.event,
        text,
        ...(!/^(?:stall|foreign|restart)$/.test(cause.period.aspect) && { before: period.last }),
      },
    ]
  })
}
