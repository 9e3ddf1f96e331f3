import { describe, leadOfMessage as lead, nodeList } from '../facts/describe.ts'
import { type Fact, isOfFenceDevice, minute, resultOf, second, skew } from '../facts/fact.ts'
import { distinctBy, groupedBy } from '../grouped.ts'
import { isInfinite, meaningOfInfinity, meaningOfResult, usualCauseOf } from '../meanings/agent-results.ts'
import type { Candidate, Claim } from '../state/claims.ts'
import { closedAt, factOf, type Period } from '../state/periods.ts'
import { aftermath, type State } from '../state/state.ts'
import type { Draft, Narrator } from './account.ts'
import { agentMessages, isAbout, otherMessage } from './agents.ts'
import { cleanUp, commandsFor, isOfProxmox, testDevice } from './commands.ts'
import { actionsIn, isRedefinition } from './decisions.ts'
import { interruptionsOf, recoveryText } from './dependents.ts'
import {
  claim,
  lasting,
  namesIn,
  open,
  overSince,
  quoting,
  say,
  sentence,
  timed,
  unended,
  unless,
} from './sentences.ts'

/** Explains the failed operations of one resource, and its recovery. */
export const operationAccount: Narrator = (period, state, general) => {
  const { first, last, facts, end } = period
  const { resource = '' } = first
  const failures = [...groupedBy(facts, ({ action }) => action).values()].map(failureOf)
  const reports = failures.flatMap(({ from }) => from.slice(0, 1))
  // A monitor that fails first only sets off the recovery, whose failure weighs more.
  const main = reports.find(({ action }) => action === 'stop') ?? reports.at(-1) ?? first
  const bans = bansAfter(period, state)
  const agents = state.periods(['agent', 'fence-device']).filter(one => isDuring(one, period) && isAbout(one, period))
  const said = agentMessages(agents, reports, state)
  const recoveries = recoveriesIn(period, state)
  // The scheduler recovers a resource only while it is failed, so the record is then a present one.
  const isRecalled = recoveries.length === 0 && facts.every(({ kind, when }) => kind === 'failure-on-record' && !when)
  const plans = state.all('planned', { resource }, first.at, last.at + 5 * second)
  const promotion = promotionAfter(period, state)
  const interruptions = interruptionsOf(period, state)
  const isAwaited = interruptions.pending.length > 0
  const standby = plans.find(({ why }) => why?.endsWith('(on-fail=standby)'))
  const held =
    recoveries.length + bans.length === 0 && main.action === 'monitor'
      ? plans.find(one => isHeldStopped(one, main))
      : undefined
  const decided = recoveries.flatMap(({ at, node }) =>
    state.all('planned', {}, at, at + second).filter(one => one.node === node || one.action === 'Restart'),
  )
  const dependents = distinctBy(decided, one => one.resource).filter(
    one => one.resource !== resource && one.action !== 'Recover' && !isOfFenceDevice(one),
  )
  const isLoop = period.relapses > 1 && !period.repair && bans.length === 0
  // Every node logs each rise of a fail count, or in Muster each failure, but not the recovery in between.
  const isCount = ({ program }: Fact) => program.endsWith('attrd') || (program === 'muster' && recoveries.length > 0)
  const counted = facts.filter(one => isCount(one) && one.host === last.host && one.node === last.node)
  const hasRecurred =
    (period.relapses > 0 || counted.length > 1) &&
    last.at > first.at + skew &&
    !period.repair &&
    facts.every(({ action }) => action === 'monitor')
  const again = `The cluster decided at least ${recoveries.length} times to recover it, last${timed('at', recoveries.at(-1))}: it fails again${period.relapses > 0 ? '' : ', or its recovery does not finish'}.`
  const failedStop =
    'After a failed stop the cluster by default fences the node, or without fencing blocks the resource.'
  const elsewhere = facts.filter(({ action, node }) => action === main.action && node !== main.node)
  const besides = otherMessage(agents, elsewhere, said, state)
  const { advice = [], reasons = [], ...usual } = reasonsFor(main, first, [said, besides], state)
  const redefined = state
    .all('configured', { resource }, first.at - minute, first.at)
    .find(one => one.order < first.order)
  const cleanups = state.all('cleared', { resource, node: last.node }, first.at + skew, last.at)
  const cleanup = cleanups.find(({ order }) => facts.some(one => one.order > order && one.kind !== 'failure-on-record'))
  const relapse = period.repair && !end ? lastingFailure(period, state) : undefined
  const isRedefined = (one: Fact) => one.resource === resource && isRedefinition(one)
  const cause = general.cause ?? state.current('plan', first.at, minute).findLast(one => one.facts.some(isRedefined))
  const done = state.all('operation-done', { resource }, first.at, (end ?? last).at)
  const forNow = say`For now: ${end}${timed('at', end)}.`
  const recovered = isLoop && !isAwaited ? forNow : end && recoveryText(end, first, interruptions)
  return {
    event: claim(failures.map(({ text }) => text).join(', and '), ...failures.flatMap(({ from }) => from)),
    meaning: [
      main.action === 'stop' && !isOfProxmox(main) && claim(failedStop, main),
      isRecalled && 'Pacemaker repeats such a record until a cleanup, so it may be an old failure.',
      [
        (isLoop || hasRecurred) &&
          recoveries.length <= Math.max(period.relapses, counted.length - 1) &&
          claim(
            `It failed again after its ${period.relapses > 1 || counted.length > 2 ? 'recoveries, last' : 'recovery,'}${timed('at', last)}.`,
            last,
          ),
        recoveries.length > 1 && claim(again, ...recoveries.toReversed()),
      ],
      say`${state.first('failure-ignored', { resource }, first.at, Math.min(last.at + 5 * second, closedAt(period)))}.`,
      claim(`It failed again after the cleanup or expiry${timed('at', cleanup)}.`, cleanup),
      maintenanceBefore(first, state),
      alongside(period, state),
      claim(
        main.action === 'start'
          ? `That affected ${namesIn(dependents, 'resource', 3)} too.`
          : `The cluster decided to ${actionsIn(dependents)} too.`,
        ...dependents,
      ),
      banOf(bans, first),
      claim(
        `The cluster stopped it instead of restarting it${held?.why ? `: ${held.why}` : ', as it does with on-fail=stop'}.`,
        held,
      ),
      claim(`That put ${standby?.node} in standby until a cleanup or failure-timeout (on-fail=standby).`, standby),
      promotion?.node !== main.node && say`${promotion}.`,
    ],
    ...usual,
    reasons: [...reasons, !cause && say`Before that, ${redefined}.`],
    cause,
    ...(isRecalled && bans.length + plans.length === 0 && { severity: 'possible' }),
    end: interruptions.resumed.at(-1) ?? end,
    isEndLate: interruptions.isLate,
    ...((stillStopped(period, state) || lostInstance(period, state) || isAwaited) && { end: undefined }),
    outcome: [
      outcomeOf(period, main, end && recovered, state),
      end?.kind === 'running' &&
        say`Then ${state.all('planned', { resource }, end.at, end.at).find(one => one.to && one.order > end.order)}.`,
      end
        ? (held ?? standby) && say`${period.repair}${timed('at', period.repair)}.`
        : [
            claim(`It failed again after a cleanup or expiry, last${timed('at', relapse)}.`, relapse),
            say`But ${period.repair}${timed('at', period.repair)}.`,
          ],
    ],
    advice: [
      agents[0]?.aspect === 'fence-device' && !agents[0].first.explanation && claim(testDevice, agents[0].first),
      ...advice,
      [
        claim(cleanUp(main, commandsFor(main, state)), relapse),
        ...remediesFor(period, main, bans, state),
        unless(
          ['cleared', { resource }, last.at + skew],
          cleanUp(main, commandsFor(main, state)),
          cleanup,
          !period.repair ? (standby ?? held) : undefined,
        ),
      ],
      main.kind === 'operation-timeout' && claim(`If it was only slow, raise the timeout of its ${main.action}.`, main),
      isAwaited && `See ${commandsFor(main, state).status} for whether the recovery has finished by now.`,
    ],
    covers: [...bans, ...agents, ...state.periods('record').filter(one => one.first.resource === resource)],
    evidence: [...said.from, ...done.filter(({ order }) => order > first.order)],
  }
}

