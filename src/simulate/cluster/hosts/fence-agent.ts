import type { Program } from '../../../runtime/resources/agents/program.ts'
import { closePath, openPath, sharesRing } from '../fabric.ts'
import type { Fault } from '../schedule.ts'
import { bothSupplies, type PowerSwitch } from '../setup.ts'
import { faultOn, type Machine, type Process, report, type Site, setPower, violate, type World } from '../world.ts'
import type { Behaviour, Steps } from './resource-agent.ts'
import { writeMessage } from './sbd.ts'

const [ok, failed, isOff] = [{ code: 0 }, { code: 1 }, { code: 2 }]
/** The delay after which the operator powers on a machine that fencing has left off. */
const manualBootDelay = 30_000

/** A fence agent on `machine`, and the power or storage switch behind it. */
export function fenceAgent(
  world: World,
  { machine }: Process,
  { file, input = '' }: Program,
  timeout: number,
): Behaviour {
  const { r } = machine
  const site = machine.site as Site
  const parameters = new Map([...input.matchAll(/^(.*?)=(.*)$/gm)].map(([, name, value]) => [name, value]))
  const action = parameters.get('action') ?? ''
  const device = site.switches.get(parameters.get('ip') ?? '')
  const [plug = ''] = device?.plugs.size === 1 ? device.plugs.keys() : [parameters.get('port')]
  const name = device ? device.plugs.get(plug) : parameters.get('nodename')
  const all = [...world.machines.filter(one => one.site === site), ...site.remotes]
  const target = all.find(one => one.name === name)
  const hasRejoined = target !== undefined && sharesRing(machine, target)
  const disables = ({ kind, on, subject = name }: Fault): boolean =>
    kind === 'fencing-fails' && on.includes(machine.name) && subject === name

  function* steps(): Steps {
    if (action === 'metadata') return { ...ok, output: metadata(file) }
    yield r.between(10, 100)
    if (device?.notFrom === machine.name || [...world.faults].some(disables)) {
      // A dry run assumes that the start of a device succeeds.
      report(world, machine, { kind: 'Interfered' })
      return failed
    }
    if (action === 'monitor' || action === 'validate-all') return ok
    if (action === 'list') {
      const plugs = device ? [...device.plugs.keys()] : all.map(one => one.name)
      return device?.lists === false || device?.listFails
        ? failed
        : { ...ok, output: plugs.map(plug => `${plug},\n`).join('') }
    }
    if (!target) return failed
    if (action === 'status') return name !== parameters.get('nodename') ? failed : target.on ? ok : isOff
    if (action === 'on' && file.endsWith('_target') && target !== machine)
      violate(world, 'onTarget', `${machine.name} calls an action that only ${target.name} may call`)
    const operate = (): void => {
      if (device?.path && action !== 'on') closePath(world, target, device.path)
      if (device?.path && action !== 'off') openPath(world, target, device.path, hasRejoined)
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
  return { recurring: action === 'monitor', onlyReads: !['on', 'off', 'reboot'].includes(action), steps: steps() }
}

function switchPower(world: World, target: Machine, device: PowerSwitch | undefined, to: 'on' | 'off'): void {
  const { switchedOff, notBefore, r } = target
  const delay = 1000 * (faultOn(world, target, 'boot-slow')?.amount ?? 0)
  for (const supply of device?.supplies ?? bothSupplies)
    if (to === 'off') switchedOff.add(supply)
    else if (switchedOff.delete(supply)) notBefore.boot = world.clock.now() + r.between(1000, 15_000) + delay
  if (switchedOff.size < bothSupplies.length) return
  notBefore.boot = world.clock.now() + manualBootDelay
  setPower(world, target, false)
}

/** The metadata of `on` and `reboot`, by the last word in the agent's name. */
const switching: Readonly<Record<string, string>> = {
  automatic: '<action name="on" automatic="1"/>',
  target: '<action name="on" on_target="1"/>',
  port: '<action name="on"/>',
  off: '',
}

function metadata(file: string): string {
  const kind = file.split('_').at(-1) ?? ''
  const names = ['off', 'status', 'monitor', 'metadata', ...(kind === 'status' ? [] : ['list'])]
  const actions =
    names.map(name => `<action name="${name}"/>`).join('') +
    (switching[kind] ?? '<action name="on"/><action name="reboot"/>')
  return `<resource-agent><parameters><parameter name="port"/></parameters><actions>${actions}</actions></resource-agent>`
}
