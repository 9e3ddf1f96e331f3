// The resources that the simulated operators keep in a text, and their random edits. A service keeps its number through every renaming.

import type { Random } from '../../core/random.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { plainValue } from '../../policy/edits/authorship.ts'
import { idOf, isClone, membersOf } from '../../policy/edits/tree.ts'

/** A primitive, a group, or a clone of either. */
export interface Bundle {
  readonly members: readonly string[]
  readonly group?: string | undefined
  readonly clone?: string | undefined
  readonly promotable?: boolean
}

export interface Layout {
  readonly bundles: readonly Bundle[]
  /** Pairs of outermost resources, of which the first starts first. */
  readonly orders: readonly (readonly [string, string])[]
}

export const isDrawn = (id: string): boolean => id.startsWith('text-')
/** `text-7-12` is service 7. */
export const serviceOf = (id: string): number | undefined =>
  /^text-\d/.test(id) ? Number(id.split('-')[1]) : undefined
export const topOf = ({ clone, group, members }: Bundle): string => clone ?? group ?? (members[0] as string)

export function layoutOf(root: Element): Layout {
  const tops = within(root, 'configuration', 'resources')?.children.filter(one => isDrawn(idOf(one))) ?? []
  const bundles = tops.map((top): Bundle => {
    const all = [top, ...membersOf(top)]
    return {
      members: all.filter(one => one.name === 'primitive').map(idOf),
      group: all.find(one => one.name === 'group')?.attributes.id,
      clone: all.find(isClone)?.attributes.id,
      promotable: plainValue(top, 'promotable') === 'true',
    }
  })
  const orders = childrenOf(within(root, 'configuration', 'constraints'), 'rsc_order').filter(one => isDrawn(idOf(one)))
  return { bundles, orders: orders.map(({ attributes: { first = '', then = '' } }) => [first, then]) }
}

const monitors = 'op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted'

/** The text sets no hold. Like many published ones, it has `target-role=Started` and the like on some resources. */
export function textOf({ bundles, orders }: Layout): string {
  const releasing = (id: string): string =>
    ['', ' target-role=Started', '', ' target-role=Started is-managed=true maintenance=false'][
      Number(/\d+/.exec(id)?.[0]) % 4
    ] as string
  const meta = (id: string, more = ''): string => (more + releasing(id)).replace(/^ /, ' meta ')
  const lines = bundles.flatMap(({ members, group, clone, promotable }) => [
    ...members.map(
      id =>
        `primitive ${id} ocf:test:Service params service=${serviceOf(id)}${promotable ? ` sets_score=1 ${monitors}` : ''} op stop timeout=30s${meta(id, ' resource-stickiness=100')}`,
    ),
    ...(group ? [`group ${group} ${members.join(' ')}${meta(group)}`] : []),
    ...(clone ? [`clone ${clone} ${group ?? members[0]}${meta(clone, promotable ? ' promotable=true' : '')}`] : []),
  ])
  return [...lines, ...orders.map(([first, then]) => `order ${then}-order Mandatory: ${first} ${then}`), ''].join('\n')
}

export const layoutEdits = [
  'none',
  'add',
  'rename',
  'rename-all',
  'regroup',
  'ungroup',
  'delete',
  'delete-all',
] as const
/** These change the number of instances, so only the tests without a cluster draw them. */
export const cloneEdits = ['clone', 'unclone'] as const
export type LayoutEdit = (typeof layoutEdits)[number] | (typeof cloneEdits)[number]

export interface Edited {
  readonly layout: Layout
  /** The services that may have to stop for this edit. */
  readonly concerned: ReadonlySet<number | undefined>
}

