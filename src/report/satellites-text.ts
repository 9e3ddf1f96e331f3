import type { ParentRow, SatellitesReport } from '../runtime/satellites/report.ts'

/** The satellites, and below them the parents and a summary, which stay on the screen after a long list. */
export function satellitesText({ active, parents, satellites }: SatellitesReport): string {
  const names = new Map(parents.map(({ node, name }) => [node, name ?? String(node)]))
  const nameOf = (id: number) => names.get(id) ?? String(id)
  const rows = satellites.map(({ node, name = '-', address, port, state, parent, preferred }) => [
    String(node),
    name,
    address === undefined ? '-' : `${address.includes(':') ? `[${address}]` : address}:${port}`,
    state,
    parent === undefined ? '-' : nameOf(parent),
    preferred.map(nameOf).join(' ') || '-',
  ])
  const attached = satellites.filter(one => one.state === 'attached').length
  return [
    table(['Satellite', 'Name', 'Address', 'State', 'Parent', 'Preferred'], rows),
    table(['Node', 'Name', 'State', 'Satellites', 'Capacity'], parents.map(parentRow)),
    `${attached} of ${satellites.length} satellites attached${active ? '' : '; this node has no quorum, or its ring is changing'}\n`,
  ].join('\n')
}

function parentRow({ node, name = '-', member, capacity, drained, satellites }: ParentRow): string[] {
  const state = !member ? 'offline' : capacity === 0 ? 'no parent' : drained ? 'drained' : 'parent'
  return [String(node), name, state, String(satellites), String(capacity ?? 'unlimited')]
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const all = [head, ...rows]
  const widths = head.map((_, i) => all.reduce((most, row) => Math.max(most, row[i]?.length ?? 0), 0))
  const print = (row: readonly string[]) => row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join('  ')
  return all.map(row => `${print(row).trimEnd()}\n`).join('')
}
