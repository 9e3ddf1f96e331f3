import { readdirSync, readFileSync } from 'node:fs'
import type { Host } from '../../lab/hosts/host.ts'

/** The total resource usage of a host's daemons, excluding the agents that they run. */
export interface Usage {
  readonly cpuSeconds: number
  readonly pssMib: number
  /** Bytes that they wrote to the disk, logs included, in whole pages. */
  readonly written: number
  /** Bytes that the host sent over the network. */
  readonly sent: number
}

const daemons = /^(?:node|muster|corosync|pacemaker)/
const ticksPerSecond = 100

function usageOf(host: Host): Usage {
  const total = { cpuSeconds: 0, pssMib: 0, written: 0 }
  for (const pid of readdirSync(host.file('/proc')).filter(name => /^\d+$/.test(name))) {
    const read = (name: string): string => readOrNothing(host.file(`/proc/${pid}/${name}`))
    if (!daemons.test(read('comm'))) continue
    const [user = 0, system = 0] = (read('stat').split(') ')[1] ?? '').split(' ').slice(11, 13).map(Number)
    total.cpuSeconds += (user + system) / ticksPerSecond
    total.pssMib += Number(/^Pss:\s+(\d+)/m.exec(read('smaps_rollup'))?.[1] ?? 0) / 1024
    total.written += Number(/^write_bytes: (\d+)/m.exec(read('io'))?.[1] ?? 0)
  }
  const links = readOrNothing(host.file('/proc/1/net/dev')).split('\n').slice(2)
  const sent = links.filter(one => !one.includes('lo:')).map(one => Number(one.trim().split(/\s+/)[9] ?? 0))
  return { ...total, sent: sent.reduce((a, b) => a + b, 0) }
}

/** Returns the mean usage per host during `work`. Memory is measured at the end. */
export async function usedDuring(hosts: readonly Host[], work: () => Promise<unknown>): Promise<Usage> {
  const before = hosts.map(usageOf)
  await work()
  const after = hosts.map(usageOf)
  const mean = (all: readonly Usage[], name: keyof Usage): number =>
    all.reduce((sum, one) => sum + one[name], 0) / hosts.length
  const added = (name: keyof Usage): number => mean(after, name) - mean(before, name)
  return {
    cpuSeconds: added('cpuSeconds'),
    pssMib: mean(after, 'pssMib'),
    written: added('written'),
    sent: added('sent'),
  }
}

/** Returns an empty string on error, since a process may exit while it is being read. */
function readOrNothing(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return ''
  }
}
