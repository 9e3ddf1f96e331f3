import { optionsOf } from '../../../gen/policy/options.ts'
import { isRepair } from '../../../gen/survival/faults.ts'
import { isMet } from '../../../gen/survival/promises.ts'
import type { Change } from './changes.ts'
import { type Run, Search, type Visit } from './search/explore.ts'
import type { Prospect } from './search/prospect.ts'
import { newTally } from './search/reactor.ts'
import type { Scope } from './search/scope.ts'
import { faultsIn, type Sighting } from './search/sightings.ts'
import type { Subject } from './subject.ts'
import { unmetColocations } from './unmet-colocations.ts'

/** `checked`: a search of the changed CIB no longer found the violation, and found no other outcome worse. */
export interface Remedy {
  readonly change: Change
  readonly checked: boolean
}

/** The total effort allowed for all trials: a few seconds. */
const mostEffort = 300_000
const mostCandidates = 6

interface Tried extends Pick<Search, 'sightings' | 'start'> {
  /** The colocations that were not honoured, keyed by their id and the kinds of the preceding events. */
  readonly unmet: ReadonlyMap<string, { readonly id: string; readonly duringFault: boolean }>
}

const unchanged: Change = { text: '', ids: [], apply: scope => scope }

/** Follow-up searches, which check remedies on changed CIBs and confirm a part's counterexample on the whole cluster. */
export class Trials {
  readonly #prospect: Prospect
  readonly #subject: Subject
  readonly #run: Run
  readonly #known: ReadonlySet<string>
  readonly #tried = new Map<Scope, Map<string, Tried>>()
  #whole: Search | undefined

  constructor(prospect: Prospect, subject: Subject, over: Run['over']) {
    this.#subject = subject
    this.#prospect = prospect
    this.#known = new Set(prospect.sightings.map(one => one.key))
    const tally = newTally()
    this.#run = { tally, over: async () => tally.effort > mostEffort || over() }
  }

  /** The first change that helps, or the first unchecked one once the budget is spent. Returns `undefined` if none helps. */
  async remedy(sighting: Sighting, changes: readonly Change[]): Promise<Remedy | undefined> {
    for (const change of [...new Map(changes.map(one => [one.text, one])).values()].slice(0, mostCandidates)) {
      const tried = await this.#search(sighting, change)
      if (!tried) return { change, checked: false }
      if (!this.#helps(sighting, tried)) continue
      const defeats = await this.#defeatsColocation(sighting, change, tried)
      if (!defeats) return { change, checked: defeats === false }
    }
    return undefined
  }

  /** Whether the schedule also causes the violation in the whole cluster. Returns `undefined` if the budget is spent. */
  async confirms({ scope, events, key }: Sighting): Promise<boolean | undefined> {
    if (scope.root === this.#prospect.whole.root) return true
    if (await this.#run.over()) return undefined
    this.#whole ??= new Search(this.#prospect.whole, this.#run)
    this.#whole.sightings.clear()
    this.#whole.replay(events)
    return this.#whole.sightings.has(key)
  }

  async #search({ scope, events }: Sighting, change: Change): Promise<Tried | undefined> {
    // A change that fixes the initial placement may still break a failover, so try at least one fault.
    const least = scope === this.#prospect.whole ? Math.min(1, this.#prospect.searched) : 0
    const faults = Math.max(least, faultsIn(events))
    const tried = this.#tried.get(scope) ?? new Map<string, Tried>()
    this.#tried.set(scope, tried)
    const key = `${faults} ${change.text}`
    if (!tried.has(key) && !(await this.#run.over())) {
      const search = new Search(change.apply(scope), this.#run)
      const unmet = new Map<string, { id: string; duringFault: boolean }>()
      const met = ({ scene, events: path }: Visit) => {
        const duringFault = path.slice(-1).some(one => !isRepair(one))
        for (const id of unmetColocations(scene.survey, this.#subject))
          unmet.set(`${id} ${path.map(one => one.kind)}`, { id, duringFault })
      }
      met({ scene: search.start, events: [] })
      if ((await search.explore(faults, met)) === faults)
        tried.set(key, { sightings: search.sightings, start: search.start, unmet })
    }
    return tried.get(key)
  }

  #helps({ key, violation, faults }: Sighting, { sightings, start }: Tried): boolean {
    const goal = violation.kind === 'Stranded' ? violation.lack.goal : undefined
    const all = [...sightings.values()]
    const stays = ({ key: other, violation: one }: Sighting) =>
      other === key ||
      (one.kind === 'Stranded' &&
        one.lack.cause.kind !== 'Blocked' &&
        one.lack.followers.items.some(each => each.canonical === goal?.canonical))
    if (all.some(one => one.faults <= faults && stays(one)) || (goal && !isMet(start.survey, goal))) return false
    return !all.some(one => one.faults <= Math.max(faults, 1) && this.#isWorse(one))
  }

  /** Whether a violation is a regression. Moves and restarts are not, nor is a stopped resource that did not run before. */
  #isWorse({ key, violation }: Sighting): boolean {
    if (this.#known.has(key)) return false
    const { survey } = this.#prospect.start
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
          !this.#prospect.sightings.some(one => /^(?:SplitBrain|Overlaps)$/.test(one.violation.kind)) &&
          optionsOf(this.#subject.input.cib).fencing &&
          (survey.services.get(violation.name)?.hosts.size ?? 0) > 0
        )
      default:
        return false
    }
  }

  /** Whether the change breaks a colocation that held before. Returns `undefined` if the budget is spent. */
  async #defeatsColocation(sighting: Sighting, change: Change, { unmet }: Tried): Promise<boolean | undefined> {
    // A colocation that the change relaxed may be broken, but only while there is no alternative.
    const suspect = [...unmet].filter(
      ([, { id, duringFault }]) => !(change.ids.includes(id) && (duringFault || sighting.events.length === 0)),
    )
    if (suspect.length === 0) return false
    const before = await this.#search(sighting, unchanged)
    return before && suspect.some(([key]) => !before.unmet.has(key))
  }
}
