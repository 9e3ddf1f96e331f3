import { groupedBy, listed } from '../core/lists.ts'
import { isEndRecorded, toleranceMs, wasNeverHeard } from './coverage.ts'
import type { Entry, Key, Period } from './entries.ts'
import type { History } from './history.ts'
import { type Account, decisionToFence, type Incident, lastSignOf, silentSince, successorOf } from './incidents.ts'
import type { Outage } from './outages.ts'
import { latestAt, overlapping, union, within, without } from './periods.ts'
import { type Service, servingOf } from './services.ts'
import { clockText, downText, fencingText, lacksText, lengthText } from './words.ts'

/** A part of a sentence, with the entry that it rests on. */
export interface Clause {
  readonly text: string
  readonly at: number
  readonly entry: Entry
}

/** An incident in words. */
export interface Summary {
  /** What failed or changed, and how the cluster reacted, in the order of time. */
  readonly events: readonly Clause[]
  /** Where the services went, and how long they were down. */
  readonly effects: readonly string[]
  /** All that as one sentence. */
  readonly sentence: string
}

const mostEvents = 5
const mostOutages = 3

export function summaryOf(account: Account, incident: Incident): Summary {
  const { history } = account
  const losses = lossesOf(history, incident)
  const all = [
    ...losses,
    ...[failuresOf, ticketsOf, fencingsOf, delaysOf, adoptionsOf].flatMap(find => find(history, incident)),
  ]
  const explained = all.some(({ entry }) => !/^(?:stall|slow-save|parent)$/.test(entry.kind))
  const causes = [...(explained ? [] : changesOf(history, incident)), ...all].sort((a, b) => a.at - b.at)
  const once = [...groupedBy(causes, one => one.text).values()].flatMap(([first]) => first ?? [])
  const distinct = once.filter(({ entry }) => once.length <= mostEvents || !/^(?:stall|slow-save)$/.test(entry.kind))
  const events = distinct.length > mostEvents ? [...distinct.slice(0, mostEvents - 1), ...distinct.slice(-1)] : distinct
  const lacks = lacksText(incident.outages.flatMap(one => one.lacks))
  const effects = [...effectsOf(account, incident), ...(lacks ? [lacks] : [])]
  const told = events.map(one => one.text)
  const story = told.length > 1 ? `${told.slice(0, -1).join(', ')}, and ${told.at(-1)}` : told.join()
  return {
    events,
    effects,
    sentence: `At ${clockText(events[0]?.at ?? incident.from)} ${[story, ...effects].filter(Boolean).join('; ')}.`,
  }
}

function faultsOf<K extends Entry['kind']>({ faults }: Incident, kind: K): Entry<K>[] {
  return (faults as readonly Entry[]).filter((one): one is Entry<K> => one.kind === kind)
}

