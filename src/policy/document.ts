import { childrenOf, type Element, within } from '../formats/cib/xml.ts'
import { expandBundle } from './bundles.ts'
import { guestConnections } from './remotes.ts'

/** A parsed CIB, with shortcuts to its frequently used parts. */
export interface Document {
  readonly root: Element
  readonly configuration: Element | undefined
  readonly status: Element | undefined
  /** The top-level resources, with bundles expanded and the implicit connections to guest nodes added. */
  readonly resources: readonly Element[]
  /** Finds an element of the configuration by id, for example to resolve an `id-ref`. */
  readonly byId: (id: string) => Element | undefined
  /** The effective time, in seconds since 1970. */
  readonly now: number
  /** The seconds by which local time is ahead of UTC. Only the status of a Muster cluster states it; elsewhere it is 0. */
  readonly utcOffset: number
}

export function documentOf(root: Element, now: number): Document {
  let ids: Map<string, Element> | undefined
  const collect = (element: Element, into: Map<string, Element>) => {
    const { id } = element.attributes
    if (id !== undefined && !into.has(id)) into.set(id, element)
    for (const child of element.children) collect(child, into)
    return into
  }
  const configuration = within(root, 'configuration')
  return {
    root,
    configuration,
    status: within(root, 'status'),
    resources: resourcesIn(configuration),
    now,
    utcOffset: Number(/^-?\d{1,5}$/.exec(within(root, 'status')?.attributes['utc-offset'] ?? '')?.[0] ?? 0),
    byId: id => {
      ids ??= configuration ? collect(configuration, new Map()) : new Map()
      return ids.get(id)
    },
  }
}

function resourcesIn(configuration: Element | undefined): readonly Element[] {
  const configured = within(configuration, 'resources')?.children ?? []
  return [
    ...configured.flatMap(one => (one.name === 'bundle' ? expandBundle(one) : [one])),
    ...guestConnections(configured),
  ]
}

/** The element itself, or the one that its `id-ref` names. */
export function resolved(document: Document, element: Element): Element {
  const { 'id-ref': reference } = element.attributes
  return (reference === undefined ? undefined : document.byId(reference)) ?? element
}

/** The children with this name, with each `id-ref` resolved. */
export function resolvedChildren(document: Document, element: Element | undefined, name: string): readonly Element[] {
  return childrenOf(element, name).map(child => resolved(document, child))
}
