import { descendants } from '../../formats/cib/text/elements.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { nodesOf } from './tree.ts'

/** Whether the nodes of a pair could use a new device at the same moment, and switch each other off. A fixed delay settles that too. */
export function racesUndelayed(root: Element, settings: readonly string[]): boolean {
  const isFixed = (name = ''): boolean => name === 'pcmk_delay_base' || name === 'delay'
  const devices = descendants(root).filter(one => one.attributes.class === 'stonith')
  return (
    nodesOf(root).filter(one => one.attributes.type !== 'remote').length === 2 &&
    !settings.some(word => isFixed(word.split('=')[0]) || word.startsWith('pcmk_delay_max=')) &&
    !devices.flatMap(descendants).some(one => isFixed(one.attributes.name))
  )
}
