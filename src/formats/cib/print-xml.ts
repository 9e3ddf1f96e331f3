import { escapeAttribute } from './escape.ts'

/** An element to be written; attributes without a value are left out. */
export interface Tag {
  readonly name: string
  readonly attributes: Readonly<Record<string, string | number | undefined>>
  readonly children: readonly Tag[]
  /** The content of an element without children. */
  readonly text?: string
}

export function tag(name: string, attributes: Tag['attributes'] = {}, children: readonly Tag[] = []): Tag {
  return { name, attributes, children }
}

/** Prints one element per line, indented as in Pacemaker. */
export function printXml({ name, attributes, children, text }: Tag, indent = ''): string {
  let open = `${indent}<${name}`
  for (const [key, value] of Object.entries(attributes))
    if (value !== undefined) open += ` ${key}="${escapeAttribute(String(value))}"`
  if (text !== undefined) return `${open}>${escapeAttribute(text)}</${name}>\n`
  if (children.length === 0) return `${open}/>\n`
  return `${open}>\n${children.map(child => printXml(child, `${indent}  `)).join('')}${indent}</${name}>\n`
}
