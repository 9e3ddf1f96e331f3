import type { AnyMachine } from '../../core/machine.ts'
import { close } from '../../explore/model/close.ts'
import { NotSymmetric } from '../../explore/orbits/payloads.ts'
import { traceOf } from '../../explore/orbits/search.ts'
import { symmetryOf } from '../../explore/orbits/symmetry.ts'
import { exchangeable } from '../../explore/reduce/exchangeable.ts'
import type { Finding, Report, Verdict } from '../../explore/results/report.ts'
import { type CheckLimits, exploreModel } from '../../explore-runner/explore-models.ts'
import type { TModel, TProgram, TProperty } from '../../lang/typed.ts'
import { bySeverity } from '../../report/severity.ts'
import { type ConfFinding, type Explored, faultsIn } from './finding.ts'
import { linkedConf } from './linked.ts'
import { type Bounds, maxNodesAnyOrder, maxNodesLate, type Voters } from './model.ts'
import { scheduleOf, traceAlong } from './schedule.ts'

export interface ConfLimits extends CheckLimits, Bounds {
  readonly spec?: string
  /** Stop at the first error or warning, instead of finding a shortest schedule for each. */
  readonly first?: boolean
  /** Check only the options model, or only histories; see `confModels`. */
  readonly only?: 'options' | 'histories'
  /** Properties that are already proved. The search ends once all others are violated. */
  readonly proved?: readonly string[]
}

/** The default limit on states, which makes the search of a large cluster end. */
const defaultStates = 1_000_000

/** A property as reports list it. `meaning` explains its violation. */
export interface ListedProperty extends Pick<TProperty, 'name' | 'severity'> {
  readonly meaning: string
}

/** Which behaviours a search includes; see `Bounds`. */
export interface Scope {
  readonly late: boolean
  readonly leaving: boolean
  /** Throw `NotSymmetric` instead of falling back to a search with concrete node ids. */
  readonly requireOrbits?: boolean
}

export interface Result {
  readonly explored: Explored
  readonly properties: readonly ListedProperty[]
  /** The limit that ended a search, if any. */
  readonly limit?: string
  /** See `Limits.work`. */
  readonly work: number
}

export const lateSenders = 'members that send their nodeinfo after receiving that of others'
export const lateSendersOmitted = `${lateSenders} were not explored`
const leavesOmitted = 'leave announcements on clean shutdown were not explored with these options'
export const stoppedAt = 'stopped at '

/** Units of work are a machine-independent measure of time, so both limits are reported alike. */
function limitText(limit: string): string {
  return /^(time|\d+ units of work)$/.test(limit) ? 'the time limit (--max-seconds)' : limit
}

