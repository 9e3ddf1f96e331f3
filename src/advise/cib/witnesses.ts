/*
 * Asks the scheduler whether two resources can run apart, and in which order it starts and stops them. No finding about placement or
 * order reads that from the constraints. A witness is a state that an operator can bring about: the resources are enabled, managed and
 * cleaned up, no node is in standby, and the operator then bans a resource, or stops and starts all of them.
 */

import type { ColocationConstraint } from '../../../gen/policy/cib.ts'
import { withoutImpediments } from '../../../gen/survival/faults.ts'
import { executePlan, maxTransitions, type Plan } from '../../../gen/survival/reaction.ts'
import type { ClusterState } from '../../../gen/survival/situation.ts'
import type { Survey } from '../../../gen/survival/survey.ts'
import { tags } from '../../../gen/tags.ts'
import { List, rec } from '../../core/value.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { withSection } from '../../policy/edits/tree.ts'
import { withPair } from '../../policy/edits/values.ts'
import { elementsAt } from '../../policy/elements.ts'
import { edgesOf, reachable } from './graph.ts'
import { divisionOf } from './search/parts.ts'
import { newTally, Reactor, type Tally } from './search/reactor.ts'
import { reconfigured, type Scope } from './search/scope.ts'
import type { Subject } from './subject.ts'
import { unmetColocations } from './unmet-colocations.ts'

/** An action of a primitive, or of every primitive in a top-level resource. */
export type ActionOf = readonly [resource: string, task: 'start' | 'promote' | 'stop']

/** How many of the later actions wait for one of the earlier ones. It is `unknown` if the scheduler did not plan both. */
export type Waiting = 'all' | 'some' | 'none' | 'unknown'

/** A part of the cluster in which everything runs that can. */
interface Stage {
  readonly scope: Scope
  readonly survey: Survey
  /** The plans that stop all resources, and those that start them again. */
  restart?: readonly Plan[]
}

const impediments = new Set(['target-role', 'is-managed', 'maintenance', 'maintenance-mode', 'stop-all-resources'])

export class Witnesses {
  readonly tally: Tally = newTally()
  readonly #subject: Subject
  readonly #whole: Scope
  readonly #division: ReturnType<typeof divisionOf>
  readonly #stages = new Map<string, Stage>()
  readonly #apart = new Map<string, boolean>()

  constructor(whole: Scope, subject: Subject) {
    this.#subject = subject
    this.#whole = whole
    this.#division = divisionOf(whole)
  }

