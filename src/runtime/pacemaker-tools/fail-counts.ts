/* The controller keeps fail counts apart from the attributes that agents set. Pacemaker's tools treat them as transient attributes. */

import { readScore } from '../../formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { exit, ToolError } from './exit.ts'
import type { Target } from './tool.ts'

export function isAboutFailures(name: string): boolean {
  return /^(?:fail-count|last-failure)-/.test(name)
}

/** The `fail-count-…` and `last-failure-…` attributes of a node. */
export function failurePairs(node: string, target: Target): readonly Element['attributes'][] {
  const states = childrenOf(within(target.withStatus(), 'status'), 'node_state')
  const state = states.find(one => one.attributes.uname === node)
  return childrenOf(within(state, 'transient_attributes', 'instance_attributes'), 'nvpair')
    .map(one => one.attributes)
    .filter(one => isAboutFailures(one.name ?? ''))
}

/** The time of the last failure goes with its count, so it cannot be changed alone. */
export async function setFailure(node: string, name: string, value: string | null, target: Target): Promise<void> {
  if (value === null && !failurePairs(node, target).some(one => one.name === name)) return
  const [, resource, number, task = '', interval] =
    /^fail-count-([^#:]+)(?::(\d{1,9}))?#(\w+)_(\d{1,9})$/.exec(name) ?? []
  if (resource === undefined)
    throw new ToolError(
      exit.unimplemented,
      `${name} cannot be changed: set a count such as fail-count-RESOURCE#monitor_10000, or use crm_resource --cleanup`,
    )
  const count = readScore(value ?? '0')
  if (count === null || count < 0)
    throw new ToolError(exit.usage, `a fail count is a number from 0 to INFINITY, not ${value}`)
  const operation = {
    name: resource,
    number: number === undefined ? null : Number(number),
    task,
    interval: Number(interval),
  }
  await target.cluster().setFailCount(node, { ...operation, count })
}
