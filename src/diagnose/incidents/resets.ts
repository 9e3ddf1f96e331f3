import { duration } from '../duration.ts'
import { describe, nodeList } from '../facts/describe.ts'
import { type Fact, minute, second, upAgain } from '../facts/fact.ts'
import type { Aspect } from '../state/aspects.ts'
import type { Claim } from '../state/claims.ts'
import { longest, type Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'
import type { Draft, Narrator } from './account.ts'
import { isOfProxmox } from './commands.ts'
import { outcomeOf } from './general.ts'
import { claim, guessed, lasting, open, say, timed, unless } from './sentences.ts'

/** A watchdog resets its node well within this many milliseconds after it has expired. */
const longestReset = 45 * second
/** A node may log for this long after the report of its fencing, because clocks differ and a switch takes a moment. */
const longestReport = 5 * second
const lockChanges = ['watchdog-armed', 'lock-lost'] as const
const signsOfBoot = ['boot', 'booted', 'zeros', 'started', 'daemon-started', 'corosync-absent'] as const

/** Explains a reset after which the host continued to log, without a sign of a boot. */
export function missedReset(reset: Fact, state: State): Draft | undefined {
  const { host, at, told } = reset
  const later = state.all('any', { host }, at + longestReset, at + 10 * minute)
  const last = later.findLast(one => one.told.file === told.file)
  // A boot takes minutes, during which nothing is logged. Omitted lines may have one, but hardly within a minute.
  const hasGap = last && state.first('gap', { host }, at, last.at)
  if (!last || later.every(one => one.at > at + (hasGap ? 1 : 2) * minute)) return undefined
  return survival(reset, host, last, at, state)
}

/** Explains a reported fencing through which the log of its target continues, without a sign of a boot. */
export function missedFencing({ node: host, first }: Period, done: Fact, state: State): Draft | undefined {
  if (done.kind !== 'fenced' || done.by === 'a human' || done.told.at === undefined) return undefined
  const from = first.at - 2 * minute
  const boot = state
    .all(signsOfBoot, { host })
    .find(one => (one.program === 'journal' ? upAgain(one) : one.at) >= first.at - second)
  const until = boot ? upAgain(boot) - (boot.kind === 'boot' ? 20 * second : 2 * minute) : Infinity
  const earlier = new Set(state.all('any', { host }, from, done.at).map(({ told }) => told.file))
  const spans = ({ kind, span = '', at, told }: Fact) =>
    earlier.has(told.file) || kind === 'outlived' || (kind === 'last-line' && at - Number.parseInt(span, 10) <= done.at)
  // After a longer pause only the system's own log is sure to show a boot.
  const isProof = (one: Fact) => one.at <= done.at + 2 * minute || /^(?:systemd|kernel|cron|sshd)/i.test(one.program)
  const later = (['outlived', 'any'] as const).flatMap(kind =>
    state.all(kind, { host }, done.at + longestReport, Math.min(until, done.at + 60 * minute)),
  )
  const last = later.findLast(
    one => one.program !== 'journal' && one.order < (boot?.order ?? Infinity) && spans(one) && isProof(one),
  )
  if (!last || state.first('gap', { host }, first.at - 60 * minute, last.at)) return undefined
  const found = survival(done, host, last, first.at, state)
  const advice = `Make sure that ${host} is off, and check any shared data for damage. Unless its fence device only cuts off storage, see which machine that really switches.`
  return found && { ...found, advice: [claim(advice, last)] }
}

/** `last` is a line of the host after `report`. Returns nothing if the host has booted between the time `since` and that line. */
function survival(report: Fact, host: string, last: Fact, since: number, state: State): Draft | undefined {
  if (
    state.all(signsOfBoot, { host }, since, last.at).some(one => one.order <= last.order || one.program !== 'journal')
  )
    return undefined
  if (state.all('dropped', {}, since).some(({ name }) => signsOfBoot.some(kind => kind === name))) return undefined
  const hasGap = state.first('gap', { host }, report.at, last.at)
  const proviso = hasGap
    ? 'Unless it booted in the omitted lines'
    : `No boot lies in between: unless lines are missing${report.host === host ? '' : ' or its clock differs'}`
  const reported = report.kind === 'fenced' ? 'the report that ' : ''
  return {
    event: claim(
      `${host} was still logging ${duration(last.at - report.at)} after ${reported}${describe(report)}`,
      report,
      last,
    ),
    hasSurvived: true,
    meaning: [claim(`${proviso}, the reset did not take effect.`, last)],
    end: undefined,
    outcome: [claim(`The other nodes may take ${host} for fenced, and start its resources a second time.`, last)],
    advice: [claim(`Make sure that ${host} is off, and then test its watchdog device.`, last)],
  }
}

/** Explains a reset by a watchdog, by sbd or by a panic. */
export const resetAccount: Narrator = (period, state, { cause, outcome }) => {
  const { node, main, first, end } = period
  const reboot = state.near('reboot', main.at, 10 * minute, node).find(one => one.first.order > main.order)
  const others = state.near('reset', first.at, 2 * minute).flatMap(one => (one.node === node ? [] : one.first))
  const shared = `${nodeList(others.map(one => one.node))} did the same then, which points to a shared cause, such as the network.`
  const panic = 'Pacemaker resets its node on purpose if it must not run resources, as without quorum under sbd.'
  return {
    ...(main.kind === 'panic' ? { cause: undefined } : watchdogCause(cause, main)),
    meaning: [main.kind === 'watchdog-expired' && 'That resets the node within 10 s.', claim(shared, ...others)],
    usually: main.kind === 'watchdog-expired' ? 'Usually the node has lost quorum, or is overloaded.' : undefined,
    reasons: [main.kind === 'panic' && main.program !== 'kernel' && panic],
    ...(!end && { outcome: [say`${reboot?.first}.`, ...outcome] }),
    ...(!end && reboot?.end && { end: reboot.end, outcome: [outcomeOf(reboot)] }),
    covers: [...state.current('watchdog', main.at, minute, node), ...(reboot ? [reboot] : [])],
    ...missedReset(main, state),
  }
}

/** Explains a watchdog that was not fed for a while. */
export const watchdogAccount: Narrator = (period, _, { cause }) => {
  const warning = 'Unless that ends within seconds the watchdog resets the node, which leaves no line in its log.'
  return { event: say`${longest(period)}`, ...watchdogCause(cause, period.first), meaning: [lasting(period, warning)] }
}

function watchdogCause(cause: Period | undefined, alarm: Fact): Draft {
  if (cause?.aspect === 'device-wait' && alarm.program === 'sbd')
    return { advice: [claim("Set the quorum device's sync_timeout below sbd's watchdog timeout.", cause.first)] }
  const advice = [open(`Read the whole journal of ${alarm.node} for the two minutes before.`, alarm)]
  return cause && cause.aspect !== 'device-wait' ? {} : { cause: undefined, advice }
}

/** Explains a boot by what the host logged before it. */
export const rebootAccount: Narrator = ({ node, first }, state) => {
  const last = lastLineBefore(first, state)
  if (!last) return { severity: 'note' }
  const uncured = (causes: readonly Aspect[], span?: number) => {
    const found = state.causeAmong(causes, node, last.at, span)
    return found && found.first.order < first.order && (found.end ?? first).order >= first.order ? found : undefined
  }
  const cause = uncured(['reset', 'watchdog']) ?? uncured(['shutdown'], 10 * minute)
  const starved = cause?.aspect === 'watchdog' && claim('Most likely its watchdog reset it.', cause.first)
  if (cause) return { cause, reasons: [starved] }
  const failed = uncured(['operation'])
  const stop = failed?.facts.find(one => one.action === 'stop' && one.node === node && !isOfProxmox(one))
  const fenced = claim('Most likely it was fenced, as it is by default after a failed stop.', stop)
  if (stop) return { cause: failed, reasons: [fenced] }
  const stuck = uncured(['quorum', 'lock', 'pmxcfs', 'corosync', 'token'])
  if (stuck && mayBeShutdown(stuck, state)) {
    const doubt = say`Just before, ${stuck.first}, as it also does in an orderly shutdown. These lines do not show whether it was one.`
    const advice = open(`Read the end of the whole journal of that boot on ${node}.`, first)
    return { severity: 'possible', covers: [stuck], reasons: [doubt], advice: [advice] }
  }
  const reason = stuck && resetAfter(stuck, last, state)
  if (reason) return { cause: stuck, reasons: [reason] }
  const text = `Muster recognises no orderly shutdown before its last line${timed('at', last)}.`
  const meaning = [unless(['host-shutdown', { node }, last.at - 10 * minute, first.at], text, last)]
  const advice = `To tell a fencing from a crash or a power loss, read the other nodes' logs, and the event log of the management controller of ${node}.`
  const recorded = state
    .all('error', { node }, first.at, upAgain(first) + minute)
    .find(one => one.reason?.startsWith('BERT'))
  return { onset: last, meaning, reasons: [say`After the boot, ${recorded}.`], advice: [open(advice, first)] }
}

function lastLineBefore(boot: Fact, state: State): Fact | undefined {
  // Syslog may have lines of the new boot before the kernel's first one. The journal's mark has the time of the line before it.
  const until = boot.at - (boot.program === 'kernel' ? 20 * second : 0)
  return state.all('any', { host: boot.node }, -Infinity, until).findLast(({ order }) => order < boot.order)
}

/** Whether pmxcfs lost corosync only in the last seconds of a boot, with no sign of HA. A filtered journal shows no more of a shutdown. */
export function mayBeShutdown({ node, first, facts }: Period, state: State): boolean {
  if (!facts.every(({ kind, program }) => kind === 'corosync-lost' && program === 'pmxcfs')) return false
  if (state.first(['watchdog-starved', ...lockChanges], { node }, -Infinity, first.at + minute)) return false
  const boot = state.all('boot', { node }, first.at).find(({ order }) => order > first.order)
  const last = boot && lastLineBefore(boot, state)
  return last !== undefined && last.at - first.at <= 10 * second
}

/** The watchdog of Proxmox VE often resets a node before its last lines reach the disk. That of pve-ha-lrm outlasts pve-ha-crm's. */
function resetAfter({ node, first }: Period, last: Fact, state: State): Claim | undefined {
  if (!state.all('any', { host: node }).some(isOfProxmox))
    return guessed(claim('Possibly the other nodes fenced it, or its watchdog reset it.', first))
  const changes = state.all(['watchdog-fed', ...lockChanges], { node }, -Infinity, last.at)
  const armed = changes.findLast(({ kind, program }) => kind !== 'watchdog-fed' || program !== 'pve-ha-crm')
  const how = 'the HA watchdog reset it, as it does after 60 s without quorum or its lock.'
  if (!armed) return claim(`If HA was active there, ${how}`, first)
  return armed.kind === 'watchdog-fed' ? undefined : claim(`Most likely ${how}`, armed)
}
