import type { Program } from '../../runtime/resources/agents/program.ts'
import type { Behaviour, Steps } from './resource-agent.ts'
import { writeMessage } from './sbd.ts'
import { bothSupplies, type PowerSwitch } from './setup.ts'
import { faultOn, type Machine, report, type Site, setPower, type World } from './world.ts'

const [ok, failed, isOff] = [{ code: 0 }, { code: 1 }, { code: 2 }]
/** The delay after which the operator powers on a machine that fencing has left off. */
const manualBootDelay = 30_000

/** A fence agent on `machine`, and the power switch behind it. */
export function fenceAgent(world: World, machine: Machine, { file, input = '' }: Program, timeout: number): Behaviour {
  const { r } = machine
  const site = machine.site as Site
  const parameters = new Map([...input.matchAll(/^(.*?)=(.*)$/gm)].map(([, name, value]) => [name, value]))
  const action = parameters.get('action') ?? ''
  const device = site.switches.get(parameters.get('ip') ?? '')
  const [plug = ''] = device?.plugs.size === 1 ? device.plugs.keys() : [parameters.get('port')]
  const name = device ? device.plugs.get(plug) : parameters.get('nodename')
  const all = [...world.machines.filter(one => one.site === site), ...site.remotes]
  const target = all.find(one => one.name === name)

  function* steps(): Steps {
    if (action === 'metadata') return { ...ok, output: metadata(!file.endsWith('_status')) }
    yield r.between(10, 100)
    if (device?.notFrom === machine.name || faultOn(world, machine, 'fencing-fails')) {
      // A dry run assumes that the start of a device succeeds.
      report(world, machine, { kind: 'Interfered' })
      return failed
    }
    if (action === 'monitor' || action === 'validate-all') return ok
    if (action === 'list') {
      const plugs = device ? [...device.plugs.keys()] : all.map(one => one.name)
      return device?.lists === false ? failed : { ...ok, output: plugs.map(plug => `${plug},\n`).join('') }
    }
    if (!target) return failed
    if (action === 'status') return target.on ? ok : isOff
    const operate = (): void => {
      if (action !== 'on') switchPower(world, target, device, 'off')
      if (action !== 'off') switchPower(world, target, device, 'on')
    }
    if (site.hasSbd) return faultOn(world, machine, 'sbd-fails') ? failed : yield* writeMessage(target, operate)
    const longest = faultOn(world, machine, 'fencing-slow') ? Math.round(0.6 * timeout) : 500
    yield r.between(20, longest)
    operate()
    // The target may have rebooted before the agent reports success.
    yield r.between(20, longest)
    return ok
  }
  return { recurring: action === 'monitor', steps: steps() }
}

function switchPower(world: World, target: Machine, device: PowerSwitch | undefined, to: 'on' | 'off'): void {
  const { switchedOff, notBefore, r } = target
  for (const supply of device?.supplies ?? bothSupplies)
    if (to === 'off') switchedOff.add(supply)
    else if (switchedOff.delete(supply)) notBefore.boot = world.clock.now() + r.between(1000, 15_000)
  if (switchedOff.size < bothSupplies.length) return
  notBefore.boot = world.clock.now() + manualBootDelay
  setPower(world, target, false)
}

function metadata(lists: boolean): string {
  const names = ['on', 'off', 'reboot', 'status', 'monitor', 'metadata', ...(lists ? ['list'] : [])]
  const actions = names.map(name => `<action name="${name}"/>`).join('')
  return `<resource-agent><parameters><parameter name="port"/></parameters><actions>${actions}</actions></resource-agent>`
}
