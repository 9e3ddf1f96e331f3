import path from 'node:path'
import type { ParametersSupplied } from '../../../../gen/cluster/remote-executor.ts'
import { satelliteRefusal } from '../../../../gen/cluster/vetoes.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Named } from '../../../core/machine.ts'
import { rec } from '../../../core/value.ts'
import type { Assembly, ServedHost } from '../../daemon/daemon.ts'
import type { Service } from '../../daemon/service.ts'
import { combineListeners } from '../../groups/listeners.ts'
import { fileWriter } from '../../host/file-work.ts'
import { agentCalls } from '../actions/calls.ts'
import { jobRunner } from '../actions/jobs.ts'
import { severityOfAgentLine } from '../agents/agent-log.ts'
import type { AgentSystem } from '../agents/program.ts'
import { createExecutor, type Executor } from '../agents/run.ts'
import { realAgents } from '../agents/system.ts'
import { instanceOf } from '../operations.ts'
import { inheritanceOf } from '../records/inherited.ts'
import { openRecords } from '../records/records.ts'
import { refused } from '../unsupported.ts'
import { readSupply } from './supply.ts'

interface RemoteServiceOptions {
  readonly folder: string
  /** Without it, agents are processes of this machine. */
  readonly agents?: AgentSystem
}

const nothing = { ofResource: new Map<string, string>(), attributes: { parameters: {}, meta: {} } }

/** Runs the agents of a satellite, for the machines `RemoteExecutor` and `Executor`. */
export function remoteService(
  daemon: Assembly,
  { sendSignal, witness, incarnation }: ServedHost,
  options: RemoteServiceOptions,
): Service {
  const { folder, agents = realAgents } = options
  const { log } = daemon
  const system = { ...agents, ...daemon.system }
  try {
    system.writePidFile(path.join(folder, 'pid'))
  } catch (error) {
    log('agent', `fence_muster cannot fence this satellite: ${(error as Error).message}`)
  }
  const inner = createExecutor({
    ownUnits: ['muster.service', 'muster-satellite.service'],
    system,
    witness,
    state: path.resolve(folder),
    inFlight: path.join(folder, 'in-flight'),
    memory: system.memoryOf(folder),
    log: text => log('agent', text, severityOfAgentLine(text)),
  })
  /** By instance: the reason why it must not start, and the instances whose parameters could not be read. */
  const [blocked, unreadable] = [new Map<string, string | undefined>(), new Set<string>()]
  const executor: Executor = {
    ...inner,
    run: operation => {
      const { resource, task } = operation
      const why = satelliteRefusal(task, !unreadable.has(resource), blocked.get(resource) ?? null)
      return why ? refused(why) : inner.run(operation)
    },
  }
  const context = { executor, sendSignal, log, system, writer: fileWriter(system.files) }
  const calls = agentCalls({
    unplanned: () => ({ ...nothing, source: '', action: undefined, planned: false, first: false }),
    refreshed: call => call,
  })
  // The machine tracks parameter changes itself, so no text to compare is needed.
  const inherited = inheritanceOf(openRecords(folder, context), incarnation, context, () => '')
  const running = jobRunner(context, calls, inherited)
  let released = false
  let onRelease = (): void => system.clock.soon(daemon.stop)

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    RemoteStarted: inherited.announce,
    [tags.ParametersSupplied]: signal => {
      const { job, call } = signal as ParametersSupplied
      const supply = readSupply(call)
      if (supply) unreadable.delete(instanceOf(job))
      else unreadable.add(instanceOf(job))
      blocked.set(instanceOf(job), supply?.refusal)
      calls.set(job, { ...(supply ?? nothing), source: '', action: undefined, planned: true, first: true })
    },
    [tags.ReadyToExit]: () => {
      if (!released) onRelease()
      released = true
    },
    ShutdownEscalated: () =>
      log('leaving', 'the cluster has not released this satellite: leaving, so it may be fenced', 'error'),
    FencedAlive: () =>
      log('fencing', 'this satellite was reported as fenced and still runs: leaving the cluster', 'error'),
  }

  return {
    ...combineListeners([{ handlerFor: kind => signalHandlers[kind] }, running]),
    shutdown: hurried => {
      if (released) return undefined
      log('leaving', 'shutting down after the resources have stopped; a second SIGTERM exits at once')
      const gone = new Promise<void>(resolve => (onRelease = resolve))
      sendSignal(rec({ kind: tags.ShutDownSatellite }))
      return Promise.race([gone, hurried])
    },
    close: async () => {
      running.close()
      await inner.close()
      await inherited.close(false)
    },
  }
}
