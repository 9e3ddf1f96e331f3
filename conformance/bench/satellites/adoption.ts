import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../../src/launch/until.ts'
import { firstSatellite, satelliteIds } from '../../suites/satellites/conf.ts'
import type { Crowd } from '../../suites/satellites/crowd.ts'
import { gap, type Listener, listen } from '../../suites/satellites/listener.ts'
import { type Line, type Rig, seconds, withRig } from './rig.ts'

interface AdoptionOptions {
  readonly count: number
  /** The prefix of each output line. */
  readonly label: string
  /** Runs when the satellites listen, before the parents start. */
  readonly beforeStart?: () => void
  /** The memory of node 2 without satellites. If it is given, the memory per satellite is measured. */
  readonly baseline?: Awaited<ReturnType<Rig['memory']>> | undefined
  readonly kill?: boolean
}

/** A group has one client on a ring node, which takes 64 clients; corosync allows 128 members. */
const groupSize = 25
const perProcess = 2_000
const timeoutMs = 120_000
/** Milliseconds between two messages to a group. */
const period = 2_000

const groupOf = (id: number): number => Math.floor((id - firstSatellite) / groupSize)
const crowdOf = (id: number): number => Math.floor((id - firstSatellite) / perProcess)

interface Stage {
  readonly rig: Rig
  readonly ids: readonly number[]
  readonly crowds: readonly Crowd[]
  /** One listener per group, on the ring nodes that are not killed. */
  readonly observers: readonly Listener[]
}

/** CPU seconds of the parents until all satellites were bound, and until each saw its whole group. */
export interface Cost {
  readonly bound: number
  readonly joined: number
}

export function benchAdoption(line: Line, options: AdoptionOptions): Promise<Cost> {
  const { count, label, baseline } = options
  const ids = satelliteIds(count)
  return withRig(ids, async rig => {
    const groups = Object.fromEntries(ids.map(id => [id, `g${groupOf(id)}`]))
    const parts = satelliteIds(Math.ceil(count / perProcess), 0).map(i => ids.filter(id => crowdOf(id) === i))
    const crowds = await Promise.all(parts.map(part => rig.crowd(part, groups)))
    options.beforeStart?.()
    const began = await rig.start()
    const [before, rings] = [rig.cpu(), rig.rings.size]
    await until(() => rig.adopted.size === count, timeoutMs, 10)
    const cpu = rig.cpu() - before
    const last = Math.max(...[...rig.adopted.values()].map(one => one.at))
    line(`${label}: bound`, `${rig.adopted.size} in ${seconds(last - began)}; parents' CPU ${cpu.toFixed(2)} s`)

    const numbers = satelliteIds(Math.ceil(count / groupSize), 0)
    const observers = await Promise.all(numbers.map(i => listen(rig.socketOf(2 + (i % 3)), `g${i}`)))
    const stage = { rig, ids, crowds, observers }
    const size = (id: number) => 1 + Math.min(groupSize, count - groupSize * groupOf(id))
    const joined = await countUntilAll(
      stage,
      crowd => crowd.members(),
      (id, members) => members === size(id),
    )
    const cost = { bound: cpu, joined: rig.cpu() - before }
    line(`${label}: see their whole group of ${groupSize}`, `${joined} after ${seconds(performance.now() - began)}`)
    await Promise.all(observers.map(one => one.client.send(Buffer.from('first'))))
    const reached = await countUntilAll(
      stage,
      crowd => crowd.received(),
      (_, received) => received.includes('first'),
    )
    line(`${label}: receive a message`, `${reached}`)

    if (baseline) {
      const { live, resident, young } = await rig.memory()
      const own = [...rig.adopted.values()].filter(one => one.parent === 2).length
      const each = (bytes: number) => `${(bytes / own / 1024).toFixed(1)} KiB`
      const figures = `${each(live - baseline.live)} live, ${each(resident - baseline.resident)} resident`
      const nursery = `${each(young - baseline.young)} of that is V8's young generation, which has a fixed limit`
      line(`${label}: memory at a parent, for each of its ${own}`, `${figures}; ${nursery}`)
    }
    const labelled: Line = (what, value) => line(`${label}: ${what}`, value)
    const countRings = () => labelled('ring changes since the start', `${rig.rings.size - rings}`)
    await underTraffic(stage, labelled, async () => {
      countRings()
      if (options.kill) await killParent(stage, labelled)
    })
    await Promise.all(observers.map(one => one.client.close()))
    return cost
  })
}

