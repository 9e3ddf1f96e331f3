/* Agents that write a permanent node attribute all the time, as PAF and SAP HANA's agent do in their monitors. */

import type { Random } from '../../core/random.ts'
import { request } from './hosts/system.ts'
import type { Setup } from './setup.ts'
import { isRunning, type Machine, report, type World } from './world.ts'

/** They write while operators apply their texts, and end so that the cluster can come to rest. */
const period = { from: 8000, until: 40_000 }

export function withSteadyWriters(r: Random, setup: Setup): Setup {
  if (!setup.texts || !r.chance(0.3)) return setup
  return { ...setup, writersPause: r.pick([200, 1000, 3000]), summary: `${setup.summary}; agents write steadily` }
}

export function runSteadyWriters(world: World): void {
  const { clock, setup } = world
  const pause = setup.writersPause
  if (pause === undefined) return

  async function write(machine: Machine, value: number): Promise<void> {
    // A write makes the cluster plan again, which a dry run does not know of.
    const interfere = (): void => report(world, machine, { kind: 'Interfered' })
    const pair = { section: 'nodes', name: 'lag', value: String(value), author: 'agent' }
    interfere()
    // `changesSucceed` decides whether a failure was allowed.
    await request(world, machine, 'node', { do: 'cib-attribute', ...pair }).then(interfere, interfere)
  }

  async function keepWriting(machine: Machine): Promise<void> {
    for (let value = 0; clock.now() < period.until; value++) {
      if (isRunning(machine, 'node')) await write(machine, value)
      await new Promise<void>(resolve => clock.at(clock.now() + Number(pause), resolve))
    }
  }
  for (const machine of world.machines) clock.at(period.from, () => void keepWriting(machine))
}
