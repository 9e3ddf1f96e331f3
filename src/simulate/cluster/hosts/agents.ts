import path from 'node:path'
import type { Clock } from '../../../runtime/host/clock.ts'
import type { ProcessWitness } from '../../../runtime/host/witness.ts'
import { type InFlightSystem, inFlightIn } from '../../../runtime/resources/agents/in-flight.ts'
import type { AgentSystem, Outcome, Program, RunControl } from '../../../runtime/resources/agents/program.ts'
import { sbdDaemonOf } from '../../../runtime/resources/agents/sbd.ts'
import { type Machine, type Process, type RunningAgent, violate, type World } from '../world.ts'
import { fenceAgent } from './fence-agent.ts'
import { memoryOf } from './memory.ts'
import { type Behaviour, resourceAgent } from './resource-agent.ts'
import { showsSbd } from './sbd.ts'
import { whenRunning } from './system.ts'

/** Simulates the agents of one daemon. Every agent is installed, and receives only its arguments, environment and input. */
export function agentsOf(world: World, process: Process, clock: Clock): AgentSystem {
  const { machine } = process
  return {
    clock,
    cores: 2,
    random: () => machine.r.next() / 2 ** 32,
    ...(machine.site?.hasSbd && {
      runningSbd: () => (showsSbd(world, machine) ? sbdDaemonOf(1, ['disk'], 3) : undefined),
    }),
    writePidFile: () => undefined,
    openInFlight: (folder, log, memory = memoryOf(process, folder)) =>
      inFlightIn(memory, log, inFlightSystem(process, clock)),
    find: ([root = ''], ...names) => ({ root, file: [root, ...names].join('/') }),
    spawn: async (program, control) => {
      if (control.signal.aborted || !process.alive) return { kind: 'cancelled', stuck: false }
      const timeout = control.until - clock.now()
      return run(world, process, control, behaviourOf(program, timeout), control.witness?.(program, timeout))
    },
  }

  function behaviourOf(program: Program, timeout: number): Behaviour {
    const agent = path.basename(program.file).startsWith('fence_') ? fenceAgent : resourceAgent
    return agent(world, process, program, timeout)
  }
}

/** The exit codes of the agents that no daemon has seen end, by pid. */
const exitCodes = new WeakMap<Machine, Map<number, number>>()

function inFlightSystem({ machine }: Process, clock: Clock): InFlightSystem {
  const agentWith = (pid: number): RunningAgent | undefined => [...machine.agents].find(one => one.pid === pid)
  return {
    hasLeaderSince: () => [...machine.agents].some(one => !one.parent.alive),
    processState: pid => (agentWith(pid) ? { kind: 'running', since: String(machine.bootedAt) } : { kind: 'gone' }),
    killGroup: pid => agentWith(pid)?.kill(),
    statusOf: (_, __, pid) => (exitCodes.get(machine)?.has(pid) ? `${exitCodes.get(machine)?.get(pid)}\n` : undefined),
    drainOutput: () => () => undefined,
    sinceBoot: clock.now,
    sleep: ms => new Promise(resolve => clock.after(ms, resolve)),
  }
}

/** An agent continues while its daemon is stopped. It may die with its daemon, or continue too. Only a daemon enforces the timeout. */
function run(
  world: World,
  process: Process,
  control: RunControl,
  { recurring, onlyReads, faultyResource, instance, isStop, isProbe = false, steps, interrupted, abandoned }: Behaviour,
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
    const pid = ++machine.lastPid
    const agent: RunningAgent = {
      pid,
      parent: process,
      onlyReads,
      recurring,
      faultyResource,
      instance,
      isProbe,
      timeout,
      kill,
    }
    const cancelTimeout = clock.after(timeout, () => end({ kind: 'timed out', stuck: false }))

    function end(outcome: Outcome): void {
      if (!machine.agents.delete(agent)) return
      if (outcome.kind !== 'exited' && machine.on) interrupted?.(outcome.kind === 'timed out')
      if (!recurring) machine.busyAt = world.clock.now()
      if (outcome.kind === 'exited' && !onlyReads)
        exitCodes.set(machine, (exitCodes.get(machine) ?? new Map()).set(pid, outcome.code))
      cancelTimeout()
      control.signal.removeEventListener('abort', cancel)
      whenRunning(process, () => {
        forget?.()
        exitCodes.get(machine)?.delete(pid)
        witness?.exited(outcome.kind === 'exited' ? outcome.code : null)
        resolve(outcome)
      })
    }
    function proceed(): void {
      if (!machine.agents.has(agent)) return
      if (machine.paused) {
        agent.wasPaused = true
        return void machine.paused.push(proceed)
      }
      if (!process.alive && abandoned && world.setup.agentsDie) {
        kill()
        return void abandoned()
      }
      const { done, value } = steps.next()
      if (done) end({ kind: 'exited', output: '', errors: '', ...value })
      else if (typeof value === 'number') world.clock.at(world.clock.now() + value, proceed)
      else void value.then(proceed, proceed)
    }

    // A monitor that has outlived its daemon changes nothing.
    const isRival = (one: RunningAgent): boolean => one.instance === instance && (one.parent.alive || !one.onlyReads)
    if (instance !== undefined && [...machine.agents].some(isRival))
      violate(world, 'oneAtATime', `${machine.name} runs two operations of ${instance} at once`)
    machine.agents.add(agent)
    const forget = control.spawned?.(pid)
    control.signal.addEventListener('abort', cancel)
    world.clock.at(world.clock.now() + machine.r.between(1, 10), proceed)
  })
}
