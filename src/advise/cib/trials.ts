import { optionsOf } from '../../../gen/policy/unpack/options.ts'
import { isRepair } from '../../../gen/survival/faults.ts'
import { isMet } from '../../../gen/survival/properties.ts'
import type { Change } from './changes.ts'
import type { SearchResults } from './search/cluster-search.ts'
import { type Counterexample, faultsIn } from './search/counterexamples.ts'
import { type Run, Search, type Visit } from './search/explore.ts'
import { newTally } from './search/reactor.ts'
import type { Scope } from './search/scope.ts'
import type { Subject } from './subject.ts'
import { unmetColocations } from './unmet-colocations.ts'

/** `checked`: a search of the changed CIB no longer found the violation, and found no other outcome worse. */
export interface Remedy {
  readonly change: Change
  readonly checked: boolean
}

/** The total effort allowed for all trials: a few seconds. */
const maxEffort = 300_000
const maxCandidates = 6

interface Tried extends Pick<Search, 'sightings' | 'start'> {
  /** The colocations that were not honoured, keyed by their id and the kinds of the preceding events. */
  readonly unmet: ReadonlyMap<string, { readonly id: string; readonly duringFault: boolean }>
}

const unchanged: Change = { text: '', ids: [], apply: scope => scope }

/** Follow-up searches, which check remedies on changed CIBs and confirm a part's counterexample on the whole cluster. */
export class Trials {
  readonly #results: SearchResults
  readonly #subject: Subject
  readonly #run: Run
  readonly #known: ReadonlySet<string>
  readonly #tried = new Map<Scope, Map<string, Tried>>()
  #whole: Search | undefined

  constructor(results: SearchResults, subject: Subject, over: Run['over']) {
    this.#subject = subject
    this.#results = results
    this.#known = new Set(results.sightings.map(one => one.key))
    const tally = newTally()
    this.#run = { tally, over: async () => tally.effort > maxEffort || over() }
  }

  /** The first change that helps, or the first unchecked one once the budget is spent. Returns `undefined` if none helps. */
  async remedy(counterexample: Counterexample, changes: readonly Change[]): Promise<Remedy | undefined> {
    for (const change of [...new Map(changes.map(one => [one.text, one])).values()].slice(0, maxCandidates)) {
      const tried = await this.#search(counterexample, change)
      if (!tried) return { change, checked: false }
      if (!this.#helps(counterexample, tried)) continue
      const defeats = await this.#defeatsColocation(counterexample, change, tried)
      if (!defeats) return { change, checked: defeats === false }
    }
    return undefined
  }

  /** Whether the schedule also causes the violation in the whole cluster. Returns `undefined` if the budget is spent. */
  async confirms({ scope, events, key }: Counterexample): Promise<boolean | undefined> {
    if (scope.root === this.#results.whole.root) return true
    if (await this.#run.over()) return undefined
    this.#whole ??= new Search(this.#results.whole, this.#run)
    this.#whole.sightings.clear()
    this.#whole.replay(events)
    return this.#whole.sightings.has(key)
  }

  async #search({ scope, events }: Counterexample, change: Change): Promise<Tried | undefined> {
    // A change that fixes the initial placement may still break a failover, so try at least one fault.
    const least = scope === this.#results.whole ? Math.min(1, this.#results.searched) : 0
    const faults = Math.max(least, faultsIn(events))
    const tried = this.#tried.get(scope) ?? new Map<string, Tried>()
    this.#tried.set(scope, tried)
    const key = `${faults} ${change.text}`
    if (!tried.has(key) && !(await this.#run.over())) {
      const search = new Search(change.apply(scope), this.#run)
      const unmet = new Map<string, { id: string; duringFault: boolean }>()
      const onVisit = ({ scene, events: path }: Visit) => {
        const duringFault = path.slice(-1).some(one => !isRepair(one))
        for (const id of unmetColocations(scene.survey, this.#subject))
          unmet.set(`${id} ${path.map(one => one.kind)}`, { id, duringFault })
      }
      onVisit({ scene: search.start, events: [] })
      if ((await search.explore(faults, onVisit)) === faults)
        tried.set(key, { sightings: search.sightings, start: search.start, unmet })
    }
    return tried.get(key)
  }

  #helps({ key, violation, faults }: Counterexample, { sightings, start }: Tried): boolean {
    const goal = violation.kind === 'Stranded' ? violation.lack.goal : undefined
    const all = [...sightings.values()]
    const stays = ({ key: other, violation: one }: Counterexample) =>
      other === key ||
      (one.kind === 'Stranded' &&
        one.lack.cause.kind !== 'Blocked' &&
        one.lack.followers.items.some(each => each.canonical === goal?.canonical))
    if (all.some(one => one.faults <= faults && stays(one)) || (goal && !isMet(start.survey, goal))) return false
    return !all.some(one => one.faults <= Math.max(faults, 1) && this.#isWorse(one))
  }

  /** Whether a violation is a regression. Moves and restarts are not, nor is a stopped resource that did not run before. */
  #isWorse({ key, violation }: Counterexample): boolean {
    if (this.#known.has(key)) return false
    const { survey } = this.#results.start
    switch (violation.kind) {
      case 'Stranded':
        return violation.lack.cause.kind !== 'Blocked' && isMet(survey, violation.lack.goal)
      case 'Doubled':
      case 'Restless':
      case 'Unfenceable':
        return true
      case 'SplitBrain':
      case 'Overlaps':
        // Without fencing, whatever can fail over can also run twice; that has its own finding.
        return (
          !this.#results.sightings.some(one => /^(?:SplitBrain|Overlaps)$/.test(one.violation.kind)) &&
          optionsOf(this.#subject.input.cib).fencing &&
          (survey.services.get(violation.name)?.hosts.size ?? 0) > 0
        )
      default:
        return false
    }
  }

  /** Whether the change breaks a colocation that held before. Returns `undefined` if the budget is spent. */
  async #defeatsColocation(
    counterexample: Counterexample,
    change: Change,
    { unmet }: Tried,
  ): Promise<boolean | undefined> {
    // A colocation that the change relaxed may be broken, but only while there is no alternative.
    const suspect = [...unmet].filter(
      ([, { id, duringFault }]) => !(change.ids.includes(id) && (duringFault || counterexample.events.length === 0)),
    )
    if (suspect.length === 0) return false
    const before = await this.#search(counterexample, unchanged)
    return before && suspect.some(([key]) => !before.unmet.has(key))
  }
}
