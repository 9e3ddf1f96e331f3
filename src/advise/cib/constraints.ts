import type { ColocationConstraint, Order } from '../../../gen/policy/cib.ts'
import { promoted } from '../../../gen/policy/state.ts'
import type { Survey } from '../../../gen/survival/survey.ts'
import { isPromotable, isTrue } from './configured.ts'
import { type CibFinding, finding, some } from './finding.ts'
import { isBan, isMandatory, type Subject } from './subject.ts'
import type { Witnesses } from './witnesses.ts'

/**
 * Finds colocations and orderings that probably do not do what was intended.
 * `survey` describes the cluster before any fault, in which the roles of the `guessed` primitives are assumed.
 */
export function* constraintFindings(
  subject: Subject,
  witnesses: Witnesses,
  survey: Survey,
  guessed: readonly string[],
): Generator<readonly CibFinding[]> {
  const mandatory = subject.colocations.filter(one => isMandatory(one) && new Set(subject.ends(one)).size === 2)
  const pairs = new Set(mandatory.map(one => subject.ends(one).join()))
  const unordered: ColocationConstraint[] = []
  yield mandatory.flatMap(one => colocatedGroupMember(one, subject))
  yield subject.colocations.flatMap(one => groupAntiColocation(one, subject))
  for (const one of mandatory) {
    const [primary, dependent] = subject.ends(one)
    const waiting = (later: string, earlier: string, task: 'start' | 'stop'): string =>
      witnesses.waiting([later, task], [earlier, task])
    if (confinesClone(one, subject)) {
      yield witnesses.hostsOf(dependent).size === 1 ? [confinedClone(one, subject)] : []
    } else if (!isAddress(dependent, subject) && waiting(dependent, primary, 'start') === 'none') {
      const back = waiting(primary, dependent, 'start')
      const stops = [waiting(primary, dependent, 'stop'), waiting(dependent, primary, 'stop')]
      if ([back, ...stops].every(each => each === 'none')) unordered.push(one)
      yield back !== 'none' && !pairs.has([dependent, primary].join()) ? [reversedColocation(one, subject)] : []
    }
    yield orderedOnStart(one, subject, witnesses)
  }
  yield withoutOrder(unordered, subject)
  const guessedTops = new Set(guessed.map(name => subject.top(name)))
  for (const order of subject.orders) yield withoutColocation(order, subject, witnesses, survey, guessedTops)
}

/** Whether a resource consists only of IP addresses, which are often colocated with a service regardless of start order. */
function isAddress(id: string, subject: Subject): boolean {
  const { members = [], element } = subject.resources.get(id) ?? {}
  return members.length > 0
    ? members.every(one => isAddress(one.id, subject))
    : /IPaddr|IPv6addr/.test(element?.attributes.type ?? '')
}

function colocatedGroupMember(one: ColocationConstraint, subject: Subject): CibFinding[] {
  const member = subject.resources.get(subject.name(one.dependent.resource))
  const group = member?.parent
  if (group?.element.name !== 'group' || group.members[0] === member) return []
  const meaning = `${one.name} names ${member?.id}, a member of ${group.id}. With Pacemaker 2.1.5 the members before it may start on another node, and it then stays stopped.`
  return [
    finding(
      'warning',
      'grouped',
      subject.lines(one.name),
      meaning,
      `colocate ${group.id} with ${subject.top(one.primary.resource)}`,
    ),
  ]
}

function groupAntiColocation(one: ColocationConstraint, subject: Subject): CibFinding[] {
  const [primary, dependent] = subject.ends(one)
  if (one.score >= 0 || isBan(one) || subject.resources.get(dependent)?.element.name !== 'group') return []
  const meaning = `${one.name} (${one.score}) makes the node of ${primary} negative for ${dependent}. Pacemaker 2.1.5 then leaves a failed member stopped rather than move the group there, however small the score.`
  return [finding('note', 'grouped', subject.lines(one.name), meaning, 'clean up after each failure')]
}

function confinesClone(one: ColocationConstraint, subject: Subject): boolean {
  const [primary, dependent] = subject.ends(one)
  const clone = subject.resources.get(dependent)
  if (!clone || !subject.isCloned(dependent) || subject.isCloned(primary)) return false
  const meant = clone.meta.get('clone-max')?.value === '1' || isTrue(clone, 'globally-unique')
  return !meant && one.dependent.role !== promoted && one.attribute === '#uname' && subject.input.nodes.length > 1
}

