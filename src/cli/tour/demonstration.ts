import type { NodeId } from '../../core/machine.ts'
import { answerOf, type NodeProcess, Timeout } from '../../launch/processes.ts'
import { until } from '../../launch/until.ts'
import type { Status } from '../../runtime/control/event-log.ts'
import type { ResourcesStatus } from '../../runtime/resources/status/status.ts'
import { type Deployment, prepareDeployment } from './deployment.ts'

/** The result of the failover demonstration. `wrong` lists its failures. */
interface DemoResult {
  readonly stage: Deployment
  readonly wrong: readonly string[]
  /** The only failure is a timeout. */
  readonly timedOut: boolean
}

/** The time limit of each step, which allows for a busy machine. */
const stepTimeoutMs = 30_000
/** A fenced node has to boot and start. */
const rebootLimit = 90_000

/** Demonstrates a node crash, a partition and a move between sites. `report` is called with each observed result. */
export async function demonstrate(folder: string, report: (text: string) => void): Promise<DemoResult> {
  const wrong: string[] = []
  let timedOut = false
  const rebooted = new Set<NodeId>()
  const stage = await prepareDeployment(folder, id => rebooted.add(id))
  const { nodes, satellites, other, booth, names } = stage
  const processes = [...nodes, ...satellites, other, ...booth]
  const name = (id: NodeId) => names.get(id) ?? String(id)

  /** Polls the first node that answers until the condition holds, and returns the status and the time taken. */
  async function observe(what: string, holds: (now: ResourcesStatus) => boolean, polled = nodes): Promise<Observation> {
    const began = performance.now()
    const now = await until(
      () => resourcesOf(polled),
      stepTimeoutMs,
      100,
      seen => seen !== undefined && holds(seen),
    )
    if (!now || !holds(now)) throw new Timeout(`${what}: not within ${stepTimeoutMs / 1000} s`)
    return { now, took: `${((performance.now() - began) / 1000).toFixed(1)} s` }
  }

  try {
    await Promise.all(processes.map(one => one.start()))
    const start = await observe(
      'the resources start',
      now => nodeOf(now, 'web') !== undefined && now.settled && hasOnline(now, 3),
    )
    const first = nodeOf(start.now, 'web') as string
    report(`three nodes form a ring and agree on a CIB: web runs on ${first}, a worker on each`)
    const parents = await parentsOf(nodes, satellites.length)
    report(`${satellites.map(({ id }) => `satellite ${id} has parent ${name(parents[id] as NodeId)}`).join(', ')}`)

    const victim = nodes.find(({ id }) => name(id) === first) as NodeProcess
    await victim.kill()
    const moved = await observe('web moves', now => ![undefined, first].includes(nodeOf(now, 'web')) && now.settled)
    const second = nodeOf(moved.now, 'web') as string
    report(`${first} is killed: the others fence it, and ${moved.took} later web runs on ${second}`)
    const orphans = satellites.filter(({ id }) => parents[id] === victim.id)
    if (orphans.length > 0) {
      const now = await parentsOf(nodes, satellites.length)
      report(orphans.map(({ id }) => `its satellite ${id} fails over to parent ${name(now[id] as NodeId)}`).join(', '))
    }
    await victim.start()
    await observe('the node rejoins', now => hasOnline(now, 3) && now.settled)
    report(`${first} restarts and rejoins`)

    const lost = nodes.find(({ id }) => name(id) === second) as NodeProcess
    await split(nodes, lost)
    const rest = nodes.filter(node => node !== lost)
    const taken = await observe(
      'web moves again',
      now => ![undefined, second].includes(nodeOf(now, 'web')) && now.settled,
      rest,
    )
    report(
      `${second} is partitioned and loses quorum. The others fence it, and ${taken.took} later web runs on ${nodeOf(taken.now, 'web')}`,
    )
    if (!(await until(() => rebooted.has(lost.id), rebootLimit, 100)))
      throw new Timeout(`${second} did not restart within ${rebootLimit / 1000} s`)
    await Promise.all(nodes.map(node => answerOf(node, { do: 'heal' })))
    await observe('the partition heals', now => hasOnline(now, 3) && now.settled)
    report(`the partition heals, and ${second} rejoins`)

    await grant(booth[0] as NodeProcess)
    const here = await observe('shop starts', now => nodeOf(now, 'shop') !== undefined && now.settled)
    report(`the ticket is granted to this site: shop runs on ${nodeOf(here.now, 'shop')}`)
    await answerOf(booth[0] as NodeProcess, { do: 'ticket-revoke', ticket: 'shop' })
    await observe('shop stops', now => nodeOf(now, 'shop') === undefined && now.settled)
    await grant(booth[1] as NodeProcess)
    const there = await observe('shop starts at the other site', now => nodeOf(now, 'shop') !== undefined, [other])
    report(`the ticket moves to the other site: shop has stopped here, and runs on ${nodeOf(there.now, 'shop')}`)
  } catch (error) {
    wrong.push((error as Error).message)
    timedOut = error instanceof Timeout
  }
  await Promise.all(processes.map(one => one.stop()))
  const exits = processes.flatMap(one => one.surprises())
  return { stage, wrong: [...wrong, ...exits], timedOut: timedOut && exits.length === 0 }
}

