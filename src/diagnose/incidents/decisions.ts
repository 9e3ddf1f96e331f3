import { shellWord } from '../../core/shell.ts'
import { listed } from '../../report/check-text.ts'
import { duration } from '../duration.ts'
import { describe } from '../facts/describe.ts'
import { type Fact, minute, second, skew } from '../facts/fact.ts'
import { distinctBy, groupedBy } from '../grouped.ts'
import type { Aspect } from '../state/aspects.ts'
import type { Claim } from '../state/claims.ts'
import { deletedIn } from '../state/outages.ts'
import type { Period } from '../state/periods.ts'
import { shortfallsFrom } from '../state/shortfalls.ts'
import type { State } from '../state/state.ts'
import type { Narrator } from './account.ts'
import { isOfProxmox } from './commands.ts'
import { ofServices, recoveryOf } from './recovery.ts'
import { claim, guessed, lasting, namesIn, open, say, unended } from './sentences.ts'

/** The scheduler reacts to an event within this many milliseconds. */
const reaction = 10 * second
const changeKinds = ['configured', 'commanded', 'attribute', 'cleared'] as const

/** Explains a decision to move, stop or restart the resources of a node. */
export const planAccount: Narrator = (period, state) => {
  const facts = ofServices(period.facts).filter(one => !isWithdrawn(one, period, state))
  const isStranded = ({ action, resource, instance, at }: Fact) =>
    action === 'Stop' && !instance && state.first('unplaced', { resource, program: 'muster' }, at, at)
  const plan = facts.find(isStranded) ?? facts.find(({ to }) => to !== undefined) ?? facts[0] ?? period.first
  const { at, host, why, resource } = plan
  const rest = distinctBy(facts, one => one.resource).filter(one => one.resource !== resource)
  // What a resource requires may run on another node.
  const others = plan.cause === 'dependency' ? state.all('planned', {}, at, at) : []
  const disabled = [...rest, ...others].find(one => one.why !== why && one.cause === 'disabled')
  const also = actionsIn(rest)
  const cause = causeOfDecision(plan, state)
  const previous = state.all('planned', {}, at - reaction, at - 3 * second).at(-1)
  const changes = state
    .all(changeKinds, {}, previous?.at ?? at - reaction, at)
    .filter(one => bearsOn(one, facts) && (one.kind !== 'attribute' || one.at >= at - 3 * second || !previous))
  const trigger = cause ? undefined : (changes.findLast(one => one.name ?? one.value ?? one.resource) ?? changes.at(-1))
  const saved = state.first('input-saved', {}, at, at + second)
  // A stopped instance of a clone is not awaited, but its next start on that node undoes the decision.
  const results =
    plan.action === 'Stop' && plan.instance ? state.all('operation-done', { resource, node: plan.node }, at) : []
  const restart = results.find((one, i) => one.action === 'start' && results[i - 1]?.action === 'stop')
  const { end, outcome, evidence } = recoveryOf(plan, restart ? [...facts, restart] : facts, state)
  const done = state
    .all('operation-done', { resource }, at, at + 10 * minute)
    .find(one => one.at > at || one.action !== 'start')
  const begun = state.first('operation-begun', { resource }, at + second, at + 10 * minute)
  const found =
    done && state.all('running', { resource }, done.at).find(one => one.name === 'probe' && one.order > done.order)
  const orphan = state.all('warning', {}, at - second, at).find(one => deletedIn(one) === resource)
  const ban = !end && state.first('not-running', { resource }) && state.first('reported', { program: 'configuration' })
  const lookUp = isOfProxmox(plan)
    ? 'See `ha-manager config` for the group or rule that decided.'
    : askPolicy(plan, plan.program === 'muster' ? 'the CIB' : `${saved?.name ?? 'the pe-input file'} of ${host}`)
  // A recovery is decided only after a failure, even if the logs lack it.
  const hasFailed = plan.action === 'Recover' && !cause
  const next = hasFailed ? `Read the log of ${plan.node} for how it, or ${resource} there, failed.` : lookUp
  const setting = cause?.aspect === 'switched-off' ? cause : undefined
  const stopping = cause?.aspect === 'shutdown' ? jointShutdowns(cause, state).map(({ node }) => node) : []
  return {
    event: claim(describe({ ...plan, why: '' }) + (also && `, and also to ${also}`), plan),
    cause,
    // When a whole cluster stops, its first decisions move resources to nodes whose request has yet to arrive.
    ...(stopping.length > 1 && stopping.includes(plan.to ?? plan.node) && { severity: 'note' }),
    ...(hasFailed && { severity: 'fault' }),
    ...((isReplaced(period, state) || (end && facts.every(one => isReshuffle(one, state)))) && { severity: 'note' }),
    reasons: [
      why && `The scheduler's reason: ${why}.`,
      claim(`Its reason for ${disabled?.resource}: ${disabled?.why}.`, disabled),
      [say`${orphan}.`, meaningOf(plan)],
      ban && guessed(claim(`Possibly related: ${ban.reason}`, ban)),
      hasFailed && !why && 'The cluster decides on a recovery only after a failure.',
      !cause && !why && [{ ...say`It came right after ${trigger}.`, before: plan }, failbackOf(plan, state)],
    ],
    end,
    outcome: [
      ...outcome,
      ...(end || plan.to || evidence.some(one => one && one.resource === resource)
        ? []
        : [say`${done}.`, say`Later, ${setting?.end}.`, say`Then ${found}.`]),
      setting && end && unended(setting, `a reset of ${setting.first.name}`),
    ],
    advice: [
      [
        ban && claim(`For that constraint: ${ban.why}.`, ban),
        isRedefinition(plan) && `Check the change of the parameters of ${resource}.`,
        !cause && !why && open(next, plan),
        !end &&
          setting?.first.name === 'standby' &&
          plan.action === 'Stop' &&
          !plan.instance &&
          !begun &&
          lasting(setting, `No other node was chosen for ${resource}. ${lookUp}`, plan),
      ],
    ],
    evidence: [trigger, saved, ...evidence],
  }
}

