import { element, printVerbatim, readVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import type { NodeConf } from '../../formats/corosync-conf.ts'
import { nodesOf, withSection } from '../../policy/edits/tree.ts'
import { nameOf } from './nodelist-edits.ts'

/**
 * Makes a first CIB follow a change of the nodelist, since a cluster that started from it would wait to fence a node that is gone.
 * A text that is not XML, or lists no nodes, is returned as it is.
 */
export function withCibNode(text: string, node: NodeConf, change: 'add' | 'remove'): string {
  const { root } = readVerbatim(text, '')
  if (!root || nodesOf(root).length === 0) return text
  const name = nameOf(node)
  const listed = nodesOf(root).find(one => one.attributes.uname?.toLowerCase() === name.toLowerCase())
  if ((listed !== undefined) === (change === 'add')) return text
  const edit = (all: Element[]): Element[] =>
    listed ? all.filter(one => one !== listed) : [...all, element('node', { id: String(node.id), uname: name })]
  return printVerbatim(withSection(root, 'nodes', edit))
}
