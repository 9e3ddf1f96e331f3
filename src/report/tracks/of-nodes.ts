import { listed } from '../../core/lists.ts'
import type { Entry, Kind, Machine, Period } from '../../history/entries.ts'
import { type History, isOfTicket } from '../../history/history.ts'
import { decisionToFence } from '../../history/incidents.ts'
import { latestAt, union, within, without } from '../../history/periods.ts'
import { clockText, entryText, lengthText } from '../../history/words.ts'
import { colourOf, inLanes, type LooseBar, linkTo } from './layout.ts'
import type { Details, Look, Mark, Track } from './tracks.ts'
import { type Standing, standingsOf } from './views.ts'

/** The first lane has a machine's state, and the others what it was busy with. */
export function machineTrack(history: History, machine: Machine): Track {
  const { key, kind, id, recording } = machine
  const colour = colourOf(history, key)
  const traced = union(history.all('traced', key).map(({ at, until }) => ({ from: at, until })))
  const absences = history.absencesOf(key)
  const reported = without(history, union([...traced, ...absences])).map(period =>
    bar(
      period,
      'reported',
      'no trace, but heard',
      'No trace of it covers this time, but its ring received messages from it.',
      colour,
    ),
  )
  const states = [
    ...standingsOf(history, key).map(one => standingBar(history, machine, one, colour)),
    ...reported,
    ...absences.flatMap(one => absenceBars(history, machine, one)),
  ]
  const calls = history.all('fence-call').filter(one => one.by === key)
  const busy = [
    ...['standby', 'maintenance'].flatMap(name => settingBars(history, machine, name)),
    ...calls.map(one =>
      entryBar(
        history,
        one,
        'fencing',
        `${one.result === 'failed' ? 'fails to fence' : 'fences'} ${history.nameOf(one.node)}`,
      ),
    ),
    ...history.all('stall', key).map(one => entryBar(history, one, 'delay', 'stalled')),
    ...history.all('slow-save', key).map(one => entryBar(history, one, 'delay', 'slow disk: one save')),
  ]
  const markOf = (entry: Entry, sign: Mark['sign']): Mark => ({
    at: entry.at,
    sign,
    details: detailsOf(history, entry),
  })
  const marks = (kind: Kind, sign: Mark['sign']): Mark[] => history.all(kind, key).map(one => markOf(one, sign))
  const site = history.rings.length > 1 ? history.siteOf(recording) : undefined
  return {
    section: isOfTicket(machine) ? 'Tickets' : site ? `Nodes of ${site}` : 'Nodes',
    name: machine.name,
    note: isOfTicket(machine) ? kind : `${kind} ${id}`.replace(machine.name, ''),
    ...(isOfTicket(machine) ? { isMember: true } : { colour }),
    bars: [...states.map(one => ({ ...one, lane: 0 })), ...inLanes(busy, 1)],
    marks: [
      ...marks('cib', 'change'),
      ...marks('command', 'change'),
      ...marks('shutdown', 'stop'),
      ...(['halt', 'rejection', 'state-lost', 'second-primary'] as const).flatMap(one => marks(one, 'failure')),
      ...history.all('fencing', key).flatMap(one => (one.isDone ? [] : markOf(one, 'failure'))),
    ],
  }
}

function bar({ from, until }: Period, look: Look, label: string, text?: string, colour?: number): LooseBar {
  const details = { title: label, ...(text !== undefined && { rows: [['Meaning', text] as const] }) }
  return { from, until, look, label, details, ...(colour !== undefined && { colour }) }
}

function standingBar(history: History, machine: Machine, standing: Standing, colour: number): LooseBar {
  const { ring, quorate, isGathering, parent } = standing
  const step = linkTo(history, { by: machine.key, at: standing.from })
  const made = (look: Look, label: string, title = label): LooseBar => ({
    ...bar(standing, look, label, undefined, colour),
    details: { title, step },
  })
  if (isOfTicket(machine)) return { ...made('up', 'running'), colour: -1 }
  if (machine.kind === 'satellite')
    return parent ? made('up', `parent ${history.nameOf(parent)}`) : made('changing', 'no parent')
  if (!ring || isGathering) return made('changing', ring ? 'forming a new ring' : 'starting')
  const names = listed(ring.members.map(history.nameOf), 6)
  if (quorate === undefined)
    return made('changing', 'quorum not yet decided', `Ring ${ring.id} of ${names}, whose quorum is not yet decided`)
  const members = ring.members.length > 1 || quorate ? `ring of ${names}` : 'alone'
  const title = `Ring ${ring.id} of ${names}, ${quorate ? 'with' : 'without'} quorum`
  if (!quorate) return { ...made('inquorate', `no quorum, ${members}`, title), brief: 'no quorum' }
  return { ...made('up', members, title), brief: `${ring.members.length} in the ring` }
}

/** A silent node is in an unknown state until it is fenced. */
function absenceBars(history: History, { key }: Machine, absence: Period): LooseBar[] {
  const { from, until } = absence
  const life = latestAt(history.all('traced', key), from)
  const next = within(history.all('traced', key), until - 5000, history.until)[0]
  if (life?.isStopped && life.until > from - 5000)
    return [bar(absence, 'stopped', 'stopped', 'The daemon had stopped cleanly.')]
  if (from <= history.from && next?.isStart) return [bar(absence, 'stopped', 'not started')]
  const fenced = within(history.all('fencing', key), from, until).find(one => one.isDone)
  const off = fenced?.at
  const isMissed = fenced !== undefined || within(history.all('lost', key), from, until).length > 0
  const unknown = isMissed
    ? bar(
        { from, until: off ?? until },
        'unknown',
        `silent since ${clockText(from)}`,
        'It recorded no step, and its ring received nothing from it.',
      )
    : bar(
        absence,
        'unknown',
        'not recorded',
        within(history.all('gap', key), from - 5000, until)[0]?.why ?? 'No trace covers this time.',
      )
  if (!fenced || off === undefined) return [unknown]
  return [
    unknown,
    {
      ...bar({ from: off, until }, 'off', `fenced by ${history.nameOf(fenced.executor)}`),
      details: detailsOf(history, fenced),
    },
  ]
}

function settingBars(history: History, { name, recording }: Machine, setting: string): LooseBar[] {
  const changes = history
    .all('decision')
    .filter(one => one.setting?.name === `${setting} of ${name}` && history.ringOf(one.by) === recording)
  return changes.flatMap((entry, i) => {
    const period = { from: entry.at, until: changes[i + 1]?.at ?? history.until }
    return entry.setting?.isOn ? { ...bar(period, 'setting', `in ${setting}`), details: detailsOf(history, entry) } : []
  })
}

function entryBar(
  history: History,
  entry: Entry<'fence-call' | 'stall' | 'slow-save'>,
  look: Look,
  label: string,
): LooseBar {
  const { at, until } = entry
  return { from: at, until, look, label: `${label}, ${lengthText(until - at)}`, details: detailsOf(history, entry) }
}

export function detailsOf(history: History, entry: Entry): Details {
  const isFencing = entry.kind === 'fence-call' || entry.kind === 'fencing'
  const decision = isFencing ? decisionToFence(history, entry.node, entry.at) : undefined
  const reasons = entry.kind === 'action' ? entry.reasons : decision ? [decision.text] : []
  const title = entryText(history, entry) ?? entry.kind
  return {
    title,
    rows: reasons.map(text => ['Why', text.replace(/^decided/, 'The cluster decided')]),
    step: linkTo(history, entry),
  }
}
