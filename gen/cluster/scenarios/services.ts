// Written by `npm run gen` from spec/cluster/scenarios/services.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { emptyMap, emptySet } from '../../../src/core/ops.ts'
import { maker } from '../../../src/core/value.ts'
import type {
  Assignment,
  AttributeSnapshot,
  AttributeUpdate,
  AttributeValue,
  NodeAttribute,
} from '../../cluster/attribute-values.ts'
import type { FenceEvent } from '../../cluster/fence-events.ts'
import type { Call } from '../../cluster/fence-levels.ts'
import type { Request } from '../../cluster/fencer.ts'
import { value } from '../../cluster/models/cibs.ts'

/**
 * The small replicated services: versions, the fencing history, attributes and leases. The scenarios play the other members.
 */

const FenceEvent$ = maker<FenceEvent>('number', 'target', 'action', 'executor', 'origin', 'means', 'done', 'at')
const AttributeSnapshot$ = maker<AttributeSnapshot>('since', 'attributes', 'fenced')
const Request$ = maker<Request>(
  'name',
  'action',
  'timeout',
  'delay',
  'barred',
  'succeeded',
  'undelayed',
  'restoring',
  'othersTried',
  'needsConsent',
)
const AttributeValue$ = maker<AttributeValue>('exact', 'parsed', 'promotion', 'health')
const AttributeUpdate$ = maker<AttributeUpdate>('node', 'name', 'assignment', 'private', 'dampen')

export const switchedOff: FenceEvent = FenceEvent$({
  number: 1,
  target: 2,
  action: 'off',
  executor: 1,
  origin: 1,
  means: 'ByDevice',
  done: true,
  at: 0,
})

export const noAttributes: AttributeSnapshot = AttributeSnapshot$({
  since: 4,
  attributes: emptyMap<string, NodeAttribute>(),
  fenced: emptyMap<NodeId, number>(),
})

/** spec/cluster/scenarios/services.mu:16 */
export function asking(action: string): Request {
  return Request$({
    name: 'b',
    action,
    timeout: 60000,
    delay: 0,
    barred: emptySet<string>(),
    succeeded: emptySet<Call>(),
    undelayed: false,
    restoring: false,
    othersTried: null,
    needsConsent: false,
  })
}

/** spec/cluster/scenarios/services.mu:100 */
export function yes(): AttributeValue {
  return AttributeValue$({ exact: 'yes', parsed: value('yes', null, null), promotion: null, health: false })
}

/** spec/cluster/scenarios/services.mu:101 */
export function setting(node: NodeId, assignment: Assignment): AttributeUpdate {
  return AttributeUpdate$({ node, name: 'up', assignment, private: false, dampen: null })
}
