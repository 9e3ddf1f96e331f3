import type { Span } from '../../core/diagnostic.ts'
import { type ConfKey, type ConfSection, parseConf } from '../../formats/conf-tree.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { report } from '../../formats/report.ts'
import { type ConfFinding, faultsIn } from './finding.ts'

/**
 * The settings in which two files differ, located in the second file. Returns `undefined` unless both describe one cluster: they have
 * the same cluster name, and some node has the same id and address in both. Logging may differ between nodes. `texts` are the contents
 * of the two files.
 */
export function differences(
  first: CorosyncConf,
  second: CorosyncConf,
  texts: readonly [string, string] = ['', ''],
): readonly ConfFinding[] | undefined {
  const known = new Set(first.nodes.map(node => `${node.id} ${node.address}`))
  const shareNode = second.nodes.some(node => known.has(`${node.id} ${node.address}`))
  if (!shareNode || first.totem.clusterName !== second.totem.clusterName) return undefined
  const [before, after] = [settingsOf(first, texts[0]), settingsOf(second, texts[1])]
  const names = [...new Set([...before.keys(), ...after.keys()])]
  return names.flatMap(name => {
    const [was, is] = [before.get(name), after.get(name)]
    if (was?.value === is?.value) return []
    const key = is?.key ?? was?.key ?? name
    const isVersion = name === 'totem.config_version'
    const outcome =
      isVersion && was && is
        ? 'corosync exits on a node that joins nodes with a higher config_version'
        : 'nodes with different configurations can reach different decisions'
    const at = is?.at ?? second.spans.get(key) ?? second.spans.get('quorum.provider')
    const finding: ConfFinding = {
      property: `differing-${name.replaceAll(' ', '-')}`,
      ...faultsIn([]),
      schedule: [],
      ...(at && { at }),
      severity: name.startsWith('totem.') && !isVersion ? 'warning' : 'error',
      meaning: `${name} is ${is?.value ?? 'not set'} here and ${was?.value ?? 'not set'} in ${first.file}: ${outcome}.`,
      remedy: 'Copy one file to every node.',
    }
    return [finding]
  })
}

interface Setting {
  readonly value: string
  /** The key in `CorosyncConf.spans`. */
  readonly key: string
  readonly at?: Span
}

/** The settings to compare, by a name that is the same in every file: nodes are identified by id, not by position. */
function settingsOf({ totem, quorum, nodes }: CorosyncConf, text: string): Map<string, Setting> {
  const found = new Map<string, Setting>()
  const add = (name: string, value: unknown, key = name) => {
    if (value !== undefined) found.set(name, { value: shown(value), key })
  }
  for (const [section, values] of Object.entries({ totem, quorum }))
    for (const [name, value] of Object.entries(values)) {
      const path = `${section}.${underscored(name)}`
      if (value !== null && typeof value === 'object' && !Array.isArray(value))
        for (const [inner, one] of Object.entries(value)) add(`${path}.${underscored(inner)}`, one)
      else add(path, value)
    }
  for (const [i, node] of nodes.entries()) {
    const of = `node ${node.id}`
    add(`the address of ${of}`, node.address, `nodelist.node.${i}.ring0_addr`)
    add(`the votes of ${of}`, node.votes, `nodelist.node.${i}.quorum_votes`)
  }
  for (const [key, { value, valueSpan }] of rawKeysIn(text))
    if (!found.has(key)) found.set(key, { value: shown(value), key, at: valueSpan })
  return found
}

function shown(value: unknown): string {
  if (typeof value === 'boolean') return value ? '1' : '0'
  const text = Array.isArray(value) ? value.join(' ') : String(value)
  return text.length > 80 ? `${text.slice(0, 79)}…` : text
}

/** `expectedVotes` as the file has it, `expected_votes`. */
function underscored(name: string): string {
  return name.replace(/[A-Z]/g, letter => `_${letter.toLowerCase()}`)
}

/** Keys of `totem` that `CorosyncConf` omits, but on which all nodes must agree. */
const rawTotemKeys = /^(config_version|ip_version|link_mode|knet_\w+|send_join|downcheck|max_network_delay)$/

/** The raw keys that Muster does not interpret, by a name that is the same in every file of a cluster. */
function rawKeysIn(text: string): ReadonlyMap<string, ConfKey> {
  const root = parseConf(text, report('', []))
  const found = new Map<string, ConfKey>()
  const add = ({ keys }: ConfSection, wanted: RegExp, nameOf: (key: string) => string) => {
    for (const key of keys) if (wanted.test(key.name)) found.set(nameOf(key.name), key)
  }
  for (const totem of subsections([root], 'totem')) add(totem, rawTotemKeys, key => `totem.${key}`)
  for (const link of subsections(subsections([root], 'totem'), 'interface'))
    add(
      link,
      /^knet_/,
      key => `totem.interface.${valueOfKey(link, 'linknumber') ?? valueOfKey(link, 'ringnumber') ?? 0}.${key}`,
    )
  for (const node of subsections(subsections([root], 'nodelist'), 'node'))
    add(
      node,
      /^(name|ring[1-7]_addr)$/,
      key => `${key} of node ${valueOfKey(node, 'nodeid') ?? valueOfKey(node, 'ring0_addr')}`,
    )
  return found
}

function subsections(sections: readonly ConfSection[], name: string): readonly ConfSection[] {
  return sections.flatMap(one => one.sections.filter(inner => inner.name === name))
}

function valueOfKey({ keys }: ConfSection, name: string): string | undefined {
  return keys.findLast(key => key.name === name)?.value
}
