import path from 'node:path'
import { codes } from '../../resources/agents/operation.ts'
import type { Program } from '../../resources/agents/program.ts'
import { serialOf } from './cib.ts'
import { isAgentFault, type Kind } from './schedule.ts'
import { type Instance, type Machine, setInstance, violate, type World } from './world.ts'

/** An agent's process: it yields the milliseconds that it works for, and returns how it exits. */
export type Steps = Generator<number, { readonly code: number; readonly output?: string }>

export interface Behaviour {
  readonly recurring: boolean
  readonly hinders?: string | undefined
  readonly stops?: boolean
  readonly steps: Steps
}

const runningPromoted = 8
const failedPromoted = 9
const lsbStopped = 3

/** An OCF agent, an init script or systemctl. Any other program, such as an alert agent, just succeeds. */
export function resourceAgent(
  world: World,
  machine: Machine,
  { file, args, env }: Program,
  timeout: number,
): Behaviour {
  const [action = '', unit = path.basename(file)] = args
  const instance = env.OCF_RESOURCE_INSTANCE
  const resource = instance ?? [...(machine.site?.primitives ?? [])].find(([, one]) => one.agent === unit)?.[0]
  const asksState = action === 'status' || action === 'is-active'
  const recurring = asksState || Number(env.OCF_RESKEY_CRM_meta_interval) > 0
  const primitive = resource?.split(':')[0]
  const task = asksState ? 'monitor' : action
  const fault = [...world.faults].find(
    one =>
      isAgentFault(one) &&
      one.on.includes(machine.name) &&
      one.action === (task === 'monitor' && !recurring ? 'probe' : task) &&
      (one.subject ?? primitive) === primitive,
  )

  function* steps(): Steps {
    if (resource === undefined) return { code: codes.ok }
    if (action === 'meta-data') return { code: codes.ok, output: '<resource-agent name="simulated"/>' }
    if (instance !== undefined && !recurring)
      followDefinition(world, machine, instance, task, serialOf(`${file} ${env.OCF_RESKEY_simulated}`))
    const code = yield* perform(world, machine, resource, task, timeout, fault?.kind)
    if (!asksState || code === codes.ok) return { code, output: 'active' }
    // Neither has a word for "failed, and still active" that would not read as stopped.
    return code === codes.notRunning ? { code: lsbStopped, output: 'inactive' } : { code: codes.noPermission }
  }
  return {
    recurring,
    stops: task === 'stop',
    hinders: fault && primitive,
    steps: steps(),
  }
}

/** A stop by another agent, or of another address, would leave a real resource running. */
function followDefinition(world: World, machine: Machine, resource: string, action: string, definition: number): void {
  const { definitions, resources, name } = machine
  const started = definitions.get(resource) ?? definition
  if (action === 'start') definitions.set(resource, definition)
  if (action === 'monitor' && started !== definition) definitions.delete(resource)
  if (action === 'stop' && resources.has(resource) && started !== definition)
    violate(
      world,
      'stoppedAsStarted',
      `${resource} on ${name} was started as in change ${started} and is stopped as in ${definition}`,
    )
}

/** A resource counts as active from the beginning of its start to the end of a successful stop; so it is with promotion. */
function* perform(
  world: World,
  machine: Machine,
  resource: string,
  action: string,
  timeout: number,
  fault: Kind | undefined,
): Generator<number, number> {
  const { r, resources } = machine
  const set = (now: Instance | undefined): void => setInstance(world, machine, resource, now)
  const before = resources.get(resource)
  if (action === 'start' && !before) set({ promoted: false, failed: true })
  if (action === 'promote' && before) set({ promoted: true, failed: true })
  if (fault === 'agent-hangs') yield Number.POSITIVE_INFINITY
  yield fault === 'agent-slow'
    ? (timeout * r.between(30, 90)) / 100
    : r.between(5, action === 'monitor' || action === 'notify' ? 50 : 500)
  if (fault === 'agent-fails') return codes.generic
  const now = resources.get(resource)
  switch (action) {
    case 'monitor':
      if (!now) return codes.notRunning
      if (now.promoted) return now.failed ? failedPromoted : runningPromoted
      return now.failed ? codes.generic : codes.ok
    case 'stop':
      set(undefined)
      return codes.ok
    case 'start':
    case 'promote':
    case 'demote':
      if (!now) return codes.notRunning
      set({ promoted: now.promoted && action !== 'demote', failed: false })
      return codes.ok
    default:
      return codes.ok
  }
}
