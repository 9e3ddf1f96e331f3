import { connectGroup } from '../../../src/client/index.ts'
import { until } from '../../../src/launch/until.ts'
import type { Status } from '../../../src/runtime/control/event-log.ts'
import { satelliteIds } from '../../suites/satellites/conf.ts'
import { listen } from '../../suites/satellites/listener.ts'
import { median } from '../figures.ts'
import { type Line, type Rig, withRig } from './rig.ts'

/** Milliseconds, and CPU seconds of the parents. */
interface Cost {
  readonly time: number
  readonly cpu: number
}

const rounds = 5
const others = { none: 'no satellite in the group', reading: 'one that reads' } as const
type Other = keyof typeof others

/** Compares the ring's throughput when a group has a satellite that reads, one that has stopped reading, and none. */
export function stuck(line: Line): Promise<void> {
  const ids = satelliteIds(rounds)
  return withRig(ids, async rig => {
    const crowds = await Promise.all(ids.map(id => rig.crowd([id], { [id]: `g${id}` })))
    await rig.start()
    const rings = rig.rings.size
    const ratios: Record<Other, Cost[]> = { none: [], reading: [] }
    for (const [i, crowd] of crowds.entries()) {
      const group = `g${ids[i]}`
      const watcher = await listen(rig.socketOf(2), group, 2)
      if (!(await until(() => watcher.members === 2))) throw new Error(`no satellite is in ${group}`)
      await watcher.client.close()
      // Warm up the parents' code, including the paths for satellites.
      if (i === 0) for (const warming of ['free', group]) await flood(rig, warming)
      const reading = await flood(rig, group)
      crowd.pause()
      const slowed = await flood(rig, group)
      await crowd.stop()
      const none = await flood(rig, 'free')
      ratios.none.push({ time: slowed.time / none.time, cpu: slowed.cpu / none.cpu })
      ratios.reading.push({ time: slowed.time / reading.time, cpu: slowed.cpu / reading.cpu })
    }
    const statuses = await Promise.all(rig.nodes.map(node => node.ask({ do: 'status' })))
    const count = (why: string) =>
      statuses.reduce<number>((n, one) => n + ((one as unknown as Status).counters[`satellite ${why}`] ?? 0), 0)
    // On a slow machine the limit on silence may be reached first.
    const cut = `${count('too slow')} as too slow and ${count('silent')} as silent,`
    const percent = (ratio: number) => (100 * (ratio - 1)).toFixed(1)
    const spread = (all: number[]) => `${percent(median(all))} % (${all.map(percent).join(', ')})`
    for (const [other, all] of Object.entries(ratios)) {
      const against = `a satellite stops reading, against ${others[other as Other]}`
      line(`${against}: the ring is slower by`, spread(all.map(one => one.time)))
      line(`${against}: the parents' CPU grows by`, spread(all.map(one => one.cpu)))
    }
    line('a satellite stops reading: cut off', `${cut} of ${ids.length}; ${rig.rings.size - rings} ring changes`)
  })
}

/** Sends 16,000 messages of 1 KiB, and waits until all are delivered back to the sender. */
async function flood(rig: Rig, group: string): Promise<Cost> {
  const [total, batch, body] = [16_000, 200, new Uint8Array(1024)]
  let received = 0
  const client = await connectGroup({
    socket: rig.socketOf(1),
    onEvent: ({ event }) => void (event === 'deliver' && received++),
  })
  await client.join(group)
  const [began, cpu] = [performance.now(), rig.cpu()]
  for (let sent = 0; sent < total; sent += batch)
    await Promise.all(Array.from({ length: batch }, () => client.send(body)))
  if (!(await until(() => received === total, 60_000, 2))) throw new Error(`${received} of ${total} messages arrived`)
  const took = { time: performance.now() - began, cpu: rig.cpu() - cpu }
  await client.close()
  return took
}
