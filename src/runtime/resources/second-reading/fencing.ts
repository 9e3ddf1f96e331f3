import type { Element } from '../../../formats/cib/xml.ts'
import type { Readings } from '../../../trace/readings.ts'
import { definitionIn, named } from './definitions.ts'

const lists = ['pcmk_host_list', 'pcmk_host_map']

/** What the CIB says of fencing, for the trace. A device whose host lists depend on rules or on a template has only its id. */
export function fencingIn(cib: Element, target: string): Readings['fencing'] {
  const levels = named([cib], 'configuration', 'fencing-topology', 'fencing-level').map(one => ({ ...one.attributes }))
  const devices = primitivesIn(named([cib], 'configuration', 'resources'))
    .filter(one => one.attributes.class === 'stonith')
    .map(({ attributes: { id = '' } }): Record<string, string> => {
      const found = definitionIn(cib, id)
      if (typeof found !== 'object' || lists.some(name => found.open.has(name))) return { id }
      const [list = '', map = ''] = lists.map(name => found.parameters.get(name))
      return map.includes('\\') ? { id } : { id, list, map: map.replace(/([:=])[^;\s]*/g, '$1') }
    })
  return { target, levels, devices }
}

function primitivesIn(holders: readonly Element[]): Element[] {
  return holders.flatMap(one => {
    if (one.name === 'primitive') return [one]
    return ['resources', 'group', 'clone', 'master'].includes(one.name) ? primitivesIn(one.children) : []
  })
}
