import { statusAt } from '../tracks/status.ts'
import type { Cluster, Shown } from '../tracks/tracks.ts'
import { stepsButton } from './diagram.ts'
import { make, timeText } from './dom.ts'
import type { Item } from './draw.ts'

type Cell = Node | string

function table(rows: readonly (readonly Cell[])[], heads: readonly string[] = []): HTMLElement {
  const line = (tag: string, cells: readonly Cell[]): HTMLElement =>
    make('tr', '', ...cells.map(one => make(tag, '', one)))
  return make('table', '', ...(heads.length > 0 ? [line('th', heads)] : []), ...rows.map(one => line('td', one)))
}

export function eventsOf({ events }: Shown): Node[] {
  const rows = events.map(({ at, latest, number, text, step }, i) => [
    make('b', 'number', `${number ?? i + 1}`),
    make('time', '', latest === undefined ? timeText(at) : `between ${timeText(at)} and ${timeText(latest)}`),
    text,
    stepsButton(step, 'steps') ?? '',
  ])
  return [make('h2', '', 'What happened'), table(rows)]
}

/** Logs have no status, and no reasons of actions. */
export function outagesOf({ outages }: Shown, hasStatus: boolean): Node[] {
  const rows = outages.map(([name, move, length, phases]) => [
    make('b', '', name),
    move,
    make('b', 'down', length),
    phases,
  ])
  const click = hasStatus ? 'a moment for the status then, or an action for its reason' : 'an event for its log lines'
  const hint = `Click ${click}. Drag or press A and D to pan. Use Ctrl and the wheel, or W and S, to zoom. The arrow keys select events, and N and P incidents.`
  return [
    ...(rows.length > 0 ? [make('h2', '', 'Outages'), table(rows, ['resource', 'node', 'down for', 'phases'])] : []),
    make('p', 'soft', hint),
  ]
}

export function detailsOf({ track, of }: Item): Node[] {
  const { title, rows = [], step } = of.details
  const time = 'at' in of ? timeText(of.at) : `${timeText(of.from)} to ${timeText(of.until)}`
  const button = stepsButton(step, 'Show its steps in the sequence diagram')
  return [
    make('h2', '', title.startsWith(track.name) ? title : `${track.name}: ${title}`),
    table([['Time', time], ...rows]),
    ...(button ? [button] : []),
  ]
}

function quorumText(quorate: boolean | undefined): string {
  return quorate === undefined ? 'quorum not yet decided' : quorate ? 'with quorum' : 'WITHOUT quorum'
}

export function statusOf(cluster: Cluster, at: number): Node[] {
  const partitions = statusAt(cluster, at).map(({ title, quorate, nodes, resources, tickets }) =>
    make(
      'div',
      'partition',
      make('h3', '', `${title}: `, make('span', quorate === false ? 'down' : '', quorumText(quorate))),
      make('div', 'columns', table([...nodes, ...tickets.map(one => [`ticket ${one}`, 'granted'])]), table(resources)),
    ),
  )
  const found = partitions.length > 0 ? partitions : [make('p', 'soft', 'No trace of a ring covers this moment.')]
  return [make('h2', '', `Status at ${timeText(at)}`), make('div', 'partitions', ...found)]
}
