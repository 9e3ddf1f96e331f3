import { until } from '../../../src/launch/until.ts'
import type { Host } from '../../lab/hosts/host.ts'
import type { Lab } from '../../lab/hosts/lab.ts'
import type { Stack } from '../../lab/hosts/stack.ts'

export interface Victim {
  readonly lab: Lab
  readonly stack: Stack
  readonly host: Host
}

/** The ways to lose a node that keeps its power. Each resolves once that node has been fenced, with the network whole again. */
export const nodeFaults = {
  async partition({ lab, host }: Victim): Promise<void> {
    lab.log(`isolation of ${host.name}`)
    lab.bridge.isolate(host.id)
    await until(() => !host.powered)
    lab.bridge.heal()
  },
  killed: (victim: Victim): Promise<void> => signalUntilFenced(victim, 'KILL'),
  /** The daemon runs again shortly before its host is fenced, so that it can log the pause. */
  async frozen(victim: Victim, fencingMs = 3000): Promise<void> {
    const { lab, stack, host } = victim
    const usual = lab.power.latency
    lab.power.latency = fencingMs
    lab.log(`SIGSTOP to ${stack.daemons[0]} on ${host.name}`)
    await host.signal(stack.daemons[0], 'STOP')
    await until(() => lab.power.busy)
    await signalUntilFenced(victim, 'CONT')
    lab.power.latency = usual
  },
}

async function signalUntilFenced({ lab, stack, host }: Victim, signal: 'KILL' | 'CONT'): Promise<void> {
  lab.log(`SIG${signal} to ${stack.daemons[0]} on ${host.name}`)
  await host.signal(stack.daemons[0], signal)
  await until(() => !host.powered)
}