/** Both sides of a partition lose each other. The incident is told from the side that has fenced, has quorum, or is larger. */
function lossesOf(history: History, incident: Incident): Clause[] {
  const { nameOf } = history
  const fenced = new Set(faultsOf(incident, 'fencing').flatMap(one => (one.isDone ? one.node : [])))
  const ringAfter = ({ by, at }: Entry): readonly Key[] =>
    within(history.all('ring', by), at, history.until)[0]?.members ?? [by]
  const hasQuorum = (key: Key, at: number): boolean => latestAt(history.all('quorum', key), at + 2000)?.quorate === true
  const rank = (one: Entry<'lost'>): number =>
    1e6 * Number(!fenced.has(one.by)) + 1e3 * Number(hasQuorum(one.by, one.at)) + ringAfter(one).length
  const losses = faultsOf(incident, 'lost').sort((a, b) => rank(b) - rank(a))
  const victims = new Map<Key, Entry<'lost'>>()
  const witnesses = new Set<Key>()
  for (const one of losses) {
    if (victims.has(one.by) || victims.has(one.node) || witnesses.has(one.node)) continue
    victims.set(one.node, one)
    witnesses.add(one.by)
  }
  const kinds = groupedBy(victims.values(), ({ node, since, at }) => {
    // The silence of a node whose fencing has begun needs no mention.
    if ((decisionToFence(history, node, at)?.at ?? at) < since) return 'fenced'
    if (within(history.all('fence-call', node), incident.from, since).length > 0) return 'fenced'
    if (history.all('halt', node).some(one => Math.abs(one.at - since) < 5000)) return 'halted'
    if (within(history.all('stall', node), since - 2000, at).length > 0) return 'stalled'
    const life = latestAt(history.all('traced', node), since)
    return life && life.until > since + Math.min(2000, (at - since) / 2) ? 'cut' : 'silent'
  })
  const clause = (kind: 'cut' | 'silent' | 'stalled', text: (some: readonly Entry<'lost'>[]) => string): Clause[] => {
    const some = kinds.get(kind) ?? []
    const [entry] = some
    return entry
      ? [
          {
            entry,
            at: kind === 'silent' ? (silentSince(history, entry.node, entry.at) ?? entry.since) : entry.since,
            text: `${listed(
              some.map(one => nameOf(one.node)),
              4,
            )} ${text(some)}`,
          },
        ]
      : []
  }
  const cutText = (some: readonly Entry<'lost'>[]): string => {
    const [first] = some as [Entry<'lost'>]
    const isRing = history.machine(first.node).kind === 'node'
    const others = isRing ? listed(ringAfter(first).map(nameOf), 4) : 'the ring'
    return `${some.length > 1 ? 'were' : 'was'} cut off from ${others}`
  }
  const inquorate = (kinds.get('cut') ?? []).flatMap(
    ({ node, since }) =>
      within(history.all('quorum', node), since, incident.until + 2000).find(one => !one.quorate) ?? [],
  )
  const hasEnded = (some: readonly Entry<'lost'>[]): boolean => some.every(one => hasFailed(history, one))
  const silentText = (some: readonly Entry<'lost'>[]): string => {
    if (some.every(({ node, since }) => wasNeverHeard(history, node, since))) return 'had already fallen silent'
    return hasEnded(some) ? 'fell silent (as in a power loss or crash)' : 'fell silent'
  }
  // A side that loses quorum cannot tell whether the others have failed, unless their own traces end.
  const isMinority = (entry: Entry): boolean =>
    !hasQuorum(entry.by, entry.at) &&
    (kinds.get('silent') ?? []).every(one => history.all('traced', one.node).length === 0)
  const lostContact = (one: Clause): Clause => ({
    ...one,
    text: `${nameOf(one.entry.by)} lost contact with ${one.text.replace(/ (?:fell|had already fallen) silent$/, '')} and had no quorum`,
  })
  // A whole site, or a single node, has no peer that could have lost it.
  const unseen = incident.outages.flatMap(({ left, from }): Clause[] => {
    const entry = latestAt(history.all('traced', left), from)
    const [absence] = overlapping(history.absencesOf(left), { from, until: from + 1 })
    if (!entry || victims.has(left) || fenced.has(left) || absence?.from !== from) return []
    const text = isEndRecorded(history, left, absence)
      ? `${nameOf(left)} ${entry.isStopped ? 'was shut down' : 'fell silent'}`
      : `the trace of ${nameOf(left)} ended without a stop`
    return [{ entry, at: from, text }]
  })
  return [
    ...clause('silent', silentText).map(one => (isMinority(one.entry) ? lostContact(one) : one)),
    ...clause('cut', cutText),
    ...inquorate.slice(0, 1).map(entry => ({
      entry,
      at: entry.at,
      text: `${listed(
        inquorate.map(one => nameOf(one.by)),
        4,
      )} lost quorum`,
    })),
    ...clause('stalled', () => 'dropped out of the ring').map(one => ({ ...one, at: one.entry.at })),
    ...unseen,
    ...faultsOf(incident, 'halt').map(entry => ({
      entry,
      at: entry.at,
      text: `${nameOf(entry.by)} halted (${entry.why})`,
    })),
  ]
}

/** Whether the trace of a lost node ends when its ring last heard it, as after a power loss, a crash or a kill. */
export function hasFailed(history: History, { node, since, at }: Entry<'lost'>): boolean {
  const life = latestAt(history.all('traced', node), since)
  return life !== undefined && life.until < at && Math.abs(life.until - since) <= toleranceMs
}

function failuresOf({ nameOf }: History, incident: Incident): Clause[] {
  return faultsOf(incident, 'action').map(entry => {
    const { task, resource, node, isStopped, exitReason: reason, until } = entry
    const event = isStopped
      ? `a monitor found ${resource} stopped on ${nameOf(node)}`
      : `the ${task} of ${resource} failed on ${nameOf(node)}`
    return { entry, at: until, text: reason ? `${event} (${reason.slice(0, 120)})` : event }
  })
}

