import type { ConfSection } from '../../../formats/conf-tree.ts'
import { type Entries, textOf } from './values.ts'

/** A section without the places that it had in a file. */
export interface Section {
  readonly name: ConfSection['name']
  readonly keys: readonly { readonly name: string; readonly value: string }[]
  readonly sections: readonly Section[]
}

/** The text of a corosync.conf with these sections. */
export function printSections({ keys, sections }: Section): string {
  const lines = keys.map(({ name, value }) => `${name}: ${value}\n`)
  return [...lines, ...sections.map(inner => `${inner.name} {\n${printSections(inner)}}\n`)].join('')
}

/** With another value, or none, for a path like `quorum.device.votes`. */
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
 * With the nodes of `nodelist.node.*` in place of its own. Clients write one key at a time, so a node counts once it has all the keys
 * that `needed` names, and no longer when it loses one.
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
