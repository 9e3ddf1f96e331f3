import { plural } from '../../core/lists.ts'
import { listed } from '../../report/check-text.ts'
import { plain } from '../../report/escape.ts'
import { commonFolder } from '../../report/lanes.ts'
import type { Diagnosis } from '../diagnosis.ts'
import { describe } from '../facts/describe.ts'
import type { Fact } from '../facts/fact.ts'
import { isOfCluster } from '../facts/match.ts'
import { groupedBy } from '../grouped.ts'
import { textOf } from '../incidents/answer.ts'
import { timeOfLink } from '../incidents/chain.ts'
import { clockOf } from '../incidents/sentences.ts'
import type { ReplayedAnswer } from '../replay/replay.ts'
import { replayText } from '../replay/text.ts'
import { troubleLines } from '../status/status.ts'
import { isOfTrace, type Statement, type Told } from '../told.ts'

/** How many further answers, explained answers and events are printed, by default and with `--verbose`. */
const brief = { named: 5, explained: 1, events: 0 }
const verbose = { named: 50, explained: 10, events: 200 }
const mostPlaces = 3
const mostNext = 2
const addLogs = 'If something did go wrong, add the logs of the other nodes and of the cluster manager for that time.'
const addToStatus =
  "A status shows only the present. If something did go wrong, read the service's own log, and add the cluster's logs of that time."

type Cite = (told: readonly Told[]) => string
/** An answer with the fact that it is about. */
type Shown = ReplayedAnswer & { readonly fact: Fact | undefined }
const isReported = ({ fact }: Shown): boolean => fact?.kind === 'reported'
const isFault = ({ severity }: ReplayedAnswer): boolean => severity === 'fault'

/** What is known of the input apart from its diagnosis. */
export interface Context {
  /** Lines to print at the end. */
  readonly more?: readonly string[]
  /** What is special about the traces. It follows the first five lines. */
  readonly warnings?: readonly string[] | undefined
  /** The files that were read, which may have no line that is cited. */
  readonly files?: readonly string[]
  /** A file was not read, so the report does not call the cluster well. */
  readonly isPartial?: boolean
}

/** Formats a diagnosis. The first five lines answer the operator's questions, and are not wrapped, so that they stay five. */
export function reportDiagnosis(diagnosis: Diagnosis, isVerbose: boolean, context: Context = {}): string {
  const { timeline, notes, dropped } = diagnosis
  const { more = [], files = [], isPartial = false } = context
  if (timeline.length === 0) return ''
  const facts = new Map(timeline.map(one => [one.told, one]))
  const answers = diagnosis.answers.map((one): Shown => ({ ...one, fact: facts.get(one.what[0]?.told[0] as Told) }))
  const most = isVerbose ? verbose : brief
  const cited = [...timeline.map(({ told }) => told), ...answers.flatMap(({ why }) => why.flatMap(({ told }) => told))]
  const cite = citer([...files, ...cited.map(({ file }) => file)])
  const first = answers[0] && { ...answers[0], over: [...answers[0].over, ...diagnosis.outages] }
  const isHealthy = !first || first.severity === 'note'
  const rest = answers.slice(isHealthy ? 0 : 1)
  const next = isHealthy ? [] : nextGravest(answers)
  // The problems of a status have a section of their own.
  const reports = rest.filter(isReported).flatMap(one => one.fact ?? [])
  const others = rest.filter(one => (isVerbose || (one.severity !== 'note' && !next.includes(one))) && !isReported(one))
  const explained = others.slice(0, most.explained - 1).filter(({ severity }) => severity !== 'note')
  const named = others.slice(explained.length, most.named)
  const unnamed = rest.filter(one => !next.includes(one) && (one.severity !== 'note' || others.includes(one)))
  const opening = openingOf(answers)
  // Without a fault, the state of the cluster says more than the other events.
  const state = opening.startsWith('No ') && first?.severity === 'possible' ? diagnosis.state : []
  const also = [...next.map(one => summaryOf(one, cite)), ...state.map(({ text, told }) => `${text} ${cite(told)}`)]
  const fifth = labelled('Also', [...also, countsOf(unnamed, next.length > 0, isVerbose)].join(' ').trim())
  const warnings = (context.warnings ?? []).map(one => labelled('Note', one))
  const omitted = `${dropped} of the oldest events were not explained: give a shorter span of the logs for those.`
  return paragraphs([
    [
      ...(isHealthy ? healthLines(diagnosis, answers, isPartial, cite) : answerLines(first, cite, opening)),
      fifth,
      ...warnings,
    ],
    isHealthy || isReported(first) ? [] : detailLines(first, cite),
    ...explained.map(one => [...answerLines(one, cite), ...detailLines(one, cite)]),
    named.map((one, i) => `${i === 0 ? 'Further events:\n' : ''}  ${summaryOf(one, cite)}`),
    statusLines(reports, cite),
    eventLines(diagnosis, isHealthy ? Math.max(most.events, 10) : most.events),
    [...more, ...notes, ...(dropped > 0 ? [omitted] : [])],
  ])
}

