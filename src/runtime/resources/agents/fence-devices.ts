import { succeeded } from '../../../../gen/cluster/agent-calls.ts'
import { delayRange, isQuery, supportedAction } from '../../../../gen/cluster/fence-devices.ts'
import { readMs } from '../../../formats/cib/data-types.ts'
import { type FenceAgent, fenceResult, findFenceAgent, runFenceAgent } from './fence-agent.ts'
import { fenceInput, valueFor } from './fence-input.ts'
import { fenceLists } from './fence-list.ts'
import { type FenceTraits, readFenceTraits, traitsIn } from './fence-traits.ts'
import { type ActionResult, codes, type Fencing, type Operation, statuses } from './operation.ts'
import type { AgentPaths } from './paths.ts'
import { pause, type RunControl, runProgram } from './program.ts'
import { notInstalled, unimplemented } from './results.ts'
import { isSbdDevice, sbdParameters } from './sbd.ts'
import { readHeaders, whyNoReset } from './sbd-header.ts'

interface FenceDevices {
  /** Runs a resource action, such as start or monitor, of a fence device. */
  readonly run: (operation: Operation, control: RunControl) => Promise<ActionResult>
  readonly fence: (fencing: Fencing, control: RunControl) => Promise<ActionResult>
}

interface Resolved {
  readonly agent: FenceAgent | { readonly why: string }
  readonly parameters: Operation['parameters']
}

const done: ActionResult = { status: statuses.done, code: codes.ok }

export function fenceDevices(paths: AgentPaths): FenceDevices {
  const findInList = fenceLists()
  const known = new Map<string, FenceTraits>()
  /** Fence agents have no start action. A device counts as started on this node once the monitor run by its start has succeeded. */
  const started = new Set<string>()

  async function run(operation: Operation, control: RunControl): Promise<ActionResult> {
    const { resource, type, task, interval, timeout } = operation
    const { agent, parameters } = resolve(operation, control)
    if (task === 'monitor' && interval === 0) return started.has(resource) ? done : { ...done, code: codes.notRunning }
    if (task === 'stop') {
      started.delete(resource)
      return done
    }
    if ('why' in agent) return notInstalled(agent.why)
    switch (task) {
      case 'start': {
        const unsafe = isSbdDevice(type) && (await unsafeSbdStart(parameters, control))
        if (unsafe) return unsafe
        const ended = await runFenceAgent(agent, { action: 'monitor', parameters, timeout }, control)
        if (succeeded(ended.status, ended.code)) started.add(resource)
        return ended
      }
      case 'monitor':
      case 'list':
        return runFenceAgent(agent, { action: task, parameters, timeout }, control)
      case 'meta-data':
      case 'validate-all': {
        const input = task === 'meta-data' ? fenceInput('metadata', new Map()) : fenceInput(task, parameters)
        const ended = fenceResult(await runProgram({ ...agent, input }, control), task, timeout)
        if (task === 'meta-data' && succeeded(ended.status, ended.code)) remember(type, traitsIn(ended.output ?? ''))
        return ended
      }
      default:
        return unimplemented('stonith', task)
    }
  }

  /** A device that does not fit only this node's sbd may still start on another node. */
  async function unsafeSbdStart(
    parameters: Operation['parameters'],
    control: RunControl,
  ): Promise<ActionResult | undefined> {
    const [headers, own] = [await readHeaders(parameters, paths, control), control.system.runningSbd?.()]
    const reason = whyNoReset(headers, own ? [own] : [])
    const code = whyNoReset(headers, []) ? codes.notConfigured : codes.notInstalled
    return reason === undefined ? undefined : { ...done, code, reason }
  }

  async function fence(fencing: Fencing, control: RunControl): Promise<ActionResult> {
    const { device, action, target, timeout, revoked, undelayed, startBy = Infinity } = fencing
    const { agent, parameters } = resolve(device, control)
    if ('why' in agent) return notInstalled(agent.why)
    if (action === 'list') return findInList(agent, { ...fencing, device: { ...device, parameters } }, control)
    if (!known.has(device.type)) remember(device.type, await readFenceTraits(agent, control))
    const traits = known.get(device.type)
    const resets = !isQuery(action) && action !== 'on'
    const unsafe =
      resets && isSbdDevice(device.type) && whyNoReset(await readHeaders(parameters, paths, control), fencing.sbd ?? [])
    if (unsafe) return { ...done, code: codes.notConfigured, reason: unsafe }
    const signal = revoked ? AbortSignal.any([control.signal, revoked]) : control.signal
    if (!isQuery(action) && !undelayed)
      await pause(fencingDelay(fencing, control.system.random), { ...control, signal })
    if (control.system.clock.now() > startBy)
      return { ...done, code: codes.generic, reason: "the members' consent has lapsed", inconclusive: true }
    const possible = supportedAction(action, traits?.abilities.actions.has('reboot') ?? null)
    return runFenceAgent(
      agent,
      {
        action: possible,
        parameters,
        timeout,
        target,
        declared: traits && new Set(traits.abilities.parameters),
        revoked,
      },
      control,
    )
  }

  function remember(type: string, traits: FenceTraits | undefined): void {
    if (traits?.abilities.actions.size) known.set(type, traits)
  }

  function resolve({ type, parameters }: Fencing['device'], { system }: RunControl): Resolved {
    const sbd = system.sbdSettings?.() ?? {}
    return {
      agent: findFenceAgent(type, paths, sbd),
      parameters: isSbdDevice(type) ? sbdParameters(type, parameters, sbd) : parameters,
    }
  }

  return { run, fence }
}

/** Draws the delay before a node is fenced. `pcmk_delay_base` may differ by target. */
export function fencingDelay({ device, action, target }: Fencing, random: () => number): number {
  const configured = device.parameters.get('pcmk_delay_base') ?? ''
  const base = readMs(/[:=]/.test(configured) ? (valueFor(target.name, configured) ?? '') : configured)
  const { least, most } = delayRange(action, base, readMs(device.parameters.get('pcmk_delay_max') ?? ''))
  return most > least ? least + random() * (most - least) : least
}
