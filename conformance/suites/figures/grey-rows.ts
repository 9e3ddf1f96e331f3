/* Benchmarks of slow disks and costly plans, and of what their handling costs a healthy cluster. */

import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { connectGroup } from '../../../src/client/index.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import type { Host } from '../../lab/hosts/host.ts'
import type { Lab } from '../../lab/hosts/lab.ts'
import { replaceOverSocket } from '../../lab/hosts/muster.ts'
import { cibOf } from '../services/cib.ts'
import type { Cluster } from '../services/cluster.ts'
import { allActive, type Report, type Row, ringsOf, settled } from './rows.ts'
import { usedDuring } from './usage.ts'
import { activeCount, startsIn, workload } from './workload.ts'

const count = 6
const setSize = 18

/** Must be called before the daemons start. */
export function installSlowFsync({ folder, hosts }: Lab): void {
  const source = path.join(packageRoot(), 'conformance/suites/figures/slow-fsync.c')
  execFileSync('cc', ['-shared', '-fPIC', '-o', path.join(folder, 'slow-fsync.so'), source])
  for (const host of hosts) host.daemonEnvironment = ['LD_PRELOAD=/run/lab/slow-fsync.so']
}

export function slowDown(hosts: readonly Host[], seconds: number): void {
  for (const host of hosts) writeFileSync(host.file('/run/slow-fsync'), ' '.repeat(seconds))
}

async function withResources(cluster: Cluster): Promise<void> {
  await cluster.replace(workload(count, 'Timed'))
  await allActive(cluster, count)
  await settled(cluster)
}

/** Each fsync takes 10 s, first on one node and then on all, while an attribute is set and a resource is restarted. */
export async function slowChanges(cluster: Cluster, report: Report): Promise<void> {
  const { first, last, hosts, lab, stack } = cluster
  await withResources(cluster)
  for (const slow of [[last], hosts]) {
    const [what, rings, starts] = [`fsync of 10 s on ${slow.length}`, ringsOf(cluster), startsIn(lab)]
    slowDown(slow, 10)
    const began = performance.now()
    await first.shell(`${stack.tools}/crm_attribute -N op1 -n rack -v ${slow.length}`)
    report(`${what}: a change, s`, (performance.now() - began) / 1000)
    await first.shell(`${stack.tools}/crm_resource --restart -r d0 --timeout 300`)
    await allActive(cluster, count)
    report(`${what}: new rings`, ringsOf(cluster) - rings)
    report(`${what}: fencings`, lab.power.requests.length)
    report(`${what}: starts (one is due)`, startsIn(lab) - starts)
  }
}

/** The time until `crm_attribute` has set a permanent attribute, and for comparison a transient one, and has read one. */
export async function attributes(cluster: Cluster, report: Report): Promise<void> {
  const { first, stack } = cluster
  const rounds = 21
  await withResources(cluster)
  const calls = {
    'sets for ever': '-n rack -v $round',
    'sets until a reboot': '-l reboot -n load -v $round',
    reads: '-n rack -G',
  }
  for (const [what, args] of Object.entries(calls)) {
    // The shell measures, because entering the host takes longer than the call. The pause lets the cluster become idle.
    const call = `${stack.tools}/crm_attribute -N op1 ${args} >/dev/null`
    const timed = `began=$(date +%s%N); ${call} || exit 1; echo $(($(date +%s%N) - began))`
    const script = `unset NODE_EXTRA_CA_CERTS; for round in $(seq ${rounds}); do sleep 0.3; ${timed}; done`
    const { ok, output } = await first.run('sh', '-c', script)
    if (!ok) throw new Error(`crm_attribute has failed: ${output}`)
    const nanoseconds = output.trim().split('\n').map(Number)
    report(`crm_attribute ${what}: ms`, (nanoseconds.sort((a, b) => a - b)[rounds >> 1] as number) / 1e6)
  }
}

/** A node loses its power while each fsync takes this long. */
export function failover(seconds: number): Row {
  return async (cluster, report) => {
    await withResources(cluster)
    slowDown(cluster.hosts, seconds)
    const began = performance.now()
    await cluster.powerOff(cluster.last)
    cluster.expect('resources were lost', activeCount(cluster.lab) < count)
    await allActive(cluster, count)
    report(`failover with an fsync of ${seconds} s: s`, (performance.now() - began) / 1000)
  }
}

/** Sets of resources that all avoid each other are costly to place. `MUSTER_RESOURCES` says how many there are. */
export async function costlyPlan(cluster: Cluster, report: Report): Promise<void> {
  const { first, hosts, stack } = cluster
  const size = Number(process.env.MUSTER_RESOURCES ?? 3 * setSize)
  const members = (set: number): string =>
    Array.from({ length: setSize }, (_, i) => `<resource_ref id="d${set * setSize + i}"/>`).join('')
  const constraints = Array.from(
    { length: Math.floor(size / setSize) },
    (_, set) =>
      `<rsc_colocation id="apart${set}" score="-1"><resource_set id="set${set}">${members(set)}</resource_set></rsc_colocation>`,
  )
  const rings = ringsOf(cluster)
  void replaceOverSocket(first, cibOf(hosts.length, { ...workload(size, 'Light'), constraints }))
  await allActive(cluster, size)
  await settled(cluster)
  const { cpuSeconds } = await usedDuring(hosts, () => first.shell(`${stack.tools}/crm_attribute -N op1 -n rack -v 1`))
  report('a costly plan: CPU s a node', cpuSeconds)
  report('a costly plan: new rings', ringsOf(cluster) - rings)
}

/** A client of one node multicasts messages of 1 KiB as fast as it may. */
export async function throughput({ first, hosts }: Cluster, report: Report): Promise<void> {
  let [received, isSending] = [0, true]
  const client = await connectGroup({ socket: first.file('/var/lib/muster/control'), onEvent: () => received++ })
  await client.join('figures')
  const body = new Uint8Array(1024)
  const senders = Array.from({ length: 512 }, async () => {
    while (isSending) await client.send(body)
  })
  await sleep(8000)
  const before = received
  const { cpuSeconds } = await usedDuring(hosts, () => sleep(15_000))
  report('ring: messages a second', (received - before) / 15)
  report('ring: messages a CPU second of a node', (received - before) / cpuSeconds)
  isSending = false
  await Promise.all(senders)
  await client.close()
}
