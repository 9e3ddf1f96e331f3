import { groupedBy } from '../../core/lists.ts'
import type { Entry, Key, Period } from '../../history/entries.ts'
import { type History, isOfTicket } from '../../history/history.ts'
import { type Account, type Incident, isGrave, isRejected, latestOf } from '../../history/incidents.ts'
import { isWide, lossOfContact } from '../../history/moments.ts'
import { lengthOf } from '../../history/outages.ts'
import { union, without } from '../../history/periods.ts'
import { summaryOf } from '../../history/summary.ts'
import { ticketOf } from '../../history/watch-tickets.ts'
import { downText, phasesText, unnoticedText } from '../../history/words.ts'
import { colourOf, inLanes, type LooseBar, linkTo } from './layout.ts'
import { detailsOf, machineTrack } from './of-nodes.ts'
import { resourceTracks } from './of-resources.ts'
import type { Cluster, Shown, Track, Tracks } from './tracks.ts'
import { standingsOf } from './views.ts'

const mostIncidents = 500
const mostItems = 30_000

/** A page has room for a limited number of bars and marks, so `from` may be later than that of the account. */
export function tracksOf(account: Account): Tracks {
  const all = allTracksOf(account)
  const ends = all.tracks.flatMap(({ bars, marks }) => [...bars.map(one => one.until), ...marks.map(one => one.at)])
  const from = Math.max(account.from, ends.sort((a, b) => b - a)[mostItems] ?? account.from)
  if (from <= all.from || !all.cluster) return all
  const late = <S extends Period>(spans: readonly S[]): S[] => spans.filter(one => one.until >= from)
  const tracks = all.tracks.map(one => ({
    ...one,
    bars: late(one.bars),
    marks: one.marks.filter(({ at }) => at >= from),
  }))
  const resources = all.cluster.resources.map(one => ({ ...one, stays: late(one.stays) }))
  const incidents = late(all.incidents)
  const opening = Math.max(incidents.indexOf(all.incidents[all.opening] as Shown), Math.min(0, incidents.length - 1))
  return {
    ...all,
    from,
    tracks,
    incidents,
    opening,
    cluster: { ...all.cluster, views: late(all.cluster.views), resources },
  }
}

function allTracksOf(account: Account): Tracks {
  const { history } = account
  const nodes = history.machines.filter(one => !isOfTicket(one))
  const tracks = [...nodes.map(one => machineTrack(history, one)), ...ticketTracks(history), ...resourceTracks(account)]
  const latest = latestOf(account)
  const kept = account.incidents.filter((one, i) => one === latest || i >= account.incidents.length - mostIncidents)
  const shown = new Map(kept.map(one => [one, shownOf(account, one)]))
  const incidents = [...shown.values()].sort((a, b) => a.from - b.from)
  const { from, until } = history
  return {
    from,
    until,
    clock: 'UTC',
    tracks,
    incidents,
    opening: incidents.indexOf(shown.get(latest as Incident) as Shown),
    cluster: clusterOf(account),
  }
}

function shownOf(account: Account, incident: Incident): Shown {
  const { history } = account
  const { headline: sentence, events } = summaryOf(account, incident)
  return {
    from: Math.min(incident.from, events[0]?.moment.from ?? incident.from),
    until: incident.until,
    sentence,
    severity: !isGrave(incident) ? 'minor' : incident.outages.length > 0 || isRejected(incident) ? 'outage' : 'fault',
    events: events.map(({ moment, text, entry }) => ({
      at: moment.from,
      ...(isWide(moment) && { latest: moment.until }),
      text,
      step: linkTo(history, moment.from === entry.at ? entry : { by: entry.by, at: moment.from }),
    })),
    outages: incident.outages.map(one => {
      const target = one.reached ? history.nameOf(one.reached) : one.mayBeShorter ? 'unknown' : 'not started yet'
      const move = `${history.nameOf(one.left)} → ${target}`
      return [one.name, move, downText(one) + unnoticedText(lengthOf(one)), phasesText(one)]
    }),
  }
}

/** The periods in which a ring had a ticket in its CIB. */
function grantsOf(history: History): (Period & { readonly entry: Entry<'ticket'> })[] {
  const series = groupedBy(history.all('ticket'), one => `${history.ringOf(one.by)} ${one.ticket}`)
  return [...series.values()].flatMap(changes =>
    changes.flatMap((entry, i) =>
      entry.state === 'granted' ? { from: entry.at, until: changes[i + 1]?.at ?? history.until, entry } : [],
    ),
  )
}

