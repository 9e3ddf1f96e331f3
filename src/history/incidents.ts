import { commandOf } from './commands.ts'
import { hasLeftCleanly, type Lack, lacksOf, toleranceMs } from './coverage.ts'
import type { Entry, Key, Period } from './entries.ts'
import { type History, isOfTicket } from './history.ts'
import type { Moment } from './moments.ts'
import { type Outage, outagesOf } from './outages.ts'
import { latestAt, overlapping, within } from './periods.ts'
import { type Service, servicesOf } from './services.ts'

/** These entries are faults whatever else has happened. */
const faultKinds = ['fencing', 'stall', 'slow-save', 'halt', 'state-lost', 'second-primary', 'rejection'] as const

/** A `traced` entry is a fault if the daemon has started again without a stop, and no other node has noticed. */
export type Fault = Entry<
  'lost' | 'action' | 'lease' | 'ticket' | 'fence-call' | 'traced' | (typeof faultKinds)[number]
>

/** Faults and outages that overlap or follow each other closely. Without a fault, it is a planned change that caused an outage. */
export interface Incident extends Period {
  readonly faults: readonly Fault[]
  readonly outages: readonly Outage[]
  /** The command with which it began. */
  readonly command?: Entry<'command'>
}

/** A history with its conclusions. */
export interface Account {
  readonly history: History
  /** The beginning of the selected time, or of the first incident that reaches into it. The history may begin earlier. */
  readonly from: number
  /** The missing traces, and the gaps that leave the length of an outage open. */
  readonly lacks: readonly Lack[]
  readonly services: readonly Service[]
  readonly outages: readonly Outage[]
  /** In the order of their beginning. */
  readonly incidents: readonly Incident[]
}

const slackMs = 1000
/** A long outage would otherwise absorb every later fault. */
const longestLinkMs = 120_000
const shutdownMs = 30 * 60_000
/** The others notice a restart within this time. */
const rejoinMs = 10_000

/** `since` selects the incidents that had not ended by then. */
export function accountOf(history: History, since: number = history.from): Account {
  const services = servicesOf(history)
  const outages = outagesOf(history, services)
  const parts = [
    ...faultsOf(history).map(fault => ({ ...periodOf(history, fault), faults: [fault], outages: [] })),
    ...outages.map(outage => ({ from: outage.from, until: outage.until, faults: [], outages: [outage] })),
  ].sort((a, b) => a.from - b.from)
  const incidents: { from: number; until: number; link: number; faults: Fault[]; outages: Outage[] }[] = []
  for (const { from, until, faults, outages } of parts) {
    if (from > (incidents.at(-1)?.link ?? Number.NEGATIVE_INFINITY) + slackMs)
      incidents.push({ from, until, link: from, faults: [], outages: [] })
    const last = incidents.at(-1) as (typeof incidents)[number]
    last.until = Math.max(last.until, until)
    last.link = Math.max(last.link, Math.min(until, from + longestLinkMs))
    last.faults.push(...faults)
    last.outages.push(...outages)
  }
  const real = incidents.flatMap(one => {
    if (one.until < since) return []
    if (one.faults.length > 0) return one
    const own = one.outages.filter(it => it.reached || !it.isOrderly || !isShutDown(history, it))
    return own[0]
      ? { ...one, from: own[0].from, until: own.reduce((last, it) => Math.max(last, it.until), 0), outages: own }
      : []
  })
  const kept = new Set(real.flatMap(one => one.outages))
  return {
    history,
    from: Math.max(history.from, Math.min(since, real[0]?.from ?? since)),
    lacks: [...lacksOf(history), ...[...kept].flatMap(one => one.lacks)],
    services,
    outages: outages.filter(one => kept.has(one)),
    incidents: real.map(({ link, ...one }) => {
      const command = commandOf(history, one)
      return command ? { ...one, command, from: Math.min(one.from, command.at) } : one
    }),
  }
}

/** The resources of a cluster that is shut down as a whole are not down by accident. */
function isShutDown(history: History, { left }: Outage): boolean {
  const nodes = history.machines.filter(one => one.recording === history.ringOf(left) && one.kind === 'node')
  return nodes.every(({ key }) => {
    const life = history.all('traced', key).at(-1)
    return !life || life.isStopped || within(history.all('shutdown', key), life.at, history.until).length > 0
  })
}

/**
 * The incident with the first rejected step, or else the latest in which something failed or was down. A mere stall or slow save counts
 * only if there is no other.
 */
export function latestOf({ incidents }: Account): Incident | undefined {
  return (
    incidents.find(isRejected) ??
    incidents.findLast(isGrave) ??
    incidents.findLast(one => one.outages.length > 0) ??
    incidents.at(-1)
  )
}

export function isRejected({ faults }: Incident): boolean {
  return faults.some(({ kind }) => kind === 'rejection' || kind === 'halt')
}

export function isGrave({ faults, outages }: Incident): boolean {
  return faults.some(({ kind }) => kind !== 'stall' && kind !== 'slow-save') || outages.some(one => !one.isOrderly)
}

export function faultsIn<K extends Fault['kind']>({ faults }: Incident, kind: K): Entry<K>[] {
  return (faults as readonly Entry[]).filter((one): one is Entry<K> => one.kind === kind)
}

