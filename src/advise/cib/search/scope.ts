import { type FixedSetup, withConfiguration } from '../../../../gen/survival/faults.ts'
import type { ClusterState } from '../../../../gen/survival/situation.ts'
import type { SortedSet } from '../../../core/value.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { inputOf } from '../../../policy/input.ts'

/** The subject of one search: a whole cluster, or some of its resources. */
export interface Scope {
  readonly root: Element
  readonly site: FixedSetup
  readonly start: ClusterState
  /** The resources that may fail, and the fence devices that may stop answering. */
  readonly failing: SortedSet<string>
  readonly devices: SortedSet<string>
  /** Which faults are tried: all, all on one node of each equivalence class, or only node losses. */
  readonly tries: 'all' | 'unlike' | 'losses'
}

/** The same cluster in the same state, with another configuration. */
export function reconfigured(scope: Scope, root: Element): Scope {
  const bare = { ...root, children: root.children.filter(one => one.name !== 'status') }
  return { ...scope, root: bare, start: withConfiguration(scope.start, inputOf(bare, scope.start.cib.now).cib) }
}
