import { duration } from '../duration.ts'
import { describe } from '../facts/describe.ts'
import { type Fact, followsForCertain, isOfFenceDevice, minute, second, skew, upAgain } from '../facts/fact.ts'
import { blamedIn } from '../facts/records.ts'
import { pacemaker } from '../facts/wordings/pacemaker.ts'
import { meaningOfFencingReason, peerIsGone } from '../meanings/reasons.ts'
import { type Claim, supports } from '../state/claims.ts'
import { closedAt, factOf, type Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'
import type { Draft, Narrator } from './account.ts'
import { commandsFor, isOfProxmox, testDevice } from './commands.ts'
import { isHalt } from './daemons.ts'
import { maintenanceDuring, recoveryOf, resumptionAfter } from './recovery.ts'
import { missedFencing, missedReset } from './resets.ts'
import { claim, namesIn, open, say, sentence, timed, unended, unless } from './sentences.ts'

const findRequester = 'Find out who or what made the request: see the shell history or the audit log of each node.'
const addDelay = 'Unless one node has a fencing delay (`pcmk_delay_base`), both may be fenced.'
/** Whether these periods of the victim came first or followed from the fencing, they are part of its incident. */
const ofVictim = [
  'membership',
  'link',
  'reset',
  'reboot',
  'plan',
  'daemon',
  'token',
  'stall',
  'unclean',
  'servant',
] as const

/** Explains why a node was to be fenced, whether that succeeded, and which resources were recovered. */
export const fencingAccount: Narrator = (period, state) => {
  const { node, first } = period
  const done = factOf(period, 'fenced', 'fence-received', 'fenced-alive')
  const until = (done ?? period.last).at
  const plans = state.all('planned', {}, first.at, Math.min(until + minute / 2, closedAt(period) - skew))
  const own = plans.filter(one => one.node === node || one.action === 'Promote')
  const earlier = state.periods('fencing', node).map(closedAt)
  // What the victim logged before its last start belongs to an earlier incident.
  const starts = orderIn(period) ? state.all('started', { node }, -Infinity, first.at - skew).map(({ at }) => at) : []
  const from = Math.max(first.at - 3 * minute, ...earlier.filter(at => at < first.at), ...starts)
  const isNear = ({ aspect, first: fact, last }: Period) =>
    (aspect !== 'plan' || last.at >= first.at - skew) &&
    (aspect === 'reboot' ? upAgain(fact) : fact.at) > from &&
    fact.at < Math.min(until + minute, closedAt(period))
  const related = state.periods(ofVictim).filter(one => one.first.node === node || one.node === node)
  const result = done ? afterSuccess(period, done, own, state) : afterFailure(period, state)
  const trigger = triggerOf(period, state)
  const attempts = ['fence-wanted', 'fence-requested', 'fence-delayed'] as const
  const counters = state.near('fencing', first.at, Infinity, first.host).flatMap(one => one.facts)
  const rival = state.all(attempts, { host: node }, first.at - minute / 2, until).find(one => counters.includes(one))
  const race = claim(`${node} tried to fence ${first.host} at the same time, as both sides of a split do.`, rival)
  const restart = done && rival && state.first('started', { node: first.host }, until, until + 10 * minute)
  const twice = `${first.host} started again too, with no shutdown logged: possibly both were fenced.`
  const both = unless([['node-shutdown', 'stopped'], { node: first.host }, until, restart?.at ?? 0], twice, restart)
  const delay = first.host !== node && unless(['fence-delayed', {}, first.at - minute / 2, until], addDelay, rival)
  return {
    ...(isOfProxmox(first) && { usually: 'Usually the node went down, or lost its network.' }),
    ...result,
    ...(restart && supports(state, both) && recoveryOf(restart, [], state, node, until)),
    ...trigger,
    meaning: [
      ...(result.meaning ?? []),
      ...(trigger.meaning ?? []),
      delayByMaintenance(period, state),
      ...(first.host === node ? [] : [race, both]),
    ],
    advice: [...(result.advice ?? []), delay, ...(trigger.advice ?? [])],
    covers: [...related.filter(isNear), ...(result.covers ?? []), ...state.periods('dlm').filter(isNear)],
    evidence: [...own, state.first('input-saved', {}, first.at, first.at + second), ...(result.evidence ?? [])],
  }
}

/** The cluster fences no lost node while it manages no resource. */
function delayByMaintenance({ node, first }: Period, state: State): Claim | undefined {
  const [loss] = state
    .periods('membership')
    .filter(one => one.first.node === node && one.first.at < first.at && (one.end?.at ?? Infinity) >= first.at)
  if (!loss) return undefined
  const held = state
    .periods('switched-off')
    .find(
      ({ first: on, end }) =>
        on.name === 'maintenance-mode' &&
        on.at <= loss.first.at &&
        end &&
        end.at > loss.first.at &&
        Math.abs(end.at - first.at) <= 10 * second,
    )
  const text = `The fencing had waited${timed('since', loss.first)}, because`
  return held
    ? claim(`${text} maintenance-mode was on.`, held.end, held.first)
    : claim(
        `${text} no resource was managed, as in maintenance-mode.`,
        state.first('unmanaged', {}, loss.first.at, first.at),
      )
}

function afterSuccess(period: Period, done: Fact, plans: readonly Fact[], state: State): Draft {
  const { node, facts } = period
  const received = factOf(period, 'fence-received')
  const missed = (received && missedReset(received, state)) ?? missedFencing(period, done, state)
  if (missed) return missed
  const sbd = received ?? factOf(period, 'fence-written')
  const text = done.kind === 'fenced' ? describe(done) : `${node} was fenced by ${done.by}`
  const event = claim(sbd ? `${text} through sbd` : text, done, sbd)
  const heard = factOf(period, 'fenced-alive')
  const alive = heard ?? facts.find(one => one.kind === 'fenced' && one.host === node && isOfPeer(one))
  if (!alive) {
    const failure = factOf(period, 'device-failed', 'no-device', 'fence-failed')
    const joined = state.first('node-joined', { node, host: period.first.host }, period.first.at + second, done.at)
    const early =
      joined &&
      joined.order < done.order &&
      claim(`It had joined again${timed('at', joined)}, before the fencing was reported.`, joined)
    const recovered = { event, meaning: [early], ...recoveryOf(done, plans, state, node) }
    if (!failure || failure.order > done.order) return recovered
    const covers = complaintsDuring(period, state)
    const meaning = [
      say`${done.at > failure.at ? duration(done.at - failure.at) : 'Just'} before that, ${failure}.`,
      say`${covers[0]?.facts.find(({ at }) => at >= period.first.at - second)}.`,
    ]
    return { ...recovered, meaning, covers, advice: [claim(testDevice, failure)] }
  }
  const shutdown = state.first('cluster-shutdown', { node }, alive.at, alive.at + minute)
  const advice = `If ${node} rebooted faster than the report came, delay the start of the cluster at boot. Otherwise the device reported success without a reset, as fence_scsi and fence_mpath do, and IPMI with method=cycle may.`
  return {
    event,
    ...recoveryOf(alive, plans, state, node, heard && alive.at + 10 * second),
    meaning: [
      claim(`${node} was running when the fencing was reported.`, alive),
      [say`${shutdown}.`, claim('Its Pacemaker then stops, or with fence-reaction=panic resets it.', heard)],
    ],
    covers: heard ? state.near('shutdown', heard.at, minute / 4, node) : [],
    advice: [claim(advice, alive)],
  }
}

/** Whether Pacemaker reports that another node has carried out a fencing. */
function isOfPeer({ program, by, node }: Fact): boolean {
  return pacemaker.programs.test(program) && by !== undefined && by !== node && !by.includes(' ')
}

function afterFailure(period: Period, state: State): Draft {
  const { node, first, last, facts } = period
  const failure = factOf(period, 'device-failed', 'no-device', 'fence-failed', 'fence-given-up')
  const acted = !failure && facts.findLast(({ kind, device }) => kind === 'fence-requested' && device)
  if (acted) return { event: say`${acted}`, outcome: [unended(period, 'that the cluster was told of it', acted)] }
  const abandoned = factOf(period, 'fence-given-up')
  const devices = complaintsDuring(period, state)
  const complaint = devices[0]?.facts.find(({ at }) => at >= first.at - second)
  const sign = complaint ?? failure
  const back = state.all('node-joined', { node }, last.at).find(one => followsForCertain(one, last))
  // Both sides of a split try to fence, and the loser logs only its request.
  const resets = ['boot', 'zeros', 'fenced', 'fence-received', 'host-shutdown', 'started'] as const
  const ends = state.all(resets, { node: first.host }, last.at, last.at + 10 * minute)
  // A fence device may press the power key.
  const beaten =
    !failure &&
    first.host !== node &&
    ends.find(one =>
      one.kind === 'started'
        ? !state.first('node-shutdown', { node: first.host }, last.at, one.at)
        : one.kind !== 'host-shutdown' || one.reason,
    )
  const offline = state.first(['node-offline', 'node-joined'], { node, program: 'status' })
  // A node that an operator wants fenced may be running its resources as before.
  const isAwaited = !orderIn(period) || lossesOf(node, last, state).length > 0
  const isLast =
    !failure && last.host === node && !state.first('any', { host: node }, last.at + 10 * second) && orderIn(period)
  const notice = state.first(['planned', 'operation-done', 'fence-requested'], { host: first.host })
  const held = !failure && !back && !factOf(period, 'fence-requested') && maintenanceDuring(first, state)
  const isHeld = held && held.from.length > 0
  const mayBeFiltered = pacemaker.programs.test(first.program) && !notice && !failure && !isHeld
  const waiting = state
    .all('planned', { node }, first.at, last.at)
    .filter(one => !one.instance && !isOfFenceDevice(one))
  const named = waiting.length > 0 ? ` (${namesIn(waiting, 'resource', 4)})` : ''
  const listDevices = `Check that a device is enabled for the exact name ${node}: see ${commandsFor(failure ?? first, state).devices(node)}, pcmk_host_list and pcmk_host_map.`
  return {
    event: claim(`${node} was to be fenced${failure ? `, but ${describe(failure)}` : ''}`, failure ?? period.main),
    meaning: [
      abandoned !== failure && say`${abandoned}.`,
      say`${complaint}.`,
      sign?.explanation && claim(sign.explanation.text, sign),
    ],
    outcome: [
      unended(period, `a successful fencing of ${node}`),
      mayBeFiltered && claim('That is logged at the level notice, which a filtered log may lack.', last),
      [
        beaten &&
          !(back && back.at < beaten.at - minute) &&
          say`Before any result was logged, ${beaten}: possibly the other side was faster.`,
        claim(`It joined again${timed('at', back)}.`, back),
        !failure && say`But after that, ${state.all('boot', { node }, first.at).at(0)}.`,
        say`But ${offline}: if it is newer than the logs, recovery no longer waits for that.`,
        held,
        isLast && claim(`The log of ${node} ends there, as it does after a successful one.`, last),
        isAwaited &&
          claim(
            `Its resources${named} are not recovered until it is fenced, or confirmed to be off.`,
            last,
            waiting[0],
          ),
      ],
      !beaten && back?.program !== 'status' && resumptionAfter(back, state),
    ],
    advice: [
      isHeld && `To have ${node} fenced and its resources recovered, end the maintenance.`,
      failure?.kind === 'no-device' && !complaint ? listDevices : claim(sign?.explanation?.advice ?? testDevice, sign),
    ],
    covers: devices,
    ...(beaten && beaten.kind === 'fenced' && beaten.by === node && { severity: 'note' }),
  }
}

function complaintsDuring({ first, last }: Period, state: State): Period[] {
  return state.current('fence-device', last.at + second, last.at - first.at + 2 * second)
}

/** Explains a node that needs fencing, where the cluster does not try it. */
export const uncleanAccount: Narrator = ({ node, first, end }, state) => ({
  // When a cluster starts, a node is unclean until it has been seen.
  ...(end && end.kind !== 'fenced' && !first.reason && !lossesOf(node, first, state)[0] && { severity: 'possible' }),
  cause: state.causeAmong(['quorum', 'no-fencing'], first.host, first.at) ?? lossesOf(node, first, state).at(-1),
  meaning: [say`${state.all('setting').find(({ name, value }) => name?.endsWith('-enabled') && value === 'false')}.`],
})

/** The others fence a node that they have lost even if it comes back meanwhile, and its own log then has no line about that. */
export function mayBeFenced(fact: Fact, state: State): Claim | undefined {
  const { host, at } = fact
  const doubt = `If the other nodes had lost ${host}, they may still have fenced it`
  if (state.hosts > 1) return undefined
  const start = state.first('started', { host }, at + second, at + 10 * minute)
  if (start)
    return unless(
      ['node-shutdown', { node: host }, at, start.at],
      `${doubt}: ${describe(start)}${timed('at', start)}.`,
      start,
    )
  return state.reaches(host, at + minute) ? undefined : open(`${doubt}: its log ends within a minute.`, fact)
}

function lossesOf(node: string, { at }: Fact, state: State): Period[] {
  return state.current('membership', at, 3 * minute).filter(one => one.first.node === node)
}

/** Finds the request of an operator or a script. The controller, cman and dlm (stonith-api) only react to a loss. */
export function orderIn(period: Period): Fact | undefined {
  const before = (factOf(period, 'fence-wanted')?.at ?? Infinity) - 2 * second
  const order = period.facts.find(({ client }) => client && !/^(?:crmd|pacemaker-|stonith-api|cman)/.test(client))
  return order && order.by !== 'a human' && order.at <= before ? order : undefined
}

/** Finds the first reason for a fencing. One that keeps failing may get others later. */
export function reasonIn({ facts }: Period): Fact | undefined {
  const wanted = facts.find(({ kind, reason }) => reason && kind === 'fence-wanted')
  return facts.find(({ why, at }) => why && at <= (wanted?.at ?? at) + skew) ?? wanted
}

function triggerOf(period: Period, state: State): Draft {
  const { node, first } = period
  const order = orderIn(period)
  if (order) {
    // DRBD's handler requests the fencing of a peer that it cannot reach.
    const [cause] = state.current('replication', order.at, minute, order.host)
    const reasons = [sentence(claim(`${order.client} asked for it`, order))]
    return { cause, reasons, advice: [claim(findRequester, order)] }
  }
  const given = reasonIn(period)
  const stated = given !== undefined
  const reason = given?.why ?? given?.reason ?? ''
  const blamed = blamedIn(reason)
  const isBlamed = ({ resource, action, at }: Fact) =>
    blamed ? resource === blamed : action === 'stop' && at > first.at - 10 * minute && at <= first.at + second
  const failures = [...state.current('operation', first.at, 10 * minute), ...state.periods('record')]
  const failed = failures.find(({ facts }) => facts.some(one => one.node === node && isBlamed(one)))
  // The connection to a remote node is a resource with its name.
  const connection = failures.find(one => one.aspect === 'operation' && one.first.resource === node)
  if (connection) return { cause: connection, stated }
  if (failed && (!given || blamed || /resource failure/.test(reason))) {
    const rule =
      'By default only a failed stop leads to a fencing, so either that failed too, or the failed operation has on-fail=fence.'
    const meaning = [failed.facts.every(({ action }) => action !== 'stop') && claim(rule, failed.first)]
    return { cause: failed, stated, meaning }
  }
  // A fencing is reported after it has cut the node off. Without its request, either may be the cause of the other.
  // But if the controller has asked for it, the attribute manager would have logged the fail count of any other reason.
  const isOwnDecision =
    period.facts.some(({ client = '' }) => client === 'pacemaker-controld') &&
    state.first('node-lost', { node, program: 'pacemaker-attrd' }, first.at - minute, first.at - second) &&
    !state.first(['operation-failed', 'failure-on-record'], { node }, first.at - 10 * minute)
  const mayBeLoss = given
    ? peerIsGone.test(reason)
    : !first.kind.startsWith('fenced') || first.by === 'a human' || isOwnDecision
  const isEarlier = ({ first: loss }: Period) =>
    loss.node === node && (given ? loss.at <= first.at + second : loss.order < first.order)
  const losses = state.near('membership', first.at, 3 * minute).filter(isEarlier)
  const lost = losses.findLast(one => one.node === first.host) ?? losses.at(-1)
  if (mayBeLoss && lost && (given || !lost.end || lost.end.at > first.at - minute / 2)) return { cause: lost, stated }
  const died = /process is no longer/.test(reason) && state.causeAmong('daemon', node, first.at, minute)
  if (died) return { cause: died, stated }
  // If the other daemons have halted too, none has seen the node leave.
  const halt = state.causeAmong('corosync', node, first.at, 10 * minute)
  if (halt && isHalt(halt)) return { cause: halt, stated }
  const [remote] = state.current('remote', first.at, 3 * minute, node)
  // The log of the victim may be the only one.
  const own = state.causeAmong(['corosync', 'stall', 'quorum', 'membership', 'token'], node, first.at)
  if (!given && !remote && own && own.first.order < first.order) return { cause: own }
  const meaning = meaningOfFencingReason(reason)
  const doubt = say`Muster recognises no cause for certain: ${lost?.first} before the fencing was reported, which may be its cause or its effect.`
  const where = given ? `the log of ${node} before that time` : commandsFor(first, state).fencingReason
  const advice = /termination was/.test(reason) ? findRequester : meaning.advice
  return {
    cause: /not have quorum/.test(reason) ? state.causeAmong('quorum', node, first.at) : remote,
    reasons: [
      [claim(`Because ${meaning.text}.`, given), !remote && (lost?.end?.order ?? Infinity) > first.order && doubt],
    ],
    advice: [open(advice ?? `For what led to it, see ${where}.`, first)],
  }
}
