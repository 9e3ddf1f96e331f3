import type { AnyMachine } from '../../core/machine.ts'
import { close } from '../../explore/model/close.ts'
import { NotSymmetric } from '../../explore/orbits/payloads.ts'
import { traceOf } from '../../explore/orbits/search.ts'
import { symmetryOf } from '../../explore/orbits/symmetry.ts'
import { exchangeable } from '../../explore/reduce/exchangeable.ts'
import type { Finding, Verdict } from '../../explore/results/report.ts'
import type { TModel, TProgram, TProperty } from '../../lang/typed.ts'
import { graver } from '../../report/severity.ts'
import { type CheckLimits, exploreModel } from '../../search/explore-models.ts'
import { type ConfFinding, type Explored, faultsIn } from './finding.ts'
import { linkedConf } from './linked.ts'
import { type Bounds, mostHeard, mostLate, type Voters } from './model.ts'
import { scenes, wayAlong } from './words.ts'

export interface ConfLimits extends CheckLimits, Bounds {
  readonly spec?: string
  /** Ends with the first error or warning instead of a shortest schedule to every one. */
  readonly first?: boolean
  /** Only what can be said without any history, or only what takes one; see `confModels`. */
  readonly only?: 'options' | 'histories'
  /** Properties that are known to hold: a search ends when all others are violated. */
  readonly proved?: readonly string[]
}

/** With more nodes the states are too many for a default that ends. */
const defaultStates = 1_000_000

/** A property of the models of configurations, as reports list it: `meaning` is that of its violation. */
export interface Listed extends Pick<TProperty, 'name' | 'severity'> {
  readonly meaning: string
}

/** Which histories are looked at. */
export interface Scope {
  readonly late: boolean
  readonly leaving: boolean
  /** Not at all where nodes would need their names. */
  readonly nameless?: boolean
}

export interface Result {
  readonly explored: Explored
  readonly properties: readonly Listed[]
  /** Which one ended a search. */
  readonly limit?: string
  /** See `Limits.work`. */
  readonly work: number
}

export const lateOnes = 'members that send their nodeinfo after receiving that of others'
export const notLate = `${lateOnes} were not explored`
const notLeaving = 'leave announcements on clean shutdown were not explored with these options'
export const stoppedAt = 'stopped at '

/** Work is how time is counted so that it is the same on any machine. */
function limitText(limit: string): string {
  return /^(time|\d+ units of work)$/.test(limit) ? 'the time limit (--max-seconds)' : limit
}

/** One search for everything that can be said of a configuration. */
export async function searchConf(conf: Voters, limits: ConfLimits & Scope): Promise<Result> {
  const { program, machineOf, models, ids } = await linkedConf(conf, limits)
  const search: Search = { program, machineOf, ids, found: new Map(), reasons: new Set(), open: new Set() }
  const abandoned = conf.quorum.device ? 0 : (limits.abandoned ?? 0)
  const sum = { searched: limits.faults, abandoned, distinct: 0, generated: 0, cpuSeconds: 0, proved: [], whole: false }
  let work = 0
  const properties = new Map<string, Listed>()
  if (conf.quorum.device && limits.abandoned) search.reasons.add(notGivenUp)
  if (!limits.late && conf.nodes.length > 1) search.reasons.add(notLate)
  if (!limits.leaving) search.reasons.add(notLeaving)
  let limit: string | undefined
  let last: { model: TModel; unseen: readonly string[] } | undefined
  const [first] = models
  for (const model of models) {
    if (limits.only && (limits.only === 'options') !== (model === first)) continue
    for (const one of model.properties)
      properties.set(one.name, { name: one.name, severity: one.severity, meaning: saidOf(one).meaning })
    const always = model.properties
      .filter(one => one.temporal === 'always' && !limits.proved?.includes(one.name))
      .map(one => one.name)
    const wanted = limits.first && model !== first ? [] : always
    // Where names are kept, like nodes are exchanged all the same.
    const result = await resultOf(
      model,
      search,
      { maxStates: defaultStates, orbits: true, symmetry: true, ...limits },
      wanted,
    )
    if (result.refused.length > 0) {
      const refused = conclusion({
        found: new Map([['refused', refusal(result.refused)]]),
        reasons: new Set(),
        open: new Set(),
      })
      return { explored: { ...sum, stopped: false, ...refused }, properties: [], work }
    }
    const { report } = result
    work += report.work ?? 0
    sum.distinct += report.distinct
    sum.generated += report.generated
    sum.cpuSeconds += result.cpuSeconds
    limit ??= report.limit
    if (report.limit !== undefined) search.reasons.add(`${stoppedAt}${limitText(report.limit)}`)
    const { unseen = [] } = report
    if (search.reasons.size > 0)
      for (const { name, temporal } of model.properties)
        if (temporal === 'always' || unseen.includes(name)) search.open.add(name)
    for (const finding of report.findings) note(search, finding, model)
    if (limits.first && [...search.found.values()].some(one => one.severity !== 'note')) break
    last = { model, unseen: limit === undefined ? report.vacuous : [] }
  }
  if (last && last.model !== first) noteUnseen(search, last.model, last.unseen)
  const explored = { ...sum, stopped: limit !== undefined, ...conclusion(search) }
  return { explored, properties: [...properties.values()], work, ...(limit !== undefined && { limit }) }
}

