import type { Cib } from '../../../../gen/policy/cib.ts'
import { emptyContext, merged } from '../../../../gen/policy/values.ts'
import { asRecorded, bringAllUp, withPromotionScores } from '../../../../gen/survival/faults.ts'
import { multipleActive, type ReactionResult } from '../../../../gen/survival/properties.ts'
import type { Voting } from '../../../../gen/survival/quorum.ts'
import { planOf } from '../../../../gen/survival/reaction.ts'
import { type ClusterState, members } from '../../../../gen/survival/situation.ts'
import { mapOf, rec, setOf } from '../../../core/value.ts'
import type { Document } from '../../../policy/document.ts'
import type { PolicyInput } from '../../../policy/input.ts'
import { promotionsOf } from '../../../policy/nodes.ts'
import { type Counterexample, counterexampleOf, keepShortest } from './counterexamples.ts'
import { type Run, Search, type Visit } from './explore.ts'
import { partsOf } from './parts.ts'
import { sizeOf } from './reactor.ts'
import type { Scope } from './scope.ts'
import { siteOf } from './site.ts'
import { shapeOf } from './symmetry.ts'

export interface Bounds {
  readonly faults: number
  /** Whether to use the independence and symmetry reductions. By default the size of the cluster decides. */
  readonly reduced?: boolean
}

/** What is known of a cluster beyond its CIB. */
export interface Surroundings {
  readonly voting?: Voting
  /** The promotion scores that the agents of these primitives set on each node before any fault. */
  readonly scores?: ReadonlyMap<string, ReadonlyMap<number, number>>
}

/** The combined results of all searches of a cluster. */
export interface SearchResults {
  readonly whole: Scope
  /** If the CIB has a status, the scene that follows from it without any fault. */
  readonly recorded: { readonly scope: Scope; readonly scene: ReactionResult } | undefined
  /** The idle cluster with all nodes up. */
  readonly start: ReactionResult
  /** The scene after the loss of each node. */
  readonly losses: ReadonlyMap<number, ReactionResult>
  /** A shortest counterexample for each violation. */
  readonly sightings: readonly Counterexample[]
  readonly reduced: boolean
  /** The number of faults up to which the search was complete. */
  readonly searched: number
}

/** The results that are available once the loss of each node has been tried. */
export type EarlyResults = Omit<SearchResults, 'reduced' | 'searched'>

/** The effort above which node losses are reported early: about a second. */
const earlyReportEffort = 2_000

/** The effort up to which a search runs without reductions: a few seconds. */
const maxUnreducedEffort = 50_000

/** Runs all searches of a cluster. `onPhase` receives the name of each phase, and `early` the node losses before a long search. */
export async function searchCluster(
  document: Document,
  input: PolicyInput,
  { voting, scores = new Map(), ...bounds }: Bounds & Surroundings,
  run: Run,
  onPhase: (what: string) => void,
  early?: (results: EarlyResults) => void,
): Promise<SearchResults> {
  const scored = (state: Scope['start']) =>
    [...scores].reduce((at, [name, own]) => withPromotionScores(at, name, mapOf([...own])), state)
  const plain = scopeOf(document, input, voting)
  const given = { ...plain, start: scored(plain.start) }
  const recorded = members(input.cib).size > 0 ? new Search(given, run) : undefined
  const { start } = new Search({ ...given, start: scored(bringAllUp(given.start, given.site)) }, run)
  const reduced = bounds.reduced ?? effortOf(start, bounds.faults) > maxUnreducedEffort
  const whole: Scope = { ...given, start: start.at, tries: reduced ? 'losses' : 'all' }
  const search = new Search(whole, run)
  const found = new Map(search.sightings)
  const twice = recorded
    ? multipleActive(planOf(given.start.cib).survey).items.map(one => counterexampleOf(one, [], given))
    : []
  const isLong = bounds.faults > 0 && effortOf(start, 1) > earlyReportEffort
  onPhase('the loss of each node')
  const losses = isLong ? await search.losses() : new Map<number, ReactionResult>()
  const known = { whole, start, losses, recorded: recorded && { scope: given, scene: recorded.start } }
  if (isLong) early?.({ ...known, sightings: [...search.sightings.values()] })
  const onVisit = ({ scene, events: [first, second] }: Visit) => {
    if (first?.kind === 'NodeLost' && !second) losses.set(first.host, scene)
  }
  onPhase(reduced ? 'the return of each node' : 'all faults')
  let searched = await search.explore(reduced ? Math.min(1, bounds.faults) : bounds.faults, onVisit)
  if (reduced && searched > 0) searched = await searchParts(whole, bounds.faults, found, run, onPhase)
  for (const one of [...search.sightings.values(), ...twice, ...(recorded?.sightings.values() ?? [])])
    keepShortest(found, one)
  return { ...known, reduced, searched, sightings: [...found.values()] }
}

