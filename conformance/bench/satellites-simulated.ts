import type { Adopted } from '../../gen/satellite/satellite.ts'
import type { Regular } from '../../gen/totem/types.ts'
import { type CorosyncConf, readCorosyncConf } from '../../src/formats/corosync-conf.ts'
import { confText } from '../../src/formats/print-conf.ts'
import { runSchedule } from '../../src/simulate/cluster/run.ts'
import type { Fault } from '../../src/simulate/cluster/schedule.ts'
import type { Setup } from '../../src/simulate/cluster/setup.ts'
import { drawTrial } from '../../src/simulate/cluster/simulate.ts'
import { shippedSpec } from '../../src/simulate/cluster/spec.ts'
import type { World } from '../../src/simulate/cluster/world.ts'

const parents = 16
const seed = 1
const kill: Fault = { at: 20_000, kind: 'kill', unit: 'node', on: [`a${parents}`], ms: 35_000 }
const rebalance: Fault = { at: 65_000, kind: 'move-satellites', action: 'rebalance', on: ['a1'], ms: 5000 }

/** The adoptions that the first parent sees in one stage of the run. */
interface Stage {
  readonly name: string
  /** Simulated milliseconds, and the CPU seconds of all nodes together. */
  from: Moment
  last: Moment
  adopted: number
  load: readonly number[]
}
type Moment = { readonly ms: number; readonly cpu: number }

/** Simulates whole nodes: the satellites attach, a parent is killed and returns, and an operator rebalances. */
export async function benchSimulatedSatellites(line: (what: string, value: string) => void): Promise<void> {
  const count = Number(process.env.MUSTER_SATELLITES ?? 10_000)
  const stages: Stage[] = []
  const trial = drawTrial({ spec: await shippedSpec(), setup: setupOf(count) }, seed)
  const run = await runSchedule({ ...trial, observe: world => follow(world, stages) }, [kill, rebalance])
  line(`${count} satellites on ${parents} parents, seed ${seed}`, run.violation?.text ?? 'no violation')
  for (const { name, from, last, adopted, load } of stages) {
    const time = `${((last.ms - from.ms) / 1000).toFixed(2)} s simulated, ${(last.cpu - from.cpu).toFixed(1)} CPU s`
    line(name, `${adopted} adopted in ${time}; ${Math.min(...load)} to ${Math.max(...load)} on ${load.length} parents`)
  }
  if (run.violation) process.exitCode = 1
}

function follow({ clock, observers, machines }: World, stages: Stage[]): void {
  const now = (): Moment => ({ ms: clock.now(), cpu: (process.cpuUsage().user + process.cpuUsage().system) / 1e6 })
  const parentOf = new Map<number, number>()
  const load = new Map<number, number>()
  const begin = (name: string): void => void stages.push({ name, from: now(), last: now(), adopted: 0, load: [] })
  const count = (parent: number | undefined, by: number): void => {
    if (parent !== undefined) load.set(parent, (load.get(parent) ?? 0) + by)
  }
  function adopt({ satellite, parent }: Adopted): void {
    count(parentOf.get(satellite), -1)
    count(parent, 1)
    parentOf.set(satellite, parent)
    const stage = stages.at(-1) as Stage
    Object.assign(stage, { last: now(), adopted: stage.adopted + 1, load: [...load.values()].filter(n => n > 0) })
  }
  function install({ members }: Regular): void {
    if (stages.length === 0 && members.size > parents / 2) begin('start, from the first ring with quorum')
    if (stages.length === 1 && clock.now() > kill.at) begin('kill -9 of a parent, from the new ring')
  }
  clock.at(rebalance.at - 1, () => begin('rebalance after its return'))
  observers.push({
    handlerFor: ({ machine }, kind) => {
      if (machine !== machines[0]) return undefined
      if (kind === 'Adopted') return signal => adopt(signal as Adopted)
      return kind === 'Regular' ? signal => install(signal as Regular) : undefined
    },
  })
}

function setupOf(count: number): Setup {
  const ids = Array.from({ length: parents }, (_, i) => i + 1)
  const text = confText({ nodes: ids.map(id => ({ name: `a${id}`, nodeid: id, ring0_addr: `10.0.0.${id}` })) })
  const conf = readCorosyncConf(text, 'corosync.conf', 'Muster').conf as CorosyncConf
  const cib = `<cib><configuration><crm_config><cluster_property_set id="o">
    <nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config></configuration></cib>`
  return {
    sites: [{ conf, cib, switches: new Map() }],
    satellites: { count, groupSize: 20, speakEvery: 120_000, preferring: false },
    summary: `${count} satellites`,
  }
}
