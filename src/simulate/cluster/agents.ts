import path from 'node:path'
import type { Clock } from '../../runtime/host/clock.ts'
import type { ProcessWitness } from '../../runtime/host/witness.ts'
import type { AgentSystem, Outcome, Program, RunControl } from '../../runtime/resources/agents/program.ts'
import { fenceAgent } from './fence-agent.ts'
import { type Behaviour, resourceAgent } from './resource-agent.ts'
import { showsSbd } from './sbd.ts'
import { whenRunning } from './system.ts'
import { type Process, type RunningAgent, violate, type World } from './world.ts'

/** Simulates the agents of one daemon. Every agent is installed, and receives only its arguments, environment and input. */
export function agentsOf(world: World, process: Process, clock: Clock): AgentSystem {
  const { machine } = process
  return {
    clock,
    cores: 2,
    random: () => machine.r.next() / 2 ** 32,
    ...(machine.site?.hasSbd && { sbdRuns: () => showsSbd(world, machine) }),
    writePidFile: () => undefined,
    find: ([root = ''], ...names) => ({ root, file: [root, ...names].join('/') }),
    spawn: async (program, control) => {
      if (control.signal.aborted || !process.alive) return { kind: 'cancelled', stuck: false }
      const timeout = control.until - clock.now()
      return run(world, process, control, behaviourOf(program, timeout), control.witness?.(program, timeout))
    },
  }

  function behaviourOf(program: Program, timeout: number): Behaviour {
    const agent = path.basename(program.file).startsWith('fence_') ? fenceAgent : resourceAgent
    return agent(world, machine, program, timeout)
  }
}

/** An agent continues while its daemon is stopped or dead; only the daemon enforces the timeout. */
function run(
  world: World,
  process: Process,
  control: RunControl,
  { recurring, faultyResource, instance, isStop, isProbe = false, steps, interrupted }: Behaviour,
  witness: ProcessWitness | undefined,
): Promise<Outcome> {
  const { machine } = process
  const { clock } = control.system
  return new Promise(resolve => {
    const cancel = (): void => {
      if (isStop && process.alive && process.terminating && !process.host?.halted())
        violate(world, 'cleanShutdown', `${machine.name} exits in the middle of a stop`)
      end({ kind: 'cancelled', stuck: false })
    }
    const timeout = control.until - clock.now()
    const kill = (): void => end({ kind: 'killed', by: 'SIGKILL' })
    const agent: RunningAgent = { recurring, faultyResource, instance, isProbe, timeout, kill }
    const cancelTimeout = clock.after(timeout, () => end({ kind: 'timed out', stuck: false }))

    function end(outcome: Outcome): void {
      if (!machine.agents.delete(agent)) return
      if (outcome.kind !== 'exited' && machine.on) interrupted?.(outcome.kind === 'timed out')
      if (!recurring) machine.busyAt = world.clock.now()
      cancelTimeout()
      control.signal.removeEventListener('abort', cancel)
      whenRunning(process, () => {
        witness?.exited(outcome.kind === 'exited' ? outcome.code : null)
        resolve(outcome)
      })
    }
    function proceed(): void {
      if (!machine.agents.has(agent)) return
      const { done, value } = steps.next()
      if (done) end({ kind: 'exited', output: '', errors: '', ...value })
      else if (typeof value === 'number') world.clock.at(world.clock.now() + value, proceed)
      else void value.then(proceed, proceed)
    }

    if (instance !== undefined && [...machine.agents].some(one => one.instance === instance))
      violate(world, 'oneAtATime', `${machine.name} runs two operations of ${instance} at once`)
    machine.agents.add(agent)
    control.signal.addEventListener('abort', cancel)
    world.clock.at(world.clock.now() + machine.r.between(1, 10), proceed)
  })
}
