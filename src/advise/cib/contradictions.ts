import type { ColocationConstraint, Location, Order } from '../../../gen/policy/cib.ts'
import { promoted } from '../../../gen/policy/state.ts'
import { type CibFinding, finding, some } from './finding.ts'
import { edgesOf, reachable, undirected } from './graph.ts'
import { isBan, isMandatory, type Subject } from './subject.ts'
import type { Witnesses } from './witnesses.ts'

/** Finds constraints that cannot all be satisfied. The graphs below name the suspects, and the scheduler confirms them. */
export function* contradictionFindings(subject: Subject, witnesses: Witnesses): Generator<readonly CibFinding[]> {
  yield bannedPreferences(subject)
  yield* conflictingColocations(subject, witnesses)
  yield orderingCycles(subject, witnesses)
}

function contradiction(subject: Subject, ids: readonly string[], meaning: string): CibFinding {
  return finding('warning', 'consistent', subject.lines(...ids), meaning, 'remove the unintended constraint')
}

/** A ban beats every preference, INFINITY included. */
function bannedPreferences(subject: Subject): CibFinding[] {
  const about = (one: Location) => `${one.resource} ${one.rule.canonical}`
  const bans = edgesOf(subject.locations.filter(isBan).map(one => [about(one), one] as const))
  return subject.locations.flatMap(preference => {
    const ban = bans.get(about(preference))?.find(one => one.role !== promoted || preference.role === promoted)
    if (!ban || preference.score <= 0) return []
    const where = subject.document.byId(preference.name)?.attributes.node ?? 'some nodes'
    return contradiction(
      subject,
      [preference.name, ban.name],
      `${preference.name} prefers ${subject.name(preference.resource)} on ${where}, and ${ban.name} bans it from there: the ban takes precedence.`,
    )
  })
}

/** Finds mandatory anti-colocations between colocated resources. Clones are skipped, as a colocation binds only one instance. */
function* conflictingColocations(subject: Subject, witnesses: Witnesses): Generator<readonly CibFinding[]> {
  const isPlain = (one: ColocationConstraint) =>
    one.attribute === '#uname' && !subject.ends(one).some(top => subject.isCloned(top))
  const plain = subject.colocations.filter(isPlain)
  const mandatory = plain.filter(isMandatory)
  const edges = undirected(mandatory.map(one => subject.ends(one)))
  for (const apart of plain.filter(isBan)) {
    const [primary, dependent] = subject.ends(apart)
    const bound = reachable(edges, primary)
    if (!bound.has(dependent)) continue
    const chain = primary === dependent ? [] : mandatory.filter(one => bound.has(subject.ends(one)[0]))
    const by = primary === dependent ? [primary] : chain.map(one => one.name)
    const pair = `${subject.name(apart.dependent.resource)} away from ${subject.name(apart.primary.resource)}`
    const meaning = `${apart.name} keeps ${pair}, but they are colocated by ${some(by)}.`
    yield witnesses.honours([apart, ...chain]) ? [] : [contradiction(subject, [apart.name, ...by], meaning)]
  }
}

/** Finds cycles among mandatory start orderings. A group's start begins before its first member's and ends after its last member's. */
function orderingCycles(subject: Subject, witnesses: Witnesses): CibFinding[] {
  const [begin, end] = [(at: number) => 2 * at, (at: number) => 2 * at + 1]
  const orders = subject.orders.filter(
    one => one.strength === 'Mandatory' && one.firstTask === 'start' && one.nextTask === 'start',
  )
  const inner = subject.input.resources.flatMap(({ entry: { members } }, at) => {
    const chain = [begin(at), ...members.items.flatMap(one => [begin(one), end(one)]), end(at)]
    return chain.slice(1).map((next, i) => [chain[i] as number, next] as const)
  })
  const edges = edgesOf([...inner, ...orders.map(one => [end(one.first), begin(one.next)] as const)])
  const cyclic = orders.filter(one => reachable(edges, begin(one.next)).has(end(one.first)))
  const isHonoured = (one: Order): boolean =>
    witnesses.waiting([subject.name(one.next), 'start'], [subject.name(one.first), 'start']) === 'all'
  if (cyclic.every(isHonoured)) return []
  const ids = cyclic.map(one => one.name)
  const names = cyclic.flatMap(one => [subject.name(one.first), subject.name(one.next)])
  return [
    {
      ...contradiction(subject, ids, `The starts of ${some(names)} form an ordering cycle through ${some(ids)}.`),
      severity: 'error',
    },
  ]
}
