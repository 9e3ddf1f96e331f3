import { lookup } from 'node:dns/promises'
import { isIP } from 'node:net'
import type { NodeId } from '../../core/machine.ts'
import { canonicalAddress } from '../../formats/addresses.ts'

interface Listed {
  readonly id: NodeId
  readonly address: string
}

type Resolver = (name: string, options: { all: true }) => Promise<readonly { readonly address: string }[]>

/** The address families that may be used, the preferred one first. */
export type Families = readonly (4 | 6)[]

/**
 * Resolves the host names of one link. A socket has one family, so it takes the first in which every node has an address. Rejects with a
 * message that names the node.
 */
export async function resolveAddresses(
  nodes: readonly Listed[],
  families: Families,
  resolver: Resolver = lookup,
): Promise<Map<NodeId, string>> {
  if (nodes.every(one => isIP(one.address))) return new Map(nodes.map(one => [one.id, canonicalAddress(one.address)]))
  const answers = await Promise.all(nodes.map(one => addressesOf(one, resolver)))
  const obstacles: string[] = []
  for (const family of families) {
    const chosen = answers.map(all => all.find(one => isIP(one) === family))
    const lacking = nodes[chosen.indexOf(undefined)]
    if (!lacking) return new Map(nodes.map(({ id }, i) => [id, canonicalAddress(chosen[i] as string)]))
    obstacles.push(`node ${lacking.id} (${lacking.address}) has no IPv${family} address`)
  }
  throw new Error(`${obstacles.join(', and ')}; all nodes need one family that ip_version allows`)
}

/** The family of the `used` addresses, if the nodes' host names would all resolve in the other one too. */
export async function ambiguousFamily(
  nodes: readonly Listed[],
  used: ReadonlyMap<NodeId, string>,
  resolver: Resolver = lookup,
): Promise<4 | 6 | undefined> {
  if (nodes.length < 2 || nodes.some(one => isIP(one.address))) return undefined
  const family = isIP([...used.values()][0] ?? '') === 6 ? 6 : 4
  return resolveAddresses(nodes, [family === 6 ? 4 : 6], resolver).then(
    () => family,
    () => undefined,
  )
}

async function addressesOf({ id, address }: Listed, resolver: Resolver): Promise<readonly string[]> {
  if (isIP(address)) return [address]
  try {
    return (await resolver(address, { all: true })).map(one => one.address)
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException
    throw new Error(`the name ${address} of node ${id} does not resolve (${code})`, { cause })
  }
}
