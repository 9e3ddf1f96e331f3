import type { Entry } from '../../history/entries.ts'
import { type History, subjectOf } from '../../history/history.ts'
import type { Account } from '../../history/incidents.ts'
import { momentOf } from '../../history/moments.ts'
import { overlapping, union, within } from '../../history/periods.ts'
import { entryText, isoText } from '../../history/words.ts'
import { groupedBy } from '../grouped.ts'
import { ofTrace, type Told } from '../told.ts'
import { type Fact, type FactKind, minute, type Stated, skew } from './fact.ts'
import { factIn } from './match.ts'

export interface Traced {
  readonly facts: readonly Fact[]
  /** The citation of each entry that has become a fact. Its `line` is the index of the event in its trace. */
  readonly toldOf: ReadonlyMap<Entry, Told>
  readonly notes: readonly string[]
}

/** As for logs, a long history keeps its latest facts. */
const mostFacts = 20_000
/** Every time zone is a multiple of this ahead of UTC. */
const zoneMs = 15 * minute

/** The history has these facts too, so a daemon's log adds nothing to them while it is traced. */
const ofHistory =
  /^(?:started|node-(?:joined|lost|shutdown)|quorum-(?:gained|lost)|contact-lost|planned|unplaced|operation-\w+|running|fence-(?:wanted|requested|failed)|fenced|ticket-(?:lost|granted)|adopted|configured|stalled|save-slow|trace-gap)$/

/** Adds the entries of a history to the facts of the logs, for the list of events. They replace what the daemons have logged of them. */
export function withTraces(logged: readonly Fact[], account: Account | undefined): Traced {
  if (!account) return { facts: logged, toldOf: new Map(), notes: [] }
  const { history } = account
  const toldOf = new Map<Entry, Told>()
  const members = new Map<string, readonly string[]>()
  const devices = new Set(history.resources.flatMap(one => (one.isFenceDevice ? one.name : [])))
  const stated = history.entries.flatMap(entry => {
    const host = history.nameOf(entry.by)
    return statedBy(history, entry, members).map((fact): Fact => {
      const at = /^(?:fence-requested|started)$/.test(fact.kind) ? entry.at : momentOf(history, entry).from
      const told = { file: ofTrace + host, line: entry.index, time: isoText(at), at }
      if (!toldOf.has(entry)) toldOf.set(entry, told)
      const device = devices.has(fact.resource ?? '') && ({ isDevice: true } as const)
      return { node: history.nameOf(subjectOf(entry)), ...fact, ...device, program: 'muster', host, told, at, order: 0 }
    })
  })
  const all = stated.filter(one => one.at >= account.from - skew).sort((a, b) => a.at - b.at)
  const traced = all.slice(-mostFacts)
  const alike = groupedBy(traced, signatureOf)
  const own = logged.filter(one => one.program === 'muster')
  const offset = offsetOf(own, alike)
  const periodsOf = (lives: readonly Entry<'traced'>[]) => union(lives.map(({ at, until }) => ({ from: at, until })))
  const ofHosts = new Map(history.machines.map(({ name, key }) => [name, periodsOf(history.all('traced', key))]))
  const ofAny = periodsOf(history.all('traced'))
  const isTraced = ({ program, kind, host, at }: Fact): boolean =>
    program === 'muster' &&
    ofHistory.test(kind) &&
    overlapping(ofHosts.get(host) ?? ofAny, { from: at - offset - skew, until: at - offset + skew }).length > 0
  const notes = [
    ...history.notes,
    ...(offset % (24 * 60 * minute) === 0 ? [] : ['Times from traces are in UTC, and those of the logs are not.']),
    ...(all.length > mostFacts ? [`Only the last ${mostFacts} events of the traces were explained.`] : []),
  ]
  return {
    facts: [...logged.filter(one => !isTraced(one)), ...traced.map(one => ({ ...one, at: one.at + offset }))],
    toldOf,
    notes,
  }
}

