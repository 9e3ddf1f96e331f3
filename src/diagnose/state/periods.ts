import { type Fact, type FactKind, lastTime, minute, skew } from '../facts/fact.ts'
import { groupedBy } from '../grouped.ts'
import { type Aspect, aspects, ranking } from './aspects.ts'

/** A time during which one aspect of a node, a resource or a ticket was in a bad state. */
export interface Period {
  readonly aspect: Aspect
  /** The node whose state it is. For a view, such as the membership, that is the host that holds the view. */
  readonly node: string
  /** The facts that show the bad state, in order. `main` is the first of the most informative kind. */
  readonly facts: Fact[]
  readonly first: Fact
  last: Fact
  main: Fact
  /** The fact that shows the good state again. */
  end?: Fact | undefined
  /** The restart of the host or its daemon, after which its view no longer held. */
  restart?: Fact
  /** The first sign of a repair after its last relapse. */
  repair?: Fact | undefined
  /** How often the state was good in between. */
  relapses: number
}

const aspectsByKind = groupedBy(
  ranking.flatMap(aspect => {
    const { bad, good, repair } = aspects[aspect]
    return [...new Set([bad, good, repair].flat())].map(kind => ({ aspect, kind }))
  }),
  ({ kind }) => kind,
)

/** Folds the facts of a timeline into the periods of each aspect, in the order of their beginning. */
export function periodsIn(facts: readonly Fact[]): Period[] {
  const all: Period[] = []
  /** The periods of each subject since it was last in a good state, or else its last period. */
  const latest = new Map<string, Period[]>()
  /** The periods of each host's views since its last restart. */
  const views = new Map<string, Period[]>()

  function worsen(aspect: Aspect, subject: string, fact: Fact): void {
    const { bad, of = [], pause = 10 * minute, relapses, echoes } = aspects[aspect]
    const known = latest.get(subject) ?? []
    const last = known.at(-1)
    const longest = typeof pause === 'number' ? pause : pause(fact, last?.facts ?? [])
    const isNear = last && !last.restart && fact.at - lastTime(last.last) <= longest
    const isEcho = last?.end && echoes?.(fact, last.end, last.facts)
    if (last && fact.at <= closedAt(last) && (isEcho || (isNear && (!last.end || relapses)))) {
      last.facts.push(fact)
      last.last = fact
      if (bad.indexOf(fact.kind) < bad.indexOf(last.main.kind)) last.main = fact
      if (!isEcho) last.repair = undefined
      if (last.end && !isEcho) Object.assign(last, { end: undefined, relapses: last.relapses + 1 })
      return
    }
    const node = of.includes('host') ? fact.host : fact.node
    const period = { aspect, node, facts: [fact], first: fact, last: fact, main: fact, relapses: 0 }
    all.push(period)
    if (last && !last.end) known.push(period)
    else latest.set(subject, [period])
    if (of.includes('host') && !views.get(fact.host)?.push(period)) views.set(fact.host, [period])
  }

  /** Lets a fact begin, prolong, end or repair the periods of its subject. */
  function apply(aspect: Aspect, fact: Fact): void {
    const { bad, good = [], of = ['node'], when, cures, repair } = aspects[aspect]
    const subject = `${aspect} ${of.map(detail => fact[detail]).join(' ')}`
    const isBad = bad.includes(fact.kind) && (when?.(fact) ?? true)
    if (isBad) worsen(aspect, subject, fact)
    const isGood = good.includes(fact.kind) && !(isBad && when)
    for (const period of isGood || fact.kind === repair ? (latest.get(subject) ?? []) : []) {
      if (isGood && !period.end && (cures?.(fact, period.facts) ?? true)) period.end = fact
      if (fact.kind === repair && (period.end || repair !== 'node-joined')) period.repair ??= fact
    }
  }

  for (const fact of facts) {
    if (fact.kind === 'boot' || fact.kind === 'zeros' || fact.kind === 'started')
      for (const period of views.get(fact.host)?.splice(0) ?? []) if (!period.end) period.restart = fact
    for (const { aspect } of aspectsByKind.get(fact.kind) ?? []) apply(aspect, fact)
  }
  return all
}

/** Returns the time after which a period was repaired by every clock. */
export function closedAt({ repair }: Period): number {
  return (repair?.at ?? Infinity) + skew
}

/** Returns the first fact of the earliest of these kinds that the period has. */
export function factOf({ facts }: Period, ...kinds: readonly FactKind[]): Fact | undefined {
  return kinds.map(kind => facts.find(one => one.kind === kind)).find(one => one !== undefined)
}

/** Returns the fact with the longest span among those of the most informative kind. */
export function longest({ main, facts }: Period): Fact {
  const spanOf = ({ span = '' }: Fact) => Number.parseFloat(span)
  return facts.reduce((a, b) => (b.kind === main.kind && spanOf(b) > spanOf(a) ? b : a), main)
}
