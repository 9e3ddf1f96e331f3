import { type Fact, minute, second, skew } from '../facts/fact.ts'
import type { State } from './state.ts'

/** A time during which a resource, or one instance of a clone, lacked a start or a promotion. */
export interface Shortfall {
  readonly resource: string
  readonly action: 'start' | 'promote'
  /** The stop, demotion, decision or failed attempt with which it began. */
  readonly first: Fact
  /** The last decision, if that names a node. The scheduler may find none, and in Pacemaker only the DC logs its decisions. */
  readonly chosen: Fact | undefined
  /** The start or promotion, or else the result of a monitor or the line of a status that shows it. */
  readonly end: Fact | undefined
}

const kinds = [
  'planned',
  'running',
  'operation-begun',
  'operation-done',
  'operation-failed',
  'operation-timeout',
] as const
/** Neighbouring incidents ask about the same facts. */
const known = new WeakMap<Fact, Shortfall | undefined>()
/** Most shortfalls end within this time, which spares reading the rest of a long history. */
const usualSpan = 2 * minute
/** The most seconds with a result that a recovery is followed through, since a resource may fail in a loop. */
const longestChain = 300

/** Returns the shortfalls that these facts show, and those that followed their ends at once, as dependent resources do. */
export function shortfallsFrom(
  facts: readonly Fact[],
  state: State,
  mayFollow?: (one: Shortfall) => boolean,
): Shortfall[] {
  const found = new Set(facts.flatMap(fact => shortfallOf(fact, state) ?? []))
  const searched = new Set<number>()
  for (const { end } of mayFollow ? found : []) {
    const moment = Math.floor((end?.at ?? 0) / second)
    if (end?.kind !== 'operation-done' || searched.has(moment) || searched.size >= longestChain) continue
    searched.add(moment)
    for (const next of changesIn(state, end.at, end.at + second).flatMap(fact => shortfallOf(fact, state) ?? []))
      if (mayFollow?.(next)) found.add(next)
  }
  return [...found]
}

/** Returns the decisions and results of a time. */
export function changesIn(state: State, from: number, until: number): Fact[] {
  return state.all(kinds, {}, from, until)
}

export function targetOf({ to, node }: Fact): string {
  return to ?? node
}

function shortfallOf(first: Fact, state: State): Shortfall | undefined {
  if (!known.has(first)) {
    const early = followed(first, state, first.at + usualSpan)
    known.set(first, early?.end ? early : followed(first, state, Infinity))
  }
  return known.get(first)
}

/** Finds the shortfall that a fact shows. Returns nothing if the scheduler no longer wants the start or promotion. */
function followed(first: Fact, state: State, until: number): Shortfall | undefined {
  const { resource, node, at } = first
  const action = actionOf(first)
  if (!resource || !action) return undefined
  // The decision behind a stop says where the resource is to go.
  const plans = first.action === 'stop' ? state.all('planned', { resource, node }, at - 10 * minute, at) : []
  const plan = plans.findLast(one => actionOf(one) === action && !precedes(first, one))
  const planned = plan && shortfallOf(plan, state)
  if (plan && !(planned?.end && precedes(planned.end, first))) return planned
  const later = sequelsOf(first, state, until)
  if (isWithdrawn(first, later, state) || isDropped(first, state)) return undefined
  const found = resolved({ resource, action, first, chosen: undefined, end: undefined }, later, state)
  const isRestarting = found?.chosen?.action === 'Restart' && !found.end && state.clones.has(resource)
  const elsewhere = isRestarting ? startElsewhere(first, later) : undefined
  return elsewhere ? shortfallOf(elsewhere, state) : found
}

