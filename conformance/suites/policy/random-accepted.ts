/*
 * The differences from crm_simulate 3.0.0 that `policy-random` accepts. Each rule says why Muster stops no more than Pacemaker. The
 * manual's page on the scheduler lists the same.
 */

import { printXml, type Tag } from '../../../src/formats/cib/print-xml.ts'
import { rootOf } from './levels.ts'
import { type Comparison, compare } from './random-compare.ts'

export interface AcceptedDifference {
  readonly name: string
  /** `folder` is for the files of further runs of crm_simulate. */
  readonly recognises: (found: Comparison, folder: string) => boolean
}

export const acceptedDifferences: readonly AcceptedDifference[] = [
  {
    // Pacemaker takes the nodes in the order of a hash table of their ids. With other ids it does exactly what Muster does.
    name: 'Pacemaker breaks a tie by the hash of node ids',
    recognises: ({ input }, folder) => [1, 2, 3, 4, 5, 6].some(salt => agrees(input, withOtherIds(salt), folder)),
  },
  {
    // Pacemaker has since corrected this, and then demotes the same instances as Muster.
    name: 'Pacemaker 3.0.0 ignores the node-attribute of a colocation between two roles',
    recognises: ({ input }, folder) => input.includes('node-attribute') && agrees(input, withoutRoleAttribute, folder),
  },
]

type Edit = (element: Tag) => Tag['attributes']

/** Whether both schedulers agree on the CIB once each element has been edited. */
function agrees(cib: string, edit: Edit, folder: string): boolean {
  const edited = (one: Tag): Tag => ({ name: one.name, attributes: edit(one), children: one.children.map(edited) })
  const found = compare(printXml(edited(rootOf(cib))), [], folder)
  return typeof found === 'object' && found.lines.length === 0
}

function withOtherIds(salt: number): Edit {
  return ({ name, attributes }) => {
    if (name !== 'node' && name !== 'node_state') return attributes
    return { ...attributes, id: Number(String(attributes.id).slice(1)) * (7 * salt + 1) ** 3 }
  }
}

function withoutRoleAttribute({ attributes }: Tag): Tag['attributes'] {
  const isBetweenRoles = attributes['rsc-role'] === 'Promoted' && attributes['with-rsc-role'] !== undefined
  return isBetweenRoles ? { ...attributes, 'node-attribute': undefined } : attributes
}
