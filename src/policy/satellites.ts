import { childrenOf, type Element, within } from '../formats/cib/xml.ts'

/** The nodeid of a satellite, which is a remote node with a numeric id. Pacemaker's remote nodes use their name as their id. */
export function satelliteIdOf({ name, attributes: { id = '', type } }: Element): number | undefined {
  const numbered = name === 'node' && type?.toLowerCase() === 'remote' && /^[1-9]\d{0,9}$/.test(id)
  return numbered && Number(id) < 2 ** 32 ? Number(id) : undefined
}

interface SatelliteNode {
  readonly id: number
  readonly name: string
  readonly at: Element
}

export function satellitesIn(configuration: Element | undefined): readonly SatelliteNode[] {
  return childrenOf(within(configuration, 'nodes'), 'node').flatMap(at => {
    const id = satelliteIdOf(at)
    return id === undefined ? [] : [{ id, name: at.attributes.uname ?? String(id), at }]
  })
}
