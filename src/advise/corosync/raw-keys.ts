import { type ConfKey, type ConfSection, parseConf } from '../../formats/conf-tree.ts'
import { report } from '../../formats/report.ts'

/** Keys of `totem` that `CorosyncConf` omits, but on which all nodes must agree. */
const rawTotemKeys = /^(config_version|ip_version|link_mode|knet_\w+|send_join|downcheck|max_network_delay)$/

/** The raw keys that Muster does not interpret, by a name that is the same in every file of a cluster. */
export function rawKeysIn(text: string): ReadonlyMap<string, ConfKey> {
  const root = parseConf(text, report('', []))
  const found = new Map<string, ConfKey>()
  const add = ({ keys }: ConfSection, wanted: RegExp, nameOf: (key: string) => string) => {
    for (const key of keys) if (wanted.test(key.name)) found.set(nameOf(key.name), key)
  }
  for (const totem of subsections([root], 'totem')) add(totem, rawTotemKeys, key => `totem.${key}`)
  for (const link of subsections(subsections([root], 'totem'), 'interface'))
    add(link, /^knet_/, key => `totem.interface.${valueOfKey(link, 'linknumber') ?? valueOfKey(link, 'ringnumber') ?? 0}.${key}`)
  for (const node of subsections(subsections([root], 'nodelist'), 'node'))
    add(node, /^(name|ring[1-7]_addr)$/, key => `${key} of node ${valueOfKey(node, 'nodeid') ?? valueOfKey(node, 'ring0_addr')}`)
  return found
}

function subsections(sections: readonly ConfSection[], name: string): readonly ConfSection[] {
  return sections.flatMap(one => one.sections.filter(inner => inner.name === name))
}

function valueOfKey({ keys }: ConfSection, name: string): string | undefined {
  return keys.findLast(key => key.name === name)?.value
}