/** Finds the last decision on who takes the role after a failure. */
function promotionAfter({ first, last, repair }: Period, state: State): Fact | undefined {
  const { resource } = first
  const done = state.all('operation-done', { resource }, last.at).find(({ action }) => action === 'promote')
  return state
    .all('planned', { resource }, first.at, Math.min(done?.at ?? Infinity, last.at + minute / 2))
    .findLast(({ action, order }) => action === 'Promote' && order < (repair?.order ?? Infinity))
}

/** Nothing is monitored in maintenance, so a failure that is found at its end may be as old as the maintenance. */
function maintenanceBefore({ node, resource, at, action }: Fact, state: State): Claim {
  const ended = state.current('switched-off', at, Infinity).find(({ first, end }) => {
    const isMeant = first.resource ? first.resource === resource : [node, 'the cluster'].includes(first.node)
    return action === 'monitor' && isMeant && first.name?.startsWith('maintenance') && end && end.at <= at + second
  })
  const text = `That was found at the end of a maintenance, so it may have failed at any time${timed('since', ended?.first) || ' during it'}.`
  return claim(text, ended?.end, ended?.first)
}

/** Finds the latest failure of the resource, if that is of a later period which has not ended either. */
function lastingFailure(period: Period, state: State): Fact | undefined {
  const latest = state.periods('operation').findLast(({ first }) => first.resource === period.first.resource)
  return latest === period || latest?.end ? undefined : latest?.last
}

