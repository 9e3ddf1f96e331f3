import { readBoolean } from '../../formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { type Document, resolvedChildren } from '../../policy/document.ts'

export interface Setting {
  readonly value: string
  readonly line: number
}

/** A resource as the configuration states it, with its enclosing group, clone or bundle. */
export interface ConfiguredResource {
  readonly id: string
  readonly element: Element
  readonly parent: ConfiguredResource | undefined
  readonly members: readonly ConfiguredResource[]
  readonly meta: ReadonlyMap<string, Setting>
}

/** All resources by id, each after its parent. */
export function configuredResources(document: Document): ReadonlyMap<string, ConfiguredResource> {
  const found = new Map<string, ConfiguredResource>()
  const read = (element: Element, parent: ConfiguredResource | undefined): ConfiguredResource => {
    const members: ConfiguredResource[] = []
    const id = element.attributes.id ?? ''
    const template = document.byId(element.attributes.template ?? '')
    const meta = new Map([
      ...(template ? settingsIn(document, template, 'meta_attributes') : []),
      ...settingsIn(document, element, 'meta_attributes'),
    ])
    const written = { id, element, parent, members, meta }
    found.set(id, written)
    for (const child of element.children) if (kinds.has(child.name)) members.push(read(child, written))
    return written
  }
  for (const element of within(document.configuration, 'resources')?.children ?? [])
    if (kinds.has(element.name)) read(element, undefined)
  return found
}

const kinds = new Set(['primitive', 'group', 'clone', 'master', 'bundle'])

/** The name-value pairs of all sets with this element name. Rules are ignored, so conditional values are included. */
export function settingsIn(document: Document, element: Element, sets: string): ReadonlyMap<string, Setting> {
  return new Map(
    resolvedChildren(document, element, sets).flatMap(set =>
      resolvedChildren(document, childrenOf(set, 'attributes')[0] ?? set, 'nvpair').map(
        ({ attributes: { name = '', value = '' }, line }) => [name, { value, line }] as const,
      ),
    ),
  )
}

export function isClone({ element }: ConfiguredResource): boolean {
  return element.name === 'clone' || element.name === 'master' || element.name === 'bundle'
}

export function isPromotable(one: ConfiguredResource): boolean {
  return one.element.name === 'master' || one.element.name === 'bundle' || isTrue(one, 'promotable')
}

export function isTrue({ meta }: ConfiguredResource, name: string): boolean {
  return readBoolean(meta.get(name)?.value ?? '') === true
}

export function outermost(one: ConfiguredResource): ConfiguredResource {
  return one.parent ? outermost(one.parent) : one
}

export function isDevice({ element }: ConfiguredResource): boolean {
  return element.attributes.class === 'stonith'
}

/** The operations of a resource and of its template. */
export function operationsOf(document: Document, { element }: ConfiguredResource): readonly Element[] {
  const template = document.byId(element.attributes.template ?? '')
  return [element, ...(template ? [template] : [])].flatMap(holder =>
    resolvedChildren(document, holder, 'operations').flatMap(one => resolvedChildren(document, one, 'op')),
  )
}