function confinedClone(one: ColocationConstraint, subject: Subject): CibFinding {
  const [primary, dependent] = subject.ends(one)
  const clone = subject.resources.get(dependent)
  const meaning = `${one.name} may be reversed: it confines the clone ${dependent} to one node, that of ${primary}, and stops it on all others.`
  const partner =
    clone && clone.element.name !== 'bundle' && isPromotable(clone) ? `the promoted ${dependent}` : dependent
  return finding('warning', 'directed', subject.lines(one.name), meaning, `colocate ${primary} with ${partner} instead`)
}

function reversedColocation(one: ColocationConstraint, subject: Subject): CibFinding {
  const [primary, dependent] = subject.ends(one)
  const meaning = `${one.name} may be reversed: ${dependent} starts before ${primary}, yet is placed relative to it, and stops when ${primary} cannot run.`
  const isSerious = subject.isCloned(dependent) && !subject.isCloned(primary)
  return finding(
    isSerious ? 'warning' : 'note',
    'directed',
    subject.lines(one.name),
    meaning,
    `colocate ${primary} with ${dependent} instead`,
  )
}

/** A resource that runs with the promoted instance, and waits only for its start, may start before the promotion. */
function orderedOnStart(one: ColocationConstraint, subject: Subject, witnesses: Witnesses): CibFinding[] {
  const [primary, dependent] = subject.ends(one)
  if (one.primary.role !== promoted || one.dependent.role === promoted) return []
  const order = subject.orders.find(
    it =>
      it.firstTask === 'start' && it.nextTask === 'start' && subject.ends(it).join() === [primary, dependent].join(),
  )
  if (!order || witnesses.waiting([dependent, 'start'], [primary, 'promote']) !== 'none') return []
  const meaning = `${order.name} waits only for the start of ${primary}, so ${dependent} may start before the promotion.`
  return [
    finding(
      'warning',
      'ordered',
      subject.lines(order.name),
      meaning,
      `order promote ${primary} then start ${dependent}`,
    ),
  ]
}

function withoutOrder(mandatory: readonly ColocationConstraint[], subject: Subject): CibFinding[] {
  if (mandatory.length === 0) return []
  const pairs = mandatory.map(one => subject.ends(one))
  const meaning = `Colocated, but started and stopped in any order: ${some(pairs.map(([a, b]) => `${b} with ${a}`))}.`
  return [
    finding(
      'note',
      'ordered',
      subject.lines(...mandatory.map(one => one.name)),
      meaning,
      `if one needs the other, add an ordering constraint: ${pairs[0]?.join(' then ')}`,
    ),
  ]
}

/** Finds an ordering without a colocation. A resource that waits for a promotion almost always belongs on the promoted node. */
function withoutColocation(
  order: Order,
  subject: Subject,
  witnesses: Witnesses,
  { services }: Survey,
  guessed: ReadonlySet<string>,
): CibFinding[] {
  const where = (top: string) =>
    some(
      services.values.flatMap(one =>
        one.top === top ? (one.cloned ? one.leaders : one.hosts).items.map(h => subject.node(h)) : [],
      ),
    )
  const [first, next] = subject.ends(order)
  const promotes = order.firstTask === 'promote'
  if (order.strength !== 'Mandatory' || order.nextTask !== 'start' || subject.isCloned(next)) return []
  if (subject.isCloned(first) !== promotes || subject.boundTo(first).has(next)) return []
  if (subject.colocations.some(one => subject.ends(one).every(top => top === first || top === next))) return []
  if (!witnesses.canRunApart(next, first, promotes)) return []
  const [primary, here, there] = [promotes ? `the promoted ${first}` : first, where(next), where(first)]
  const apart =
    here && there && here !== there && !guessed.has(first)
      ? `it runs on ${here}, and ${primary} on ${there}`
      : `it may run on a different node than ${primary}`
  const meaning = `${order.name} orders the start of ${next}, but does not colocate it: ${apart}.`
  const remedy = `if they belong together, colocate ${next} with ${primary}, score INFINITY`
  return [finding(promotes ? 'warning' : 'note', 'together', subject.lines(order.name), meaning, remedy)]
}