/** Whether a decision answers a failure with a stop alone. */
function isHeldStopped({ action, node, at, reason, why, instance }: Fact, failure: Fact): boolean {
  const isFitting = why
    ? why.includes('on-fail says')
    : reason === 'node availability' && !instance && at <= failure.at + second
  return action === 'Stop' && node === failure.node && isFitting
}

/** Gives the agent's message, or else the meaning of the result and the usual cause of that failure of that agent. */
function reasonsFor(main: Fact, first: Fact, [said, besides]: [Claim, Claim], state: State): Draft {
  const { resource = '', action = '', node, at } = main
  const agent = state.first('agent-type', { resource })?.name
  const result = resultOf(main).reason ?? main.value
  const timedOut = main.kind === 'operation-timeout' || /^timed? ?out|^OCF_TIMEOUT/i.test(result ?? '')
  const usual = isOfProxmox(main) ? undefined : usualCauseOf({ resource, agent, action, result, timedOut })
  const ownLog = `Read the log of ${resource} itself, and the system log of ${node}, at that time.`
  const read = open(usual?.advice ?? ownLog, main)
  const needsMore = action === 'monitor' || (usual?.advice && !said.from.some(one => one.explanation))
  if (said.from.length > 0) return { reasons: [said, besides], advice: [needsMore && read] }
  const meaning = isInfinite(main.count) ? meaningOfInfinity : meaningOfResult(action, result, agent)
  const earlier = first.action !== action && meaningOfResult(first.action, resultOf(first).reason ?? first.value).trim()
  const warnings = state.all('agent-warning', { resource, host: node }, at - minute, at)
  const own = earlier ? meaning.replace('That means', `The result of the ${action} means`) : meaning
  const meant = meaning && claim(`${own} ${usual?.text ?? ''}`.trim(), main)
  const reasons = [earlier && claim(earlier, first), meant, quoting('Before that, the agent warned', warnings), besides]
  return { reasons, usually: usual?.text, advice: [read] }
}

/** Says whether the resource runs again. Another instance of a clone may run, or have taken over. */
function outcomeOf(period: Period, main: Fact, ended: Claim | undefined, state: State): Candidate[] {
  const { first, last } = period
  const { resource } = first
  const shown = stillStopped(period, state)
  const done = state.all('operation-done', { resource }, first.at, last.at + skew)
  const wasPromoted = period.facts.some(({ action }) => action === 'promote' || action === 'demote')
  const roles = wasPromoted ? state.all('running', { resource, program: 'status' }).filter(({ value }) => value) : []
  const promotions = distinctBy(done, ({ node }) => node).filter(({ action }) => action === 'promote')
  const promoted = [...promotions, ...roles].find(({ node }) => node !== main.node)
  const other = promoted ?? state.first('running', { resource, program: 'status' })
  const partly = say`In part: ${promoted}. No recognised line shows it running on ${last.node} again.`
  const again = `${resource} ${{ promote: 'promoted again', migration: 'migrated', stop: 'recovered' }[last.action ?? ''] ?? `running again${state.clones.has(resource) ? ` on ${last.node}` : ''}`}`
  const awaited = last.action === 'probe' ? `a cleanup, until which ${resource} may be kept off ${last.node}` : again
  return [
    shown &&
      other &&
      claim(
        `${promoted ? 'In part' : 'No'}: ${describe(other)}, and an instance is still ${shown.reason}.`,
        other,
        shown,
      ),
    say`No: ${shown}.`,
    say`In part: ${period.end}. No recognised line shows the instance on ${lostInstance(period, state)?.node} running again.`,
    ended,
    { ...partly, lasting: period, open: true },
    unended(period, `${awaited}: see ${commandsFor(main, state).status}`),
  ]
}