/** `fresh` returns a number that no id has had. */
export function editedLayout(r: Random, old: Layout, how: LayoutEdit, fresh: () => number): Edited {
  if (how === 'add' || old.bundles.length === 0) return { layout: withNewBundle(r, old, fresh), concerned: new Set() }
  const chosen = r.pick(old.bundles)
  const member = r.pick(chosen.members)
  const renamed = (id: string): string => `text-${serviceOf(id) ?? id.split('-')[1]}-${fresh()}`
  const rest = { ...chosen, members: chosen.members.filter(id => id !== member) }
  const result = (replacements: readonly Bundle[], concerned: readonly string[], other?: Bundle): Edited => {
    const kept = replacements.filter(one => one.members.length > 0)
    const bundles = old.bundles.flatMap(one => (one === chosen ? kept : one === other ? [] : one))
    const heir = kept.length === 1 ? topOf(kept[0] as Bundle) : undefined
    const tops = new Set(bundles.map(topOf))
    const orders = old.orders
      .map(pair => pair.map(id => (id === topOf(chosen) && !other ? (heir ?? '') : id)) as [string, string])
      .filter(pair => pair.every(id => tops.has(id)))
    const affected = concerned.length > 0 && how !== 'delete' && how !== 'delete-all'
    const dependents = affected ? [chosen, other].flatMap(one => (one ? dependentsOf(old, one) : [])) : []
    return { layout: { bundles, orders }, concerned: new Set([...concerned, ...dependents].map(serviceOf)) }
  }
  switch (how) {
    case 'none':
      return result([chosen], [])
    case 'rename':
      if (chosen.clone && r.chance(0.5)) return result([{ ...chosen, clone: renamed(chosen.clone) }], [])
      if (chosen.group && r.chance(0.5)) return result([{ ...chosen, group: renamed(chosen.group) }], [])
      return result(
        [{ ...chosen, members: chosen.members.map(id => (id === member ? renamed(id) : id)) }],
        chosen.members,
      )
    case 'rename-all': {
      const [group, clone] = [chosen.group, chosen.clone].map(id => id && renamed(id))
      return result([{ ...chosen, group, clone, members: chosen.members.map(renamed) }], chosen.members)
    }
    case 'regroup': {
      const other = r.pick(old.bundles)
      if (chosen.clone || other.clone) return result([chosen], [])
      if (other === chosen) return result([rest, { members: [member] }], [])
      const members = r.chance(0.5) ? [member, ...other.members] : [...other.members, member]
      const joined = { members, group: other.group ?? `text-group-${fresh()}` }
      return result([rest, joined], [...chosen.members, ...members], other)
    }
    case 'ungroup':
      return result(chosen.clone ? [chosen] : chosen.members.map(id => ({ members: [id] })), [])
    case 'delete':
      return result([rest], [member])
    case 'delete-all':
      return result([], chosen.members)
    case 'clone':
      return result([{ ...chosen, clone: chosen.clone ?? `text-clone-${fresh()}` }], chosen.members)
    case 'unclone':
      return result([{ ...chosen, clone: undefined, promotable: false }], chosen.members)
  }
}

function withNewBundle(r: Random, { bundles, orders }: Layout, fresh: () => number): Layout {
  const members = Array.from({ length: r.between(1, 3) }, () => `text-${fresh()}-0`)
  const group = members.length > 1 || r.chance(0.3) ? `text-group-${fresh()}` : undefined
  const clone = r.chance(group ? 0.2 : 0.5) ? `text-clone-${fresh()}` : undefined
  const added = { members, group, clone, promotable: clone !== undefined && group === undefined }
  const first = bundles.length > 0 && r.chance(0.5) ? topOf(r.pick(bundles)) : undefined
  return { bundles: [...bundles, added], orders: first ? [...orders, [first, topOf(added)]] : orders }
}

/** The primitives that are ordered after a bundle, directly or indirectly. */
export function dependentsOf(layout: Layout, bundle: Bundle): string[] {
  const later = layout.bundles.filter(one => layout.orders.some(([a, b]) => a === topOf(bundle) && b === topOf(one)))
  return later.flatMap(one => [...one.members, ...dependentsOf(layout, one)])
}