function faultsOf(history: History): Fault[] {
  return [
    ...history.all('lost').filter(one => !hasLeftCleanly(history, one)),
    ...history.all('action').filter(one => one.result === 'failed'),
    ...history.all('lease').filter(one => one.ending === 'expired' || (!one.ending && hasLapsed(history, one))),
    ...history.all('ticket').filter(one => one.state === 'expired'),
    ...history.all('fence-call').filter(one => one.result === 'failed' && !hasResult(history, one)),
    ...history.all('traced').filter(one => hasCrashedUnseen(history, one)),
    ...faultKinds.flatMap((kind): readonly Fault[] => history.all(kind)),
  ]
}

function hasResult(history: History, { node, at, until }: Entry<'fence-call'>): boolean {
  return within(history.all('fencing', node), at, until + longestLinkMs).length > 0
}

function hasCrashedUnseen(history: History, { by, until, isStopped }: Entry<'traced'>): boolean {
  const next = within(history.all('traced', by), until + 1, history.until)[0]
  if (isStopped || !next?.isStart || isOfTicket(history.machine(by))) return false
  const kinds = ['lost', 'halt', 'fencing', 'fence-call'] as const
  return kinds.every(kind => within(history.all(kind, by), until - toleranceMs, next.at + rejoinMs).length === 0)
}

/** Whether a lease whose trace ends was the last one. The CIB of its site shows if the member kept renewing it. */
function hasLapsed(history: History, lease: Entry<'lease'>): boolean {
  const next = successorOf(history, lease)
  const ring = history.ringOf(lease.by)
  const changes = within(history.all('ticket'), lease.renewed, (next?.at ?? 0) + toleranceMs)
  const end = changes.find(
    one => one.ticket === lease.ticket && one.state !== 'granted' && history.ringOf(one.by) === ring,
  )
  return next !== undefined && (!end || (end.state === 'expired' && end.at <= lease.until + toleranceMs))
}

/** When the owner of a lease fell silent, if the lease has no recorded end: after its last sign, and before the next lease. */
export function silenceOf(history: History, lease: Entry<'lease'>): Moment {
  const from = lastSignOf(history, lease)
  const life = latestAt(history.all('traced', lease.by), from)
  const end = Math.min(lease.until, successorOf(history, lease)?.at ?? history.until)
  // A member that is idle takes no step, so the end of its trace is only the earliest time.
  return { from: Math.min(end, Math.max(from, life?.until ?? from)), until: end }
}

/** The last renewal of a lease. A manual ticket has none, so the end of its owner's trace stands in. */
function lastSignOf(history: History, lease: Entry<'lease'>): number {
  const next = Number.isFinite(lease.until) ? undefined : successorOf(history, lease)
  return next ? (silentSince(history, lease.by, next.at) ?? next.at - 1) : lease.renewed
}

/** The next lease of the same ticket. */
export function successorOf(history: History, { ticket, renewed, by }: Entry<'lease'>): Entry<'lease'> | undefined {
  const next = within(history.all('lease'), renewed + 1, history.until).find(one => one.ticket === ticket)
  return next && (next.by !== by || next.at > renewed + 1) ? next : undefined
}

function periodOf(history: History, fault: Fault): Period {
  const { at } = fault
  switch (fault.kind) {
    case 'lost': {
      const contacts = within(history.all('contact', fault.node), at, at + longestLinkMs)
      const back = contacts.find(one => one.by === fault.by)?.at ?? at + longestLinkMs
      const fenced = within(history.all('fencing', fault.node), fault.since, back)[0]
      return { from: fault.since, until: Math.max(at, fenced?.learnt ?? at) }
    }
    case 'fencing':
      return { from: fencingBegan(history, fault), until: fault.learnt ?? at }
    case 'traced':
      return { from: fault.until, until: fault.until }
    case 'second-primary':
      return { from: at, until: demotionOf(history, fault)?.at ?? history.until }
    case 'state-lost':
      return { from: at, until: fault.restored ?? at }
    case 'lease':
      return {
        from: lastSignOf(history, fault),
        until: successorOf(history, fault)?.at ?? Math.min(fault.until, history.until),
      }
    default:
      return { from: at, until: 'until' in fault ? fault.until : at }
  }
}

/** The change of role that has ended a second primary. */
export function demotionOf(history: History, { by, resource, at }: Entry<'second-primary'>): Entry<'role'> | undefined {
  const roles = within(history.all('role', by), at, history.until).filter(one => one.resource === resource)
  return roles.find(one => one.role === 'stopped') ?? roles.find(one => one.role === 'started')
}

/** The decision that a fencing carried out, if the scheduler made one. */
export function decisionToFence(history: History, node: Key, at: number): Entry<'decision'> | undefined {
  const { name, recording } = history.machine(node)
  const previous = within(history.all('fencing', node), history.from, at - 1).findLast(one => one.isDone)
  return within(history.all('decision'), Math.max(previous?.at ?? 0, at - shutdownMs), at).find(
    one => one.verb === 'fence' && one.subject === name && history.machine(one.by).recording === recording,
  )
}

function fencingBegan(history: History, { node, at }: Entry<'fencing'>): number {
  const call = within(history.all('fence-call', node), at - longestLinkMs, at).at(-1)
  return Math.max(at - longestLinkMs, decisionToFence(history, node, at)?.at ?? call?.at ?? at)
}

/** When a machine was last heard or recorded, if it was silent at this time. */
export function silentSince(history: History, node: Key, at: number): number | undefined {
  return overlapping(history.absencesOf(node), { from: at - 1, until: at + 1 })[0]?.from
}