const notGivenUp = 'interrupted membership changes are not explored with a quorum device'

interface Search {
  readonly program: TProgram
  readonly machineOf: (name: string) => AnyMachine
  readonly ids: readonly number[]
  readonly found: Map<string, ConfFinding>
  /** Why some search did not end, or did not look at everything. */
  readonly reasons: Set<string>
  /** Properties of such searches. */
  readonly open: Set<string>
}

/** Without names where nodes are alike. That some step tells them apart may come out on the way. */
async function resultOf(
  model: TModel,
  search: Search,
  { late, nameless = false, ...limits }: CheckLimits & Pick<Scope, 'late' | 'nameless'>,
  wanted: readonly string[],
) {
  const { program, machineOf } = search
  const closed = close(model, program, machineOf)
  const few = closed.nodes.length <= mostLate
  // Of few nodes every order of words and turns can be looked at, with their names.
  const manageable = () => {
    if (!few || nameless) return symmetryOf(model, closed).symmetry !== undefined
    const { abandoned } = model.world.faults
    return abandoned === 0 || closed.nodes.length < mostLate || exchangeable(model, closed).classes.length > 0
  }
  if ((late || nameless) && closed.refused.length === 0 && !manageable())
    throw new NotSymmetric('nodes are not symmetric')
  try {
    return await exploreModel(heardIn(model, search, limits), program, machineOf, limits, wanted)
  } catch (error) {
    if ((late && !few) || nameless || !(error instanceof NotSymmetric)) throw error
    const named = { ...limits, orbits: false }
    return await exploreModel(heardIn(model, search, named), program, machineOf, named, wanted)
  }
}

/** With nodes that are not alike, of many only one order of their words. */
function heardIn(model: TModel, { program, machineOf, ids, reasons }: Search, { orbits }: CheckLimits): TModel {
  const { views } = model.world
  if (ids.length <= mostHeard || !views || model.world.faults.abandoned > 0) return model
  const closed = close(model, program, machineOf)
  if (closed.refused.length > 0 || (orbits && symmetryOf(model, closed).symmetry)) return model
  reasons.add(`above ${mostHeard} nodes only one delivery order of nodeinfo messages was explored`)
  return { ...model, world: { ...model.world, views: { ...views, anyOrder: false } } }
}

/** The shortest schedule of each property stays. */
function note({ found, program, machineOf, ids }: Search, finding: Finding, model: TModel): void {
  const known = found.get(finding.property)
  if (known && known.schedule.length <= finding.length) return
  const way = traceOf(finding) ?? wayAlong(close(model, program, machineOf), finding.path)
  const schedule = scenes(way, ids, program)
  const property = model.properties.find(one => one.name === finding.property)
  found.set(finding.property, {
    property: finding.property,
    severity: property?.severity ?? 'error',
    ...(property ? saidOf(property) : { meaning: finding.text }),
    ...faultsIn(schedule),
    schedule,
  })
}

/** Something that no history ever showed, such as anybody being quorate. */
function noteUnseen({ found }: Search, model: TModel, unseen: readonly string[]): void {
  for (const one of model.properties)
    if (one.temporal === 'sometimes' && unseen.includes(`sometimes ${one.name}`))
      found.set(one.name, {
        ...{ property: one.name, severity: one.severity, ...saidOf(one), ...faultsIn([]), schedule: [] },
      })
}

export function conclusion({
  found,
  reasons,
  open,
}: Pick<Search, 'found' | 'reasons' | 'open'>): Pick<Explored, 'verdict' | 'findings' | 'reasons' | 'undecided'> {
  const findings = [...found.values()].sort(graver)
  const grave = findings.some(one => one.severity !== 'note')
  const verdict: Verdict = grave ? 'violated' : reasons.size > 0 ? 'incomplete' : 'holds'
  return { verdict, findings, reasons: [...reasons], undecided: [...open].filter(name => !found.has(name)) }
}

/** The comment of a property: what its violation means, and after an empty line what prevents it. */
export function saidOf({ doc, temporal, name, text }: TProperty): { meaning: string; remedy?: string } {
  const gap = doc.indexOf('')
  const [meaning, remedy] = gap < 0 ? [doc, []] : [doc.slice(0, gap), doc.slice(gap + 1)]
  return {
    meaning: meaning.join(' ') || `${temporal} ${name}: ${text}`,
    ...(remedy.length > 0 && { remedy: remedy.join(' ') }),
  }
}

/** The same `require` speaks for every node: once is enough. */
function refusal(refused: readonly string[]): ConfFinding {
  const words = new Set(refused.map(why => why.replace(/^node \d+, \w+: /, '')))
  return {
    ...{ property: 'refused', severity: 'error', ...faultsIn([]), schedule: [] },
    meaning: `corosync does not start with this configuration: ${[...words].join('; ')}`,
  }
}
