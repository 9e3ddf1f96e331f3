import type { NodeId } from '../../core/machine.ts'
import { answerOf, type NodeProcess, Timeout } from '../../launch/processes.ts'
import type { Status } from '../../runtime/control/narrate.ts'
import { sleep } from '../../runtime/host/timer.ts'
import type { ResourcesStatus } from '../../runtime/resources/status.ts'
import { type Stage, setStage } from './stage.ts'

/** The result of the failover demonstration. `wrong` lists its failures. */
export interface Told {
  readonly stage: Stage
  readonly wrong: readonly string[]
  /** The only failure is a timeout. */
  readonly timedOut: boolean
}

/** The time limit of each step, which allows for a busy machine. */
const patience = 30_000
/** A fenced node has to boot and start. */
const rebootLimit = 90_000

/** Demonstrates a node crash, a partition and a move between sites. `fact` is called with each observed result. */
export async function play(folder: string, fact: (text: string) => void): Promise<Told> {
  const wrong: string[] = []
  let timedOut = false
  const back = new Set<NodeId>()
  const stage = await setStage(folder, id => back.add(id))
  const { nodes, satellites, other, booth, names } = stage
  const everybody = [...nodes, ...satellites, other, ...booth]
  const name = (id: NodeId) => names.get(id) ?? String(id)

  /** Polls the first node that answers until the condition holds, and returns the status and the time taken. */
  async function until(what: string, holds: (now: ResourcesStatus) => boolean, whom = nodes): Promise<Seen> {
    const began = performance.now()
    for (;;) {
      const now = await resourcesOf(whom)
      const seconds = (performance.now() - began) / 1000
      if (now && holds(now)) return { now, took: `${seconds.toFixed(1)} s` }
      if (seconds * 1000 > patience) throw new Timeout(`${what}: not within ${patience / 1000} s`)
      await sleep(100)
    }
  }

  try {
    await Promise.all(everybody.map(one => one.start()))
    const start = await until(
      'the resources start',
      now => placeOf(now, 'web') !== undefined && now.settled && all(now, 3),
    )
    const first = placeOf(start.now, 'web') as string
    fact(`three nodes form a ring and agree on a CIB: web runs on ${first}, a worker on each`)
    const parents = await parentsOf(nodes, satellites.length)
    fact(`${satellites.map(({ id }) => `satellite ${id} has parent ${name(parents[id] as NodeId)}`).join(', ')}`)

    const victim = nodes.find(({ id }) => name(id) === first) as NodeProcess
    await victim.kill()
    const moved = await until('web moves', now => ![undefined, first].includes(placeOf(now, 'web')) && now.settled)
    const second = placeOf(moved.now, 'web') as string
    fact(`${first} is killed: the others fence it, and ${moved.took} later web runs on ${second}`)
    const orphans = satellites.filter(({ id }) => parents[id] === victim.id)
    if (orphans.length > 0) {
      const now = await parentsOf(nodes, satellites.length)
      fact(orphans.map(({ id }) => `its satellite ${id} fails over to parent ${name(now[id] as NodeId)}`).join(', '))
    }
    await victim.start()
    await until('the node rejoins', now => all(now, 3) && now.settled)
    fact(`${first} restarts and rejoins`)

    const lost = nodes.find(({ id }) => name(id) === second) as NodeProcess
    await split(nodes, lost)
    const rest = nodes.filter(node => node !== lost)
    const taken = await until(
      'web moves again',
      now => ![undefined, second].includes(placeOf(now, 'web')) && now.settled,
      rest,
    )
    fact(
      `${second} is partitioned and loses quorum. The others fence it, and ${taken.took} later web runs on ${placeOf(taken.now, 'web')}`,
    )
    for (const deadline = performance.now() + rebootLimit; !back.has(lost.id); await sleep(100))
      if (performance.now() > deadline) throw new Timeout(`${second} did not restart within ${rebootLimit / 1000} s`)
    await Promise.all(nodes.map(node => answerOf(node, { do: 'heal' })))
    await until('the partition heals', now => all(now, 3) && now.settled)
    fact(`the partition heals, and ${second} rejoins`)

    await grant(booth[0] as NodeProcess)
    const here = await until('shop starts', now => placeOf(now, 'shop') !== undefined && now.settled)
    fact(`the ticket is granted to this site: shop runs on ${placeOf(here.now, 'shop')}`)
    await answerOf(booth[0] as NodeProcess, { do: 'ticket-revoke', ticket: 'shop' })
    await until('shop stops', now => placeOf(now, 'shop') === undefined && now.settled)
    await grant(booth[1] as NodeProcess)
    const there = await until('shop starts at the other site', now => placeOf(now, 'shop') !== undefined, [other])
    fact(`the ticket moves to the other site: shop has stopped here, and runs on ${placeOf(there.now, 'shop')}`)
  } catch (error) {
    wrong.push((error as Error).message)
    timedOut = error instanceof Timeout
  }
  await Promise.all(everybody.map(one => one.stop()))
  const exits = everybody.flatMap(one => one.surprises())
  return { stage, wrong: [...wrong, ...exits], timedOut: timedOut && exits.length === 0 }
}

interface Seen {
  readonly now: ResourcesStatus
  readonly took: string
}

function placeOf({ resources }: ResourcesStatus, resource: string): string | undefined {
  return resources.find(one => one.name === resource)?.on[0]
}

function all({ nodes }: ResourcesStatus, count: number): boolean {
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
  const until = performance.now() + patience
  while (performance.now() < until) {
    const node = nodes.find(one => one.up())
    const status = (await node?.ask({ do: 'status' }).catch(() => undefined)) as unknown as Status | undefined
    const parents = Object.entries(status?.satellites ?? {}).filter((one): one is [string, NodeId] => one[1] !== null)
    if (parents.length === count) return Object.fromEntries(parents)
    await sleep(100)
  }
  throw new Timeout(`a satellite found no parent within ${patience / 1000} s`)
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
  const until = performance.now() + patience
  while (performance.now() < until) {
    const answer = (await member.ask({ do: 'ticket-grant', ticket: 'shop' }).catch(() => undefined)) as unknown
    const result = (answer as { readonly result?: string } | undefined)?.result
    if (result === 'Success' || result === 'Overgrant') return
    await sleep(300)
  }
  throw new Timeout(`the ticket was not granted within ${patience / 1000} s`)
}