function paragraphs(all: readonly (readonly string[])[]): string {
  return all.map(lines => (lines.length > 0 ? `${plain(lines.join('\n'))}\n\n` : '')).join('')
}

/** Chooses the answers that the fifth line names: the latest fault, what is wrong or unmanaged now, and then the next gravest. */
function nextGravest(answers: readonly Shown[]): Shown[] {
  const logged = answers.filter(one => !isReported(one))
  const notable = answers.slice(1).filter(one => {
    const { kind, resource, topic, explanation } = one.fact ?? {}
    const isKnown =
      /^(?:failure-on-record|node-shutdown|quorum-gained)$/.test(kind ?? '') ||
      (explanation && kind !== 'agent-warning')
    if (kind !== 'reported') return isFault(one) || (one.severity !== 'note' && (one.kind === 'move' || isKnown))
    if (resource && logged.some(({ fact }) => fact?.resource === resource)) return false
    return isFault(one) || (one.severity === 'possible' ? !/message|threshold/.test(topic ?? '') : topic === 'inactive')
  })
  const mayBeAsked = (one: Shown) =>
    isFault(one) ? !one.ended || /^(?:fencing|reset|resource)$/.test(one.kind) : one.fact?.kind === 'restarted'
  const [latest] = logged.filter(mayBeAsked).sort((a, b) => (b.fact?.order ?? 0) - (a.fact?.order ?? 0))
  const unmanaged = logged.find(
    ({ ended, fact }) => !ended && fact?.kind === 'attribute' && fact.name?.startsWith('maintenance'),
  )
  const wanted = new Set([latest, notable.filter(isReported).find(isFault), unmanaged, ...notable])
  const chosen = [...wanted].filter(one => one && one !== answers[0]).slice(0, mostNext)
  return answers.filter(one => chosen.includes(one))
}

/** An event such as an agent's error says nothing without its message, so that is quoted. */
function summaryOf(answer: Shown, cite: Cite): string {
  const { what, why, ended, fact } = answer
  const reason = answer.kind === 'move' && fact?.why && `The reason: ${fact.why}.`
  // The decision to stop an instance is carried out when the others have taken over its role.
  const hasEnded = ended && !(fact?.action === 'Stop' && fact.instance)
  const end = hasEnded ? 'That ended.' : (fact?.outdated ?? fact?.mayBeOver) && 'That may be over.'
  return (
    dated(answer) + [what[0]?.text, why[0]?.quotation, reason, end, cite(what[0]?.told ?? [])].filter(Boolean).join(' ')
  )
}

/** Formats the answer to logs in which the cluster's daemons have only lines that state no fact. */
export function reportRoutine(): string {
  const what =
    "No incident was recognised: no line of the cluster's daemons in these logs is marked as an error, or states an event that Muster knows."
  return `${labelled('What', what)}\n${labelled('Do', addLogs)}\n`
}

