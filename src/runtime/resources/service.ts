import path from 'node:path'
import type { ControllerState } from '../../../gen/cluster/controller.ts'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import { Untrusted } from '../../os/trust.ts'
import { controlPath } from '../control/control.ts'
import type { Assembly, ServedHost } from '../daemon/daemon.ts'
import { reporting, tryToReport } from '../daemon/reporting.ts'
import type { Service } from '../daemon/service.ts'
import { combineListeners, type Listener } from '../groups/listeners.ts'
import { severityOfAgentLine } from './agents/agent-log.ts'
import type { AgentSystem } from './agents/program.ts'
import { createExecutor } from './agents/run.ts'
import { realAgents } from './agents/system.ts'
import type { Member } from './cluster.ts'
import { machineState } from './machines.ts'
import { patienceOf } from './patience.ts'
import { planLimitsOf } from './planning/limits.ts'
import { checkPlanCost, storedCostWarnings } from './planning/plan-cost.ts'
import type { Planner } from './planning/planner.ts'
import { createResources, type WithTools } from './resources.ts'
import { expectedCalls } from './second-reading/expected-calls.ts'
import type { LocalConditions } from './status/health.ts'

export interface ResourceServiceOptions {
  readonly folder: string
  /** The control socket, if it is not in `folder`. */
  readonly control?: string
  /** The node joins in standby. */
  readonly standby?: boolean | undefined
  /** Without it, agents are processes of this machine. */
  readonly agents?: AgentSystem
  /** Without it, plans are computed on this machine's processors. */
  readonly planner?: Planner
  /** The costly part of preparing a change of the CIB. */
  readonly checkCost?: typeof checkPlanCost
}

/** The resource manager of a ring node whose state is in `folder`. */
export function resourceService(
  daemon: Assembly,
  { node, configured, state, sendSignal, disk, witness, incarnation }: ServedHost,
  {
    folder,
    control = controlPath(folder),
    agents = realAgents,
    planner,
    standby,
    checkCost = checkPlanCost,
  }: ResourceServiceOptions,
  members: () => readonly Member[],
  withTools: WithTools,
  notes: () => readonly string[],
  conditions: () => LocalConditions,
): Service {
  const { log } = daemon
  const system = { ...agents, ...daemon.system }
  try {
    system.writePidFile(path.join(folder, 'pid'))
  } catch (error) {
    log('agent', `fence_muster cannot fence this node: ${(error as Error).message}`, 'warning')
  }
  const tools = path.resolve(folder, 'tools')
  try {
    system.writeTools?.(tools, path.resolve(control))
  } catch (error) {
    // Agents would run whatever another user has put there.
    if (error instanceof Untrusted) throw error
    log('agent', `agents cannot run crm_attribute and the other tools: ${(error as Error).message}`, 'error')
  }
  const nodes = path.dirname(path.resolve(folder))
  const cluster = (): Cluster => (machineState(node, state(), 'Controller') as ControllerState).replica.cluster
  const expected = witness && expectedCalls(cluster)
  const executor = createExecutor({
    system,
    witness,
    compare: expected && ((action, program) => tryToReport(log, () => expected.compare(action, program))),
    nodes,
    tools,
    state: path.resolve(folder),
    inFlight: path.join(folder, 'in-flight'),
    memory: system.memoryOf(folder),
    log: text => log('agent', text, severityOfAgentLine(text)),
  })
  const resources = createResources({
    node,
    patience: () => patienceOf(configured()),
    checkCost: (cib, current) => checkCost(cib, planLimitsOf(configured()), current, planner),
    storedCost: cib => storedCostWarnings(cib, planLimitsOf(configured())),
    notes,
    conditions,
    state,
    sendSignal,
    executor,
    members,
    log,
    system,
    folder,
    disk,
    starts: incarnation,
    stop: daemon.stop,
    leave: daemon.leave,
    standby,
    withTools,
  })
  // An agent may start within the handler of its signal, so the expectation comes first.
  return expected ? { ...resources, ...combineListeners([reporting<Listener>(log, expected), resources]) } : resources
}
