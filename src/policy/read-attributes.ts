import type { Element } from '../formats/cib/xml.ts'
import { descendants } from './support/limitation.ts'

type NameTest = (name: string) => boolean

const known = new WeakMap<Element, NameTest>()

/** Whether a rule, a constraint or a fencing level of the CIB may read the attribute or parameter of a name. */
export function namesReadBy(root: Element): NameTest {
  const found = known.get(root) ?? testFor(root)
  known.set(root, found)
  return found
}

function testFor(root: Element): NameTest {
  const names = new Set<string>()
  for (const { name, attributes } of descendants(root))
    for (const key in attributes)
      if (key.endsWith('attribute') || (key === 'value' && name === 'expression')) names.add(attributes[key] ?? '')
  // In a constraint with `rsc-pattern`, `%1` stands for a part of the resource's name.
  const patterns = [...names].map(one => one.split(/%\d/)).filter(parts => parts.length > 1)
  const fits = (name: string, parts: readonly string[]): boolean =>
    name.startsWith(parts[0] ?? '') && name.endsWith(parts.at(-1) ?? '') && parts.every(part => name.includes(part))
  return name => names.has(name) || patterns.some(parts => fits(name, parts))
}
