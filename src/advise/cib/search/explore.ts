import { type Event, faultsAt, repairsAt } from '../../../../gen/survival/faults.ts'
import { type ReactionResult, type Violation, violationsIn } from '../../../../gen/survival/properties.ts'
import { tags } from '../../../../gen/tags.ts'
import { same, setOf } from '../../../core/value.ts'
import { type Counterexample, counterexampleOf, keepShortest } from './counterexamples.ts'
import { Reactor, type Tally } from './reactor.ts'
import type { Scope } from './scope.ts'
import { type NodeSymmetry, nodeSymmetryOf } from './symmetry.ts'

/** The statistics and the limit that all searches of one check share. */
export interface Run {
  readonly tally: Tally
  /** Called before each event to test the limit. Once it returns true, it always does. */
  readonly over: () => Promise<boolean>
}

export interface Visit {
  readonly scene: ReactionResult
  readonly events: readonly Event[]
}

/** A breadth-first search of one scope, by number of faults. A repair is an event that does not count as a fault. */
export class Search {
  readonly sightings = new Map<string, Counterexample>()
  readonly start: ReactionResult
  readonly #scope: Scope
  readonly #run: Run
  readonly #reactor: Reactor
  /** The fewest faults, and then the fewest events, with which each scene was reached. */
  readonly #seen = new Map<string, readonly [number, number]>()

  constructor(scope: Scope, run: Run) {
    this.#scope = scope
    this.#run = run
    this.#reactor = new Reactor(scope.site, run.tally)
    this.start = this.#reactor.settle(scope.start)
    this.#record(violationsIn(this.start, null), [])
  }

  /** Returns the number of faults up to which the search was complete. `onVisit` receives every scene, new or not. */
  async explore(faults: number, onVisit: (visit: Visit) => void = () => {}): Promise<number> {
    if (faults === 0) return 0
    const symmetry = nodeSymmetryOf(this.#scope)
    let frontier: Visit[] = [{ scene: this.start, events: [] }]
    this.#seen.set(symmetry.key(this.start), [0, 0])
    for (let depth = 1; depth <= faults && frontier.length > 0; depth++) {
      const next: Visit[] = []
      for (const from of frontier.filter(isExpandable).sort((a, b) => a.events.length - b.events.length)) {
        const queue = this.#faults(from.scene, symmetry).map(event => ({ from, event }))
        for (let head = queue.shift(); head; head = queue.shift()) {
          if (await this.#run.over()) return depth - 1
          const visit = this.#take(head.from, head.event)
          onVisit(visit)
          if (!this.#isNew(symmetry.key(visit.scene), depth, visit.events.length) || !isExpandable(visit)) continue
          if (depth < faults) next.push(visit)
          for (const event of repairsAt(visit.scene.at, visit.scene.survey)) queue.push({ from: visit, event })
        }
      }
      frontier = next
    }
    return faults
  }

  /** The scenes after the loss of each node, as far as the limit allows. Their plans stay cached for `explore`. */
  async losses(): Promise<Map<number, ReactionResult>> {
    const { at, survey } = this.start
    const scenes = new Map<number, ReactionResult>()
    for (const event of faultsAt(at, survey, setOf(at.cib.nodes.items.keys()), setOf([]), setOf([]))) {
      if (event.kind !== 'NodeLost' || (await this.#run.over())) continue
      const { scene, violations } = this.#reactor.step(this.start, this.start, event)
      this.#record(violations, [event])
      scenes.set(event.host, scene)
    }
    return scenes
  }

  /** Replays a schedule. Returns `undefined` if one of its events is not enabled. */
  replay(events: readonly Event[]): ReactionResult | undefined {
    const hosts = setOf(this.start.at.cib.nodes.items.keys())
    let visit: Visit = { scene: this.start, events: [] }
    for (const event of events) {
      const { at, survey } = visit.scene
      const possible = [
        ...faultsAt(at, survey, hosts, this.#scope.failing, this.#scope.devices),
        ...repairsAt(at, survey),
      ]
      if (!possible.some(one => same(one, event))) return undefined
      visit = this.#take(visit, event)
    }
    return visit.scene
  }

  #faults(scene: ReactionResult, symmetry: NodeSymmetry): readonly Event[] {
    const { failing, devices, tries } = this.#scope
    const all = faultsAt(scene.at, scene.survey, symmetry.hosts(scene), failing, devices).items
    return tries === 'losses' ? all.filter(one => one.kind === 'NodeLost') : all
  }

  #take(from: Visit, event: Event): Visit {
    const { scene, violations } = this.#reactor.step(this.start, from.scene, event)
    const events = [...from.events, event]
    this.#run.tally.generated++
    this.#record(violations, events, from.scene)
    return { scene, events }
  }

  /** Records a visit. A known scene is expanded again if it is reached with as many faults but fewer events. */
  #isNew(key: string, faults: number, events: number): boolean {
    const known = this.#seen.get(key)
    if (known && (known[0] < faults || known[1] <= events)) return false
    if (!known) this.#run.tally.distinct++
    this.#seen.set(key, [faults, events])
    return true
  }

  /** `before` is the scene in which the last event occurred. */
  #record(violations: Iterable<Violation>, events: readonly Event[], before: ReactionResult = this.start): void {
    for (const one of violations) {
      const hasMovedBefore = one.kind === 'Moved' && !isPlacedAlike(one.name, before, this.start)
      keepShortest(this.sightings, {
        ...counterexampleOf(one, events, this.#scope),
        ...(hasMovedBefore && { hasMovedBefore }),
      })
    }
  }
}

function isPlacedAlike(name: string, ...scenes: readonly [ReactionResult, ReactionResult]): boolean {
  const [one, other] = scenes.map(({ survey }) => survey.services.get(name))
  return same(one?.hosts ?? null, other?.hosts ?? null) && same(one?.leaders ?? null, other?.leaders ?? null)
}

/** Whether to expand a scene. A cluster that waits for fencing, or that loops after a fault, needs an operator. */
function isExpandable({ scene: { finish }, events }: Visit): boolean {
  return finish.kind === tags.BecomesQuiescent || (finish.kind === 'Loops' && events.length === 0)
}
