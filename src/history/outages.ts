import { groupedBy } from '../core/lists.ts'
import { codes } from '../runtime/resources/agents/operation.ts'
import {
  type BlindSpot,
  blindSpotsOf,
  isEndRecorded,
  type Lack,
  lackAt,
  toleranceMs,
  unseenSitesIn,
  wasNeverHeard,
} from './coverage.ts'
import { cutBefore, ticketMs } from './cuts.ts'
import type { Entry, Key, Period } from './entries.ts'
import type { History } from './history.ts'
import { exactly, isWide, type Moment, momentOf } from './moments.ts'
import { firstWhere, overlapping, union, within, without } from './periods.ts'
import { decisionBehind } from './plans.ts'
import { type Service, type Stay, servingOf } from './services.ts'

/** What the cluster was doing or waiting for. `new ring` follows a fencing that was quicker than the token's timeout. */
export interface Phase extends Period {
  readonly name: 'detection' | 'stop' | 'fencing' | 'new ring' | 'wait for the ticket' | 'start' | 'waiting'
  /** The outage may have begun or ended within it, so its length is an upper bound. */
  readonly isBound?: boolean
}

/** A period in which a resource, or a member of a group, may have served on no node. It spans the moments `began` and `ended`. */
export interface Outage extends Period {
  /** The name of the resource or its group. */
  readonly name: string
  readonly services: readonly Service[]
  readonly left: Key
  /** It is absent if the outage lasts at the end of the traces. */
  readonly reached: Key | undefined
  readonly began: Moment
  readonly ended: Moment
  /** When it has certainly not served. It may serve until its stop ends, and as soon as its start begins. */
  readonly certain: readonly Period[]
  /** When an agent's result last showed that it served. It is infinite if no trace has one. */
  readonly checked: number
  /** It began when its node was cut off, which the cluster noticed at the end of this period. */
  readonly cut: Period | undefined
  /** Its length may be shorter by the factor `pace`, and wrong by `errorMs`. */
  readonly clock: { readonly pace: number; readonly errorMs: number }
  /** Its node has fallen silent. The resource may have outlived the daemon, until a fencing. */
  readonly isSilent: boolean
  /** Whether it began with a stop or demotion that the cluster had decided. */
  readonly isOrderly: boolean
  /** It may have begun earlier, or it lasts at the end of the traces. */
  readonly mayBeLonger: boolean
  /** The resource may have served where no trace shows it. */
  readonly mayBeShorter: boolean
  /** The missing parts of the traces that leave its length open. */
  readonly lacks: readonly Lack[]
  readonly phases: readonly Phase[]
}

/**
 * The bounds on the length of an outage. `most` holds if the resource was healthy until the outage began, and `unnoticed` even if it had
 * failed right after its last check. They are infinite if the traces give none.
 */
export function lengthOf(outage: Outage): Record<'least' | 'most' | 'unnoticed', number> {
  const { began, ended, certain, checked, clock, mayBeLonger, mayBeShorter } = outage
  const most = mayBeLonger ? Infinity : ended.until - began.from + clock.errorMs
  const sum = certain.reduce((ms, one) => ms + one.until - one.from, 0)
  return {
    least: mayBeShorter ? 0 : Math.max(0, sum * clock.pace - clock.errorMs),
    most,
    unnoticed: most + Math.max(0, began.from - checked),
  }
}

type Gap = Omit<Outage, 'phases' | 'name' | 'clock'>

