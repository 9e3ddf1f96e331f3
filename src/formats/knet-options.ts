import type { NodeId } from '../core/machine.ts'
import { addressOf } from './addresses.ts'
import type { MODELS } from './knet/compression.ts'
import type { Crypto } from './knet/crypto.ts'
import { linksOf } from './links.ts'
import type { ListedNode } from './nodelist-options.ts'
import { cryptoNames } from './totem-crypto.ts'
import type { Totem } from './totem-options.ts'

/** The knet settings of a corosync.conf, with corosync's defaults. Times are milliseconds. */
export interface KnetConf {
  readonly mode: 'passive' | 'active' | 'rr'
  /** The links on which every node has an address, in ascending order. */
  readonly links: readonly LinkConf[]
  readonly crypto: Crypto
  /** `totem.key`, unless `keyfile` is given, which takes precedence. */
  readonly key: string | undefined
  readonly compression: { readonly model: (typeof MODELS)[number]; readonly threshold: number }
  readonly pmtudInterval: number
  /** `knet_mtu`: the largest IP packet. */
  readonly mtu: number | undefined
}

export interface LinkConf {
  readonly link: number
  readonly port: number
  readonly sctp: boolean
  readonly priority: number
  readonly pingInterval: number
  readonly pingTimeout: number
  readonly pongCount: number
  /** IP addresses or host names. */
  readonly addresses: readonly { readonly id: NodeId; readonly address: string }[]
}

export function readKnet(totem: Totem, nodes: readonly ListedNode[]): KnetConf {
  const o = totem.options
  const [first = [], ...others] = nodes.map(linksOf)
  const shared = first.filter(link => others.every(links => links.includes(link)))
  return {
    mode: (o.text('link_mode') ?? 'passive') as KnetConf['mode'],
    links: shared.map(link => readLink(link, totem, nodes)),
    crypto: cryptoNames(o),
    key: o.given('keyfile') ? undefined : o.text('key'),
    compression: {
      model: (o.text('knet_compression_model') ?? 'none') as KnetConf['compression']['model'],
      threshold: o.count('knet_compression_threshold') ?? 100,
    },
    pmtudInterval: 1000 * (o.count('knet_pmtud_interval') ?? 30),
    mtu: o.count('knet_mtu'),
  }
}

function readLink(link: number, { conf, interfaces }: Totem, nodes: readonly ListedNode[]): LinkConf {
  const o = interfaces.find(one => one.link === link)?.options
  const pongCount = o?.count('knet_pong_count') ?? 2
  return {
    link,
    port: o?.count('mcastport') ?? 5405 + link,
    sctp: o?.text('knet_transport') === 'sctp',
    priority: o?.number('knet_link_priority') ?? 1,
    pingInterval: o?.count('knet_ping_interval') ?? Math.floor(conf.token / (2 * pongCount)),
    pingTimeout: o?.count('knet_ping_timeout') ?? Math.floor(conf.token / pongCount),
    pongCount,
    addresses: nodes.flatMap(({ options }) => {
      const [id, found] = [options.number('nodeid'), addressOf(options.text(`ring${link}_addr`) ?? '')]
      return id === undefined || !found ? [] : [{ id, address: 'ip' in found ? found.ip : found.name }]
    }),
  }
}