/** Follows the later decisions until a result ends a shortfall. Any node can make up for a resource or a role, but not for an instance. */
function resolved(shortfall: Shortfall, later: readonly Fact[], state: State): Shortfall | undefined {
  const isInstance = isOfInstance(shortfall, state)
  let [chosen, node]: [Fact | undefined, string] = [undefined, shortfall.first.node]
  const started = new Set<string>()
  for (const fact of later) {
    if (isInstance && !mayBeOn(node, fact, state)) continue
    const effect = (isDecision(fact) ? effectOfDecision : effectOfResult)(fact, shortfall, chosen, state)
    if (effect === 'voids') return undefined
    if (effect === 'ends') {
      started.add(fact.node)
      // A start on an unnamed node may be that of another instance, so all of those have to start.
      if (!isInstance || fact.node === node || started.size >= candidatesFor(fact, chosen ?? shortfall.first, state))
        return { ...shortfall, chosen, end: fact }
    }
    if (effect === 'redirects') {
      chosen = /^(?:Stop|Demote)$/.test(fact.action ?? '') ? undefined : fact
      node = targetOf(fact)
    }
  }
  return { ...shortfall, chosen }
}

/** Without syslog, Muster's results have the id of a node and its decisions the name. An excerpt may lack the line that connects them. */
function mayBeOn(node: string, fact: Fact, state: State): boolean {
  if (fact.node === node || fact.program !== 'muster') return fact.node === node
  const [name, another] = [node, fact.node].filter(one => !/^node \d+$/.test(one))
  return name !== undefined && another === undefined && !state.reaches(name, fact.at)
}

/** Counts the nodes that a result may be from, among those that were to start an instance since a decision. */
function candidatesFor(result: Fact, decision: Fact, state: State): number {
  const plans = state.all('planned', { resource: result.resource }, decision.at - second, result.at)
  const targets = plans.filter(one => actionOf(one) === 'start' && one.action !== 'Stop').map(targetOf)
  return new Set(targets.filter(node => mayBeOn(node, result, state))).size
}

function isOfInstance({ resource, action }: Shortfall, state: State): boolean {
  return action === 'start' && state.clones.has(resource)
}

/** The effect of a fact on a shortfall. It is void if the action is no longer wanted, or was done without a line that shows it. */
type Effect = 'none' | 'redirects' | 'ends' | 'voids'

function effectOfDecision(fact: Fact, shortfall: Shortfall, chosen: Fact | undefined, state: State): Effect {
  if (actionOf(fact) !== shortfall.action || !(isSince(shortfall.first, fact) || fact.kind === 'planned')) return 'none'
  if (fact.action === 'Stop' && isOfInstance(shortfall, state)) return 'voids'
  if (!chosen || !mayBeDone(chosen, fact, state)) return 'redirects'
  if (showsResult(fact, chosen)) return 'voids'
  return targetOf(fact) === targetOf(chosen) ? 'none' : 'redirects'
}

function effectOfResult(fact: Fact, { action, first }: Shortfall, chosen: Fact | undefined, state: State): Effect {
  if (fact.kind === 'operation-done')
    return fact.action === action && (isSince(first, fact) || !isUndone(fact, state)) ? 'ends' : 'none'
  if (!isFresh(fact, first, chosen)) return 'none'
  if (fact.kind === 'running') return action === 'start' || fact.value ? 'ends' : 'none'
  // A monitor fails only after the resource has run.
  return chosen && fact.action === 'monitor' ? 'voids' : 'none'
}

function isSince(first: Fact, fact: Fact): boolean {
  return fact === first || precedes(first, fact)
}

/** Whether a decision may have been carried out by the time of a later one, since its node's log is missing and it has not failed. */
function mayBeDone(chosen: Fact, { resource, at }: Fact, state: State): boolean {
  if (at <= chosen.at + skew || hasLog(chosen, state)) return false
  const failures = state.all(
    ['operation-failed', 'operation-timeout'],
    { resource, node: targetOf(chosen) },
    chosen.at,
    at,
  )
  // A monitor that fails later shows that the resource has run, whatever fails after it.
  const [first] = failures
  return (
    failures.every(({ action }) => action === 'monitor') || (first?.action === 'monitor' && first.at > chosen.at + skew)
  )
}

