import type { ColocationConstraint } from '../../../gen/policy/cib.ts'
import { promoted } from '../../../gen/policy/state.ts'
import type { Survey } from '../../../gen/survival/survey.ts'
import { isPromotable, isTrue } from './configured.ts'
import { type CibFinding, finding, some } from './finding.ts'
import { edgesOf, reachable } from './graph.ts'
import { isBan, isMandatory, type Subject } from './subject.ts'

/**
 * Finds colocations and orderings that probably do not do what was intended.
 * `survey` describes the cluster before any fault, in which the roles of the `guessed` primitives are assumed.
 */
export function constraintFindings(
  subject: Subject,
  survey: Survey,
  guessed: readonly string[],
): readonly CibFinding[] {
  const mandatory = subject.colocations.filter(one => isMandatory(one) && new Set(subject.ends(one)).size === 2)
  const later = edgesOf(
    subject.orders.map(one => {
      const [first, next] = subject.ends(one)
      return one.firstTask === 'stop' && one.nextTask === 'stop' ? ([next, first] as const) : ([first, next] as const)
    }),
  )
  const precedes = (first: string, next: string) => reachable(later, first).has(next)
  const confining = mandatory.filter(one => confinesClone(one, subject))
  const others = mandatory.filter(one => !confining.includes(one))
  const unordered = others.filter(one => {
    const [primary, dependent] = subject.ends(one)
    return !precedes(primary, dependent) && !precedes(dependent, primary)
  })
  const reversed = others.filter(one => {
    const [primary, dependent] = subject.ends(one)
    const mutual = () => mandatory.some(other => subject.ends(other).join() === [dependent, primary].join())
    return precedes(dependent, primary) && !precedes(primary, dependent) && !isAddress(dependent, subject) && !mutual()
  })
  return [
    ...mandatory.flatMap(one => colocatedGroupMember(one, subject)),
    ...subject.colocations.flatMap(one => groupAntiColocation(one, subject)),
    ...confining.map(one => confinedClone(one, subject)),
    ...reversed.map(one => reversedColocation(one, subject)),
    ...withoutOrder(
      unordered.filter(one => !isAddress(subject.ends(one)[1], subject)),
      subject,
    ),
    ...withoutColocation(subject, survey, new Set(guessed.map(name => subject.top(name)))),
    ...mandatory.flatMap(one => orderedOnStart(one, subject)),
  ]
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
function orderedOnStart(one: ColocationConstraint, subject: Subject): CibFinding[] {
  const [primary, dependent] = subject.ends(one)
  if (one.primary.role !== promoted || one.dependent.role === promoted) return []
  const bound = subject.boundTo(dependent)
  if (
    subject.orders.some(
      order => order.firstTask === 'promote' && subject.ends(order)[0] === primary && bound.has(subject.ends(order)[1]),
    )
  )
    return []
  const order = subject.orders.find(
    it =>
      it.firstTask === 'start' && it.nextTask === 'start' && subject.ends(it).join() === [primary, dependent].join(),
  )
  if (!order) return []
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

/** Finds orderings without a colocation. A resource that waits for a promotion almost always belongs on the promoted node. */
function withoutColocation(subject: Subject, { services }: Survey, guessed: ReadonlySet<string>): CibFinding[] {
  const where = (top: string) =>
    some(
      services.values.flatMap(one =>
        one.top === top ? (one.cloned ? one.leaders : one.hosts).items.map(h => subject.node(h)) : [],
      ),
    )
  return subject.orders.flatMap(order => {
    const [first, next] = subject.ends(order)
    const promotes = order.firstTask === 'promote'
    if (order.strength !== 'Mandatory' || order.nextTask !== 'start' || subject.isCloned(next)) return []
    if (subject.isCloned(first) !== promotes || subject.boundTo(first).has(next)) return []
    if (subject.colocations.some(one => subject.ends(one).every(top => top === first || top === next))) return []
    const [primary, here, there] = [promotes ? `the promoted ${first}` : first, where(next), where(first)]
    const apart =
      here && there && here !== there && !guessed.has(first)
        ? `it runs on ${here}, and ${primary} on ${there}`
        : `it may run on a different node than ${primary}`
    const meaning = `${order.name} orders the start of ${next}, but does not colocate it: ${apart}.`
    const remedy = `if they belong together, colocate ${next} with ${primary}, score INFINITY`
    return finding(promotes ? 'warning' : 'note', 'together', subject.lines(order.name), meaning, remedy)
  })
}
