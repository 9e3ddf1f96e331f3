/* The state of a resource in words, as `muster resource status` and the status page show it. */
import type { ResourceStatus } from './status-resources.ts'

type Nodes = readonly { readonly name: string; readonly is: string }[]

/** A line for each role, such as `Started [ beta (UNCLEAN) gamma ]`. A stopped resource has none. */
export function roleTexts(resource: ResourceStatus, nodes: Nodes): string[] {
  const { on, promoted = [], failedOn = [], promotable } = resource
  const marked = (node: string): string => {
    const absence = absenceOf(node, nodes)
    return absence ? `${node} (${absence.toUpperCase()})` : node
  }
  const healthy = on.filter(node => !failedOn.includes(node))
  const roles = {
    Promoted: healthy.filter(node => promoted.includes(node)),
    [promotable ? 'Unpromoted' : 'Started']: healthy.filter(node => !promoted.includes(node)),
    FAILED: failedOn,
  }
  return Object.entries(roles).flatMap(([title, those]) =>
    those.length === 0
      ? []
      : `${title} ${those.length === 1 ? those.map(marked) : `[ ${those.map(marked).join(' ')} ]`}`,
  )
}

/** A resource may or may not still run on a node that has left. */
export function absenceOf(node: string, nodes: Nodes): 'unclean' | 'offline' | undefined {
  const state = nodes.find(({ name }) => name === node)?.is
  return state === 'unclean' || state === 'offline' ? state : undefined
}

/** Why the cluster leaves a resource alone, and the actions in progress. */
export function remarksOn(resource: ResourceStatus): string[] {
  return [
    ...(resource.removed ? ['removed'] : []),
    ...(resource.disabled ? ['disabled'] : []),
    ...(resource.maintenance ? ['maintenance'] : resource.unmanaged ? ['unmanaged'] : []),
    ...(resource.blocked ? ['blocked'] : []),
    ...resource.doing,
  ]
}

export const notJoinedText =
  'This node has not joined the cluster yet: the states of nodes and resources are unknown, and it does no fencing'
