import type { Clause } from './clause.ts'
import { clausesOf } from './clauses.ts'
import { costsOf, recoveryOf } from './costs.ts'
import type { History } from './history.ts'
import type { Account, Incident } from './incidents.ts'
import { exactly, isWide, type Moment } from './moments.ts'
import { momentText } from './words.ts'

/** An incident in words. */
export interface Summary {
  /** What failed or changed, and how the cluster reacted, in the order of time. */
  readonly events: readonly Clause[]
  /** The events that the first sentence names. */
  readonly causes: readonly Clause[]
  readonly moment: Moment
  /** A sentence each for the cause, the reaction and the cost. */
  readonly headline: string
  /** The same for a text that begins with the time of `moment`. */
  readonly undated: string
}

const most = { events: 6, causes: 2, reactions: 2 }

export function summaryOf(account: Account, incident: Incident): Summary {
  const { history } = account
  const all = clausesOf(history, incident)
  const grave = all.filter(({ entry }) => all.length <= most.events || !/^(?:stall|slow-save)$/.test(entry.kind))
  const faults = grave.filter(one => !one.isReaction)
  const rejection = faults.find(one => one.entry.kind === 'rejection')
  const earlier = faults.slice(0, rejection && faults.indexOf(rejection))
  const causes = rejection
    ? [...earlier.slice(0, most.causes - 1), rejection]
    : (faults.length > 0 ? faults : grave.slice(0, 1)).slice(0, most.causes)
  const reactions = ends(
    grave.filter(one => one.isReaction && !causes.includes(one)),
    most.reactions,
  )
  const events = grave.filter(one => causes.includes(one) || ends(grave, most.events).includes(one))
  const moment = causes[0]?.moment ?? exactly(incident.from)
  const [first = [], ...others] = [
    causes.map(one => one.text),
    // A rejected run may have done anything to its resources.
    [...reactions.map(one => one.text), ...(rejection ? [] : recoveryOf(history, incident))],
    rejection ? [] : costsOf(account, incident),
  ].filter(one => one.length > 0)
  const textOf = (date: string): string =>
    [sentenceOf(history, date, first), ...others.map(one => sentenceOf(history, '', one))].join(' ')
  const headline = textOf(`${momentText(moment)} `)
  return { events, causes, moment, headline, undated: isWide(moment) ? headline : textOf('') }
}

/** The first ones, and the last. */
function ends<T>(all: readonly T[], count: number): T[] {
  return all.length > count ? [...all.slice(0, count - 1), ...all.slice(-1)] : [...all]
}

/** The name of a machine or a resource keeps its case. */
export function sentenceOf({ machines, resources }: History, date: string, clauses: readonly string[]): string {
  const text =
    date + (clauses.length > 1 ? `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)}` : clauses.join())
  const isName =
    date === '' &&
    [...machines, ...resources].some(({ name }) => text.startsWith(`${name} `) || text.startsWith(`${name}, `))
  return `${isName ? text : text.charAt(0).toUpperCase() + text.slice(1)}.`
}
