import { groupedBy } from '../../core/lists.ts'
import { outageText } from '../../history/costs.ts'
import type { Entry } from '../../history/entries.ts'
import type { History } from '../../history/history.ts'
import type { Account } from '../../history/incidents.ts'
import type { Outage } from '../../history/outages.ts'
import { firstWhere } from '../../history/periods.ts'
import type { Service, Stay } from '../../history/services.ts'
import { downText, lacksText, lengthText, phasesText, phaseText } from '../../history/words.ts'
import { colourOf, inLanes, type LooseBar, lanesIn, linkTo } from './layout.ts'
import { detailsOf } from './of-nodes.ts'
import type { Bar, Look, Mark, Track } from './tracks.ts'

const mostSearched = 100
const meanings = {
  detection: 'The cluster had not yet noticed the fault or the cut, or was still forming a ring without the node.',
  stop: 'The resource was being stopped on its node.',
  fencing: 'The resource could not start until its node was fenced.',
  'new ring': 'The node was off, but the others had to form a ring without it before they could act.',
  'wait for the ticket': 'The other site had to wait until it could acquire the ticket.',
  waiting: 'The cluster did not start the resource.',
  start: 'The cluster planned and ran the start.',
} as const

/** A track for each group, followed by those of its members, and for each other resource. */
export function resourceTracks({ history, services, outages }: Account): Track[] {
  const actions = groupedBy(history.all('action'), one => one.resource)
  const outagesOf = groupedBy(outages, one => unitOf(one.services[0] as Service))
  const units = groupedBy(
    services.toSorted((a, b) => Number(a.isFenceDevice) - Number(b.isFenceDevice)),
    unitOf,
  )
  return [...units].flatMap(([unit, members]) => {
    const [{ group, isClone, isFenceDevice, rings }] = members as [Service]
    const section = isFenceDevice ? 'Fence devices' : 'Resources'
    const site = history.rings.length > 1 && rings.length === 1 ? history.siteOf(rings[0] as string) : ''
    const own = (one: Service): Entry<'action'>[] =>
      (actions.get(one.name) ?? []).filter(({ node }) => one.rings.includes(history.machine(node).recording))
    const track = (
      name: string,
      note: string,
      stays: readonly Stay[],
      done: Entry<'action'>[],
      down: readonly Outage[],
    ): Track => {
      const bars = inLanes(stays.map(one => stayBar(history, one, done, name !== group)))
      const ofNodes = groupedBy(bars, one => one.colour)
      const laneOf = ({ node, until }: Entry<'action'>): number => {
        const own = ofNodes.get(colourOf(history, node)) ?? []
        return own[firstWhere(own, one => one.from > until) - 1]?.lane ?? 0
      }
      const marks = done.map(one => ({ ...actionMark(history, one), lane: laneOf(one) }))
      return {
        section,
        name,
        note,
        marks,
        bars: [...bars, ...down.flatMap(one => outageBars(history, one, lanesIn(bars)))],
      }
    }
    const note = [group && 'group', isClone && 'clone', site].filter(Boolean).join(', ')
    const down = outagesOf.get(unit) ?? []
    if (!group) return members.map(one => track(one.name, note, one.stays, own(one), down))
    const all = members.flatMap(own).sort((a, b) => a.at - b.at)
    return [
      {
        ...track(group, note, staysOfGroup(members), all, down),
        marks: all.filter(one => one.result === 'failed').map(one => actionMark(history, one)),
      },
      ...members.map(one => ({ ...track(one.name, '', one.stays, own(one), []), isMember: true })),
    ]
  })
}

function unitOf({ rings, group, name }: Service): string {
  return `${rings.join()}/${group ?? name}`
}

