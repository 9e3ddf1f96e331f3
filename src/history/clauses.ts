/* The events of an incident, each as a part of a sentence. */
import { groupedBy, listed, plural } from '../core/lists.ts'
import { codes } from '../runtime/resources/agents/operation.ts'
import type { Clause } from './clause.ts'
import type { Entry, Key } from './entries.ts'
import type { History } from './history.ts'
import { faultsIn, type Incident, silenceOf, successorOf } from './incidents.ts'
import { lossesOf } from './losses.ts'
import { exactly, lossOfContact, momentOf } from './moments.ts'
import { within } from './periods.ts'
import { entryText, lengthText } from './words.ts'

const mostChanges = 3

/** What failed or changed, and how the cluster reacted, in the order of time. */
export function clausesOf(history: History, incident: Incident): Clause[] {
  const finders = [lossesOf, failuresOf, ticketsOf, fencingsOf, delaysOf, adoptionsOf]
  const all = finders.flatMap(find => find(history, incident))
  const isExplained = all.some(({ entry }) => !/^(?:stall|slow-save|parent)$/.test(entry.kind))
  const changes = incident.command
    ? [plain(history, incident.command)]
    : isExplained
      ? []
      : changesOf(history, incident)
  const sorted = [...changes, ...all].sort((a, b) => a.moment.from - b.moment.from)
  return [...groupedBy(sorted, one => one.text).values()].flatMap(([first]) => first ?? [])
}

function plain(history: History, entry: Entry): Clause {
  return { entry, moment: momentOf(history, entry), text: entryText(history, entry) ?? '' }
}

function failuresOf(history: History, incident: Incident): Clause[] {
  const others = (['halt', 'state-lost', 'second-primary', 'rejection'] as const).flatMap((kind): Entry[] =>
    faultsIn(incident, kind),
  )
  const isSecond = ({ node, resource, code }: Entry<'action'>): boolean =>
    code === codes.promoted &&
    faultsIn(incident, 'second-primary').some(one => one.by === node && one.resource === resource)
  const actions = faultsIn(incident, 'action').flatMap(entry => {
    const { task, resource, code, exitReason: reason } = entry
    const node = history.nameOf(entry.node)
    const found = task === 'monitor' && { [codes.notRunning]: 'stopped', [codes.promoted]: 'promoted' }[code ?? -1]
    const event = found
      ? `a monitor found ${resource} ${found} on ${node}`
      : `the ${task} of ${resource} failed on ${node}`
    const text = reason ? `${event} (${reason.slice(0, 120)})` : event
    return isSecond(entry) ? [] : { entry, moment: momentOf(history, entry), text }
  })
  return [...actions, ...others.map(one => plain(history, one))]
}

function ticketsOf(history: History, incident: Incident): Clause[] {
  const site = (entry: Entry): string => history.siteWithNodes(entry.by)
  const leases = faultsIn(incident, 'lease')
  const lost = leases.map(entry => {
    const at = Math.min(entry.until, successorOf(history, entry)?.at ?? entry.until)
    const subject = entry.unheard && incident.faults[0] === entry && leases.length === 1 ? 'it' : site(entry)
    const text = Number.isFinite(entry.until)
      ? `${subject} lost ticket ${entry.ticket} when its lease expired`
      : `${subject} still had the manual ticket ${entry.ticket}`
    return { entry, moment: exactly(at), text, isReaction: true } as const
  })
  const causes = leases.flatMap((entry): Clause[] => {
    if (!entry.ending && !history.isTraced(entry.by, successorOf(history, entry)?.at ?? entry.until))
      return [
        { entry, moment: silenceOf(history, entry), text: `the ticket member ${history.nameOf(entry.by)} fell silent` },
      ]
    const moment = lossOfContact(history, entry)
    const others = listed(entry.unheard?.members.map(history.nameOf) ?? [], 4)
    return moment ? [{ entry, moment, text: `${site(entry)} lost contact with the ticket members ${others}` }] : []
  })
  const inCib = within(history.all('ticket'), incident.from - 2000, incident.until)
  const ended = inCib
    .filter(one => one.state !== 'granted' && !leases.some(({ ticket }) => ticket === one.ticket))
    .map(entry => {
      const text =
        entry.state === 'expired'
          ? `lost ticket ${entry.ticket} when its lease expired`
          : `gave up ticket ${entry.ticket}`
      return { entry, moment: momentOf(history, entry), text: `${site(entry)} ${text}`, isReaction: true } as const
    })
  const gone = new Map([...lost, ...ended].reverse().map(one => [one.entry.ticket, one.moment.from]))
  const taken = [
    ...within(history.all('lease'), incident.from + 1, incident.until),
    ...inCib.filter(one => one.state === 'granted'),
  ]
    .filter(one => one.at >= (gone.get(one.ticket) ?? Number.POSITIVE_INFINITY))
    .map(
      (entry): Clause => ({
        entry,
        moment: momentOf(history, entry),
        isReaction: true,
        text: `${site(entry)} took ticket ${entry.ticket} over`,
      }),
    )
  return [...causes, ...lost, ...ended, ...taken]
}

function fencingsOf(history: History, incident: Incident): Clause[] {
  const all = [...faultsIn(incident, 'fencing'), ...faultsIn(incident, 'fence-call')]
  return all.map(one => ({ ...plain(history, one), isReaction: true }))
}

function delaysOf(history: History, incident: Incident): Clause[] {
  const { nameOf } = history
  return (['stall', 'slow-save'] as const).flatMap(kind => {
    const all = faultsIn(incident, kind)
    const [entry] = all
    if (!entry) return []
    const nodes = [...new Set(all.map(one => nameOf(one.by)))].sort()
    const longest = `${all.length > 1 ? 'up to ' : ''}${lengthText(all.reduce((ms, one) => Math.max(ms, one.until - one.at), 0))}`
    const disks = nodes.length > 1 ? `the disks of ${listed(nodes, 4)} were` : `the disk of ${nodes[0]} was`
    const text =
      kind === 'stall' ? `${listed(nodes, 4)} stalled for ${longest}` : `${disks} slow (a save took ${longest})`
    return { entry, moment: momentOf(history, entry), text }
  })
}

export function adoptionsOf(history: History, incident: Incident): Clause[] {
  const changes = within(history.all('parent'), incident.from, incident.until + 2000).filter(
    one => one.parent && history.all('parent', one.node)[0] !== one,
  )
  return [...groupedBy(changes, one => one.parent as Key)].map(([parent, some]) => {
    const names = [...new Set(some.map(one => history.nameOf(one.node)))]
    const entry = some[0] as Entry
    return {
      entry,
      moment: momentOf(history, entry),
      isReaction: true,
      text: `${history.nameOf(parent)} adopted the ${plural(names.length, 'satellite')} ${listed(names, 3).replaceAll('satellite ', '')}`,
    }
  })
}

/** The reason of the scheduler for a planned outage. */
function changesOf(history: History, { outages }: Incident): Clause[] {
  return outages.slice(0, mostChanges).flatMap(({ from, services, isOrderly }): Clause[] => {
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
        moment: exactly(entry.at - 100),
        text: text === entry.why ? `the cluster ${entry.text.replace(/: (.*)/, ' ($1)')}` : text,
      },
    ]
  })
}