/** Finds a clone's instance that was stopped for good after its start or monitor had failed. The start of another one does not replace it. */
function lostInstance({ first, facts, end }: Period, state: State): Fact | undefined {
  const { resource } = first
  const plans = state.all('planned', { resource }, first.at, end?.at)
  const failed = facts.findLast(
    ({ action, node }) =>
      (action === 'start' || action === 'monitor') &&
      plans.some(one => one.node === node && one.instance && one.action === 'Stop'),
  )
  const later = failed
    ? state
        .all(['operation-done', 'running', 'cleared'], { resource, node: failed.node }, failed.at)
        .filter(({ order }) => order > failed.order)
    : []
  return end?.node.startsWith('node ') || plans.some(({ to }) => to) || later.some(({ action }) => action !== 'stop')
    ? undefined
    : failed
}

/** A status bears only on the last failure of a resource, and not on one after whose recovery it was stopped again. */
function stillStopped(period: Period, state: State): Fact | undefined {
  const { end } = period
  const { resource, order } = period.last
  const hasLater = state.periods('operation').some(({ first }) => first.resource === resource && first.order > order)
  const isStoppedAgain =
    end &&
    !lostInstance(period, state) &&
    state.all('planned', { resource }, end.at + skew).some(one => one.action === 'Stop')
  return (end && hasLater) || isStoppedAgain ? undefined : state.first('not-running', { resource })
}

function remediesFor(period: Period, main: Fact, bans: readonly Period[], state: State): Candidate[] {
  const commands = commandsFor(main, state)
  const isCleanedUp = period.facts.every(({ node, at }) =>
    state.first('cleared', { resource: main.resource, node }, at + skew),
  )
  const allow = `If it is to run on ${main.node}, remove the cause there and run ${commands.cleanup(main.resource)}.`
  return [
    !/^(?:monitor|migration)$/.test(main.action ?? '') &&
      !isCleanedUp &&
      lasting(period, cleanUp(main, commands), main),
    main.action === 'probe' && claim(allow, main),
    ...bans.map(ban => !(ban.node === 'any node' && period.end) && lasting(ban, cleanUp(main, commands), ban.first)),
  ]
}

function isDuring({ facts }: Period, period: Period): boolean {
  const { first, last } = period
  return facts.some(({ at }) => at >= first.at - 2 * minute && at <= Math.min(last.at + minute, closedAt(period)))
}

/** A clone or group is banned under its own name, on the node of the failure. A resource that failed itself is neither. */
function bansAfter(period: Period, state: State): Period[] {
  const { first, last, facts } = period
  const failed = new Set(state.periods(['operation', 'record']).map(one => one.first.resource))
  const isOfParent = ({ resource, node, at }: Fact) =>
    !failed.has(resource) &&
    facts.some(one => one.node === node) &&
    at >= first.at - second &&
    (resource?.includes(first.resource ?? '') || at <= last.at + 5 * second)
  const cleanup = state.all('cleared', { resource: first.resource }).findLast(({ order }) => order < first.order)
  const bans = state.periods('ban').filter(one => isDuring(one, period) && one.last.order > (cleanup?.order ?? -1))
  const own = [first, ...bans.map(one => one.first).filter(isOfParent)]
  return bans.filter(ban => own.some(({ resource }) => resource === ban.first.resource))
}

/** Within one second, a ban may be sorted behind its cleanup and so last until the next failure, whose own line is then cited. */
function banOf(bans: readonly Period[], failure: Fact): Claim | undefined {
  const all = bans.map(
    ({ main, facts }) => facts.find(one => one.kind === main.kind && one.at >= failure.at - second) ?? main,
  )
  const [first] = all
  const same = all.filter(one => one.kind === first?.kind && one.resource === first.resource)
  return first && sentence(claim(describe({ ...first, node: nodeList(same.map(({ node }) => node)) }), ...same))
}

/** Names the other resources whose monitors failed within a minute. A record of the scheduler does not have the time of its failure. */
function alongside(period: Period, state: State): Candidate {
  const failure = period.first
  const isFound = ({ kind, action }: Fact) => kind !== 'failure-on-record' && action === 'monitor'
  const isCuredBefore = (one: Period, other: Period) =>
    Math.min(one.end?.at ?? Infinity, closedAt(one) - aftermath) < other.first.at - aftermath
  const near = state
    .near('operation', failure.at, minute)
    .flatMap(one => (isCuredBefore(one, period) || isCuredBefore(period, one) ? [] : one.first))
  const others = near.filter(one => isFound(one) && one.resource !== failure.resource && one.at <= closedAt(period))
  const text = `${namesIn(others, 'resource', 3)} failed within the same minute, which suggests a common cause.`
  return isFound(failure) && claim(text, ...others)
}

