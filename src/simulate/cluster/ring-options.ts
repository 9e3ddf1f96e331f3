import { isIP } from 'node:net'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { machineConfigs, settingsOf } from '../../runtime/control/configure.ts'
import type { Configuration, LoadedConf } from '../../runtime/control/reload.ts'
import type { Nodes } from '../../runtime/node/peers.ts'
import type { TransportOptions } from '../../runtime/node/transport.ts'
import { listingOf } from '../../runtime/resources/nodes/nodelist.ts'
import { type KnetSettings, usableKnet } from '../../runtime/ring/knet/settings.ts'
import type { Site, World } from './world.ts'

type RingOptions = Omit<TransportOptions, 'node'> & { readonly configuration: Configuration<Nodes> }

const ethernetMtu = 1500
/** All nodes have this key instead of a key file. */
const key = 'simulated'.repeat(128)

/** The options with which a node of this site starts now. A reload takes the site's corosync.conf of that moment. */
export function ringOptionsOf(world: World, site: Site): RingOptions {
  const first = loaded(world, site.currentConf)
  const { conf } = first.source
  const settings = first.wire.knet
  return {
    addresses: first.nodes.addresses,
    port: conf.totem.port,
    blockUnlisted: true,
    ...(settings && { knet: settings }),
    configuration: { first, reread: async () => loaded(world, site.currentConf) },
  }
}

export function membersIn({ nodes, dynamic }: CorosyncConf): Nodes['members'] {
  return nodes.map(({ id, name, address }) => ({
    id,
    name: name ?? address,
    ...(isIP(name ?? address) !== 0 && { unnamed: true }),
    ...(dynamic && { unseen: true }),
  }))
}

function loaded(world: World, conf: CorosyncConf): LoadedConf<Nodes> {
  const { peers: _, ...totem } = machineConfigs(conf).Evs
  const members = membersIn(conf)
  const addresses = new Map(conf.nodes.map(one => [one.id, one.address]))
  const nodes = { listing: listingOf(conf), addresses, names: new Map(), members }
  // The simulated connections of satellites are part of the udpu transport.
  const knet = world.satellites.length === 0 ? knetOf(conf) : undefined
  return { source: { conf, text: '' }, settings: settingsOf(conf), totem, nodes, wire: { keyfiles: undefined, knet } }
}

/** Host names are not resolved, since the simulated network routes by name as well. */
function knetOf(conf: CorosyncConf): KnetSettings | undefined {
  const knet = usableKnet(conf)
  if (!knet) return undefined
  const links = knet.links
    .filter(one => !one.sctp)
    .map(one => ({ ...one, addresses: new Map(one.addresses.map(({ id, address }) => [id, address])) }))
  return { ...knet, links, key, mtu: knet.mtu ?? ethernetMtu }
}