/** The outages of each resource that is in no group, and of each group, in the order of their beginning. */
export function outagesOf(history: History, services: readonly Service[]): Outage[] {
  const actions = groupedBy(history.all('action'), one => one.resource)
  const roles = groupedBy(history.all('role'), one => one.resource)
  const units = groupedBy(
    services.filter(one => !one.isFenceDevice),
    one => `${one.rings.join()}/${one.group ?? one.name}`,
  )
  const blindSpots = new Map(history.rings.map(one => [one, blindSpotsOf(history, one)]))
  return [...units.values()]
    .flatMap(members => {
      const name = members[0]?.group ?? members[0]?.name ?? ''
      const own = members.flatMap(one => actions.get(one.name) ?? []).sort((a, b) => a.at - b.at)
      const gaps = members.flatMap(one => gapsOf(history, one, actions.get(one.name) ?? [], roles.get(one.name) ?? []))
      const spots = members[0]?.rings.flatMap(one => blindSpots.get(one) ?? []) ?? []
      return joined(gaps)
        .map(gap => withBlindSpots(history, gap, members[0]?.needsTicket ? [...blindSpots.values()].flat() : spots))
        .map(gap => ({ ...gap, name, clock: clockOf(history, gap), phases: phasesOf(history, gap, own) }))
    })
    .sort((a, b) => a.from - b.from)
}

function gapsOf(
  history: History,
  service: Service,
  actions: readonly Entry<'action'>[],
  roles: readonly Entry<'role'>[],
): Gap[] {
  const changeAt = (node: Key | undefined, at: number): Moment => {
    const change = within(roles, at, at).find(one => one.node === node)
    return change ? momentOf(history, change) : exactly(at)
  }
  const serving = servingOf(service)
  const periods = union(serving)
  const checks = serving.flatMap(one => one.checks).sort((a, b) => a - b)
  const unfinished = unfinishedOf(service, actions)
  const [ending, beginning] = [
    new Map(serving.map(one => [one.until, one])),
    new Map(serving.map(one => [one.from, one])),
  ]
  return without({ from: periods[0]?.from ?? history.until, until: history.until }, periods).flatMap(
    ({ from, until }) => {
      const { node } = ending.get(from) as Stay
      const [first] = within(actions, from, from).filter(one => one.node === node)
      if (first?.isIntended) return []
      // The ring learns only that an action has ended, and nothing of monitors that succeed.
      const isReported = first !== undefined && !history.isTraced(node, from)
      const [silence] = first ? [] : overlapping(history.absencesOf(node), { from, until: from + 1 })
      const mayHaveRun = silence !== undefined && !isEndRecorded(history, node, silence)
      const isOrderly = first?.task === 'stop' || first?.task === 'demote'
      const decided = isReported && isOrderly ? decisionBehind(history, node, [service.name], from) : undefined
      const isLate = (isReported && !decided) || (silence !== undefined && wasNeverHeard(history, node, from))
      const reached = beginning.get(until)?.node
      const lost = silence && service.stays.find(one => one.isLost && one.node === node && one.from === from)
      const known = isReported ? { from: decided?.at ?? from, until: from } : changeAt(node, from)
      const end = silence ? { from, until: Math.min(until, lost?.until ?? until) } : known
      const cut = cutBefore(history, node, reached, from)
      // No outage begins before the previous one has ended.
      const since = periods[firstWhere(periods, one => one.until >= from)]?.from ?? from
      const began = { ...end, from: Math.max(Math.min(end.from, cut?.from ?? Infinity), since) }
      const hasCheck = first?.result === 'done' && first.task === 'demote'
      const back = changeAt(reached, until)
      const ended = { ...back, from: Math.max(back.from, began.from) }
      const surely = {
        from: Math.max(began.until, silence ? from : provenGoneAt(service, node, from, actions, roles)),
        until: Math.min(ended.from, mayServeFrom(history, reached, until, actions)),
      }
      return {
        from: began.from,
        until: ended.until,
        began,
        ended,
        certain: surely.from < surely.until ? without(surely, unfinished) : [],
        checked: hasCheck ? from : (checks[firstWhere(checks, at => at > from) - 1] ?? -Infinity),
        cut: cut && cut.from < end.from ? cut : undefined,
        isSilent: silence !== undefined,
        services: [service],
        left: node,
        reached,
        isOrderly,
        mayBeLonger: isLate || reached === undefined,
        mayBeShorter: mayHaveRun,
        lacks: isLate || mayHaveRun ? [lackAt(history, node, from)] : [],
      }
    },
  )
}