interface Observation {
  readonly now: ResourcesStatus
  readonly took: string
}

function nodeOf({ resources }: ResourcesStatus, resource: string): string | undefined {
  return resources.find(one => one.name === resource)?.on[0]
}

function hasOnline({ nodes }: ResourcesStatus, count: number): boolean {
  return nodes.filter(node => node.is === 'online').length === count
}

async function resourcesOf(nodes: readonly NodeProcess[]): Promise<ResourcesStatus | undefined> {
  for (const node of nodes.filter(one => one.up())) {
    const answer = await node.ask({ do: 'resources' }).catch(() => undefined)
    if (answer && typeof answer === 'object' && 'resources' in answer) return answer as unknown as ResourcesStatus
  }
  return undefined
}

/** Waits until every satellite has a parent, and returns the parents by satellite. */
async function parentsOf(nodes: readonly NodeProcess[], count: number): Promise<Readonly<Record<string, NodeId>>> {
  const parents = async (): Promise<[string, NodeId][]> => {
    const node = nodes.find(one => one.up())
    const status = (await node?.ask({ do: 'status' }).catch(() => undefined)) as unknown as Status | undefined
    return Object.entries(status?.satellites ?? {}).filter((one): one is [string, NodeId] => one[1] !== null)
  }
  const found = await until(parents, stepTimeoutMs, 100, all => all.length === count)
  if (found.length === count) return Object.fromEntries(found)
  throw new Timeout(`a satellite found no parent within ${stepTimeoutMs / 1000} s`)
}

async function split(nodes: readonly NodeProcess[], lost: NodeProcess): Promise<void> {
  const others = nodes.filter(node => node !== lost)
  await Promise.all([
    answerOf(lost, { do: 'cut', nodes: others.map(node => node.id) }),
    ...others.map(node => answerOf(node, { do: 'cut', nodes: [lost.id] })),
  ])
}

/** Retries until the ticket is granted, since the members may not have connected yet. */
async function grant(member: NodeProcess): Promise<void> {
  const granted = async (): Promise<boolean> => {
    const answer = (await member.ask({ do: 'ticket-grant', ticket: 'shop' }).catch(() => undefined)) as unknown
    const result = (answer as { readonly result?: string } | undefined)?.result
    return result === 'Success' || result === 'Overgrant'
  }
  if (!(await until(granted, stepTimeoutMs, 300)))
    throw new Timeout(`the ticket was not granted within ${stepTimeoutMs / 1000} s`)
}
