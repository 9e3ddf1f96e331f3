// Written by `npm run gen` from spec/cluster/vetoes.mu. Do not edit.

import { first, get, has, indices, keysOf } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedMap } from '../../src/core/value.ts'
import type { ResourceEntry } from '../policy/cib.ts'
import { taskPromote, taskStart } from '../policy/ocf.ts'

/**
 * Operations that a node refuses to run, and reports as "not configured".
 *
 * An earlier release may have stored a CIB with a feature that is unsafe in Muster. A resource that uses it has a *veto*, which is the
 * reason as text. Such a resource neither starts nor is promoted, and as a fence device it is not called. It is still monitored and
 * stopped.
 */

const file = 'spec/cluster/vetoes.mu'
const { itemAt, nested, unmatched } = partialOps(file)

/** The veto on the named resource, or else on its nearest ancestor that has one. */
export function vetoOn(
  name2: string,
  resources: List<ResourceEntry>,
  vetoes: SortedMap<string, string>,
): string | null {
  return inheritedVeto(
    first(new List<number>(indices(resources).items.filter(i => itemAt(resources, i, '12:60').name === name2))),
    resources,
    vetoes,
  )
}

export function inheritedVeto(
  at2: number | null,
  resources: List<ResourceEntry>,
  vetoes: SortedMap<string, string>,
): string | null {
  return nested(
    () => {
      if (at2 !== null) {
        if (has(keysOf(vetoes), itemAt(resources, at2, '15:17').name)) {
          return get(vetoes, itemAt(resources, at2, '15:66').name)
        }
      }
      if (at2 !== null) {
        return inheritedVeto(itemAt(resources, at2, '16:28').parent, resources, vetoes)
      }
      if (at2 === null) {
        return null
      }
      return unmatched('14:94')
    },
    '14:1',
  )
}

export function isSubjectToVeto(task: string): boolean {
  return task === taskStart || task === taskPromote
}

/**
 * A satellite receives the veto and the parameters with each operation. Without the parameters it can run no task at all.
 */
export function satelliteRefusal(task: string, hasParameters: boolean, veto: string | null): string | null {
  return !hasParameters ? 'its parameters did not arrive' : isSubjectToVeto(task) ? veto : null
}
