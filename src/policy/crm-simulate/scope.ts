import { childrenOf, within } from '../../formats/cib/xml.ts'
import { hostAt, lineage, primitivesOf, resourceAt } from '../lookup.ts'
import { longName } from '../names.ts'
import type { Status } from './cluster-status.ts'

/** The part of a cluster that a status shows, as `--node` and `--resource` of crm_mon select it. */
export interface Scope {
  readonly hasNode: (name: string) => boolean
  /** Whether the resource is selected by this very name. */
  readonly names: (resource: string) => boolean
  /** Whether the resource, one of its ancestors or one of its descendants is selected. */
  readonly hasResource: (id: number) => boolean
  /** False for a resource that is active, but on none of the selected nodes. */
  readonly isNear: (id: number) => boolean
}

export const everything: Scope = { hasNode: () => true, names: () => true, hasResource: () => true, isNear: () => true }

/** Each filter is a name, the id of a tag, or `*`. One that names nothing selects nothing. */
export function scopeOf(
  { work, input }: Status,
  { node = '*', resource = '*' }: { readonly node?: string; readonly resource?: string },
): Scope {
  if (node === '*' && resource === '*') return everything
  const tags = childrenOf(within(input.document.configuration, 'tags'), 'tag')
  const tagged = (id: string): readonly string[] =>
    tags
      .filter(one => one.attributes.id === id)
      .flatMap(one => one.children.map(({ attributes }) => attributes.id ?? ''))
  const [nodeIds, resources] = [tagged(node), new Set([resource, ...tagged(resource)])]
  const nodes = [node, ...input.nodes.filter(one => nodeIds.includes(one.id)).map(one => one.name)]
  const hasNode = (name: string): boolean => node === '*' || nodes.some(one => one.toLowerCase() === name.toLowerCase())
  const names = (name: string): boolean => resource === '*' || resources.has(name)
  const isNamed = (id: number): boolean => names(resourceAt(work, id).name) || names(longName(resourceAt(work, id)))
  return {
    hasNode,
    names,
    hasResource: id => primitivesOf(work, id).some(one => lineage(work, one).some(isNamed)),
    isNear: id => {
      const hosts = primitivesOf(work, id).flatMap(one => resourceAt(work, one).active.items)
      return hosts.length === 0 || hosts.some(host => hasNode(hostAt(work, host).name))
    },
  }
}

/** The members of a group are shown wherever they run, and the instances of a clone only on the selected nodes. */
export function shownMembers({ work }: Status, scope: Scope, id: number): readonly number[] {
  const { sort, members } = resourceAt(work, id)
  return members.items.filter(one => scope.hasResource(one) && (sort === 'Group' || scope.isNear(one)))
}
