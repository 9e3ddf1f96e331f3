import { unpromoted } from '../../../gen/policy/state.ts'
import type { NodeObstacle } from '../../../gen/survival/lacks.ts'
import { tags } from '../../../gen/tags.ts'
import { agentManaged } from './agent-managed.ts'
import { outermost } from './configured.ts'
import { isBan, isMandatory, type Subject } from './subject.ts'

/** Why a resource is meant to stay stopped after a fault, if the configuration shows that it is. */
export function whyStoppedByDesign(name: string, bars: readonly NodeObstacle[], subject: Subject): string | undefined {
  if (!bars.every(({ obstacle: { kind } }) => kind === 'Banned' || kind === 'Colocated' || kind === tags.NotOptedIn))
    return undefined
  const own = subject.colocations.filter(one => subject.ends(one)[1] === subject.top(name))
  const yielding = own.find(one => isBan(one) && stopsBeforePrimary(subject.ends(one), subject))
  if (yielding) return `it yields to ${subject.ends(yielding)[0]}`
  const blocking = (id: string) => bars.some(({ obstacle }) => 'constraint' in obstacle && obstacle.constraint === id)
  const reading = own.find(one => isMandatory(one) && one.primary.role === unpromoted && blocking(one.name))
  return reading && `it serves an unpromoted instance of ${subject.ends(reading)[0]}, and none is left`
}

/** Whether an ordering constraint stops the dependent resource before the primary, or its partner, starts. */
function stopsBeforePrimary([primary, dependent]: readonly [string, string], subject: Subject): boolean {
  return subject.orders.some(one => {
    const [first, next] = subject.ends(one)
    const clears = one.firstTask === 'stop' && (one.nextTask === 'start' || one.nextTask === 'promote')
    return clears && first === dependent && (next === primary || subject.boundTo(primary).has(next))
  })
}

/** Constraints that no remedy changes: those of agents, and those that keep SAP's instances apart. */
export function isEssential(id: string, subject: Subject): boolean {
  if (agentManaged(id, subject)) return true
  const antiColocations = subject.colocations.filter(one => one.name === id && one.score < 0)
  return antiColocations.some(one => subject.ends(one).some(top => sapResources(subject).has(top)))
}

/** Outermost resources whose finite scores have to outweigh stickiness when an agent asks for a move. */
export function steeredResources(subject: Subject): ReadonlySet<string> {
  const ruled = subject.locations.filter(
    one => !isBan(one) && !isMandatory(one) && agentManaged(one.name, subject)?.attribute !== undefined,
  )
  const antiColocations = subject.colocations.filter(one => one.score < 0 && isEssential(one.name, subject))
  const tops = [...ruled.map(one => subject.top(one.resource)), ...antiColocations.flatMap(one => subject.ends(one))]
  return new Set(tops.flatMap(top => [top, ...subject.boundTo(top)]))
}

function sapResources({ resources }: Subject): ReadonlySet<string> {
  const all = [...resources.values()].filter(one => /^SAP/.test(one.element.attributes.type ?? ''))
  return new Set(all.map(one => outermost(one).id))
}
