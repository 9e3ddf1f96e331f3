import { isIP } from 'node:net'
import type { NodeId } from '../../../core/machine.ts'
import { resolveAddresses } from '../../ring/resolve.ts'
import { messageOf, SetupError } from '../errors.ts'

export interface Address {
  /** An IP address. */
  readonly host: string
  readonly port: number
}

export interface AddressOptions {
  /** `host`, `host:port` or `[ipv6]:port` by node. A node that is left out is on 127.0.0.1. */
  readonly addresses?: Readonly<Record<NodeId, string>> | undefined
  /** A node whose address has no port uses this port plus its id. The default is 7400. */
  readonly port?: number | undefined
  /** Where this node binds, if not at its own address: `0.0.0.0` in a container. */
  readonly listen?: string | undefined
}

export interface NodeAddresses {
  readonly addresses: ReadonlyMap<NodeId, Address>
  readonly listen: Address
}

const defaultBasePort = 7400

/** Resolves and validates the addresses of all nodes. Host names are looked up only once. */
export async function resolveNodes(
  ids: readonly NodeId[],
  self: NodeId,
  options: AddressOptions,
): Promise<NodeAddresses> {
  const { addresses: given = {}, port = defaultBasePort } = options
  const unknownId = Object.keys(given).find(id => !ids.includes(Number(id)))
  if (unknownId !== undefined) throw new SetupError(`there is an address for node ${unknownId}, but no such node`)
  const addresses = new Map<NodeId, Address>()
  for (const id of ids) addresses.set(id, await resolve(id, given[id] ?? '127.0.0.1', port + id))
  const own = addresses.get(self) as Address
  const owners = ownersOf(addresses)
  for (const [id, address] of addresses) {
    const text = addressText(address)
    const refuse = (why: string) => new SetupError(`node ${id} is at ${text}${why}`)
    if (owners.get(text) !== id) throw refuse(`, and so is node ${owners.get(text)}`)
    if (['0.0.0.0', '::'].includes(address.host)) throw refuse(', which peers cannot send to: that is for `listen`')
    if (isIP(address.host) !== isIP(own.host) || isLoopback(address) !== isLoopback(own))
      throw refuse(` and node ${self} at ${addressText(own)}: give every node an address that the others reach`)
  }
  return { addresses, listen: options.listen === undefined ? own : await resolve(self, options.listen, own.port) }
}

async function resolve(id: NodeId, text: string, defaultPort: number): Promise<Address> {
  const [, bracketed, bare, digits] = /^(?:\[(.+)\]|([^:\s]+))(?::(\d+))?$/.exec(text) ?? []
  const address = isIP(text) === 6 ? text : (bracketed ?? bare)
  const port = digits === undefined ? defaultPort : Number(digits)
  if (address === undefined) throw new SetupError(`node ${id}: expected host or host:port, found "${text}"`)
  if (!Number.isInteger(port) || port < 1 || port > 65_535) throw new SetupError(`node ${id}: invalid port ${port}`)
  try {
    return { host: (await resolveAddresses([{ id, address }], [4, 6])).get(id) as string, port }
  } catch (error) {
    throw new SetupError(`node ${id}: ${address} cannot be resolved: ${messageOf((error as Error).cause ?? error)}`, {
      cause: error,
    })
  }
}

export function isLoopback({ host }: Address): boolean {
  return host === '::1' || host.startsWith('127.')
}

/** Maps the `addressText` of each node to its id. */
export function ownersOf(addresses: NodeAddresses['addresses']): ReadonlyMap<string, NodeId> {
  return new Map([...addresses].map(([id, address]) => [addressText(address), id]))
}

export function addressText({ host, port }: Address): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}
