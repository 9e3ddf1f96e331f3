import { entry, peerFor, type Volume } from './drbd-volumes.ts'
import type { Trouble } from './trouble.ts'

// Problems of the replication between peers that are connected.

/** The source of a resync sends its bitmap while the target waits for it. If the target is in another state, the two disagree. */
export function stuckExchanges({ replicas, name, word, nodes }: Volume): Trouble[] {
  const stuck = replicas.flatMap(a =>
    replicas.flatMap(b => {
      const [there, back] = [peerFor(a, b), peerFor(b, a)]
      const isAtOdds = there?.replication === 'WFBitMapS' && /^(?:Established|WFBitMapS)$/.test(back?.replication ?? '')
      return isAtOdds ? { there, a, b, isMutual: back?.replication === 'WFBitMapS' } : []
    }),
  )
  return stuck
    .slice(0, 1)
    .flatMap(({ there, a, b, isMutual }) =>
      entry(
        isMutual ? 'error' : 'open',
        [there],
        isMutual
          ? `${name} waits to be the source of a resync (WFBitMapS) on both ${nodes(a, b)}, so none begins. Usually each was chosen as the survivor of a split brain, or it is a bug in DRBD.`
          : `${name} on ${nodes(a)} waits to begin a resync (WFBitMapS), of which ${nodes(b)} knows nothing. Unless the outputs are of different moments, that does not end by itself, and is usually a bug in DRBD.`,
        `drbdadm disconnect ${word} on both; decide which data is current, connect them again, and update DRBD`,
      ),
    )
}

/** Blocks are out of sync during a resync and while a peer is away. Otherwise nothing copies them. */
export function unsyncedBlocks({ replicas, name, word, nodes }: Volume): Trouble[] {
  return replicas.flatMap(one => {
    const idle = one.peers.filter(
      ({ connection, replication }) => connection === 'Connected' && replication === 'Established',
    )
    const marked = idle.filter(({ disk, outOfSync }) => disk === 'UpToDate' && Number(outOfSync) > 0)
    return entry(
      'open',
      one.disk === 'UpToDate' ? marked : [],
      `${name} on ${nodes(one)} has ${marked[0]?.outOfSync} KiB marked as out of sync, and no resync is running. The copies may differ although both are UpToDate. Usually a verify run has found that, or it is a bug in DRBD.`,
      `repeat the command; if it stays and the primary has the right data, drbdadm disconnect ${word} and connect on the secondary`,
    )
  })
}
