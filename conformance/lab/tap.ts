/* Observes the packets of a host at its port of the bridge. Filters are those of tcpdump. */

import { execFileSync } from 'node:child_process'
import type { Bridge } from './bridge.ts'
import { Child } from './child.ts'
import { inNamespace, runIn } from './namespaces.ts'

/** Returns how many packets a host has sent. */
export function sentBy(bridge: Bridge, id: number): number {
  return Number(runIn(bridge.namespace, 'cat', `/sys/class/net/p${id}/statistics/rx_packets`))
}

/** Captures this many packets, and returns a pcap file. */
export function capture(
  bridge: Bridge,
  id: number,
  filter: string,
  packets: number,
  ...options: readonly string[]
): Uint8Array {
  const [program = '', ...args] = tcpdump(bridge, id, ...options, '-c', String(packets), '-w', '-', filter)
  return execFileSync(program, args, { timeout: 5000, stdio: ['ignore', 'pipe', 'ignore'] })
}

/** Resolves once tcpdump listens. `seen` resolves at the first packet that matches, or after that many seconds. */
export async function watch(
  bridge: Bridge,
  id: number,
  filter: string,
  seconds: number,
): Promise<{ readonly seen: Promise<unknown> }> {
  const child = new Child(tcpdump(bridge, id, '-c', '1', '-w', '/dev/null', filter), { seconds })
  await child.prints('listening')
  return { seen: child.ended }
}

function tcpdump({ namespace }: Bridge, id: number, ...args: readonly string[]): string[] {
  return inNamespace(namespace, 'tcpdump', '-Z', 'root', '-n', '-U', '-i', `p${id}`, ...args)
}
