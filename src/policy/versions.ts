import type { Element } from '../formats/cib/xml.ts'

/** Compares dotted versions numerically. The result is negative if `a` is older. */
export function byVersion(a: string, b: string): number {
  const parts = (text: string) => text.split('.').map(part => Number.parseInt(part, 10) || 0)
  const [left, right] = [parts(a), parts(b)]
  for (let i = 0; i < Math.max(left.length, right.length); i++) {
    const order = (left[i] ?? 0) - (right[i] ?? 0)
    if (order !== 0) return order
  }
  return 0
}

/** All values of an attribute below an element. Histories are skipped: they have none, and make up most of a CIB. */
export function valuesBelow(element: Element | undefined, attribute: string): readonly string[] {
  if (!element || element.name === 'lrm') return []
  const { name, value } = element.attributes
  if (element.name === 'nvpair') return name === attribute && value !== undefined ? [value] : []
  return element.children.flatMap(child => valuesBelow(child, attribute))
}
