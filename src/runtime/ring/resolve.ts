import { lookup } from 'node:dns/promises'
import { isIP } from 'node:net'
import type { NodeId } from '../../core/machine.ts'
import { canonicalAddress } from '../../formats/addresses.ts'

/** Resolves the host names of a nodelist. It takes the first address of the `preferred` family, or else the first address. */
export async function resolveAddresses(
  nodes: readonly { readonly id: NodeId; readonly address: string }[],
  preferred?: 4 | 6,
): Promise<Map<NodeId, string>> {
  const resolved = nodes.map(async ({ id, address }) => {
    const all = isIP(address) ? [] : await lookup(address, { all: true })
    const found = all.find(one => one.family === preferred) ?? all[0]
    return [id, canonicalAddress(found?.address ?? address)] as const
  })
  return new Map(await Promise.all(resolved))
}
