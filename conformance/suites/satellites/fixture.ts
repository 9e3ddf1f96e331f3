import { execFile } from 'node:child_process'
import { until } from '../../../src/launch/until.ts'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import type { SatellitesReport } from '../../../src/runtime/satellites/report.ts'
import type { FleetConf } from './conf.ts'
import type { Crowd } from './crowd.ts'
import type { Fleet } from './fleet.ts'
import type { Listener } from './listener.ts'

/** The cluster that the scenarios use in turn: three parents, node 4, which is no parent, and satellites in one group. */
export interface Fixture {
  readonly conf: FleetConf
  readonly fleet: Fleet
  readonly crowd: Crowd
  /** A member of the group, on node 4. */
  readonly observer: Listener
  readonly expect: (holds: boolean, what: string) => void
  readonly note: (line: string) => void
}

export const group = 'scene'

/** Waits for a condition, and throws after the timeout, because later steps depend on it. */
export async function waitFor(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
  if (!(await until(holds))) throw new Error(`timed out waiting until ${what}`)
}

export async function reportOf({ nodes }: Fleet, node = 2): Promise<SatellitesReport> {
  return (await nodes[node - 1]?.ask({ do: 'satellites' })) as SatellitesReport
}

/** Waits until the ring contains the running nodes, and the parents and satellites agree on each satellite's parent. */
export function settled({ fleet, crowd, conf }: Pick<Fixture, 'fleet' | 'crowd' | 'conf'>): Promise<void> {
  return waitFor('all satellites are attached', async () => {
    const [{ active, parents, satellites }, own] = [await reportOf(fleet), await crowd.parents()]
    const agreed = satellites.filter(({ node, parent }) => parent !== undefined && own[node] === parent)
    const whole = parents.every(one => one.member === fleet.nodes[one.node - 1]?.up())
    return active && whole && agreed.length === conf.satellites.length
  })
}

/** Runs `muster`, and checks its exit code and its output. */
export function runs({ expect }: Fixture, words: readonly string[], code: number, pattern: RegExp): Promise<string> {
  return new Promise(resolve =>
    execFile(process.execPath, [mainProgram, ...words], { timeout: 120_000 }, (error, out, err) => {
      const exit = error?.code ?? 0
      expect(exit === code && pattern.test(out + err), `muster ${words.join(' ')}: exit ${exit}\n${out}${err}`)
      resolve(out)
    }),
  )
}

/** Runs `work` while the satellites send in turns. Resolves with the messages. */
export async function underTraffic(
  { crowd, conf, expect }: Fixture,
  name: string,
  work: () => Promise<void>,
): Promise<string[]> {
  const texts: string[] = []
  const sends: Promise<void>[] = []
  const sending = setInterval(() => {
    const [id, text] = [conf.satellites[texts.length % conf.satellites.length] as number, `${name} ${texts.length}`]
    texts.push(text)
    sends.push(crowd.send(id, text).catch((error: Error) => expect(false, `satellite ${id}: ${error.message}`)))
  }, 200)
  await work().finally(() => clearInterval(sending))
  await Promise.all(sends)
  return texts
}

/** Every satellite has received these, and all before them, as node 4 has: once, in order, and without a gap. */
export async function inRingOrder({ crowd, observer, expect, note }: Fixture, texts: readonly string[]): Promise<void> {
  const order = observer.received
  await waitFor('node 4 has received all messages', () => texts.every(text => order.includes(text)))
  await until(async () => Object.values(await crowd.received()).every(one => one.length >= order.length))
  expect(new Set(order).size === order.length, `node 4 received a message twice: ${order.join()}`)
  const all = Object.entries(await crowd.received())
  for (const [id, received] of all)
    expect(received.join() === order.join(), `satellite ${id} received ${received.join()}, not ${order.join()}`)
  note(`${texts.length} messages, ${all.length * texts.length} deliveries in the ring's order`)
}