async function gathered<T>(
  { crowds }: Stage,
  ask: (crowd: Crowd) => Promise<Record<number, T>>,
): Promise<Map<number, T>> {
  const entries = (await Promise.all(crowds.map(ask))).flatMap(part => Object.entries(part))
  return new Map(entries.map(([id, value]) => [Number(id), value]))
}

/** Waits until the condition holds for all satellites or the time is up, and returns the number for which it holds. */
async function countUntilAll<T>(
  stage: Stage,
  ask: (crowd: Crowd) => Promise<Record<number, T>>,
  holds: (id: number, value: T) => boolean,
): Promise<number> {
  let count = 0
  const all = async () => {
    count = [...(await gathered(stage, ask))].filter(([id, value]) => holds(id, value)).length
    return count === stage.ids.length
  }
  await until(all, timeoutMs, 500)
  return count
}

async function killParent({ rig, ids }: Stage, line: Line): Promise<void> {
  const orphans = ids.filter(id => rig.adopted.get(id)?.parent === 1)
  const rings = rig.rings.size
  await rig.nodes[0]?.kill()
  const cpuAtLoss = rig.cpu()
  const adopted = () => orphans.flatMap(id => rig.adopted.get(id) ?? []).filter(one => one.parent !== 1)
  await until(() => adopted().length === orphans.length, timeoutMs)
  const delay = Math.max(...adopted().map(one => one.at)) - ([...rig.rings.values()][rings]?.at ?? Number.NaN)
  const when = `${seconds(delay)} after the new ring; ${rig.rings.size - rings} new rings`
  line(`kill -9 of a parent of ${orphans.length}`, `${adopted().length} adopted ${when}`)
  line("the other parents' CPU until then", `${(rig.cpu() - cpuAtLoss).toFixed(2)} s`)
}

/** Ring nodes and satellites send in turns before, during and after `work`. Each delivery is compared with the ring's order. */
async function underTraffic(stage: Stage, line: Line, work: () => Promise<void>): Promise<void> {
  const { ids, crowds, observers } = stage
  const expected = observers.map(one => one.received.length)
  const sends: Promise<void>[] = []
  const traffic = setInterval(() => {
    const [group, round] = [sends.length % observers.length, Math.floor(sends.length / observers.length)]
    const id = Math.min(firstSatellite + group * groupSize + (round % groupSize), ids.at(-1) as number)
    const text = `${group}.${round}`
    const [crowd, { client }] = [crowds[crowdOf(id)] as Crowd, observers[group] as Listener]
    sends.push((group + round) % 2 === 0 ? crowd.send(id, text) : client.send(Buffer.from(text)))
    expected[group] = (expected[group] ?? 0) + 1
  }, period / observers.length)
  await sleep(period)
  await work()
  await sleep(period)
  clearInterval(traffic)
  await Promise.all(sends)
  await until(() => observers.every((one, i) => one.received.length >= (expected[i] ?? 0)), timeoutMs)
  await countUntilAll(
    stage,
    crowd => crowd.received(),
    (id, got) => got.length >= (expected[groupOf(id)] ?? 0),
  )
  const received = await gathered(stage, crowd => crowd.received())
  const faults = { deliveries: 0, lost: 0, doubled: 0, reordered: 0, gaps: 0 }
  for (const id of ids) {
    const [all, order] = [received.get(id) ?? [], (observers[groupOf(id)] as Listener).received]
    const got = all.filter(text => text !== gap)
    const distinct = new Set(got)
    faults.deliveries += got.length
    faults.gaps += all.length - got.length
    faults.lost += (expected[groupOf(id)] ?? 0) - distinct.size
    faults.doubled += got.length - distinct.size
    faults.reordered += Number([...distinct].join() !== order.filter(text => distinct.has(text)).join())
  }
  line(
    "against the ring's order",
    Object.entries(faults)
      .map(([name, n]) => `${n} ${name}`)
      .join(', '),
  )
}
