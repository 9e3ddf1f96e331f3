import { unpackConfiguration } from '../../../gen/policy/scheduler.ts'
import type { Resource, SchedulerState } from '../../../gen/policy/state.ts'
import { unpackHistory } from '../../../gen/policy/unpack/history.ts'
import { bare } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { inputOf } from '../input.ts'
import { hostAt } from '../lookup.ts'
import { idOf, lineageOf, membersOf } from './tree.ts'

interface Instance {
  readonly instance: Resource
  /** Where it is active. */
  readonly nodes: readonly string[]
}

const unpacked = new WeakMap<Element, SchedulerState>()

/** The primitive instances of a resource as the scheduler reads them: with inherited meta-attributes, and their status. */
export function instancesOf(root: Element, id: string): readonly Instance[] {
  const [resource] = lineageOf(root, id)
  const names = new Set([resource, ...membersOf(resource)].map(idOf))
  // The time is 1, not 0: members get it as their joining time, and 0 would mean that they are not members.
  const work = unpacked.get(root) ?? unpackHistory(unpackConfiguration(inputOf(bare(root), 1).cib))
  unpacked.set(root, work)
  return work.resources.items
    .filter(one => one.sort === 'Primitive' && names.has(one.name))
    .map(instance => ({ instance, nodes: instance.active.items.map(host => hostAt(work, host).name) }))
}