/** Finds the decisions to recover the resource of a period. One failure may lead to several transitions, which count once. */
function recoveriesIn({ first, last, facts, end }: Period, state: State): Fact[] {
  const until = Math.min(end?.at ?? Infinity, last.at + 5 * minute)
  const plans = state.all('planned', { resource: first.resource }, first.at, until)
  const all = plans.filter(({ action, node }) => action === 'Recover' && facts.some(one => one.node === node))
  return all.filter((one, i) => one.at - (all[i - 1]?.at ?? -Infinity) > minute / 2)
}

/** Describes the failures of one action by the most informative of the lines in which several daemons report the first. */
function failureOf(reports: readonly Fact[]): Claim {
  // A node that is known only by its id may be one of those that other lines name.
  const byName = reports.filter(({ node }) => !/^(?:node \d+|this node|its node)$/.test(node))
  const all = byName.length > 0 ? byName : reports
  const weight = ({ kind, span, reason = '', why = '' }: Fact) =>
    (span ? 2_000 : kind === 'operation-timeout' ? 1_000 : kind === 'failure-on-record' ? -3 : 0) +
    (reason + why).length
  // A failure that is known only from its fail count has no result to tell.
  const withResult = new Set(
    all.flatMap(({ kind, reason, node }) => (kind === 'operation-timeout' || reason ? node : [])),
  )
  const earliest = all.find(({ node }) => withResult.has(node)) ?? all[0]
  const own = all.filter(({ node }) => node === earliest?.node)
  // A later failure on that node may have another result.
  const known = own.find(({ kind, reason }) => kind !== 'failure-on-record' && (kind === 'operation-timeout' || reason))
  const relapse = own.find(({ kind, at }) => kind !== 'failure-on-record' && at > (known?.at ?? Infinity) + skew)
  const best = own.filter(({ at }) => at < (relapse?.at ?? Infinity)).reduce((a, b) => (weight(b) > weight(a) ? b : a))
  const others = distinctBy(all, ({ node }) => node).filter(({ node }) => node !== best.node)
  const also = others.length > 0 ? ` (and failed on ${nodeList(others.map(({ node }) => node))} too)` : ''
  return claim(describe(resultOf(best)) + also, best, ...others)
}

/** Explains a resource that the scheduler found on several nodes. One node's log may have its stop, but not the start elsewhere. */
export const twiceAccount: Narrator = ({ main, end }, state) => {
  const { resource, host, at, count } = main
  const cause = state.current('membership', at, Infinity, host).findLast(one => one.end && one.end.at <= at + skew)
  const halts = ['node-shutdown', 'fenced', 'started', 'boot'] as const
  const ranApart = cause && !state.first(halts, { node: cause.first.node }, cause.first.at - minute / 6, at)
  const stop = state.all('operation-done', { resource }, at, end?.at).find(({ action }) => action === 'stop')
  const isLast = stop && count === '2' && (!end || state.first('node-lost', {}, stop.at, end.at))
  return {
    cause,
    ...(ranApart && { advice: ['Check any shared data for damage, and see that fencing is enabled.'] }),
    ...(isLast && { end: stop, outcome: [say`${overSince(stop, main)} ${stop}.`] }),
    ...(isOfFenceDevice(main) && { severity: 'note' }),
    ...(main.reason && { meaning: ['With multiple-active=block, the cluster leaves that to an administrator.'] }),
  }
}

/** Explains a ban whose failure is not in the logs. */
export const banAccount: Narrator = (period, state, { advice }) => {
  const { resource, node, value, at, kind } = period.main
  const failed = state.periods('operation').findLast(({ first }) => first.resource === resource && first.at <= at)
  const agent = state.periods('agent', node).findLast(({ first }) => first.resource === resource)
  const said = agent?.facts.filter(one => !failed && one.at <= at + second) ?? []
  const barred = factOf(period, 'barred')
  const meant = barred && meaningOfResult('', barred.reason ?? barred.value).trim()
  const result = meant && claim(meant, barred)
  return {
    cause: failed ?? state.periods('record', node).find(({ first }) => resource?.includes(first.resource ?? '')),
    ...(period.end?.kind === 'operation-begun' && { severity: 'possible' }),
    meaning: [kind === 'banned' && lasting(period, 'It may not run there until its failures are cleaned up.')],
    reasons: [quoting(lead(said[0]), said), isInfinite(value) && meaningOfInfinity.trim(), result],
    advice: [`See ${commandsFor(period.main, state).status} for how ${resource} failed.`, ...advice],
  }
}
