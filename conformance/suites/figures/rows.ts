import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from '../services/cluster.ts'
import { type Usage, usedDuring } from './usage.ts'
import { type Agent, activeCount, fencingToStart, workload } from './workload.ts'

export type Report = (figure: string, value: number) => void

/** A benchmark of Muster or Pacemaker, which reports one or more figures. It starts with three idle nodes and a fence device. */
export type Row = (cluster: Cluster, report: Report) => Promise<void>

const idleSeconds = Number(process.env.MUSTER_IDLE_SECONDS ?? 60)
/**
 * The latency of the fence device. A real device takes seconds, during which the other nodes compute their own transition graphs. With 0,
 * the figure "fencing done to first start" measures that computation.
 */
const fenceMs = Number(process.env.MUSTER_FENCE_MS ?? 1000)
const timeoutSeconds = 1800

export async function idle(cluster: Cluster, report: Report, what = 'idle'): Promise<void> {
  await sleep(15_000)
  const { cpuSeconds, pssMib } = await usedDuring(cluster.hosts, () => sleep(idleSeconds * 1000))
  report(`${what}: % of a core`, (100 * cpuSeconds) / idleSeconds)
  report(`${what}: PSS, MiB`, pssMib)
}

/** Starts 400 resources; then a node loses its power. */
export async function start(cluster: Cluster, report: Report): Promise<void> {
  await started(cluster, report, 400, 'Timed')
  if (idleSeconds > 0) await idle(cluster, report, 'idle with 400')
  cluster.lab.power.latency = fenceMs
  await recovered(cluster, report, 400)
  report('400: fencing done to first start, ms', fencingToStart(cluster.lab))
}

/** Starts 5,000 resources and changes a cluster property. A node then loses power, misses another change, and rejoins. */
export async function large(cluster: Cluster, report: Report): Promise<void> {
  const { first, last, hosts, lab } = cluster
  const count = Number(process.env.MUSTER_RESOURCES ?? 5000)
  const change = async (value: string): Promise<void> => {
    const args = ['-t', 'crm_config', '-n', 'figure', '-v', value]
    const set = () => first.run(`${cluster.stack.tools}/crm_attribute`, ...args)
    await cluster.until('the change is acknowledged', async () => (await set()).ok)
  }
  const ringsBefore = ringsOf(cluster)
  await started(cluster, report, count, 'Light')
  // The minimum of three runs is reported, since monitors and the CIB copy that is written once a minute add noise.
  const changes: Usage[] = []
  // Each measurement lasts a second longer than the change, since nodes parse the XML of a large CIB only after acknowledging it.
  for (const value of ['first', 'second', 'third'])
    changes.push(await usedDuring(hosts, () => change(value).then(() => sleep(1000))))
  const least = (name: keyof Usage): number => Math.min(...changes.map(one => one[name]))
  report(`${count}: a change, KiB sent a node`, least('sent') / 1024)
  report(`${count}: a change, KiB written a node`, least('written') / 1024)
  report(`${count}: a change, CPU s a node`, least('cpuSeconds'))
  report(`${count}: PSS, MiB`, least('pssMib'))
  await recovered(cluster, report, count)
  await change('missed')
  const began = performance.now()
  await cluster.start(last)
  await settled(cluster)
  report(`${count}: a node rejoins, s`, (performance.now() - began) / 1000)
  cluster.expect('all resources are still active', activeCount(lab) === count)
  cluster.expect('no other node was fenced', lab.power.requests.length === 1)
  report(`${count}: new rings (two are due: the power loss, and the return)`, ringsOf(cluster) - ringsBefore)
}

/** Only the node that times out first logs a lost token, but all nodes log the new ring. */
export function ringsOf({ first, stack }: Cluster): number {
  return first.log(`${stack.daemons[0]}.log`).match(/A new membership|formed ring/g)?.length ?? 0
}

async function started(cluster: Cluster, report: Report, count: number, agent: Agent): Promise<void> {
  const began = performance.now()
  const { cpuSeconds } = await usedDuring(cluster.hosts, async () => {
    // On a busy machine the request may time out, so it is retried.
    const replace = () => cluster.tryReplace(cluster.first, workload(count, agent))
    await cluster.until('the CIB is replaced', replace)
    await allActive(cluster, count)
  })
  report(`start of ${count}: CPU s a node`, cpuSeconds)
  report(`start of ${count}: s`, (performance.now() - began) / 1000)
  await settled(cluster)
}

async function recovered(cluster: Cluster, report: Report, count: number): Promise<void> {
  const began = performance.now()
  await cluster.powerOff(cluster.last)
  await allActive(cluster, count)
  report(`${count}: power loss until all run again, s`, (performance.now() - began) / 1000)
  await settled(cluster)
}

export function allActive(cluster: Cluster, count: number): Promise<void> {
  return cluster.until(`${count} resources are active`, () => activeCount(cluster.lab) === count, timeoutSeconds)
}

/** Waits until the cluster is idle. It polls rarely, since the status of a large cluster costs the daemons CPU time. */
export function settled(cluster: Cluster): Promise<void> {
  const powered = cluster.hosts.filter(host => host.powered)
  const isIdle = async (): Promise<boolean> => {
    await sleep(3000)
    const status = await cluster.stack.status(cluster.first)
    return status?.idle === true && status.members.length === powered.length
  }
  return cluster.until('the cluster is idle', isIdle, timeoutSeconds)
}
