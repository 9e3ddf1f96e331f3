import type { Order } from '../../../gen/policy/cib.ts'
import { infinity } from '../../../gen/policy/scores.ts'
import type { NodeObstacle, Outage } from '../../../gen/survival/lacks.ts'
import { tags } from '../../../gen/tags.ts'
import { isManual } from '../../policy/edits/placement.ts'
import {
  addConstraint,
  amendConstraint,
  type Change,
  type CibEdit,
  cleanUp,
  removeConstraints,
  setMeta,
  setResourceDefault,
} from './changes.ts'
import { isTrue } from './configured.ts'
import { isEssential, steeredResources } from './designs.ts'
import { edgesOf, reachable } from './graph.ts'
import { clearAdvice } from './leftovers.ts'
import type { Counterexample } from './search/counterexamples.ts'
import { needsStorageOf } from './storage.ts'
import { isBan, isMandatory, type Subject } from './subject.ts'

/** Changes that might remove a violation, the least invasive first. `Trials` checks whether they do. */
export function candidatesFor(counterexample: Counterexample, subject: Subject): readonly Change[] {
  return changesFor(counterexample, subject).filter(one => !one.ids.some(id => isEssential(id, subject)))
}

function changesFor({ violation, events }: Counterexample, subject: Subject): readonly Change[] {
  switch (violation.kind) {
    case 'Stranded':
      return forLack(violation.lack, events.length === 0, subject)
    case 'Moved':
    case 'Flaps':
      return raiseStickiness(subject.top(violation.name), subject)
    case 'Restarted':
      return ordersBefore(violation.name, subject).flatMap(one => relaxOrder(one, subject))
    case 'Restless': {
      const orders = ordersBefore(violation.name, subject)
      return [...orders.map(one => colocate(subject.ends(one))), ...orders.flatMap(one => makeOptional(one, subject))]
    }
    case 'Retried':
      return [
        setResourceDefault('migration-threshold', '3'),
        setMeta(subject.top(violation.name), 'migration-threshold', '3'),
      ]
    default:
      return []
  }
}

function forLack({ goal, cause }: Outage, already: boolean, subject: Subject): readonly Change[] {
  const top = subject.top(goal.name)
  if (cause.kind === 'Unmanaged') return [setMeta(top, 'is-managed', 'true')]
  if (cause.kind !== tags.NoEligibleNode) return []
  const failures = (one: NodeObstacle) => Number(one.obstacle.kind === 'Threshold')
  return cause.bars.items
    .toSorted((a, b) => failures(b) - failures(a))
    .flatMap(({ host, obstacle }) => {
      const node = subject.node(host)
      switch (obstacle.kind) {
        case 'Threshold': {
          const recorded = subject.input.cib.nodes.at(host)?.failures.items.some(one => one.name === obstacle.name)
          return already || recorded ? cleanUp(obstacle.name) : setResourceDefault('failure-timeout', '10min')
        }
        case 'Banned':
          return liftBan(obstacle.constraint, subject)
        case 'Colocated':
          return relaxColocation(obstacle.constraint, subject)
        case tags.NotOptedIn:
          return addConstraint(`add a location constraint with score 0 for ${top} on ${node}`, 'rsc_location', {
            rsc: top,
            node,
            score: '0',
          })
        default:
          return []
      }
    })
}

function liftBan(id: string, { document, constraints }: Subject): Change | [] {
  const element = document.byId(id)
  // The scheduler generates location constraints for node health, which have no element.
  if (!element) return []
  if (!isManual(element)) return removeConstraints([id])
  const { rsc = '' } = element.attributes
  const all = constraints.filter(one => isManual(one) && one.attributes.rsc === rsc)
  return removeConstraints(
    all.map(one => one.attributes.id ?? ''),
    clearAdvice(rsc),
  )
}

/** Changes for a colocation that keeps a resource stopped. A positive one is never removed: a server could run without its disk. */
function relaxColocation(id: string, subject: Subject): readonly Change[] {
  const one = subject.colocations.find(each => each.name === id)
  if (!one) return []
  const [primary, dependent] = subject.ends(one)
  const others = subject.colocations
    .filter(each => isMandatory(one) && isMandatory(each))
    .map(each => subject.ends(each))
    .flatMap(([other, own]) => (own === dependent && other !== primary && !subject.isCloned(other) ? other : []))
  const members = primary !== subject.name(one.primary.resource) || dependent !== subject.name(one.dependent.resource)
  return [
    ...(members ? [amendConstraint(id, { rsc: dependent, 'with-rsc': primary })] : []),
    ...others.map(other => colocate([primary, other])),
    ...(isBan(one) ? [amendConstraint(id, { score: '-1000' })] : []),
    ...(one.score < 0 ? [removeConstraints([id])] : []),
  ]
}

function raiseStickiness(top: string, subject: Subject): readonly Change[] {
  const { locations, colocations } = subject
  // The search keeps agents' attributes constant, so it would not see a move that stickiness prevents.
  const steered = steeredResources(subject)
  if (steered.has(top)) return []
  const scores = [...locations, ...colocations].map(one => Math.abs(one.score)).filter(one => one < infinity / 10)
  const enough = String(10 ** String(scores.reduce((a, b) => Math.max(a, b), 10)).length)
  return [enough, 'INFINITY'].flatMap(value => [
    ...(steered.size === 0 ? [setResourceDefault('resource-stickiness', value)] : []),
    setMeta(top, 'resource-stickiness', value),
  ])
}

/** The mandatory ordering constraints that a resource depends on, directly or indirectly, the nearest first. */
function ordersBefore(name: string, subject: Subject): readonly Order[] {
  const orders = [...subject.orders, ...subject.setOrders].filter(one => one.strength === 'Mandatory')
  const earlier = edgesOf(orders.map(one => [subject.top(one.next), subject.top(one.first)] as const))
  return [...reachable(earlier, subject.top(name))].flatMap(top => orders.filter(one => subject.top(one.next) === top))
}

/** Relaxes an ordering constraint: interleaves two clones, or makes it optional. Colocated resources are assumed to need their order. */
export function relaxOrder(order: Order, subject: Subject): readonly CibEdit[] {
  const [first, next] = subject.ends(order)
  const written = subject.resources.get(next)
  if (subject.isCloned(first) && subject.isCloned(next))
    return written && !isTrue(written, 'interleave') ? [setMeta(next, 'interleave', 'true')] : []
  return subject.boundTo(first).has(next) || order.firstTask !== 'start' ? [] : makeOptional(order, subject)
}

function makeOptional(order: Order, subject: Subject): readonly CibEdit[] {
  const [first, next] = subject.ends(order)
  return needsStorageOf(next, first, subject) ? [] : [amendConstraint(order.name, { kind: 'Optional' })]
}

function colocate([first, next]: readonly [string, string]): Change {
  return addConstraint(`colocate ${next} with ${first}`, 'rsc_colocation', {
    rsc: next,
    'with-rsc': first,
    score: 'INFINITY',
  })
}