function ticketsOf(history: History, incident: Incident): Clause[] {
  const site = (entry: Entry): string => history.siteWithNodes(entry.by)
  const leases = faultsOf(incident, 'lease')
  const lost = leases.map(entry => {
    const at = Math.min(entry.until, successorOf(history, entry)?.at ?? entry.until)
    const subject = entry.unheard && incident.faults[0] === entry && leases.length === 1 ? 'it' : site(entry)
    const text = Number.isFinite(entry.until)
      ? `${subject} lost ticket ${entry.ticket} when its lease expired`
      : `${subject} still had the manual ticket ${entry.ticket}`
    return { entry, at, text }
  })
  const causes = leases.flatMap((entry): Clause[] => {
    if (!entry.ending && !history.isTraced(entry.by, successorOf(history, entry)?.at ?? entry.until))
      return [
        { entry, at: lastSignOf(history, entry), text: `the ticket member ${history.nameOf(entry.by)} fell silent` },
      ]
    const { members, since } = entry.unheard ?? {}
    const others = listed(members?.map(history.nameOf) ?? [], 4)
    return since === undefined
      ? []
      : [{ entry, at: since, text: `${site(entry)} lost contact with the ticket members ${others}` }]
  })
  const inCib = within(history.all('ticket'), incident.from - 2000, incident.until)
  const ended = inCib
    .filter(one => one.state !== 'granted' && !leases.some(({ ticket }) => ticket === one.ticket))
    .map(entry => {
      const text =
        entry.state === 'expired'
          ? `lost ticket ${entry.ticket} when its lease expired`
          : `gave up ticket ${entry.ticket}`
      return { entry, at: entry.at, text: `${site(entry)} ${text}` }
    })
  const gone = new Map([...lost, ...ended].reverse().map(one => [one.entry.ticket, one.at]))
  const taken = [
    ...within(history.all('lease'), incident.from + 1, incident.until),
    ...inCib.filter(one => one.state === 'granted'),
  ]
    .filter(one => one.at >= (gone.get(one.ticket) ?? Number.POSITIVE_INFINITY))
    .map(entry => ({
      entry,
      at: entry.at,
      text: `${site(entry)} took ${gone.size > 1 ? `ticket ${entry.ticket}` : 'it'} over`,
    }))
  return [...causes, ...lost, ...ended, ...taken]
}

function fencingsOf(history: History, incident: Incident): Clause[] {
  return faultsOf(incident, 'fencing').map(entry => {
    // The ring may learn of the device's answer much later.
    const call = within(history.all('fence-call', entry.node), incident.from, entry.at).findLast(
      one => one.by === entry.executor,
    )
    return { entry, at: call && call.result !== 'pending' ? call.until : entry.at, text: fencingText(history, entry) }
  })
}

function delaysOf({ nameOf }: History, incident: Incident): Clause[] {
  return (['stall', 'slow-save'] as const).flatMap(kind => {
    const all = faultsOf(incident, kind)
    const [entry] = all
    if (!entry) return []
    const nodes = [...new Set(all.map(one => nameOf(one.by)))].sort()
    const longest = `${all.length > 1 ? 'up to ' : ''}${lengthText(all.reduce((ms, one) => Math.max(ms, one.until - one.at), 0))}`
    const disks = nodes.length > 1 ? `the disks of ${listed(nodes, 4)} were` : `the disk of ${nodes[0]} was`
    const text =
      kind === 'stall' ? `${listed(nodes, 4)} stalled for ${longest}` : `${disks} slow (a save took ${longest})`
    return { entry, at: entry.at, text }
  })
}

function adoptionsOf(history: History, incident: Incident): Clause[] {
  const changes = within(history.all('parent'), incident.from, incident.until + 2000).filter(
    one => one.parent && history.all('parent', one.node)[0] !== one,
  )
  return [...groupedBy(changes, one => one.parent as Key)].map(([parent, some]) => {
    const names = [...new Set(some.map(one => history.nameOf(one.node)))]
    const entry = some[0] as Entry
    return {
      entry,
      at: entry.at,
      text: `${history.nameOf(parent)} adopted the satellite${names.length > 1 ? 's' : ''} ${listed(names, 3).replaceAll('satellite ', '')}`,
    }
  })
}

