import type { ConfSection } from '../../../formats/conf-tree.ts'
import { type Entries, textOf } from './values.ts'

/** A section of a corosync.conf, without source positions. */
export interface Section {
  readonly name: ConfSection['name']
  readonly keys: readonly { readonly name: string; readonly value: string }[]
  readonly sections: readonly Section[]
}

export function printSections({ keys, sections }: Section): string {
  const lines = keys.map(({ name, value }) => `${name}: ${value}\n`)
  return [...lines, ...sections.map(inner => `${inner.name} {\n${printSections(inner)}}\n`)].join('')
}

/** Sets the option at a path such as `quorum.device.votes`, or deletes it if `value` is undefined. */
export function withOption(
  section: Section,
  [name = '', ...rest]: readonly string[],
  value: string | undefined,
): Section {
  if (rest.length === 0) {
    const others = section.keys.filter(key => key.name !== name)
    return { ...section, keys: value === undefined ? others : [...others, { name, value }] }
  }
  const missing = value !== undefined && !section.sections.some(one => one.name === name)
  const sections = missing ? [...section.sections, { name, keys: [], sections: [] }] : section.sections
  return { ...section, sections: sections.map(one => (one.name === name ? withOption(one, rest, value) : one)) }
}

/**
 * Replaces the nodelist with the nodes of `nodelist.node.*`. Clients write one key at a time, so a node is listed only while it has all
 * the keys in `needed`.
 */
export function withNodes(root: Section, keys: Entries, needed: readonly string[]): Section {
  const positions = new Map<number, Section['keys']>()
  for (const [key, value] of keys) {
    const [, , position, name = ''] = key.split('.')
    positions.set(Number(position), [...(positions.get(Number(position)) ?? []), { name, value: textOf(value) ?? '' }])
  }
  const nodes = [...positions]
    .sort(([a], [b]) => a - b)
    .filter(([, own]) => needed.every(name => own.some(key => key.name === name)))
    .map(([, own]) => ({ name: 'node', keys: own, sections: [] }))
  const own = root.sections.flatMap(one => (one.name === 'nodelist' ? one.keys : []))
  const others = root.sections.filter(one => one.name !== 'nodelist')
  return { ...root, sections: [...others, { name: 'nodelist', keys: own, sections: nodes }] }
}
