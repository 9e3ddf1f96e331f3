import type { Program } from '../../runtime/resources/agents/program.ts'
import type { Behaviour, Steps } from './resource-agent.ts'
import { bothSupplies, type PowerSwitch } from './setup.ts'
import { faultOn, type Machine, type Site, setPower, type World } from './world.ts'

const [ok, failed, isOff] = [{ code: 0 }, { code: 1 }, { code: 2 }]
/** After so long, the operator switches on a machine that fencing has left off. */
const leftOff = 30_000

/** A fence agent on `machine`, and the power switch behind it. */
export function fenceAgent(world: World, machine: Machine, { file, input = '' }: Program, timeout: number): Behaviour {
  const { r } = machine
  const site = machine.site as Site
  const told = new Map([...input.matchAll(/^(.*?)=(.*)$/gm)].map(([, name, value]) => [name, value]))
  const action = told.get('action') ?? ''
  const wired = site.switches.get(told.get('ip') ?? '')
  const [plug = ''] = wired?.plugs.size === 1 ? wired.plugs.keys() : [told.get('port')]
  const name = wired ? wired.plugs.get(plug) : told.get('nodename')
  const all = [...site.machines, ...site.remotes]
  const target = all.find(one => one.name === name)

  function* steps(): Steps {
    if (action === 'metadata') return { ...ok, output: metadata(!file.endsWith('_status')) }
    yield r.between(10, 100)
    if (wired?.notFrom === machine.name || faultOn(world, machine, 'fencing-fails')) return failed
    if (action === 'monitor' || action === 'validate-all') return ok
    if (action === 'list') {
      const plugs = wired ? [...wired.plugs.keys()] : all.map(one => one.name)
      return wired?.lists === false ? failed : { ...ok, output: plugs.map(plug => `${plug},\n`).join('') }
    }
    if (!target) return failed
    if (action === 'status') return target.on ? ok : isOff
    const longest = faultOn(world, machine, 'fencing-slow') ? Math.round(0.6 * timeout) : 500
    yield r.between(20, longest)
    if (action !== 'on') turn(world, target, wired, 'off')
    if (action !== 'off') turn(world, target, wired, 'on')
    // The target may be back before the agent has said that it was off.
    yield r.between(20, longest)
    return ok
  }
  return { recurring: action === 'monitor', steps: steps() }
}

function turn(world: World, target: Machine, wired: PowerSwitch | undefined, to: 'on' | 'off'): void {
  const { switchedOff, notBefore, r } = target
  for (const supply of wired?.supplies ?? bothSupplies)
    if (to === 'off') switchedOff.add(supply)
    else if (switchedOff.delete(supply)) notBefore.boot = world.clock.now() + r.between(1000, 15_000)
  if (switchedOff.size < bothSupplies.length) return
  notBefore.boot = world.clock.now() + leftOff
  setPower(world, target, false)
}

function metadata(lists: boolean): string {
  const names = ['on', 'off', 'reboot', 'status', 'monitor', 'metadata', ...(lists ? ['list'] : [])]
  const actions = names.map(name => `<action name="${name}"/>`).join('')
  return `<resource-agent><parameters><parameter name="port"/></parameters><actions>${actions}</actions></resource-agent>`
}