/** When a start or promotion may have taken effect on some node, although it has not succeeded or has no recorded result. */
function unfinishedOf({ role, stays }: Service, actions: readonly Entry<'action'>[]): Period[] {
  const task = role === 'promoted' ? /^promote$/ : /^(?:start|migrate_from)$/
  const attempts = actions.flatMap(({ node, at, until, ...action }) => {
    if (!task.test(action.task) || action.result === 'done') return []
    const [active] = overlapping(union(stays.filter(one => one.node === node)), { from: until, until: until + 1 })
    return { from: at, until: active?.until ?? until }
  })
  return union(attempts)
}

/** A failed action proves nothing, unless the agent has found the resource stopped. */
function provenGoneAt(
  { role }: Service,
  node: Key,
  from: number,
  actions: readonly Entry<'action'>[],
  roles: readonly Entry<'role'>[],
): number {
  const isProof = (one: Entry<'action'>): boolean =>
    one.task === 'monitor'
      ? one.code === codes.notRunning || (role === 'promoted' && one.code === codes.ok)
      : role === 'promoted' && one.task === 'demote' && one.result === 'done'
  const isGone = (one: Entry<'role'>): boolean =>
    one.role === 'stopped' || (role === 'promoted' && one.role === 'started' && one.cause === 'found')
  return Math.min(
    within(actions, from, Infinity).find(one => one.node === node && isProof(one))?.until ?? Infinity,
    within(roles, from, Infinity).find(one => one.node === node && isGone(one))?.at ?? Infinity,
  )
}

/** The beginning of the action that has ended an outage at `until`. Only the trace of its own node shows that. */
function mayServeFrom(
  history: History,
  node: Key | undefined,
  until: number,
  actions: readonly Entry<'action'>[],
): number {
  const action = actions.findLast(one => one.node === node && one.until === until)
  return !action ? until : history.isTraced(action.node, action.at) ? action.at : -Infinity
}

/** A group is down while any of its members is. */
function joined(gaps: readonly Gap[]): Gap[] {
  const all: Gap[] = []
  for (const gap of gaps.toSorted((a, b) => a.from - b.from)) {
    const last = all.at(-1)
    if (!last || gap.from > last.until) all.push(gap)
    else {
      const { until, reached } = gap.until > last.until ? gap : last
      all[all.length - 1] = {
        ...last,
        until,
        began: { from: last.from, until: Math.min(last.began.until, gap.began.until) },
        ended: { from: Math.max(last.ended.from, gap.ended.from), until },
        certain: union([...last.certain, ...gap.certain]),
        checked: Math.min(last.checked, gap.checked),
        reached,
        services: [...new Set([...last.services, ...gap.services])],
        mayBeLonger: last.mayBeLonger || gap.mayBeLonger,
        mayBeShorter: last.mayBeShorter || gap.mayBeShorter,
        lacks: [...last.lacks, ...gap.lacks],
      }
    }
  }
  return all
}

/** A resource may have run meanwhile in a partition or at a site of which there is no trace. */
function withBlindSpots(history: History, gap: Gap, spots: readonly BlindSpot[]): Gap {
  const { from, until, left, reached, services } = gap
  const ring = history.ringOf(left)
  const isBlind = (one: Period): boolean =>
    Math.min(one.until, until) - Math.max(one.from, from) > Math.min(toleranceMs, (until - from) / 2)
  const hasTicketLeft =
    services.some(one => one.needsTicket) &&
    history.ringOf(reached ?? left) === ring &&
    within(history.all('ticket'), from - ticketMs, until).some(
      one => /^(?:revoked|expired)$/.test(one.state) && history.ringOf(one.by) === ring,
    )
  const lacks = [...spots.filter(isBlind).map(one => one.lack), ...(hasTicketLeft ? unseenSitesIn(history, gap) : [])]
  return lacks.length > 0 ? { ...gap, mayBeShorter: true, lacks: [...gap.lacks, ...lacks] } : gap
}

/** Where only system clocks have measured a part of an outage, it may be as wrong as any of them was. */
function clockOf({ clocks: { pace, seams, skews } }: History, { from, until, left, reached }: Gap): Outage['clock'] {
  const hasSeam = seams.some(
    one => (one.machine === left || one.machine === reached) && one.from < until && one.until > from,
  )
  return { pace, errorMs: hasSeam ? Math.max(...skews.flatMap(one => [one.most, -one.least])) : 0 }
}

