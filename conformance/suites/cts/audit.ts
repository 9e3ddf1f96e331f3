/* What has to hold whenever the cluster has come to rest. The places of resources are taken from the observer. */

import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import type { ResourcesStatus } from '../../../src/runtime/resources/status/status.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { namesOf } from '../services/cluster.ts'
import type { DrivenCluster } from './cluster.ts'
import { followers } from './configuration.ts'

/** `anywhere`: resources are unmanaged, so their places say nothing. */
type Placement = 'as configured' | 'anywhere'

/** Waits until two looks in a row find nothing wrong. Throws at once if a daemon has ended or a node was fenced without a cause. */
export async function settle(c: DrivenCluster, placement: Placement = 'as configured'): Promise<void> {
  let complaint: string | undefined
  const look = async (): Promise<boolean> => {
    await sleep(700)
    for (const host of c.running) {
      if (!host.powered && c.mayBeFenced.has(host)) c.running.delete(host)
      else c.expect(`the daemon of ${host.name} runs`, c.runsStack(host))
    }
    complaint = await complaintAbout(c, placement).catch((error: Error) => error.message)
    return complaint === undefined
  }
  const isAtRest = await c.within(150, async () => (await look()) && look())
  c.expect(`the cluster comes to rest, but ${complaint}`, isAtRest)
  if (!c.sides && c.hasQuorum(c.running)) c.unseen.clear()
}

async function complaintAbout(c: DrivenCluster, placement: Placement): Promise<string | undefined> {
  const sides = c.sides ?? (c.running.size > 0 ? [c.hosts.filter(host => c.running.has(host))] : [])
  for (const side of sides) {
    const complaint = await complaintAboutSide(c, side, placement)
    if (complaint) return complaint
  }
  const serving = sides.find(side => c.hasQuorum(side))?.filter(host => !c.inStandby.has(host)) ?? []
  return placement === 'anywhere' ? undefined : complaintAboutPlaces(c, serving)
}

/** A partition has its expected members, one status, one CIB and one DC. */
async function complaintAboutSide(
  c: DrivenCluster,
  side: readonly Host[],
  placement: Placement,
): Promise<string | undefined> {
  const [names, isQuorate] = [namesOf(side), c.hasQuorum(side)]
  const statuses = await Promise.all(side.map(host => c.statusOf(host)))
  for (const { quorate, settled, epoch, resources } of statuses) {
    if (quorate !== isQuorate) return `a node of ${names} ${quorate ? 'has' : 'lacks'} quorum`
    const awaitsCib = epoch === 0 && !quorate
    if (!(settled || awaitsCib) || resources.some(one => one.doing.length > 0)) return `a node of ${names} is not idle`
  }
  const differ = (values: readonly unknown[]): boolean => values.some(one => !isDeepStrictEqual(one, values[0]))
  const ask = (...words: readonly string[]): Promise<string[]> => Promise.all(side.map(host => c.query(host, ...words)))
  const members = (await ask('crm_node', '-p')).map(one => one.split(' ').sort().join(', '))
  if (members.some(one => one !== names)) return `${names} have the members ${members.join('; ')}`
  if (differ(statuses.map(({ nodes, resources, epoch }) => [nodes, resources, epoch])))
    return `${names} show different statuses`
  const cibs = await ask('cibadmin', '-Q', '-o', 'configuration')
  if (differ(cibs)) return `${names} have different CIBs`
  if (differ(await ask('crmadmin', '-D'))) return `${names} name different DCs`
  if (!isQuorate) return undefined
  if (!cibs[0]?.includes(`name="serial" value="${c.serial}"`)) return `the acknowledged change ${c.serial} is lost`
  return complaintAboutStatus(c, statuses[0] as ResourcesStatus, placement)
}

function complaintAboutStatus(
  c: DrivenCluster,
  { nodes, resources }: ResourcesStatus,
  placement: Placement,
): string | undefined {
  if (nodes.some(one => one.is === 'unclean')) return 'a node is unclean'
  for (const { name, agent, on, failures } of resources) {
    if (failures.length > 0 && !c.mayFail.has(name)) return `${name} has failed: ${JSON.stringify(failures)}`
    const isWitnessed = agent.endsWith('Witness') && placement === 'as configured'
    if (isWitnessed && on.toSorted().join() !== c.lab.active(name).join())
      return `the status has ${name} on ${on}, but it is on ${c.lab.active(name)}`
  }
  return undefined
}

/** Each resource is active as often and where the CIB demands, and nothing is without quorum. */
function complaintAboutPlaces(c: DrivenCluster, serving: readonly Host[]): string | undefined {
  const active = c.lab.samples.at(-1)?.active ?? {}
  if (serving.length === 0)
    return Object.keys(active).length > 0 ? `${Object.keys(active)} are active without quorum` : undefined
  const placeOf = (resource: string): string => c.lab.active(resource).join(', ')
  const once = ['stateful.promoted', 'migrator', ...c.hosts.map(({ id }) => `own${id}`)]
  const misplaced = once.find(resource => !serving.some(host => placeOf(resource) === host.name))
  if (misplaced) return `${misplaced} is on ${placeOf(misplaced) || 'no node'}`
  const expected: readonly (readonly [resource: string, place: string])[] = [
    ['stateful', namesOf(serving)],
    ...serving.map(({ id, name }) => [`own${id}`, name] as const),
    ...[...c.guests].map(([resource, { name }]) => [resource, name] as const),
    ...followers.map(resource => [resource, placeOf('stateful.promoted')] as const),
  ]
  const [resource, place] = expected.find(([resource, place]) => placeOf(resource) !== place) ?? []
  return resource && `${resource} is on ${placeOf(resource) || 'no node'}, not on ${place}`
}