/** Whether a move was replaced by a stop before anything had failed. */
function isWithdrawn({ to, resource, at }: Fact, { facts }: Period, state: State): boolean {
  const last = to && facts.findLast(one => one.resource === resource)
  return (
    !!last &&
    last.action === 'Stop' &&
    !state.first(['operation-failed', 'operation-timeout', 'node-shutdown'], {}, at, last.at)
  )
}

/** Whether an instance moves while another starts in its place, so that the clone only gains a node. */
function isReshuffle({ instance, action, resource, node, at }: Fact, state: State): boolean {
  const starts =
    instance && action === 'Move' ? state.all('operation-begun', { resource, node }, at, at + reaction) : []
  return starts.some(one => one.action === 'start')
}

/** Whether the scheduler decided again before any of the restarts had begun, and none followed. */
function isReplaced({ facts, last: { at, host, order } }: Period, state: State): boolean {
  const transitions = state.all('input-saved', { host }, at, at + reaction).filter(one => one.order > order)
  return (
    facts.every(({ action }) => action === 'Restart') &&
    transitions.length > 1 &&
    shortfallsFrom(facts, state).length === 0
  )
}

/** Lists decisions by their action, as in "move a and b and stop c". */
export function actionsIn(plans: readonly Fact[]): string {
  const byAction = groupedBy(plans, ({ action = '' }) => action.toLowerCase())
  return listed([...byAction].map(([action, some]) => `${action} ${namesIn(some, 'resource', 3)}`))
}

/** Returns the shutdowns of named nodes that were requested along with this one, and are as far along. */
export function jointShutdowns({ first, end }: Period, state: State): Period[] {
  const all = state.near('shutdown', first.at, reaction).filter(one => !one.end === !end && !one.node.includes(' '))
  const overlaps = (one: Period) => one.first.at <= (end?.at ?? Infinity) && first.at <= (one.end?.at ?? Infinity)
  return distinctBy(all.filter(overlaps), ({ node }) => node)
}

/** Explains a resource that the scheduler could not start, stop or place. It logs that also for disabled ones, and at a start. */
export const blockedAccount: Narrator = (period, state) => {
  const { main, end } = period
  const cause = causeOfDecision(main, state, ['no-fencing', 'unfencing'])
  const lookUp = isOfProxmox(main) ? 'See `ha-manager config` for the allowed nodes.' : askPolicy(main, 'the CIB')
  const advice = [!cause && lasting(period, lookUp)]
  const placed = end ? undefined : state.first('unplaced', { resource: main.resource, program: 'configuration' })
  const reasons = [meaningOf(main), claim(`${placed?.reason}`, placed)]
  return { cause, severity: end ? 'note' : placed ? 'change' : 'possible', reasons, advice }
}

