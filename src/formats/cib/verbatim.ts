import { escapeAttribute, xmlCharacters } from './escape.ts'
import type { Element } from './xml.ts'

// Trees that are written back. Comments and text are children named `#comment` and `#text`, with the attribute `text`.

export { readVerbatim } from './xml.ts'

export const isElement = ({ name }: Element): boolean => !name.startsWith('#')

export function element(name: string, attributes: Element['attributes'] = {}, children: Element[] = []): Element {
  return { name, attributes, children, line: 1, column: 1 }
}

/** Removes comments and text, which the other readers of a CIB do not expect. */
export function bare(root: Element): Element {
  if (root.children.length === 0) return root
  const children = root.children.filter(isElement).map(bare)
  return root.children.every((one, at) => one === children[at]) ? root : { ...root, children }
}

/** Prints one element per line, indented as in Pacemaker. An element that contains text is not broken into lines. */
export function printVerbatim(root: Element): string {
  const parts: string[] = []
  function print({ name, attributes, children }: Element, indent: string, end: string): void {
    if (name === '#text') return void parts.push(escapeAttribute(attributes.text ?? '').replaceAll('&#x0A;', '\n'))
    if (name === '#comment') return void parts.push(`${indent}<!--${xmlCharacters(attributes.text ?? '')}-->${end}`)
    let open = `${indent}<${name}`
    for (const key in attributes) open += ` ${key}="${escapeAttribute(attributes[key] as string)}"`
    if (children.length === 0) return void parts.push(`${open}/>${end}`)
    const between = children.some(one => one.name === '#text') ? '' : end
    parts.push(`${open}>${between}`)
    for (const child of children) print(child, between && `${indent}  `, between)
    parts.push(`${between && indent}</${name}>${end}`)
  }
  print(root, '', '\n')
  return parts.join('')
}

/** Changes the element at a path of names, following the first child of each name. Missing elements are created. */
export function updating(root: Element, names: readonly string[], change: (found: Element) => Element): Element {
  const [name, ...rest] = names
  if (name === undefined) return change(root)
  const at = root.children.findIndex(one => one.name === name)
  const before = root.children[at] ?? element(name)
  const after = updating(before, rest, change)
  if (after === before) return root
  return { ...root, children: at < 0 ? [...root.children, after] : root.children.with(at, after) }
}
