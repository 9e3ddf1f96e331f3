import type { NodeId } from '../../../core/machine.ts'
import { rec } from '../../../core/value.ts'
import type { Service } from '../../daemon/service.ts'
import { combineListeners } from '../../groups/listeners.ts'
import type { Access, IpcContext, Library, RingContext, SatelliteContext } from '../library.ts'
import { errorOf } from '../wire.ts'
import { accessKeys, admits } from './access.ts'
import { sectionsOf } from './conf-keys.ts'
import { configurationKeys, reloadedPrefixes } from './configuration.ts'
import { keysAnswer } from './json.ts'
import { memberKeys, votequorumKeys } from './runtime-keys.ts'
import { satelliteKeys } from './satellite-keys.ts'
import { cmapSession } from './session.ts'
import { statistics } from './statistics.ts'
import { createStore, replaceKeys, type Store } from './store.ts'
import { u32 } from './values.ts'
import { clientWrites, type WritePorts } from './writes.ts'

interface Cmap extends Library {
  readonly allows: Access
  /** Other services read their settings from it. */
  readonly store: Store
}

/** Serves libcmap, which exposes the configuration and part of the state of this node as typed keys. */
export function cmapLibrary(context: IpcContext): Cmap {
  const { daemon, host, ring, satellite } = context
  const store = createStore()
  store.put('runtime.votequorum.this_node_id', u32(host.node.self))
  if (satellite) followSatellite(store, context, satellite)
  const ofRing = ring && ringKeys(store, context, ring)
  const keys = { ...store, write: clientWrites(store, ofRing) }
  const stats = statistics(daemon.system.clock, ring?.transport)
  return {
    name: 'cmap',
    store,
    open: connection => cmapSession([keys, stats], connection),
    requests: { cmap: ({ prefix = '' }) => keysAnswer(store.under(prefix)) },
    allows: (uid, gid) => admits(store, uid, gid),
    ...(ofRing && {
      handlerFor: combineListeners([ofRing, stats]).handlerFor,
      observe: step => {
        ofRing.observe(step)
        stats.observe(step)
      },
    }),
  }
}

function followSatellite(store: Store, { daemon, host }: IpcContext, satellite: SatelliteContext): void {
  function load(): void {
    const source = satellite.source()
    const access = source ? accessKeys(source.conf.file, sectionsOf(source.text), text => daemon.log('cmap', text)) : []
    replaceKeys(store, reloadedPrefixes, new Map([...satelliteKeys(host.node.self, satellite), ...access]))
  }
  load()
  satellite.watch(load)
}

function ringKeys(
  store: Store,
  { daemon, host }: IpcContext,
  ring: RingContext,
): WritePorts & Required<Pick<Service, 'handlerFor' | 'observe'>> {
  const { node } = host
  const runs = (machine: string) => node.stack.machines.some(one => one.name === machine)
  const configuration = configurationKeys(store, {
    self: node.self,
    source: ring.reloads.source,
    apply: ring.reloads.apply,
    fixedTimers: runs('Watchdog'),
    log: text => daemon.log('cmap', text),
  })
  ring.reloads.watch(configuration)
  const followVotes = votequorumKeys(store, node, ring.conf().quorum)
  followVotes(host.state())
  return {
    configure: configuration.write,
    cancelWaitForAll: () => errorOf(ring.quorum.command(rec({ kind: 'CancelWaitForAll' }))),
    dynamic: () => ring.conf().dynamic === true && runs('Nodelist'),
    handlerFor: memberKeys(store, node.self, id => addressesOf(ring, id, node.self)).handlerFor,
    observe: ({ state }) => followVotes(state),
  }
}

function addressesOf(
  { transport: { knet }, addresses }: RingContext,
  node: NodeId,
  self: NodeId,
): (readonly [link: number, address: string])[] {
  if (!knet) return [[0, addresses().get(node) ?? '']]
  if (node === self) return [...knet.local()]
  return knet.links().flatMap(one => (one.node === node ? [[one.link, one.address] as const] : []))
}
