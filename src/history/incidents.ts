import type { Entry, Key, Period } from './entries.ts'
import type { History } from './history.ts'
import { type Outage, outagesOf } from './outages.ts'
import { latestAt, overlapping, within } from './periods.ts'
import { type Service, servicesOf } from './services.ts'

export type Fault = Entry<'lost' | 'action' | 'lease' | 'ticket' | 'fencing' | 'stall' | 'slow-save' | 'halt'>

/** Faults and outages that overlap or follow each other closely. Without a fault, it is a planned change that caused an outage. */
export interface Incident extends Period {
  readonly faults: readonly Fault[]
  readonly outages: readonly Outage[]
}

/** A history with its conclusions. */
export interface Account {
  readonly history: History
  readonly services: readonly Service[]
  readonly outages: readonly Outage[]
  /** In the order of their beginning. */
  readonly incidents: readonly Incident[]
}

const slackMs = 1000
/** A long outage would otherwise absorb every later fault. */
const longestLinkMs = 120_000
const shutdownMs = 30 * 60_000

export function accountOf(history: History): Account {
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
  // What was stopped in order and never started again, as at the shutdown of a cluster, is not down by accident.
  const real = incidents.flatMap(one => {
    if (one.faults.length > 0) return one
    const own = one.outages.filter(it => it.reached || !it.isOrderly)
    return own[0]
      ? { ...one, from: own[0].from, until: own.reduce((last, it) => Math.max(last, it.until), 0), outages: own }
      : []
  })
  const kept = new Set(real.flatMap(one => one.outages))
  return {
    history,
    services,
    outages: outages.filter(one => kept.has(one)),
    incidents: real.map(({ link, ...one }) => one),
  }
}

/** The latest incident in which something failed or was down. A mere stall or slow save counts only if there is no other. */
export function latestOf({ incidents }: Account): Incident | undefined {
  return incidents.findLast(isGrave) ?? incidents.findLast(one => one.outages.length > 0) ?? incidents.at(-1)
}

export function isGrave({ faults, outages }: Incident): boolean {
  return faults.some(({ kind }) => kind !== 'stall' && kind !== 'slow-save') || outages.some(one => !one.isOrderly)
}

function faultsOf(history: History): Fault[] {
  return [
    ...history.all('lost').filter(one => !hasLeftCleanly(history, one)),
    ...history.all('action').filter(one => one.result === 'failed'),
    ...history.all('lease').filter(one => one.ending === 'expired' || (!one.ending && successorOf(history, one))),
    ...history.all('ticket').filter(one => one.state === 'expired'),
    ...(['fencing', 'stall', 'slow-save', 'halt'] as const).flatMap((kind): readonly Fault[] => history.all(kind)),
  ]
}

/** The next lease of the same ticket. */
export function successorOf(history: History, { ticket, renewed, by }: Entry<'lease'>): Entry<'lease'> | undefined {
  const next = within(history.all('lease'), renewed + 1, history.until).find(one => one.ticket === ticket)
  return next && (next.by !== by || next.at > renewed + 1) ? next : undefined
}

export function hasLeftCleanly(history: History, { node, since, at }: Entry<'lost'>): boolean {
  const life = latestAt(history.all('traced', node), since)
  if (life?.isStopped && life.until <= at + slackMs) return true
  const asked = within(history.all('shutdown', node), Math.max(since - shutdownMs, life?.at ?? 0), at).length > 0
  return asked && within(history.all('fencing', node), since, at + longestLinkMs).length === 0
}

function periodOf(history: History, fault: Fault): Period {
  const { at } = fault
  switch (fault.kind) {
    case 'lost': {
      const contacts = within(history.all('contact', fault.node), at, at + longestLinkMs)
      const back = contacts.find(one => one.by === fault.by)?.at ?? at + longestLinkMs
      const fenced = within(history.all('fencing', fault.node), fault.since, back)[0]
      return { from: fault.since, until: Math.max(at, fenced?.at ?? at) }
    }
    case 'fencing':
      return { from: fencingBegan(history, fault), until: at }
    case 'lease':
      return { from: fault.renewed, until: successorOf(history, fault)?.at ?? Math.min(fault.until, history.until) }
    default:
      return { from: at, until: 'until' in fault ? fault.until : at }
  }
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
