import { readFileSync } from 'node:fs'
import { isIPv6 } from 'node:net'
import { networkInterfaces } from 'node:os'
import type { NodeId } from '../../../core/machine.ts'
import { mapOf, rec, type Value } from '../../../core/value.ts'
import type { CorosyncConf } from '../../../formats/corosync-conf.ts'
import type { KnetConf, LinkConf } from '../../../formats/knet-options.ts'
import type { Log } from '../../host/log.ts'
import { type Families, resolveAddresses } from '../resolve.ts'

/** `KnetConf`, with host names looked up. */
export interface KnetSettings extends Omit<KnetConf, 'links'> {
  readonly links: readonly LinkSettings[]
}
interface LinkSettings extends Omit<LinkConf, 'addresses'> {
  readonly addresses: ReadonlyMap<NodeId, string>
}

/** The reason why nodes use udpu although their configuration selects knet, if there is one. */
export function whyNotKnet({ crypto, links }: KnetConf): string | undefined {
  if (crypto.cipher !== 'none' && crypto.hash === 'none') return 'knet requires a crypto_hash with a crypto_cipher'
  return links[0]?.sctp ? 'Muster does not support SCTP' : undefined
}

/** The knet configuration, or `undefined` if the nodes use udpu. */
export function usableKnet({ knet }: CorosyncConf): KnetConf | undefined {
  return knet && whyNotKnet(knet) === undefined ? knet : undefined
}

export type { Log }

/** Returns a predicate for the links that a node can start without: all but the first. */
export function optionalLinks({ links }: KnetConf | KnetSettings): (link: number) => boolean {
  return link => link !== links[0]?.link
}

/** Calls `make` for each link. If it fails, an `optional` link is logged and skipped, and any other link throws. */
export async function forEachLink<Link extends { readonly link: number }, Made>(
  links: readonly Link[],
  optional: (link: number) => boolean,
  log: Log,
  make: (link: Link) => Promise<Made>,
): Promise<Made[]> {
  const made: Made[] = []
  for (const one of links)
    try {
      made.push(await make(one))
    } catch (error) {
      const { message } = error as Error
      if (!optional(one.link)) throw new Error(`link ${one.link}: ${message}`, { cause: error })
      log('link', `link ${one.link} is not used: ${message}`, 'warning')
    }
  return made
}

/** Resolves the host names of each link. SCTP links are left out: the check of the configuration warns about them (CF019). */
export async function resolveKnet(
  knet: KnetConf,
  familiesOf: (link: number) => Families,
  log: Log,
  optional = optionalLinks(knet),
): Promise<KnetSettings> {
  const links = await forEachLink(
    knet.links.filter(one => !one.sctp),
    optional,
    log,
    async one => ({
      ...one,
      addresses: await resolveAddresses(one.addresses, familiesOf(one.link)),
    }),
  )
  return { ...knet, links }
}

export const familyOf = (address: string | undefined): 4 | 6 => (isIPv6(address ?? '') ? 6 : 4)

/** The MTU that every path is assumed to support (RFC 791, RFC 8200). */
const leastMtu = { 4: 576, 6: 1280 }
/** libknet checks its timers at this interval, so a shorter configured value has no effect in corosync either. */
const minIntervalMs = 200

/** Builds the options of each link, by link number, as the `map<int, LinkOptions>` of spec/totem/knet.mu. */
export function linkOptions(self: NodeId, { links, mtu }: KnetSettings): Value {
  return mapOf(
    links.map(({ link, addresses, priority, pingInterval, pingTimeout, pongCount }) => {
      const address = addresses.get(self)
      const least = leastMtu[familyOf(address)]
      const options = rec({
        priority,
        interval: Math.max(minIntervalMs, pingInterval),
        timeout: Math.max(2 * minIntervalMs, pingTimeout),
        pongCount,
        leastMtu: least,
        mostMtu: Math.max(least, Math.min(mtu ?? interfaceMtu(address), 0xffff)),
      })
      return [link, options] as const
    }),
  )
}

/**
 * The MTU of the interface with this address, which is the upper limit of path MTU discovery. Node.js cannot set the don't-fragment bit,
 * so a larger probe would get through in IP fragments.
 */
function interfaceMtu(address: string | undefined): number {
  const ethernet = 1500
  try {
    const [name] =
      Object.entries(networkInterfaces()).find(([, all]) => all?.some(one => one.address === address)) ?? []
    return (name && Number(readFileSync(`/sys/class/net/${name.split(':')[0]}/mtu`, 'utf8'))) || ethernet
  } catch {
    return ethernet
  }
}
