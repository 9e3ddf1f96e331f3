import { departuresOf } from '../core/deployed.ts'
import type { Condition } from '../emit/probes.ts'
import { close } from '../explore/model/close.ts'
import { isLive } from '../lang/temporal.ts'
import type { TMachine, TModel, TProperty } from '../lang/typed.ts'
import type { Source } from '../spec-loader/load.ts'
import type { Baseline, Observed } from './baseline.ts'
import { isHit } from './instrumented.ts'
import type { Claim, Draw, Guarantee } from './ledger.ts'
import { codeDigest, type Score, scoreOf, textAt } from './score.ts'
import { conditionsOf, machinesIn, type Subject } from './subjects.ts'
import { boundsOf, faultKinds, faultsOf, nodesOf, racesOf, signalsOf } from './worlds.ts'

export interface Extent {
  readonly model: string
  readonly states: number
  readonly nodes: number
  readonly bounds: readonly string[]
}

/** What the checks establish about one subject. This is also the JSON of `muster evidence`. */
export interface Row {
  readonly name: string
  readonly machines: readonly string[]
  /** The machines that are in no search that holds. */
  readonly unsearched: readonly string[]
  /** The searches that hold, the walks and scenarios that pass, and the models that were not searched. */
  readonly checks: Readonly<Record<'searches' | 'walks' | 'scenarios' | 'deferred', number>>
  readonly safety: readonly string[]
  readonly safetyInWalks: readonly string[]
  readonly liveness: readonly string[]
  /** These hold only in models that assume a bound, or that a message is repeated for ever. */
  readonly assumedLiveness: readonly string[]
  /** The searches with the most states and with the most nodes. */
  readonly largest: readonly Extent[]
  readonly omitted: readonly string[]
  readonly faultsInWalks: readonly string[]
  /** The signals that the searches inject. Some may stand for faults. */
  readonly signals: readonly string[]
  /** The models that are vacuous, incomplete or refused. */
  readonly inconclusive: readonly { readonly model: string; readonly verdict: string }[]
  readonly violations: readonly { readonly check: string; readonly properties: readonly string[] }[]
  readonly conditions: number
  readonly uncovered: readonly string[]
  /** The same for the operands of `and` and `or`. */
  readonly operands: number
  readonly uncoveredOperands: readonly string[]
  /** If its machines have `deployed` settings: the searches that hold with all of those. */
  readonly asDeployed?: number
  readonly mutation?: Score
  /** The guarantee of the ledger, with those of its searches that have run and hold. */
  readonly guarantee?: {
    readonly text: string
    readonly searches: readonly {
      readonly model: string
      readonly nodes: number
      readonly faults: string
      readonly races?: string
    }[]
    readonly claims?: readonly Claim[]
  }
}

const names = (all: readonly string[], except: readonly string[] = []): string[] =>
  [...new Set(all)].filter(one => !except.includes(one)).sort()

const namesOf = (machines: readonly TMachine[]): string[] =>
  names(machines.map(one => one.decl.name.source ?? one.name))

/** A derived model turns a property off by making it `true`. */
function activeIn({ properties }: TModel): TProperty[] {
  return properties.filter(one => one.temporal !== 'sometimes' && (one.goal ?? one.condition).kind !== 'literal')
}

/** The invariants and assertions that a check has evaluated, and the refinements of a search. */
export function safetyOf({ check: { kind, model }, seen }: Observed): string[] {
  const checked = activeIn(model).filter(one => (kind === 'search' ? !isLive(one) : one.temporal === 'always'))
  return [...checked.map(one => one.name), ...seen.asserted, ...(model.deadlock ? ['no deadlock'] : [])]
}

export function livenessOf({ check }: Observed): string[] {
  return activeIn(check.model).flatMap(one => (isLive(one) ? [one.name] : []))
}

