/** For each primitive, the nodes on which it is active, and the subset on which it is promoted. */
type Placements = Readonly<Record<string, { readonly on: readonly string[]; readonly promoted?: readonly string[] }>>

export interface PlacementChange {
  readonly what: 'Start' | 'Stop' | 'Move' | 'Migrate' | 'Promote' | 'Demote' | 'Restart' | 'Reload'
  readonly resource: string
  /** The source nodes of a move or migration. */
  readonly from?: readonly string[]
  readonly nodes: readonly string[]
}

export function placementChanges(before: Placements, after: Placements): PlacementChange[] {
  const only = (one: readonly string[] = [], other: readonly string[] = []): readonly string[] =>
    one.filter(node => !other.includes(node))
  return Object.keys({ ...before, ...after }).flatMap(resource => {
    const [was, is] = [before[resource], after[resource]]
    const [from, to] = [only(was?.on, is?.on), only(is?.on, was?.on)]
    const all: PlacementChange[] = [
      { what: 'Demote', resource, nodes: only(was?.promoted, is?.promoted) },
      from.length > 0 && to.length > 0
        ? { what: 'Move', resource, from, nodes: to }
        : { what: to.length > 0 ? 'Start' : 'Stop', resource, nodes: [...from, ...to] },
      { what: 'Promote', resource, nodes: only(is?.promoted, was?.promoted) },
    ]
    return all.filter(one => one.nodes.length > 0)
  })
}

export function placementLines(changes: readonly PlacementChange[]): string[] {
  const width = changes.reduce((most, one) => Math.max(most, one.resource.length), 0)
  return changes.map(
    ({ what, resource, from, nodes }) =>
      `  * ${what.padEnd(7)} ${resource.padEnd(width)}  ${from ? `${from.join(' ')} ->` : 'on'} ${nodes.join(' ')}`,
  )
}
