import { readScore } from './data-types.ts'
import type { Element } from './xml.ts'

/** Limits on the instances of one clone or bundle, and of all together, since the scheduler handles each instance separately. */
export const instanceLimits = { ofOne: 1_000, inAll: 50_000 }

const multiInstance = new Set(['clone', 'master', 'bundle'])

/** Returns the element that requests the most instances and their number, if a limit is exceeded. */
export function tooManyInstances(configuration: Element): { readonly at: Element; readonly count: number } | undefined {
  let largest = { at: configuration, count: 1 }
  let clones = 0
  const visit = (element: Element) => {
    const { attributes: a } = element
    if (multiInstance.has(element.name)) clones++
    // A bundle without `replicas` has as many replicas as may be promoted.
    const asked = a.name === 'clone-max' ? [a.value] : [a.replicas, a['promoted-max'], a.masters]
    for (const text of asked) {
      const count = readScore(text ?? '') ?? 0
      if (count > largest.count) largest = { at: element, count }
    }
    for (const child of element.children) visit(child)
  }
  visit(configuration)
  // Assume the largest count for every clone, since any clone can get it through a reference or a default.
  return largest.count > instanceLimits.ofOne || largest.count * clones > instanceLimits.inAll ? largest : undefined
}