/** The scope of the whole cluster, in the state that its CIB records. */
export function scopeOf(document: Document, input: PolicyInput, voting?: Voting): Scope {
  const devices = setOf(input.resources.flatMap(({ entry }) => (entry.class === 'stonith' ? entry.name : [])))
  const failing = setOf(input.resources.map(one => one.entry.name))
  return {
    root: document.root,
    site: siteOf(document, input, voting),
    start: rec({ ...asRecorded(input.cib), ...permanentScoresIn(input.cib), voting: voting ?? null }),
    failing,
    devices,
    tries: 'all',
  }
}

function permanentScoresIn({ nodes }: Cib): Pick<ClusterState, 'permanentScores' | 'permanentlyScored'> {
  const scores = nodes.items.map(({ permanent }, host) => {
    const values = [...merged(permanent, emptyContext)].map(([name, { text }]) => [name, text] as const)
    return [host, promotionsOf(new Map(values))] as const
  })
  return {
    permanentScores: mapOf(scores.filter(([, own]) => own.size > 0)),
    permanentlyScored: setOf(scores.flatMap(([, own]) => own.items.map(one => one.name))),
  }
}

/** Estimates the effort of a search, assuming three possible faults for each node and each running instance. */
function effortOf({ at, survey }: ReactionResult, faults: number): number {
  const faultTargets = survey.services.values.reduce((sum, one) => sum + one.hosts.size, at.cib.nodes.size)
  return sizeOf(at.cib) * (3 * faultTargets) ** faults
}

/** Whether a resource restarts because a clone failed. This violation does not require a search of each equivalent part. */
function restartsWithClone({ violation, events }: Counterexample, { survey: { services } }: ReactionResult): boolean {
  const last = events.at(-1)
  if (violation.kind !== 'Restarted' || last?.kind !== 'Fails') return false
  return services.get(last.name)?.cloned === true && services.get(violation.name)?.cloned === false
}

/** Searches every part with one fault, then with two, and so on. A search that is cut short has then covered the likelier schedules. */
async function searchParts(
  whole: Scope,
  faults: number,
  found: Map<string, Counterexample>,
  run: Run,
  onPhase: (what: string) => void,
): Promise<number> {
  const parts = [...partsOf({ ...whole, tries: 'unlike' })]
  const before = { distinct: run.tally.distinct, generated: run.tally.generated }
  for (let depth = 1; depth <= faults; depth++) {
    // Each pass revisits the states of the previous one, so reset the counts.
    Object.assign(run.tally, before)
    // A part without violations represents all parts that differ from it only in names.
    const cleanShapes = new Set<string>()
    for (const [i, part] of parts.entries()) {
      onPhase(`fault ${depth} of ${faults}, part ${i + 1} of ${parts.length}`)
      const search = new Search(part, run)
      const shape = shapeOf(part, search.start)
      if (cleanShapes.has(shape)) continue
      const searched = await search.explore(depth)
      if ([...search.sightings.values()].every(one => restartsWithClone(one, search.start))) cleanShapes.add(shape)
      for (const one of search.sightings.values()) if (one.events.length > 0) keepShortest(found, one)
      if (searched < depth) return depth - 1
    }
  }
  return faults
}
