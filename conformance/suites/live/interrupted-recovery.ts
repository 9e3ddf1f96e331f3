import { setTimeout as pause } from 'node:timers/promises'
import { multicastMatch, tokenMatch } from '../../lab/packet-match.ts'
import type { Ring } from '../../lab/ring.ts'

/**
 * Kills the last of five nodes, and drops the token in the last rotation of the recovery that follows. corosync keeps its count of
 * rotations, and so installs the next ring too early. Returns the differences if no ring forms.
 */
export async function interruptRecovery(ring: Ring): Promise<string[]> {
  const latest = async (): Promise<number> => Number.parseInt((await ring.of(1).see())?.ring.split('.')[1] ?? '', 16)
  const old = await latest()
  const survivors = [1, 2, 3, 4]
  // Node 2 misses a message of votequorum, so the recovery has one to send.
  for (const node of [...survivors, 5]) ring.bridge.lose(node, 2, multicastMatch(old))
  ring.bridge.lose(1, 2, tokenMatch({ ringSeq: old + 4, hop: 3 * survivors.length }))
  await ring.of(3).expect(5)
  await pause(500)
  ring.of(5).signal('SIGKILL')
  await ring.of(5).gone()
  const found = await ring.settled()
  ring.heal()
  return found.length === 0 && (await latest()) === old + 4 ? ['the recovery was not interrupted'] : found
}
