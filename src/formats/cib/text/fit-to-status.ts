import { type Draft, top } from './draft.ts'
import { type DraftElement, section, valuesIn } from './elements.ts'
import type { Active, Status } from './status.ts'

/** For resources that only a status names, sets the options that make Pacemaker leave them as shown. */
export function fitToStatus(draft: Draft, status: Status): void {
  const running = new Map<DraftElement, Active[]>()
  for (const one of status.active) {
    const all = running.get(one.resource) ?? []
    running.set(one.resource, all)
    all.push(one)
  }
  for (const [one, all] of running) if (status.byNode.has(one)) cloneIfSeveral(one, all, draft, status)
  for (const clone of draft.resources.values()) {
    if (clone.name !== 'clone' || draft.defined.has(clone)) continue
    const counts = [clone, ...draft.primitivesOf(clone)].map(one =>
      nodesOf(running.get(one)?.filter(is => is.promoted)),
    )
    const promoted = counts.reduce((most, one) => Math.max(most, one), 0)
    if (promoted > 1) draft.setMeta(clone, clone, { 'promoted-max': String(promoted) })
  }
  if (draft.defined.size + draft.constraints.size > 0 || (running.size === 0 && !status.at)) return
  const defaults = section(draft.others, 'rsc_defaults')
  if (valuesIn(defaults, 'meta_attributes').has('resource-stickiness')) return
  for (const one of running.keys())
    if (one.name === 'primitive') draft.setMeta(one, one, { 'resource-stickiness': '1' })
  draft.assume(
    status.at ?? top,
    'a status shows no constraints: what runs is assumed to stay where it is, and what is stopped may be kept from starting by one',
    'constraints',
  )
}

/** `crm_mon --group-by-node` lists instances without their clone. */
function cloneIfSeveral(one: DraftElement, all: readonly Active[], draft: Draft, status: Status): void {
  const promotable = status.byNode.get(one) === 'promotable'
  const id = `${one.attributes.id}-clone`
  if (draft.parents.has(one) || draft.defined.has(one) || draft.resources.has(id)) return
  if (!promotable && all.length < 2) return
  const clone = draft.resource(id, one, 'clone')
  draft.adopt(clone, one, one)
  status.shown.add(clone)
  draft.setMeta(clone, one, {
    'clone-max': String(all.length),
    ...(promotable && { promotable: 'true' }),
    ...(nodesOf(all) < all.length && { 'globally-unique': 'true', 'clone-node-max': String(all.length) }),
  })
  draft.assume(one, 'a status by node shows no clones or groups: what runs several times is assumed to be a clone')
}

function nodesOf(all: readonly Active[] = []): number {
  return new Set(all.map(one => one.node)).size
}