/** A log may name its writer otherwise than the CIB does, so the node counts only where the line states it. */
function signatureOf({ kind, resource, action, node }: Fact): string {
  const isNamed = /^(?:node-(?:lost|joined)|fence\w*(?:-\w+)?|planned|operation-begun)$/.test(kind)
  return `${kind} ${resource} ${action} ${isNamed ? node : ''}`
}

/** Logs have local times, and may lack the year. The events that both sources have show by how much their scales differ. */
function offsetOf(logged: readonly Fact[], traced: ReadonlyMap<string, readonly Fact[]>): number {
  const votes = new Map<number, number>([[0, 0.5]])
  for (const fact of logged.slice(-500))
    for (const { at } of traced.get(signatureOf(fact))?.slice(-50) ?? []) {
      const offset = Math.round((fact.at - at) / zoneMs) * zoneMs
      if (Math.abs(fact.at - at - offset) <= skew) votes.set(offset, (votes.get(offset) ?? 0) + 1)
    }
  return [...votes].reduce((a, b) => (b[1] > a[1] ? b : a))[0]
}

/** `members` has the last ring of each recorder. */
function statedBy(history: History, entry: Entry, members: Map<string, readonly string[]>): Stated[] {
  const { nameOf } = history
  const fact = (kind: FactKind, details: Omit<Stated, 'kind'> = {}): Stated[] => [{ kind, ...details }]
  const span = 'until' in entry ? `${((entry.until - entry.at) / 1000).toFixed(1)} s` : ''
  switch (entry.kind) {
    case 'traced':
      if (entry.isStart) members.delete(entry.by)
      return entry.isStart ? fact('started') : []
    case 'ring': {
      const before = members.get(entry.by) ?? []
      members.set(entry.by, entry.members)
      const joined = entry.isFound ? [] : entry.members.filter(one => !before.includes(one))
      return joined.flatMap(one => fact('node-joined', { node: nameOf(one) }))
    }
    case 'quorum':
      // A node that starts has no quorum to lose.
      if (!entry.quorate && within(history.all('traced', entry.by), entry.at - 2000, entry.at).length > 0) return []
      return fact(entry.quorate ? 'quorum-gained' : 'quorum-lost')
    case 'gathering':
      return entry.isTokenLost ? fact('contact-lost') : []
    case 'lost':
      return fact('node-lost')
    case 'shutdown':
      return fact('node-shutdown')
    // These two have the words of the daemon's log.
    case 'action':
    case 'decision': {
      const stated =
        entry.kind === 'action' && entry.result === 'pending'
          ? undefined
          : factIn({ program: 'muster', said: entry.text })
      return stated && stated.kind !== 'error' ? [stated] : []
    }
    case 'fence-call':
      return [
        ...fact('fence-requested', { name: entry.device }),
        ...(entry.result === 'failed' ? fact('device-failed', { device: entry.device, reason: 'see the log' }) : []),
      ]
    case 'fencing': {
      const by = { device: nameOf(entry.executor), watchdog: 'its watchdog', operator: 'a human' }[entry.means]
      return entry.isDone ? fact('fenced', { by }) : fact('fence-failed')
    }
    case 'ticket':
      if (entry.state === 'expired')
        return fact('ticket-lost', { name: entry.ticket, value: history.siteWithNodes(entry.by) })
      return entry.state === 'granted'
        ? fact('ticket-granted', { name: entry.ticket, value: history.siteWithNodes(entry.by) })
        : []
    case 'lease':
      return history.ringOf(entry.by)
        ? []
        : fact('ticket-granted', { name: entry.ticket, value: history.siteWithNodes(entry.by) })
    case 'parent':
      return fact('adopted', entry.parent ? { by: nameOf(entry.parent) } : {})
    case 'cib':
      return fact('configured')
    case 'command':
    case 'state-lost':
    case 'second-primary':
    case 'rejection':
      return fact('noted', { reason: entryText(history, entry) ?? '' })
    case 'stall':
      return fact('stalled', { span })
    case 'slow-save':
      return fact('save-slow', { span, name: 'the state folder' })
    case 'gap':
      return fact('trace-gap', { span, reason: entry.why })
    case 'halt':
      return fact('daemon-died', { name: 'Muster', reason: `halted: ${entry.why}` })
    default:
      return []
  }
}