/** Formats the first answers alone. */
export function reportAnswers(answers: readonly ReplayedAnswer[]): string {
  const cite = citer(answers.flatMap(({ chain }) => chain.flatMap(({ told }) => told.map(({ file }) => file))))
  const shown = answers.filter(({ severity }) => severity !== 'note').slice(0, verbose.explained)
  return paragraphs(shown.map(one => [...answerLines(one, cite), ...detailLines(one, cite)]))
}

/** An error of a daemon needs no opening, since it may well be a fault. */
function openingOf(answers: readonly Shown[]): string {
  const { fact } = answers[0] ?? {}
  if (answers.some(isFault) || (fact?.kind === 'error' && (fact.explanation?.general ?? !fact.explanation))) return ''
  if (fact?.kind === 'reported' && fact.value === 'note') return 'A past failure: '
  if (/^(?:reported|error|agent-error|failure-on-record)$/.test(fact?.kind ?? '')) return 'Possibly wrong: '
  return answers.some(({ severity }) => severity === 'possible') ? 'No definite fault. ' : 'No fault was recognised. '
}

/** Lists what the statuses and configurations show. */
function statusLines(reports: readonly Fact[], cite: Cite): string[] {
  const problem = ({ value, reason, outdated }: Fact) =>
    outdated && value !== 'note'
      ? `open: ${reason} The logs have later changes, so this may be over.`
      : `${value}: ${reason}`
  const lines = troubleLines(reports.map(one => [`${problem(one)} ${cite([one.told])}`, one.why]))
  return lines.length > 0 ? ['Shown by the status or configuration:', ...lines] : []
}

function labelled(label: string, text: string): string {
  return `${`${label}:`.padEnd(7)}${text}`
}

function dated({ time }: ReplayedAnswer): string {
  return time === undefined ? '' : `${clockOf(time)}  `
}

function answerLines(answer: ReplayedAnswer, cite: Cite, opening = ''): string[] {
  const { what, why, over, todo, severity, replay, ended } = answer
  const placesOf = (all: readonly Statement[]) => all.flatMap(({ told }) => told.slice(0, all[1] ? 1 : mostPlaces))
  const cited = (all: readonly Statement[]) => all[0] && `${textOf(all)} ${cite(placesOf(all))}`
  const [cause] = answer.kind === 'move' ? (replay?.causes ?? []) : []
  const read = ended ? 'For more on its cause, read' : 'Add'
  const usual =
    severity === 'change' ? 'Nothing, if that was intended.' : `${read} the logs of all nodes for that time.`
  return [
    labelled('What', `${opening}${dated(answer)}${cited(what) ?? ''}`),
    labelled('Why', cause ? `The replay of ${replay?.input} shows why: ${cause.text}.` : (cited(why) ?? '')),
    labelled('Over', cited(over) ?? 'No recognised line tells.'),
    labelled('Do', cause?.change ? `To avoid it, ${cause.change.text}.` : textOf(todo) || usual),
  ]
}

/** Without a line about the state of a cluster, nothing shows that it was well. */
function healthLines(
  { state, outages, timeline, missingTraces }: Diagnosis,
  answers: Shown[],
  isPartial: boolean,
  cite: Cite,
): string[] {
  const error = timeline.findLast(({ kind }) => kind === 'error')
  const isOff = (one: Shown) => Number(one.fact?.topic === 'inactive')
  const shown = answers
    .filter(isReported)
    .sort((a, b) => isOff(b) - isOff(a))
    .slice(0, mostNext + 1)
  // A status does not show whether a node or resource was switched off on purpose.
  const isDoubtful = error || isPartial || missingTraces || outages.length > 0 || shown.some(isOff)
  const isWell = !isDoubtful && (state.length > 0 || answers.some(isReported))
  const isLogged = timeline.some(({ program }) => !/^(?:status|configuration)$/.test(program))
  const sources = timeline.some(isOfTrace) ? 'these records' : 'these logs'
  const where = isPartial ? 'the files that were read' : isLogged ? sources : 'this output'
  const verdict = `${isWell ? 'Muster recognises nothing wrong with the cluster' : 'No incident of the cluster was recognised'} in ${where}${missingTraces ? `, but ${missingTraces}` : ''}.`
  const stops = answers.filter(({ fact }) => /shutdown|^stopped|^node-lost/.test(fact?.kind ?? ''))
  const harmless = [...[...stops, ...answers.filter(one => !isReported(one))].slice(0, 1), ...shown]
  const note: Statement[] = harmless.flatMap(({ what, why }) => [...what, ...why.filter(({ open }) => !open)])
  if (error)
    note.push({ text: `${isOfCluster(error.program) ? '' : 'Besides, '}${describe(error)}.`, told: [error.told] })
  const [advice] = harmless.flatMap(({ todo, ended }) => todo.filter(({ open }) => !open && !ended))
  const todo = `${advice?.text.replace(/\.?$/, '. ') ?? ''}${isLogged ? addLogs : addToStatus}`
  const cited = (label: string, all: readonly Statement[]) =>
    all.length > 0 ? [labelled(label, `${textOf(all)} ${cite(all.flatMap(({ told }) => told))}`)] : []
  return [
    labelled('What', verdict),
    ...cited('State', [...state, ...outages]),
    ...cited('Note', note),
    labelled('Do', todo),
  ]
}

