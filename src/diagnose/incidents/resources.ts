import { describe, nodeList } from '../facts/describe.ts'
import { type Fact, isOfFenceDevice, minute, resultOf, second, skew } from '../facts/fact.ts'
import { distinctBy } from '../grouped.ts'
import { isInfinite, meaningOfInfinity, meaningOfResult, usualCauseOf } from '../meanings/agent-results.ts'
import type { Candidate, Claim } from '../state/claims.ts'
import { factOf, type Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'
import type { Draft, Narrator } from './account.ts'
import { agentMessages, agentQuotation, otherMessage } from './agents.ts'
import { cleanUp, commandsFor, isOfProxmox, testDevice } from './commands.ts'
import { actionsIn } from './decisions.ts'
import { recoveryText } from './dependents.ts'
import { diagnoseFailure, type FailureDiagnosis } from './failure.ts'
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
  const diagnosis = diagnoseFailure(period, state)
  const { failures, main, agents, bans, plans, isRecalled, redefined, restart, interruptions, end } = diagnosis
  const { first, last, facts } = period
  const { resource = '' } = first
  const said = agentMessages(
    agents,
    failures.map(([best]) => best),
    state,
  )
  const elsewhere = facts.filter(({ action, node }) => action === main.action && node !== main.node)
  const besides = otherMessage(agents, elsewhere, said, state)
  const { advice = [], reasons = [], ...usual } = reasonsFor(main, first, [said, besides], state)
  const cause = general.cause ?? restart
  const done = state.all('operation-done', { resource }, first.at, (period.end ?? last).at)
  return {
    event: claim(failures.map(failureText).join(', and '), ...failures.flat()),
    meaning: [...circumstancesText(diagnosis), ...reactionText(diagnosis)],
    ...usual,
    reasons: [...reasons, !cause && say`Before that, ${redefined}.`],
    cause,
    ...(isRecalled && bans.length + plans.length === 0 && { severity: 'possible' }),
    end,
    isEndLate: interruptions.isLate,
    outcome: [outcomeOf(diagnosis, state), ...sequelText(diagnosis, state)],
    advice: adviceOn(diagnosis, advice, state),
    covers: [...bans, ...agents, ...state.periods('record').filter(one => one.first.resource === resource)],
    evidence: [...said.from, ...done.filter(({ order }) => order > first.order)],
  }
}

type Sentences = NonNullable<Draft['meaning']>

function failureText([best, ...others]: readonly [Fact, ...Fact[]]): string {
  const also = others.length > 0 ? ` (and failed on ${nodeList(others.map(({ node }) => node))} too)` : ''
  return describe(resultOf(best)) + also
}

function circumstancesText(diagnosis: FailureDiagnosis): Sentences {
  const { period, main, isRecalled, recurrences, recoveries, ignored, cleanup, maintenance, alongside } = diagnosis
  const failedStop =
    'After a failed stop the cluster by default fences the node, or without fencing blocks the resource.'
  const recurred = `It failed again after its ${recurrences > 1 ? 'recoveries, last' : 'recovery,'}${timed('at', period.last)}.`
  const again = `The cluster decided at least ${recoveries.length} times to recover it, last${timed('at', recoveries.at(-1))}: it fails again${period.relapses > 0 ? '' : ', or its recovery does not finish'}.`
  const unnoticed = `That was found at the end of a maintenance, so it may have failed at any time${timed('since', maintenance?.first) || ' during it'}.`
  const common = `${namesIn(alongside, 'resource', 3)} failed within the same minute, which suggests a common cause.`
  return [
    main.action === 'stop' && !isOfProxmox(main) && claim(failedStop, main),
    isRecalled && 'Pacemaker repeats such a record until a cleanup, so it may be an old failure.',
    [
      recurrences > 0 && recoveries.length <= recurrences && claim(recurred, period.last),
      recoveries.length > 1 && claim(again, ...recoveries.toReversed()),
    ],
    say`${ignored}.`,
    claim(`It failed again after the cleanup or expiry${timed('at', cleanup)}.`, cleanup),
    claim(unnoticed, maintenance?.end, maintenance?.first),
    claim(common, ...alongside),
  ]
}

