import type { Regular } from '../../../../gen/totem/types.ts'
import type { VotequorumState } from '../../../../gen/votequorum/votequorum.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import type { QuorumConf } from '../../../formats/corosync-conf.ts'
import type { Listener } from '../../groups/listeners.ts'
import { quorumInfo } from '../../groups/quorum-info.ts'
import type { Store } from './store.ts'
import { integerOf, str, u8, u32, u64, type Value } from './values.ts'

/** Maintains `runtime.members.ID.*` for every node that has been on a ring with this one since it started. */
export function memberKeys(
  store: Store,
  self: NodeId,
  addresses: (node: NodeId) => readonly (readonly [link: number, address: string])[],
): Listener {
  let present: readonly NodeId[] = []
  const put = (node: NodeId, name: string, value: Value) => store.put(`runtime.members.${node}.${name}`, value)

  function markDeparted({ members }: Pick<Regular, 'members'>): void {
    for (const node of present) if (!members.has(node)) put(node, 'status', str('left'))
    present = present.filter(node => members.has(node))
  }

  function install({ members }: Regular): void {
    markDeparted({ members })
    for (const node of members) {
      if (present.includes(node)) continue
      const count = store.get(`runtime.members.${node}.join_count`)
      const links = addresses(node).map(([link, address]) => `r(${link}) ip(${address}) `)
      put(node, 'ip', str(links.join('')))
      put(node, 'join_count', u32(Number((count && integerOf(count)) ?? 0) + 1))
      put(node, 'status', str('joined'))
    }
    present = [...members]
  }

  const ownVersion = () => put(self, 'config_version', store.get('totem.config_version') ?? u64(0))
  ownVersion()
  store.track(({ key }) => key === 'totem.config_version' && ownVersion())
  // A node that has restarted between two rings is missing only in the transitional configuration.
  const signalHandlers: Readonly<Record<string, (signal: Regular) => void>> = {
    Transitional: markDeparted,
    Regular: install,
  }
  return { handlerFor: kind => signalHandlers[kind] as ReturnType<Listener['handlerFor']> }
}

/** Returns a function that updates `runtime.votequorum.*`. As in corosync, a key appears when its option is first used. */
export function votequorumKeys(store: Store, node: Node, options: QuorumConf): (state: NodeState) => void {
  const machine = node.stack.machines.findIndex(one => one.name === 'Votequorum')
  const chosen = options.autoTieBreakerNode
  let lastState: unknown

  function put(name: string, value: Value, used = true): void {
    const key = `runtime.votequorum.${name}`
    if (used || store.get(key)) store.put(key, value)
  }

  return state => {
    const now = state[machine] as VotequorumState | undefined
    if (now === lastState || !now) return
    lastState = now
    const info = quorumInfo(node, state)
    const tieBreaker = !info?.autoTieBreaker ? 0 : chosen === 'lowest' ? 1 : chosen === 'highest' ? 2 : 3
    put('ev_barrier', u32(now.floor))
    put('two_node', u8(info?.twoNode ?? false))
    put('wait_for_all_status', u8(now.waiting), info?.waitForAll === true)
    put('atb_type', u32(tieBreaker), options.autoTieBreaker)
    if (now.quorate) {
      // The machine remembers these only for a tie-breaker.
      const members = [...now.known].flatMap(([id, { member }]) => (member ? [id] : []))
      put('lowest_node_id', u32(now.lowest ?? Math.min(node.self, ...members)))
      put('highest_node_id', u32(now.highest ?? Math.max(node.self, ...members)))
    }
    put('ev_tracking_barrier', u32(now.barrier), options.expectedVotesTracking || options.allowDownscale)
    put('qdevice_can_operate', u8(now.operable), !now.operable)
    put('qdevice_master_wins', u8(now.masterWins), now.masterWins)
  }
}