/** Each milestone ends a phase that began with the previous one. */
function phasesOf(history: History, gap: Gap, actions: readonly Entry<'action'>[]): Phase[] {
  const { from, until, left, reached, began, ended, isSilent, cut } = gap
  const during = <E extends Entry>(entries: readonly E[]): E[] => within(entries, from, until)
  const fenced = during(history.all('fencing', left)).find(one => one.isDone)
  const lost = during(history.all('lost', left)).find(one => (!gap.isOrderly || cut) && one.at <= (fenced?.at ?? until))
  const isFound = !cut && !isSilent && !gap.isOrderly && began.until > from
  const grants = gap.services.some(one => one.needsTicket) || history.ringOf(left) !== history.ringOf(reached ?? left)
  const granted = during(history.all('ticket')).findLast(one => one.state === 'granted')
  const milestones: readonly (readonly [Phase['name'], number | undefined])[] = [
    ['detection', cut?.until ?? (isFound ? began.until : undefined)],
    [
      'stop',
      during(actions).findLast(one => one.task === 'stop' && one.node === left && one.result !== 'pending')?.until,
    ],
    ['detection', lost?.at],
    ['fencing', fenced?.at],
    ['new ring', fenced && (fenced.learnt ?? 0) > fenced.at + announcementMs ? fenced.learnt : undefined],
    ['wait for the ticket', grants ? granted?.at : undefined],
  ]
  const ends = milestones
    .flatMap(([name, at]) => (at !== undefined && at > from && at < until ? { name, at } : []))
    .sort((a, b) => a.at - b.at)
  const starts = actions.slice(firstWhere(actions, one => one.at >= (ends.at(-1)?.at ?? from)))
  const start = starts.find(one => /^(?:start|promote)$/.test(one.task))?.at ?? until
  // Nothing says what held up a start that came late or never.
  if (reached === undefined) ends.push(...lastPhaseOf(history, gap, actions))
  else if (start - (ends.at(-1)?.at ?? from) > longestPlanMs) ends.push({ name: 'waiting', at: Math.min(start, until) })
  const phases: Phase[] = []
  for (const { name, at } of reached === undefined ? ends : [...ends, { name: 'start', at: until } as const]) {
    const last = phases.at(-1)
    if (last?.name === name) phases[phases.length - 1] = { ...last, until: at }
    else if (at > (last?.until ?? from)) phases.push({ name, from: last?.until ?? from, until: at })
  }
  const isBound = (i: number): boolean =>
    (i === 0 && isFound && isWide(began)) || (i === phases.length - 1 && isWide(ended))
  return phases.map((one, i) => (isBound(i) ? { ...one, isBound: true } : one))
}

const longestPlanMs = 3000
/** An intact ring learns of a fencing within this time. */
const announcementMs = 700

/** The phase in which the traces end. It is unknown if the resource may have run elsewhere by then. */
function lastPhaseOf(
  history: History,
  { from, until, left, isSilent, mayBeShorter }: Gap,
  actions: readonly Entry<'action'>[],
): { name: Phase['name']; at: number }[] {
  if (mayBeShorter) return []
  const since = <E extends Entry>(entries: readonly E[]): E[] => within(entries, from, until)
  const pending = since(actions).findLast(
    one => one.result === 'pending' && history.isTraced(one.node, until - toleranceMs),
  )
  if (pending) return [{ name: /^(?:stop|demote)$/.test(pending.task) ? 'stop' : 'start', at: until }]
  const isFenced = since(history.all('fencing', left)).some(one => one.isDone)
  if (!isFenced && since(history.all('fence-call', left)).length > 0) return [{ name: 'fencing', at: until }]
  const isUndetected = isSilent && since(actions).length === 0 && since(history.all('lost', left)).length === 0
  return [{ name: isUndetected ? 'detection' : 'waiting', at: until }]
}