/** Finds the period that a decision reacts to. Failures and fencings affect other nodes too, through constraints. */
function causeOfDecision(decision: Fact, state: State, obstacles: readonly Aspect[] = []): Period | undefined {
  const { at, node, host, resource, reason, cause } = decision
  if (cause === 'no-quorum' || reason?.includes('no quorum')) return state.causeAmong('quorum', host, at, Infinity)
  const hadEnded = ({ aspect, end }: Period) =>
    end &&
    (aspect === 'operation' ? end.at < at - skew : /^(?:switched-off|ban)$/.test(aspect) && end.order < decision.order)
  // A ban or move names no node that identifies its effect, which is therefore the first decision after it.
  const isSpent = ({ first }: Period) =>
    first.name?.startsWith('cli-') && state.first('planned', {}, first.at, at - 2 * second)
  const recent = (aspect: Aspect, span = reaction) =>
    state.current(aspect, at, span).filter(one => !hadEnded(one) && !isSpent(one))
  const isUnnamed = (name: string) => /^(?:a node|its node|the cluster)$/.test(name)
  const isOwn = ({ first }: Period) =>
    first.resource ? first.resource === resource : first.node === node || isUnnamed(first.node) || node === 'its node'
  if (cause === 'command') return undefined
  if (cause === 'standby')
    return recent('switched-off', Infinity).find(one => one.node === node && one.first.name === 'standby')
  if (cause === 'shutdown') return state.causeAmong('shutdown', node, at, Infinity)
  return [
    ...state.current(obstacles, at, minute),
    ...recent('switched-off', second).filter(isOwn),
    ...recent('fencing', 5 * minute).filter(isOwn),
    ...recent('operation', 5 * minute).filter(({ first }) => first.resource === resource),
    ...recent('active-twice'),
    ...recent('switched-off').filter(isOwn),
    ...state.current(['unfit', 'shutdown'], at, minute).filter(one => isOwn(one) && (one.end?.at ?? at) >= at - skew),
    ...state
      .current(['membership', 'remote'], at, reaction)
      .filter(one => isOwn(one) && (one.end?.at ?? at) >= at - skew),
    ...recent('ban').filter(({ first }) => first.resource?.includes(resource ?? '')),
    ...recent('quorum').filter(one => one.node === host && !one.end),
    ...(['operation', 'fencing', 'ticket', 'switched-off'] as const).flatMap(aspect => recent(aspect).slice(-1)),
  ][0]
}

/** Agents set their attributes all the time. Of those, only a promotion score explains a decision. */
function bearsOn({ kind, name, value }: Fact, plans: readonly Fact[]): boolean {
  if (kind === 'cleared') return plans.some(({ action }) => action !== 'Stop')
  if (kind !== 'attribute' || (name === 'standby' && value !== 'on')) return true
  return plans.some(({ resource, action }) => name === `master-${resource}` && action === 'Demote')
}

/** Finds a join of the target node just before a move. When the cluster starts, the old node joins too. */
function failbackOf({ node, to, host, at, reason }: Fact, state: State): Claim | undefined {
  const joins = state.all('node-joined', { host }, at - minute, at)
  const join = joins.findLast(one => one.node === to) ?? joins.findLast(one => /^node \d+$/.test(one.node))
  // A node is usually put in standby before it is stopped.
  if (state.first('node-shutdown', { node }, at, at + minute)) return undefined
  if (!join || reason || !to || state.first('node-joined', { node, host }, join.at - reaction, at)) return undefined
  const text = `Possibly because ${join.node} had joined ${duration(at - join.at)} before: resources move to a node that returns, unless resource-stickiness keeps them where they run.`
  return guessed(claim(text, join))
}

export function isRedefinition({ reason }: Pick<Fact, 'reason'>): boolean {
  return reason === 'resource definition change'
}

/** Explains the scheduler's reason, if that is jargon. */
function meaningOf({ reason = '', resource, instance }: Fact): string | undefined {
  const [, other] = /^(?:unrunnable|colocation with|required) (?!stonith |one-or-more)(\S+)/.exec(reason) ?? []
  if (reason === 'node availability')
    return `The scheduler had no node for ${instance ? 'this instance of ' : ''}${resource}, as when it or what it depends on is disabled or banned, or its node leaves.`
  if (isRedefinition({ reason })) return `The parameters of ${resource} were changed.`
  return other && `A constraint or a group ties ${resource} to ${other}.`
}

export const policyQuestion = 'Which constraint or score decided'

function askPolicy({ resource = 'RESOURCE' }: Fact, file: string): string {
  return `${policyQuestion}: run \`muster policy --why ${shellWord(resource)}\` on ${file}.`
}
