import { isMet } from '../../../gen/survival/promises.ts'
import type { Change } from './changes.ts'
import { type Run, Search } from './search/explore.ts'
import type { Prospect } from './search/prospect.ts'
import { newTally } from './search/reactor.ts'
import type { Scope } from './search/scope.ts'
import { faultsIn, type Sighting } from './search/sightings.ts'

/** `checked`: a search of the changed CIB, with as many faults, found neither the violation nor a new one of a grave kind. */
export interface Remedy {
  readonly change: Change
  readonly checked: boolean
}

/** Trials end once they have together taken this effort: some seconds. */
const mostEffort = 300_000
const mostCandidates = 6

type Tried = Pick<Search, 'sightings' | 'start'>

/** Searches that follow the main one: of changed CIBs, and of the whole cluster for what a part has shown. */
export class Trials {
  readonly #prospect: Prospect
  readonly #run: Run
  readonly #known: ReadonlySet<string>
  readonly #tried = new Map<Scope, Map<string, Tried>>()
  #whole: Search | undefined

  constructor(prospect: Prospect, over: Run['over']) {
    this.#prospect = prospect
    this.#known = new Set(prospect.sightings.map(one => one.key))
    const tally = newTally()
    this.#run = { tally, over: async () => tally.effort > mostEffort || over() }
  }

  /** The first change that helps, or that could not be tried any more; nothing when all were tried in vain. */
  async remedy(sighting: Sighting, changes: readonly Change[]): Promise<Remedy | undefined> {
    for (const change of [...new Map(changes.map(one => [one.text, one])).values()].slice(0, mostCandidates)) {
      const tried = await this.#search(sighting, change)
      if (!tried || this.#helps(sighting, tried)) return { change, checked: tried !== undefined }
    }
    return undefined
  }

  /** Whether its schedule leads to it in the whole cluster; nothing where that could not be tried any more. */
  async confirms({ scope, events, key }: Sighting): Promise<boolean | undefined> {
    if (scope.root === this.#prospect.whole.root) return true
    if (await this.#run.over()) return undefined
    this.#whole ??= new Search(this.#prospect.whole, this.#run)
    this.#whole.sightings.clear()
    this.#whole.replay(events)
    return this.#whole.sightings.has(key)
  }

  async #search({ scope, events }: Sighting, change: Change): Promise<Tried | undefined> {
    const faults = faultsIn(events)
    const tried = this.#tried.get(scope) ?? new Map<string, Tried>()
    this.#tried.set(scope, tried)
    const key = `${faults} ${change.text}`
    if (!tried.has(key) && !(await this.#run.over())) {
      const search = new Search(change.apply(scope), this.#run)
      if ((await search.explore(faults)) === faults)
        tried.set(key, { sightings: search.sightings, start: search.start })
    }
    return tried.get(key)
  }

  #helps({ key, violation, faults }: Sighting, { sightings, start }: Tried): boolean {
    const goal = violation.kind === 'Stranded' ? violation.lack.goal : undefined
    const left = [...sightings.values()].filter(one => one.faults <= faults)
    if (left.some(one => one.key === key) || (goal && !isMet(start.survey, goal))) return false
    return left.every(({ key: other, violation: one }) => {
      if (one.kind === 'Restless') return this.#known.has(other)
      if (one.kind !== 'Stranded' || one.lack.cause.kind === 'Blocked') return true
      // What never ran before is no worse off.
      const harmless = this.#known.has(other) || !isMet(this.#prospect.start.survey, one.lack.goal)
      return harmless && !one.lack.followers.items.some(each => each.canonical === goal?.canonical)
    })
  }
}
