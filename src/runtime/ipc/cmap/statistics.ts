import type { GatherEntered } from '../../../../gen/totem/evs/messages.ts'
import type { Service } from '../../daemon/service.ts'
import { type Clock, every } from '../../host/clock.ts'
import type { Transport } from '../../ring/udp.ts'
import type { KeyMap } from './session.ts'
import { createStore, replaceKeys } from './store.ts'
import { u8, u32, u64, type Value } from './values.ts'

/** Maps message kinds, causes of GATHER and signals to the names of their counters in `stats.srp`. */
const counted: Readonly<Record<string, string>> = {
  Token: 'orf_token_rx',
  Mcast: 'mcast_rx',
  Join: 'memb_join_rx',
  CommitToken: 'memb_commit_token_rx',
  MergeDetect: 'memb_merge_detect_rx',
  HoldCancel: 'token_hold_cancel_rx',
  ConsensusTimeout: 'consensus_timeouts',
  TokenLostInOperational: 'operational_token_lost',
  TokenLostInGather: 'gather_token_lost',
  TokenLostInCommit: 'commit_token_lost',
  TokenLostInRecovery: 'recovery_token_lost',
  GatherEntered: 'gather_entered',
  Regular: 'operational_entered',
}

/** In milliseconds: the maximum age of a statistic when it is read, and the interval at which trackers are notified, as in corosync. */
const [freshFor, trackedEvery] = [100, 1500]

/** The map of `corosync-cmapctl -m stats`, with those of corosync's statistics that a node measures. On a satellite it is empty. */
export function statistics(
  clock: Clock,
  transport: Pick<Transport, 'knet'> | undefined,
): KeyMap & Required<Pick<Service, 'handlerFor' | 'observe'>> {
  const store = createStore()
  const counts = new Map(Object.keys(counted).map(kind => [kind, { count: 0 }]))
  let refreshed = Number.NEGATIVE_INFINITY

  function count(kind: string): void {
    const counter = counts.get(kind)
    if (counter) counter.count++
  }

  function refresh(): void {
    if (!transport || clock.now() - refreshed < freshFor) return
    refreshed = clock.now()
    const srp = [...counts].map(([kind, { count }]) => [`stats.srp.${counted[kind]}`, u64(count)] as const)
    replaceKeys(store, ['stats.'], new Map([...srp, ...linkKeys(transport)]))
  }

  return {
    get: key => {
      refresh()
      return store.get(key)
    },
    next: (prefix, after) => {
      refresh()
      return store.next(prefix, after)
    },
    track: changed => {
      refresh()
      const ends = [store.track(changed), every(clock, trackedEvery, refresh)]
      return () => {
        for (const end of ends) end()
      }
    },
    write: (key, value) => {
      if (!key.startsWith('stats.clear.')) return 'Access'
      if (!value || !/^stats\.clear\.(knet|ipc|totem|schedmiss|all)/.test(key)) return 'NotSupported'
      if (/^stats\.clear\.(totem|all)/.test(key)) for (const counter of counts.values()) counter.count = 0
      refreshed = Number.NEGATIVE_INFINITY
      return 'Ok'
    },
    observe: ({ parts }) => {
      const input = parts[0]?.input
      if (input?.kind === 'message') count(input.message.kind)
    },
    handlerFor: kind => {
      if (kind === 'Regular') return () => count(kind)
      if (kind !== 'GatherEntered') return undefined
      return signal => {
        count(kind)
        count((signal as GatherEntered).cause)
      }
    },
  }
}

function linkKeys({ knet }: Pick<Transport, 'knet'>): (readonly [string, Value])[] {
  if (!knet) return []
  return knet.links().flatMap(({ node, link, up }) => {
    const figures = { enabled: u8(1), connected: u8(up), mtu: u32(knet.dataMtu(node, link)) }
    return Object.entries(figures).map(
      ([name, value]) => [`stats.knet.node${node}.link${link}.${name}`, value] as const,
    )
  })
}