/** Counts the answers that the first five lines do not name. */
function countsOf(answers: readonly ReplayedAnswer[], isFurther: boolean, isVerbose: boolean): string {
  const faults = answers.filter(isFault).length
  const counted = (count: number, noun: string) => (count > 0 ? [`${count} ${plural(count, noun)}`] : [])
  const found = [...counted(faults, 'more incident'), ...counted(answers.length - faults, 'lesser event')]
  const text = found.length > 0 ? `See ${listed(found)} below.` : isFurther ? '' : 'No other incident was recognised.'
  return isVerbose ? text : `${text} \`muster explain --verbose\` shows all.`.trim()
}

function detailLines({ chain, replay, unknown }: ReplayedAnswer, cite: Cite): string[] {
  const steps = chain.map(link => {
    const places = cite(link.told).replace('(', link.inferred ? '(inferred; ' : '(')
    return `  ${link.role.padEnd(8)}  ${timeOfLink(link).padEnd(8)}  ${link.text} ${places}`
  })
  if (replay?.result === 'missing') return [...steps, ...unknown.slice(-1).map(one => `  ${one}`)]
  const { heading, rows = [] } = (replay && replayText(replay)) ?? {}
  return heading ? [...steps, `  ${heading}`, ...rows.map(([label, text]) => `    ${label.padEnd(9)} ${text}`)] : steps
}

function eventLines({ tellers, events }: Diagnosis, most: number): string[] {
  const omitted = Math.max(0, events.length - most)
  const shown = events.slice(omitted)
  if (shown.length === 0) return []
  const named = [...groupedBy(tellers, ({ host }) => host).values()].flatMap(same => (same.length === 1 ? same : []))
  const names = named.flatMap(({ known, host, node }) => (known && host ? `${host} is node ${node}` : []))
  const width = Math.max(...shown.map(({ time }) => clockOf(time).length))
  return [
    `Timeline${names.length > 0 ? ` (${listed(names, 8)})` : ''}:`,
    ...(omitted > 0 ? [`  ${omitted} earlier events are omitted; --json has them.`] : []),
    ...shown.map(({ time, text }) => `  ${clockOf(time).padEnd(width)}  ${text}`),
  ]
}

/** Returns a function that cites a few lines. It omits the folder that all files share, and the name of an only file. */
function citer(all: readonly string[]): Cite {
  const files = [...new Set(all)]
  const folder = commonFolder(files)
  const placeOf = ({ file, line }: Told) => (files.length > 1 ? `${file.slice(folder.length)}:${line}` : `${line}`)
  return told => {
    const places = [...new Set(told.map(placeOf))]
    const noun = files.length > 1 ? '' : places.length > 1 ? 'lines ' : 'line '
    return `(${noun}${places.slice(0, mostPlaces).join(', ')}${places.length > mostPlaces ? ', …' : ''})`
  }
}