/** Whether a decision finds a resource on the node that an earlier one had chosen. The scheduler repeats one until it is carried out. */
function showsResult({ kind, action, node, to = node }: Fact, chosen: Fact): boolean {
  const isRepeated = action === chosen.action && to === node
  return kind === 'planned' && action !== 'Promote' && node === targetOf(chosen) && !isRepeated
}

/** Whether a monitor or a status tells of the time after a decision. It may still show the resource where it was. */
function isFresh({ program, node, value, at }: Fact, first: Fact, chosen: Fact | undefined): boolean {
  if (chosen ? node !== targetOf(chosen) : node === first.node && first.kind === 'planned') return false
  return program === 'status' || (chosen?.action === 'Promote' && !!value) || at > (chosen ?? first).at + skew
}

/** Whether the log of a node shows nothing of a restart that was decided. The scheduler withdraws some before they begin. */
function isWithdrawn(plan: Fact, later: readonly Fact[], state: State): boolean {
  if (!/^(?:Restart|Recover)$/.test(plan.action ?? '') || plan.to || !hasLog(plan, state)) return false
  const isStep = ({ kind, action }: Fact) => action === 'start' || (action === 'stop' && kind === 'operation-done')
  return !later.some(one => one.to || (one.node === plan.node && isStep(one)))
}

/** Whether a transition lacked a move or restart, and a later one found the resource where it had been. It then ran throughout. */
function isDropped({ action, resource, node, at, order }: Fact, state: State): boolean {
  if (action !== 'Move' && action !== 'Restart') return false
  const next = state.all('planned', { resource }, at).find(one => one.order > order)
  if (next?.node !== node || !/^(?:Move|Restart|Stop)$/.test(next.action ?? '')) return false
  const between = state.all('input-saved', {}, at, next.at).filter(one => one.order > order && one.order < next.order)
  // The first is the transition of that decision itself.
  return between.length > 1 && !state.first('operation-done', { resource }, at, next.at - second)
}

/** Finds the start of an instance on a node that had none, which is how the scheduler moves one that it has stopped already. */
function startElsewhere(first: Fact, later: readonly Fact[]): Fact | undefined {
  const busy = new Set(later.filter(({ action = '' }) => /^(?:stop|Restart|Recover|Move)$/.test(action)).map(targetOf))
  const starts = later.filter(
    ({ kind, action, node }) => kind === 'operation-begun' && action === 'start' && !busy.has(node),
  )
  return starts.find(one => precedes(first, one) && one.at <= first.at + minute)
}

/** Returns a fact and those of its resource that may have followed it. Within a second, the decisions come first. */
function sequelsOf(first: Fact, state: State, until: number): Fact[] {
  const all = state.all(kinds, { resource: first.resource }, first.at - second, until)
  const turn = (one: Fact) => 2 * Math.floor(one.at / second) + Number(!isDecision(one))
  return all.filter(one => !precedes(one, first)).sort((a, b) => turn(a) - turn(b))
}

function isDecision({ kind }: Fact): boolean {
  return kind === 'planned' || kind === 'operation-begun'
}

/** Whether the node that a decision names has a log of that time. */
export function hasLog(decision: Fact, state: State): boolean {
  return state.reaches(targetOf(decision), decision.at)
}

/** Returns the action whose lack a fact shows. A success shows that it was lacking until then. */
function actionOf({ kind, action = '' }: Fact): Shortfall['action'] | undefined {
  if (/^(?:pro|de)mote$/i.test(action)) return 'promote'
  return kind === 'planned' || kind === 'operation-done' || action === 'start' ? 'start' : undefined
}

/** The lines of different hosts within one second may be in any order. */
function precedes(a: Fact, b: Fact): boolean {
  return a.host === b.host ? a.order < b.order : a.at <= b.at - second
}

/** Whether a node gave up at once what it had started or promoted. */
export function isUndone({ action, resource, node, host, at, order }: Fact, state: State): boolean {
  const results = state.all('operation-done', { resource, node, host }, at, at + skew)
  return results.some(
    one => one.order > order && (one.action === 'stop' || (one.action === 'demote' && action === 'promote')),
  )
}
