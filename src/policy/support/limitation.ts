import { childrenOf, type Element } from '../../formats/cib/xml.ts'
import { type Document, resolvedChildren } from '../document.ts'

/** A feature of a CIB that Muster nodes do not run as Pacemaker does. */
export interface Limitation {
  readonly at: Element
  /** Nodes refuse a CIB with an unsafe feature, and warn of the others. */
  readonly unsafe: boolean
  readonly message: string
  /** Resources that must not start, with their members, if the cluster has this CIB already. */
  readonly blocks: readonly string[]
}

export function unsafe(at: Element, message: string, ...blocks: readonly string[]): Limitation {
  return { at, unsafe: true, message, blocks }
}

export function differs(at: Element, message: string): Limitation {
  return { at, unsafe: false, message, blocks: [] }
}

export interface Pair {
  readonly at: Element
  readonly name: string
  readonly value: string
}

/** The pairs of all sets of a kind. Rules are ignored, because any set may come to apply. */
export function pairsOf(document: Document, holder: Element | undefined, sets: string): readonly Pair[] {
  if (!holder?.children.some(child => child.name === sets)) return []
  return resolvedChildren(document, holder, sets)
    .flatMap(set => resolvedChildren(document, childrenOf(set, 'attributes')[0] ?? set, 'nvpair'))
    .map(at => ({ at, name: at.attributes.name ?? '', value: at.attributes.value ?? '' }))
}

export function descendants(element: Element | undefined): readonly Element[] {
  const all: Element[] = []
  const add = (child: Element): void => {
    all.push(child)
    child.children.forEach(add)
  }
  element?.children.forEach(add)
  return all
}