  /** The nodes on which the resource runs while nothing is in its way. */
  hostsOf(resource: string): ReadonlySet<number> {
    return hostsIn(this.#stage(resource).survey, resource, false)
  }

  /** Whether the resources of these colocations all run, and where the colocations want them. */
  honours(colocations: readonly ColocationConstraint[]): boolean {
    const resources = colocations.flatMap(one => this.#subject.ends(one))
    const { survey } = this.#stage(...resources)
    const unmet = unmetColocations(survey, this.#subject)
    return (
      resources.every(one => servicesIn(survey, one).every(({ hosts }) => hosts.size > 0)) &&
      !colocations.some(one => unmet.includes(one.name))
    )
  }

  /** Whether `user` can run on a node without `other`, while that runs, or is promoted, on another. */
  canRunApart(user: string, other: string, isPromoted: boolean): boolean {
    const { scope, survey } = this.#stage(user, other)
    const isUserPromoted = servicesIn(survey, user).some(one => one.promotable)
    const areApart = (seen: Survey): boolean => {
      const theirs = hostsIn(seen, other, isPromoted)
      return theirs.size > 0 && [...hostsIn(seen, user, isUserPromoted)].some(host => !theirs.has(host))
    }
    const [host] = hostsIn(survey, user, isUserPromoted)
    if (host === undefined || areApart(survey)) return host !== undefined
    const tops = [this.#subject.top(user), this.#subject.top(other)] as const
    const [own, theirs] = tops[0] === tops[1] ? [user, other] : tops
    const key = `${own} ${theirs} ${isPromoted}`
    const banned = (stays: 'eq' | 'ne', leaves: 'eq' | 'ne'): Survey => {
      const node = this.#subject.node(host)
      const bans = [
        ban(scope.root, own, isUserPromoted, stays, node),
        ban(scope.root, theirs, isPromoted, leaves, node),
      ]
      const root = withSection(scope.root, 'constraints', all => [...all, ...bans])
      return this.#reactor(scope).settle(reconfigured(scope, root).start).survey
    }
    // Either of the two may be the one that can leave their node.
    if (!this.#apart.has(key)) this.#apart.set(key, areApart(banned('ne', 'eq')) || areApart(banned('eq', 'ne')))
    return this.#apart.get(key) === true
  }

  waiting(later: ActionOf, earlier: ActionOf): Waiting {
    const stage = this.#stage(later[0], earlier[0])
    stage.restart ??= this.#restart(stage.scope)
    const stepsIn = ({ steps }: Plan, [resource, task]: ActionOf): number[] =>
      [...steps].flatMap(([id, { deed }]) =>
        deed.kind === tags.RunOperation &&
        deed.job.task === task &&
        (deed.job.name === resource || stage.survey.services.get(deed.job.name)?.top === resource)
          ? id
          : [],
      )
    const first = stage.restart.findIndex(plan => stepsIn(plan, earlier).length > 0)
    const waits = stage.restart.flatMap((plan, round) => {
      const awaited = stepsIn(plan, earlier)
      return stepsIn(plan, later).map(id => round > first || awaited.some(one => precedingIn(plan, id).has(one)))
    })
    if (first < 0 || waits.length === 0) return 'unknown'
    return waits.every(Boolean) ? 'all' : waits.some(Boolean) ? 'some' : 'none'
  }

  #reactor({ site }: Scope): Reactor {
    return new Reactor(site, this.tally)
  }

  #stage(...resources: readonly string[]): Stage {
    const members = this.#division?.connectedTo(resources.map(one => this.#subject.place(one)))
    const key = members ? [...members].sort().join() : ''
    const known = this.#stages.get(key)
    if (known) return known
    const part = (members && this.#division?.part(members)) || this.#whole
    // A missing fence device has its own finding, and would keep everything stopped.
    const freed = reconfigured(part, withOption(unimpeded(part.root), 'stonith-enabled', 'false'))
    const { at, survey } = this.#reactor(freed).settle(withoutImpediments(freed.start))
    const stage = { scope: { ...freed, start: at }, survey }
    this.#stages.set(key, stage)
    return stage
  }

  #restart(scope: Scope): readonly Plan[] {
    const plans: Plan[] = []
    const settled = (from: ClusterState): ClusterState => {
      // A reactor caches the plans of one configuration.
      const reactor = this.#reactor(scope)
      let at = from
      for (let round = 0; round < maxTransitions(at.cib) && reactor.plan(at.cib).steps.size > 0; round++) {
        plans.push(reactor.plan(at.cib))
        at = executePlan(at, reactor.plan(at.cib), scope.site.fencer).at
      }
      return at
    }
    const stopped = settled(reconfigured(scope, withOption(scope.root, 'stop-all-resources', 'true')).start)
    // With their promotion scores, the instances start and are promoted in one plan, which then shows what waits for what.
    const nodes = stopped.cib.nodes.items.map((node, host) =>
      rec({ ...node, promotions: scope.start.cib.nodes.at(host)?.promotions ?? node.promotions }),
    )
    settled(rec({ ...stopped, cib: rec({ ...scope.start.cib, nodes: new List(nodes) }) }))
    return plans
  }
}

function servicesIn({ services }: Survey, resource: string): Survey['services']['values'] {
  const own = services.get(resource)
  return own ? [own] : services.values.filter(one => one.top === resource)
}

function hostsIn(survey: Survey, resource: string, isPromoted: boolean): ReadonlySet<number> {
  return new Set(servicesIn(survey, resource).flatMap(one => (isPromoted ? one.leaders : one.hosts).items))
}

const predecessors = new WeakMap<Plan, ReadonlyMap<number, readonly number[]>>()

function precedingIn(plan: Plan, id: number): ReadonlySet<number> {
  const edges =
    predecessors.get(plan) ??
    edgesOf([...plan.steps].flatMap(([step, { after }]) => after.items.map(one => [step, one] as const)))
  predecessors.set(plan, edges)
  return reachable(edges, id)
}

function unimpeded(element: Element): Element {
  const kept = element.children.filter(one => one.name !== 'nvpair' || !impediments.has(one.attributes.name ?? ''))
  return { ...element, children: kept.map(unimpeded) }
}

function withOption(root: Element, name: string, value: string): Element {
  return withPair(root, { section: 'crm_config', name, value })
}

/** Bans a resource from the node (`eq`), or from all others (`ne`). */
function ban(root: Element, rsc: string, isPromoted: boolean, operation: 'eq' | 'ne', node: string): Element {
  const { element } = elementsAt(root)
  const id = `witness ${rsc}`
  return element('rsc_location', { id, rsc }, [
    element('rule', { id: `${id} rule`, score: '-INFINITY', ...(isPromoted && { role: 'Promoted' }) }, [
      element('expression', { id: `${id} test`, attribute: '#uname', operation, value: node }),
    ]),
  ])
}