export function rowOf(
  subject: Subject,
  { code, sources }: Baseline,
  all: readonly Observed[],
  {
    deferred,
    draw,
    guarantee,
  }: {
    readonly deferred: readonly TModel[]
    readonly draw: Draw | undefined
    readonly guarantee: Guarantee | undefined
  },
): Row {
  const holding = all.filter(one => one.seen.verdict === 'holds')
  const [searches = [], walks = [], scenarios = []] = ['search', 'walks', 'scenario'].map(kind =>
    holding.filter(one => one.check.kind === kind),
  )
  const faultsIn = (from: readonly Observed[]): string[] => from.flatMap(one => [...faultsOf(one.check.model).keys()])
  const safety = names(searches.flatMap(safetyOf))
  const unconditional = searches.filter(one => one.seen.assumed.length === 0)
  const liveness = names(unconditional.flatMap(livenessOf))
  const omitted = faultKinds.filter(one => !faultsIn(searches).includes(one))
  const conditions = conditionsOf([...subject.machines, ...subject.functions], code.program)
  const operands = conditionsOf([...subject.machines, ...subject.functions], code.program, 'operands')
  const isDeployed = ({ check }: Observed): boolean =>
    departuresOf(close(check.model, code.program, code.machineOf).nodes).length === 0
  const hasDeployed = subject.machines.some(one => one.config.some(field => field.deployed))
  return {
    name: subject.name,
    machines: namesOf(subject.machines),
    unsearched: namesOf(
      subject.machines.filter(one => !searches.some(({ check }) => machinesIn(check.model).includes(one))),
    ),
    checks: {
      searches: searches.length,
      walks: walks.reduce((sum, { check }) => sum + (check.kind === 'walks' ? check.runs : 0), 0),
      scenarios: scenarios.filter(one => !one.seen.warned).length,
      deferred: deferred.length,
    },
    safety,
    safetyInWalks: names(walks.flatMap(safetyOf), safety),
    liveness,
    assumedLiveness: names(searches.flatMap(livenessOf), liveness),
    largest: largestOf(searches, subject),
    omitted,
    faultsInWalks: omitted.filter(one => faultsIn(walks).includes(one)),
    signals: names(searches.flatMap(one => signalsOf(one.check.model.world))),
    inconclusive: all.flatMap(({ check, seen: { verdict } }) =>
      verdict === 'holds' || verdict === 'violated' ? [] : [{ model: check.name, verdict }],
    ),
    violations: [
      ...all.map(({ check, seen }) => ({ check: check.name, properties: names(seen.violated) })),
      ...deferred.map(({ name, expect }) => ({ check: name, properties: expect.violated.map(one => one.property) })),
    ].filter(one => one.properties.length > 0),
    conditions: conditions.length,
    uncovered: conditions.flatMap(one => gapOf(one, all, sources)),
    operands: operands.length,
    uncoveredOperands: operands.flatMap(one => gapOf(one, all, sources)),
    ...(hasDeployed && { asDeployed: searches.filter(isDeployed).length }),
    ...(guarantee && { guarantee: established(guarantee, searches, subject) }),
    ...(draw && { mutation: scoreOf(draw, codeDigest(subject, sources), all) }),
  }
}

function established(
  { text, claims, searches: claimed }: Guarantee,
  holding: readonly Observed[],
  subject: Subject,
): NonNullable<Row['guarantee']> {
  const searches = Object.entries(claimed).flatMap(([model, faults]) =>
    holding
      .filter(one => one.check.name === model)
      .map(({ check }) => {
        const races = racesOf(check.model)
        return { model, nodes: nodesOf(check.model, subject), faults, ...(races !== undefined && { races }) }
      }),
  )
  return { text: text ?? [...new Set(claims?.map(one => one.text))].join(' '), searches, ...(claims && { claims }) }
}

function largestOf(searches: readonly Observed[], subject: Subject): Extent[] {
  const extents = searches.map(({ check: { model }, seen }): Extent => {
    return { model: model.name, states: seen.counts[0] ?? 0, nodes: nodesOf(model, subject), bounds: boundsOf(model) }
  })
  const byStates = extents.filter(one => one.nodes > 0).sort((a, b) => b.states - a.states)
  const byNodes = byStates.toSorted((a, b) => b.nodes - a.nodes)
  return [...new Set([...byStates.slice(0, 1), ...byNodes.slice(0, 1)])]
}

function gapOf(condition: Condition, all: readonly Observed[], sources: readonly Source[]): string[] {
  const [held, failed] = [condition.held, condition.failed].map(counters =>
    all.some(({ seen }) => isHit(seen.hits, condition.owner.module, counters)),
  )
  if (held && failed) return []
  const how = held || failed ? `always ${held}` : 'never evaluated'
  return [`${condition.file}:${condition.span.line}: ${how}: ${textAt(condition, sources).split('\n')[0]?.trim()}`]
}