/** A group has a role on a node only if all its members have. */
function staysOfGroup(members: readonly Service[]): Stay[] {
  return [
    ...groupedBy(
      members.flatMap(one => one.stays),
      one => one.node,
    ).values(),
  ].flatMap(stays => {
    const edges = stays.flatMap(stay => [
      { at: stay.from, stay, begins: true },
      { at: stay.until, stay, begins: false },
    ])
    const [active, pieces] = [new Set<Stay>(), [] as Stay[]]
    let wasWhole = false
    for (const [i, { at, stay, begins }] of edges.sort((a, b) => a.at - b.at).entries()) {
      if (begins) active.add(stay)
      else active.delete(stay)
      const until = edges[i + 1]?.at ?? at
      if (until === at) continue
      wasWhole &&= active.size > 0
      if (active.size === 0) continue
      const now = [...active]
      const isWhole =
        now.length >= members.length && now.every(one => one.role === 'started' || one.role === 'promoted')
      wasWhole ||= isWhole
      const whole = now.some(one => one.role === 'promoted') ? 'promoted' : 'started'
      const role = now.some(one => one.role === 'failed')
        ? 'failed'
        : isWhole
          ? whole
          : wasWhole
            ? 'stopping'
            : 'starting'
      const piece: Stay = { ...(now[0] as Stay), from: at, until, role, checks: [] }
      const last = pieces.at(-1)
      const isSame = last?.until === at && last.role === role && last.isUnknown === piece.isUnknown
      if (isSame) pieces[pieces.length - 1] = { ...last, until }
      else pieces.push(piece)
    }
    return pieces
  })
}

const looks: Readonly<Record<Stay['role'], Look>> = {
  starting: 'changing',
  stopping: 'changing',
  started: 'up',
  promoted: 'promoted',
  failed: 'failed',
}

function stayBar(
  history: History,
  { from, until, node, role, checks, isUnknown }: Stay,
  actions: readonly Entry<'action'>[],
  hasChecks: boolean,
): LooseBar {
  const name = history.nameOf(node)
  const label = isUnknown ? `unknown, was on ${name}` : role === 'started' ? `on ${name}` : `${role} on ${name}`
  const later = firstWhere(actions, one => one.at > from)
  const cause = actions.slice(Math.max(0, later - mostSearched), later).findLast(one => one.node === node)
  const { title, ...rest } = cause && !isUnknown ? detailsOf(history, cause) : { title: undefined, rows: [] }
  const unchecked = [...checks, until].reduce((ms, at, i) => Math.max(ms, at - (checks[i - 1] ?? from)), 0)
  const blind = `Up to ${lengthText(unchecked)} passed without a recorded check, and a shorter outage may have left no trace.`
  const rows = [
    ...(title ? [['Action', title] as const] : []),
    ...(rest.rows ?? []),
    ...(hasChecks && !isUnknown && (role === 'started' || role === 'promoted') ? [['Checks', blind] as const] : []),
  ]
  return {
    from,
    until,
    label,
    look: isUnknown ? 'unknown' : looks[role],
    colour: colourOf(history, node),
    details: { ...rest, title: label, rows },
  }
}

function actionMark(history: History, action: Entry<'action'>): Mark {
  const isUp = /^(?:start|promote|migrate_from)$/.test(action.task)
  const sign =
    action.result === 'failed' ? 'failure' : isUp ? 'start' : /^(?:stop|demote)$/.test(action.task) ? 'stop' : 'change'
  return { at: sign === 'stop' ? action.at : action.until, sign, details: detailsOf(history, action) }
}

function outageBars(history: History, outage: Outage, lane: number): Bar[] {
  const { from, until, phases, left, reached } = outage
  const isUnseen = !reached && outage.mayBeShorter
  const rows = [['Phases', phasesText(outage)] as const, ['Missing', lacksText(outage.lacks)] as const].filter(
    ([, text]) => text,
  )
  const step = linkTo(history, { by: reached ?? left, at: reached ? until : from })
  return [
    {
      from,
      until,
      lane,
      look: isUnseen ? 'unknown' : 'outage',
      label: isUnseen
        ? 'unknown: it may run where no trace shows it'
        : `down ${downText(outage).replace(/^an /, 'for an ')}`,
      details: { title: outageText(history, outage), rows, step },
    },
    ...phases.map((phase): Bar => {
      const [label, { name, isBound, ...period }] = [phaseText(phase), phase]
      const details = { title: label, rows: [['Meaning', meanings[name]] as const, ...rows] }
      return { ...period, lane, look: 'phase', label, details: { ...details, step: { ...step, at: period.from } } }
    }),
  ]
}
