import { infinity } from '../../../gen/policy/scores.ts'
import { readScore } from '../../formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { grouped } from '../lookup.ts'
import { isRemoteConnection } from '../remotes.ts'
import { satelliteIdOf } from '../satellites.ts'
import { type Limitation, unsafe } from './limitation.ts'

/** Removes bundles, guest nodes and remote nodes other than satellites from a CIB, and reports each as a limitation. */
export function withoutRemotes(root: Element): { readonly root: Element; readonly limitations: readonly Limitation[] } {
  const sections = childrenOf(root, 'configuration').flatMap(one => one.children)
  if (!sections.some(hasUnsupported)) return { root, limitations: [] }
  const limitations: Limitation[] = []
  const dependents = grouped(within(root, 'configuration', 'constraints')?.children.flatMap(dependencyOf) ?? [])
  const without = (element: Element): Element => ({
    ...element,
    children: element.children.flatMap(child => {
      const what = unsupportedKind(child)
      if (what === undefined) return [without(child)]
      const { id, value = id } = child.attributes
      limitations.push({ ...unsafe(child, `${what} are not supported`), blocks: dependents.get(value ?? '') ?? [] })
      return []
    }),
  })
  const configuration = (element: Element): Element => ({
    ...element,
    children: element.children.map(child =>
      child.name === 'configuration'
        ? configuration(child)
        : child.name === 'resources' || child.name === 'nodes'
          ? without(child)
          : child,
    ),
  })
  return { root: configuration(root), limitations }
}

function hasUnsupported(element: Element): boolean {
  return unsupportedKind(element) !== undefined || element.children.some(hasUnsupported)
}

function unsupportedKind(element: Element): string | undefined {
  const { name, attributes: a } = element
  if (name === 'primitive' && isRemoteConnection(a)) return `${a.id}: connections to remote nodes`
  if (name === 'bundle') return `${a.id}: bundles`
  if (name === 'node' && a.type?.toLowerCase() === 'remote' && !satelliteIdOf(element))
    return `${a.uname ?? a.id}: remote nodes`
  if (name === 'nvpair' && a.name === 'remote-node') return `${a.value}: guest nodes`
  return undefined
}

/** The dependency that a mandatory constraint states. Removing a resource drops its constraints, so its dependents must be blocked. */
function dependencyOf({ attributes: a }: Element): readonly (readonly [needed: string, dependent: string])[] {
  if (a.first && a.then && (a.kind ?? 'Mandatory') === 'Mandatory' && a.score !== '0') return [[a.first, a.then]]
  return a.rsc && a['with-rsc'] && readScore(a.score ?? '') === infinity ? [[a['with-rsc'], a.rsc]] : []
}
