import { upgraded } from '../../../src/formats/cib/upgrade.ts'
import { element, updating } from '../../../src/formats/cib/verbatim.ts'
import { type Element, within } from '../../../src/formats/cib/xml.ts'
import { chosenRelease } from '../../lab/hosts/release.ts'

/** A documented difference from Pacemaker. It explains a verdict only if both agree on the CIB that `without` returns. */
interface Difference {
  readonly name: string
  readonly without: (root: Element) => Element
}

const unknownSchemas: readonly string[] =
  chosenRelease === 13 ? ['pacemaker-next'] : ['pacemaker-3.10', 'pacemaker-4.0']

const schemaOf = ({ attributes }: Element): string => attributes['validate-with'] ?? 'none'

function withLatestSchema(root: Element): Element {
  return { ...root, attributes: { ...root.attributes, 'validate-with': 'pacemaker-3.9' } }
}

function everywhere(root: Element, change: (one: Element) => Element): Element {
  return change({ ...root, children: root.children.map(one => everywhere(one, change)) })
}

export const differences: readonly Difference[] = [
  {
    name: 'Muster takes a CIB without version attributes or empty sections',
    without: root => ({
      ...updating(root, ['configuration'], found => {
        const missing = ['crm_config', 'nodes', 'resources', 'constraints'].filter(name => !within(found, name))
        return { ...found, children: [...found.children, ...missing.map(name => element(name))] }
      }),
      attributes: { admin_epoch: '0', epoch: '0', num_updates: '0', ...root.attributes },
    }),
  },
  {
    name: 'Muster takes the schema names of other releases',
    without: root => (unknownSchemas.includes(schemaOf(root)) ? withLatestSchema(root) : root),
  },
  {
    name: 'Muster validates a CIB without a schema, too',
    without: root => (schemaOf(root) === 'none' ? withLatestSchema(root) : root),
  },
  {
    name: 'Muster validates a CIB of Pacemaker 1 after its upgrade',
    without: root => (upgraded(root) === root ? root : withLatestSchema(upgraded(root))),
  },
  {
    name: "Muster refuses text between elements, as the schema does; Pacemaker's parser drops it",
    without: root =>
      everywhere(root, one => ({ ...one, children: one.children.filter(({ name }) => name !== '#text') })),
  },
  {
    name: 'Muster refuses line feeds in the names of nodes, agents, operations and tickets',
    without: root =>
      everywhere(root, one => {
        if (!['node', 'primitive', 'template', 'op', 'rsc_ticket'].includes(one.name)) return one
        const plain = Object.entries(one.attributes).map(([name, value]) => [name, value.replaceAll('\n', ' ')])
        return { ...one, attributes: Object.fromEntries(plain) }
      }),
  },
]