function reactionText({ period, main, dependents, bans, held, standby, promotion }: FailureDiagnosis): Sentences {
  const entailed =
    main.action === 'start'
      ? `That affected ${namesIn(dependents, 'resource', 3)} too.`
      : `The cluster decided to ${actionsIn(dependents)} too.`
  const why = held?.why ? `: ${held.why}` : ', as it does with on-fail=stop'
  return [
    claim(entailed, ...dependents),
    banOf(bans, period.first),
    claim(`The cluster stopped it instead of restarting it${why}.`, held),
    claim(`That put ${standby?.node} in standby until a cleanup or failure-timeout (on-fail=standby).`, standby),
    promotion?.node !== main.node && say`${promotion}.`,
  ]
}

/** Says what followed the end of the failure, or its cleanup. */
function sequelText({ period: { end, repair }, held, standby, relapse }: FailureDiagnosis, state: State): Sentences {
  const again = claim(`It failed again after a cleanup or expiry, last${timed('at', relapse)}.`, relapse)
  if (!end) return [[again, say`But ${repair}${timed('at', repair)}.`]]
  const plans = end.kind === 'running' ? state.all('planned', { resource: end.resource }, end.at, end.at) : []
  return [
    say`Then ${plans.find(one => one.to && one.order > end.order)}.`,
    (held ?? standby) && say`${repair}${timed('at', repair)}.`,
  ]
}

function adviceOn(diagnosis: FailureDiagnosis, onReason: Sentences, state: State): Sentences {
  const { period, main, agents, bans, relapse, cleanup, standby, held, interruptions } = diagnosis
  const commands = commandsFor(main, state)
  const clean = cleanUp(main, commands)
  const blocking = period.repair ? undefined : (standby ?? held)
  return [
    agents[0]?.aspect === 'fence-device' && !agents[0].first.explanation && claim(testDevice, agents[0].first),
    ...onReason,
    [
      claim(clean, relapse),
      ...remediesFor(period, main, bans, state),
      unless(['cleared', { resource: main.resource }, period.last.at + skew], clean, cleanup, blocking),
    ],
    main.kind === 'operation-timeout' && claim(`If it was only slow, raise the timeout of its ${main.action}.`, main),
    interruptions.pending.length > 0 && `See ${commands.status} for whether the recovery has finished by now.`,
  ]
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
  const earlier = first.action !== action && meaningOfResult(first.action, resultOf(first).reason ?? first.value).trim()
  const warnings = state.all('agent-warning', { resource, host: node }, at - minute, at)
  const subject = earlier ? `The result of the ${action}` : 'That'
  const meaning = isInfinite(main.count) ? meaningOfInfinity : meaningOfResult(action, result, agent, subject)
  const meant = meaning && claim(`${meaning} ${usual?.text ?? ''}`.trim(), main)
  const reasons = [earlier && claim(earlier, first), meant, quoting('Before that, the agent warned', warnings), besides]
  return { reasons, usually: usual?.text, advice: [read] }
}

/** Says whether the resource runs again. Another instance of a clone may run, or have taken over. */
function outcomeOf(diagnosis: FailureDiagnosis, state: State): Candidate[] {
  const { period, main, isLoop, interruptions, stillStopped: shown, lostInstance } = diagnosis
  const { first, last, end } = period
  const { resource } = first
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
    say`In part: ${period.end}. No recognised line shows the instance on ${lostInstance?.node} running again.`,
    isLoop && interruptions.pending.length === 0
      ? say`For now: ${end}${timed('at', end)}.`
      : end && recoveryText(end, first, interruptions),
    { ...partly, lasting: period, open: true },
    unended(period, `${awaited}: see ${commandsFor(main, state).status}`),
  ]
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

/** Within one second, a ban may be sorted behind its cleanup and so last until the next failure, whose own line is then cited. */
function banOf(bans: readonly Period[], failure: Fact): Claim | undefined {
  const all = bans.map(
    ({ main, facts }) => facts.find(one => one.kind === main.kind && one.at >= failure.at - second) ?? main,
  )
  const [first] = all
  const same = all.filter(one => one.kind === first?.kind && one.resource === first.resource)
  return first && sentence(claim(describe({ ...first, node: nodeList(same.map(({ node }) => node)) }), ...same))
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
    reasons: [agentQuotation(said[0], said), isInfinite(value) && meaningOfInfinity.trim(), result],
    advice: [`See ${commandsFor(period.main, state).status} for how ${resource} failed.`, ...advice],
  }
}