/** The leases of the members say who owned a ticket. The CIB of a site stands in for a member without a trace. */
function ticketTracks(history: History): Track[] {
  const owned = (period: Period, entry: Entry<'lease' | 'ticket'>) => {
    const label = `owned by ${history.siteWithNodes(entry.by)}`
    const bar: LooseBar = {
      ...period,
      look: 'up',
      label,
      colour: colourOf(history, entry.by),
      details: detailsOf(history, entry),
    }
    return { ticket: entry.ticket, bar }
  }
  const leases = history.all('lease')
  const traced = new Set(leases.map(one => `${history.ringOf(one.by)} ${one.ticket}`))
  const all = [
    ...leases.flatMap(one => {
      const until = Math.min(one.until, history.until)
      const since = lossOfContact(history, one)?.until
      if (one.ending !== 'expired' || since === undefined) return owned({ from: one.at, until }, one)
      const { ticket, bar } = owned({ from: since, until }, one)
      return [
        owned({ from: one.at, until: since }, one),
        { ticket, bar: { ...bar, look: 'changing', label: 'lease runs out, without answers' } as const },
      ]
    }),
    ...grantsOf(history).flatMap(({ entry, ...period }) =>
      traced.has(`${history.ringOf(entry.by)} ${entry.ticket}`) ? [] : owned(period, entry),
    ),
  ]
  const members = groupedBy(history.machines.filter(isOfTicket), one => ticketOf(one.recording))
  const byTicket = groupedBy(all, one => one.ticket)
  return [...new Set([...byTicket.keys(), ...members.keys()])].sort().flatMap(name => {
    const expired = leases.filter(one => one.ticket === name && one.ending === 'expired')
    const marks = expired.map(one => {
      const details = {
        title: `the lease of ${history.siteWithNodes(one.by)} expired`,
        step: linkTo(history, { by: one.by, at: one.until }),
      }
      return { at: one.until, sign: 'failure', details } as const
    })
    const owners = (byTicket.get(name) ?? []).map(one => one.bar)
    const held = union(owners)
    const vacant = without({ from: held[0]?.from ?? 0, until: held.at(-1)?.until ?? 0 }, held).map(
      (period): LooseBar => ({ ...period, look: 'stopped', label: 'no owner', details: { title: 'no owner' } }),
    )
    const bars = inLanes([...owners, ...vacant])
    return [
      { section: 'Tickets', name, note: 'ticket', bars, marks },
      ...(members.get(name) ?? []).map(one => machineTrack(history, one)),
    ]
  })
}

function clusterOf({ history, services }: Account): Cluster {
  const nodes = history.machines.filter(one => !isOfTicket(one))
  const indices = new Map(nodes.map((one, i) => [one.key, i]))
  const indexOf = (key: Key): number => indices.get(key) ?? -1
  const siteOf = (ring: string | undefined): string => (history.rings.length > 1 && ring ? history.siteOf(ring) : '')
  const views = nodes.flatMap(({ key }, node) =>
    standingsOf(history, key).flatMap(({ from, until, ring, quorate: decided, isGathering, lost }) => {
      const quorate = isGathering && decided ? undefined : decided
      const gone = [...lost].map(([one, loss]) => ({ node: indexOf(one), ...loss }))
      return ring ? { from, until, node, ring: ring.id, members: ring.members.map(indexOf), quorate, lost: gone } : []
    }),
  )
  const parents = nodes.flatMap(({ key }, satellite) =>
    history
      .all('parent', key)
      .flatMap(({ at, parent }, i, all) =>
        parent ? { from: at, until: all[i + 1]?.at ?? history.until, satellite, parent: indexOf(parent) } : [],
      ),
  )
  return {
    machines: nodes.map(({ name, recording, kind }) => ({
      name,
      site: siteOf(recording),
      isSatellite: kind === 'satellite',
    })),
    views,
    parents,
    fencings: history
      .all('fencing')
      .flatMap(({ at, node, by, isDone }) => (isDone ? { at, node: indexOf(node), by: indexOf(by) } : [])),
    grants: grantsOf(history).map(({ entry, ...period }) => ({
      ...period,
      site: siteOf(history.ringOf(entry.by)),
      ticket: entry.ticket,
    })),
    resources: services.map(({ name, rings, stays }) => ({
      name,
      sites: rings.map(siteOf),
      stays: stays.map(({ from, until, node, role }) => ({ from, until, node: indexOf(node), role })),
    })),
  }
}