/** Model-checks each model of a configuration once, within the given scope. */
export async function searchConf(conf: Voters, limits: ConfLimits & Scope): Promise<Result> {
  const { program, machineOf, models, ids } = await linkedConf(conf, limits)
  const search: Search = { program, machineOf, ids, found: new Map(), reasons: new Set(), open: new Set() }
  const abandoned = conf.quorum.device ? 0 : (limits.abandoned ?? 0)
  const sum = { searched: limits.faults, abandoned, distinct: 0, generated: 0, cpuSeconds: 0, proved: [], whole: false }
  let work = 0
  const properties = new Map<string, ListedProperty>()
  recordOmissions(search, conf, limits)
  let limit: string | undefined
  let last: { model: TModel; unseen: readonly string[] } | undefined
  const [first] = models
  for (const model of models) {
    if (limits.only && (limits.only === 'options') !== (model === first)) continue
    for (const one of model.properties)
      properties.set(one.name, { name: one.name, severity: one.severity, meaning: explanationOf(one).meaning })
    const always = model.properties
      .filter(one => one.temporal === 'always' && !limits.proved?.includes(one.name))
      .map(one => one.name)
    const wanted = limits.first && model !== first ? [] : always
    // `symmetry` still reduces interchangeable nodes when the orbit search does not apply.
    const result = await exploreWithFallback(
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
    recordReport(search, report, model)
    if (limits.first && [...search.found.values()].some(one => one.severity !== 'note')) break
    last = { model, unseen: limit === undefined ? report.vacuous : [] }
  }
  if (last && last.model !== first) recordUnreached(search, last.model, last.unseen)
  const explored = { ...sum, stopped: limit !== undefined, ...conclusion(search) }
  return { explored, properties: [...properties.values()], work, ...(limit !== undefined && { limit }) }
}

const abandonedRingsOmitted = 'interrupted membership changes are not explored with a quorum device'

interface Search {
  readonly program: TProgram
  readonly machineOf: (name: string) => AnyMachine
  readonly ids: readonly number[]
  readonly found: Map<string, ConfFinding>
  /** Why a search stopped early or omitted behaviours. */
  readonly reasons: Set<string>
  /** The properties that such searches leave undecided. */
  readonly open: Set<string>
}

/** Records the behaviours that the search leaves out from the start. */
function recordOmissions({ reasons }: Search, conf: Voters, limits: ConfLimits & Scope): void {
  if (conf.quorum.device && limits.abandoned) reasons.add(abandonedRingsOmitted)
  if (!limits.late && conf.nodes.length > 1) reasons.add(lateSendersOmitted)
  if (!limits.leaving) reasons.add(leavesOmitted)
}

/** Records the findings of one model, and the properties that an incomplete search leaves undecided. */
function recordReport(search: Search, report: Report, model: TModel): void {
  if (report.limit !== undefined) search.reasons.add(`${stoppedAt}${limitText(report.limit)}`)
  const { unseen = [] } = report
  if (search.reasons.size > 0)
    for (const { name, temporal } of model.properties)
      if (temporal === 'always' || unseen.includes(name)) search.open.add(name)
  for (const finding of report.findings) recordFinding(search, finding, model)
}

/**
 * Explores a model with the orbit search. If a step turns out to break the symmetry, explores it again with concrete node ids, or
 * throws `NotSymmetric` if that would be too large.
 */
async function exploreWithFallback(
  model: TModel,
  search: Search,
  { late, requireOrbits = false, ...limits }: CheckLimits & Pick<Scope, 'late' | 'requireOrbits'>,
  wanted: readonly string[],
) {
  const { program, machineOf } = search
  const closed = close(model, program, machineOf)
  const few = closed.nodes.length <= maxNodesLate
  // For a few nodes, every order of sends and deliveries can be explored with concrete ids.
  const manageable = () => {
    if (!few || requireOrbits) return symmetryOf(model, closed).symmetry !== undefined
    const { abandoned } = model.world.faults
    return abandoned === 0 || closed.nodes.length < maxNodesLate || exchangeable(model, closed).classes.length > 0
  }
  if ((late || requireOrbits) && closed.refused.length === 0 && !manageable())
    throw new NotSymmetric('nodes are not symmetric')
  try {
    return await exploreModel(withDeliveryOrders(model, search, limits), program, machineOf, limits, wanted)
  } catch (error) {
    if ((late && !few) || requireOrbits || !(error instanceof NotSymmetric)) throw error
    const named = { ...limits, orbits: false }
    return await exploreModel(withDeliveryOrders(model, search, named), program, machineOf, named, wanted)
  }
}

/** Restricts a large model without symmetry to one delivery order, and records that as a reason for incompleteness. */
function withDeliveryOrders(
  model: TModel,
  { program, machineOf, ids, reasons }: Search,
  { orbits }: CheckLimits,
): TModel {
  const { views } = model.world
  if (ids.length <= maxNodesAnyOrder || !views || model.world.faults.abandoned > 0) return model
  const closed = close(model, program, machineOf)
  if (closed.refused.length > 0 || (orbits && symmetryOf(model, closed).symmetry)) return model
  reasons.add(`above ${maxNodesAnyOrder} nodes only one delivery order of nodeinfo messages was explored`)
  return { ...model, world: { ...model.world, views: { ...views, anyOrder: false } } }
}

/** Records a finding, unless its property already has a schedule that is at least as short. */
function recordFinding({ found, program, machineOf, ids }: Search, finding: Finding, model: TModel): void {
  const known = found.get(finding.property)
  if (known && known.schedule.length <= finding.length) return
  const trace = traceOf(finding) ?? traceAlong(close(model, program, machineOf), finding.path)
  const schedule = scheduleOf(trace, ids, program)
  const property = model.properties.find(one => one.name === finding.property)
  found.set(finding.property, {
    property: finding.property,
    severity: property?.severity ?? 'error',
    ...(property ? explanationOf(property) : { meaning: finding.text }),
    ...faultsIn(schedule),
    schedule,
  })
}

/** Records a finding for each `sometimes` property that no history satisfied, such as a node being quorate. */
function recordUnreached({ found }: Search, model: TModel, unseen: readonly string[]): void {
  for (const one of model.properties)
    if (one.temporal === 'sometimes' && unseen.includes(`sometimes ${one.name}`))
      found.set(one.name, {
        property: one.name,
        severity: one.severity,
        ...explanationOf(one),
        ...faultsIn([]),
        schedule: [],
      })
}

export function conclusion({
  found,
  reasons,
  open,
}: Pick<Search, 'found' | 'reasons' | 'open'>): Pick<Explored, 'verdict' | 'findings' | 'reasons' | 'undecided'> {
  const findings = [...found.values()].sort(bySeverity)
  const grave = findings.some(one => one.severity !== 'note')
  const verdict: Verdict = grave ? 'violated' : reasons.size > 0 ? 'incomplete' : 'holds'
  return { verdict, findings, reasons: [...reasons], undecided: [...open].filter(name => !found.has(name)) }
}

/** Splits a property's doc comment at its first empty line, into the meaning of a violation and the remedy. */
export function explanationOf({ doc, temporal, name, text }: TProperty): { meaning: string; remedy?: string } {
  const gap = doc.indexOf('')
  const [meaning, remedy] = gap < 0 ? [doc, []] : [doc.slice(0, gap), doc.slice(gap + 1)]
  return {
    meaning: meaning.join(' ') || `${temporal} ${name}: ${text}`,
    ...(remedy.length > 0 && { remedy: remedy.join(' ') }),
  }
}

/** The finding for a refused configuration. Every node fails the same `require`, so duplicates are removed. */
function refusal(refused: readonly string[]): ConfFinding {
  const messages = new Set(refused.map(why => why.replace(/^node \d+, \w+: /, '')))
  return {
    property: 'refused',
    severity: 'error',
    ...faultsIn([]),
    schedule: [],
    meaning: `corosync does not start with this configuration: ${[...messages].join('; ')}`,
  }
}