/** The reason of the scheduler for a planned outage. */
function changesOf(history: History, { outages }: Incident): Clause[] {
  return outages.slice(0, mostOutages).flatMap(({ from, services, isOrderly }): Clause[] => {
    if (!isOrderly) return []
    const names = services.map(one => one.name)
    const entry = within(history.all('decision'), from - 600_000, from).findLast(
      one => one.why && names.includes(one.subject ?? ''),
    )
    if (!entry?.why) return []
    const text = entry.why
      .replace(/^(\S+) is in standby$/, '$1 was put in standby')
      .replace(/^(\S+) is shutting down$/, '$1 began to shut down')
    // It precedes the saves that the same change has caused.
    return [
      {
        entry,
        at: entry.at - 100,
        text: text === entry.why ? `the cluster ${entry.text.replace(/: (.*)/, ' ($1)')}` : text,
      },
    ]
  })
}

function effectsOf({ history, services }: Account, incident: Incident): string[] {
  const { outages } = incident
  const longest = outages.toSorted((a, b) => b.until - b.from - (a.until - a.from))
  if (outages.length === 0) {
    const nodes = new Set(
      adoptionsOf(history, incident).length > 0
        ? within(history.all('parent'), incident.from, incident.until + 2000).map(one => one.node)
        : [],
    )
    const stayed = services.flatMap(one => {
      const [stay] = overlapping(
        servingOf(one).filter(({ node }) => nodes.has(node)),
        incident,
      )
      return stay && !one.isFenceDevice ? `${one.group ?? one.name} kept running on ${history.nameOf(stay.node)}` : []
    })
    if (services.length === 0) return []
    if (!isCovered(services, incident)) return ['the traces show no outage, but do not cover all resources']
    return [stayed.length > 0 ? `${listed([...new Set(stayed)], 3)}, and no resource was down` : 'no resource was down']
  }
  if (outages.length <= mostOutages) return longest.map(one => outageText(history, one))
  const [over, lasting] = [longest.filter(one => one.reached), longest.filter(one => !one.reached)]
  const [unknown, down] = [lasting.filter(one => one.mayBeShorter), lasting.filter(one => !one.mayBeShorter)]
  const names = (some: readonly Outage[]): string => listed([...new Set(some.map(one => one.name))], 4)
  const targets = listed([...new Set(over.map(one => history.nameOf(one.reached as Key)))].sort(), 4)
  return [
    ...over
      .slice(0, 1)
      .map(
        one =>
          `${names(over)} ${over.length > 1 ? 'were' : 'was'} down for ${longestText(over, one)}, and then ran on ${targets}`,
      ),
    ...(down.length > 0 ? [`${names(down)} had not started again when the traces end`] : []),
    ...(unknown.length > 0 ? [`the traces do not show where ${names(unknown)} ran afterwards`] : []),
  ]
}

function longestText(outages: readonly Outage[], { from, until }: Outage): string {
  return outages.some(one => one.mayBeLonger) ? 'an unknown time' : `up to ${lengthText(until - from)}`
}

/** Whether each resource that served during an incident did so on a node that was heard. */
function isCovered(services: readonly Service[], incident: Incident): boolean {
  return services.every(service => {
    const stays = servingOf(service).filter(one => one.from < incident.until && one.until > incident.from)
    const unseen = without(incident, union(stays.filter(one => !one.isUnknown)))
    const isDoubtful = ({ from, until }: Period): boolean =>
      until - from > toleranceMs && stays.some(one => one.isUnknown && one.from < until && one.until > from)
    return service.isFenceDevice || !unseen.some(isDoubtful)
  })
}

export function outageText({ nameOf }: History, outage: Outage): string {
  const { left, reached, services } = outage
  const name = services[0]?.group ? `group ${outage.name}` : outage.name
  const state = services.every(one => one.role === 'promoted') ? 'had no promoted instance' : 'was down'
  if (!reached && outage.mayBeShorter) {
    const last = outage.isOrderly ? `was ${state === 'was down' ? 'stopped' : 'demoted'}` : 'was last seen'
    return `${name} ${last} on ${nameOf(left)}, and the traces do not show where it ran afterwards`
  }
  if (!reached) return `${name} ${state} for ${downText(outage)}, until the traces end`
  const move = left === reached ? `restarted on ${nameOf(left)}` : `moved from ${nameOf(left)} to ${nameOf(reached)}`
  return `${name} ${move} and ${state} for ${downText(outage)}`
}
