// The client's part in the deletion of active resources. The cluster stops them by itself (see `spec/cluster/deletions.mu`).

import { setTimeout as sleep } from 'node:timers/promises'
import type { Element } from '../../../formats/cib/xml.ts'
import { handedOver } from '../../../policy/edits/succession.ts'
import { Refusal } from '../../../runtime/control/control.ts'
import { pendingText } from '../../../runtime/resources/operator/wait.ts'
import type { ResourceStatus, ResourcesStatus } from '../../../runtime/resources/status/status.ts'
import { type Ask, requestTimeoutMs } from '../../shared/live.ts'

function activeAmong({ resources }: ResourcesStatus, ids: readonly string[]): ResourceStatus[] {
  return resources.filter(
    one => ids.includes(one.name) && one.on.length + one.doing.length > 0 && !one.agent.startsWith('stonith:'),
  )
}

/** The resources that have to stop, apart from fence devices, which end with their configuration. */
export async function stopsFor(node: Ask, deleted: readonly string[]): Promise<readonly ResourceStatus[]> {
  return deleted.length === 0 ? [] : activeAmong(await statusOnRing(node), deleted)
}

export async function unstoppable(node: Ask, deleted: readonly string[]): Promise<string[]> {
  const held = (await stopsFor(node, deleted)).find(one => one.unmanaged || one.blocked)
  if (!held) return []
  const why = held.blocked ? 'blocked after a failure' : 'unmanaged or in maintenance'
  return [
    `${held.name} is ${why}, so it cannot be stopped. To delete it all the same, use --no-stop. ` +
      'Its own settings then end with it, so the cluster tries to stop it, unless the cluster or its node is in maintenance',
  ]
}

/** The cluster would find such a service by its new id, and then stop it by the old one. */
export async function handovers(node: Ask, before: Element, after: Element): Promise<string[]> {
  const pairs = handedOver(before, after)
  const active = await stopsFor(
    node,
    pairs.map(([former]) => former),
  )
  const [former, heir] = pairs.find(([id]) => active.some(one => one.name === id)) ?? []
  if (former === undefined) return []
  return [
    `${heir} would get the parameters with which ${former} is active. Rename ${former} in one change, and use its name again in the next`,
  ]
}

const pollMs = 500

/** Between two rings, the status has no protocol, and may not show what runs. */
async function statusOnRing(node: Ask): Promise<ResourcesStatus> {
  for (const deadline = performance.now() + requestTimeoutMs; performance.now() < deadline; await sleep(pollMs)) {
    const status = await node<ResourcesStatus>({ do: 'resources' })
    if (status.protocol !== undefined) return status
  }
  throw new Refusal('this node is not part of a running cluster, or the membership is changing. Nothing was changed')
}

/** Waits for these resources alone, since the rest of the cluster may be busy for much longer. Returns why one has not stopped. */
export async function whyNotStopped(node: Ask, ids: readonly string[], timeout: number): Promise<string | undefined> {
  for (const deadline = performance.now() + timeout; ;) {
    const isIdle = await node({ do: 'resources-wait', timeout: pollMs }).then(
      () => true,
      (error: unknown) => (error instanceof Refusal ? false : Promise.reject(error)),
    )
    const status = await node<ResourcesStatus>({ do: 'resources' })
    const left = activeAmong(status, ids)
    const named = left.find(one => one.blocked) ?? left[0]
    if (!named) return undefined
    if (isIdle) return [`${named.name} has not stopped`, ...named.failures].join(': ')
    if (performance.now() >= deadline) return `timed out after ${timeout / 1000} s: ${pendingText(status)}`
  }
}
