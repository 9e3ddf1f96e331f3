import { hostNames } from '../scenario.ts'
import { isQuery, type Outcome, switched } from './compare.ts'
import type { Device, DeviceScenario, Request } from './draw.ts'

/** The reason for which a difference in the calls is accepted. `src/docs/pacemaker.md` has them all. */
export function acceptedAs(
  { devices, levels }: DeviceScenario,
  { option }: Request,
  ours: Outcome,
  theirs: Outcome,
): string | undefined {
  const isBy = (ids: readonly string[], call: string): boolean => ids.some(id => call.endsWith(` ${id}`))
  const isCalled = (id: string): boolean => theirs.calls.some(one => one.device === id && !isQuery(one))
  const hopeless = levels.filter(level => !level.every(isCalled)).flat()
  const our = switched(ours)
  const their = switched(theirs).filter(one => our.includes(one) || !isBy(hopeless, one))
  // Pacemaker calls a fabric device of such a level before the level that works, and Muster after it.
  const textOf = (calls: readonly string[]): string =>
    (option === '--unfence' && hopeless.length > 0 ? calls.toSorted() : calls).join()
  if (textOf(our) === textOf(their)) return 'Pacemaker begins a level that cannot be completed'

  const fabric = devices.filter(one => one.abilities.includes('automatic')).map(one => one.id)
  const [ourRest, theirRest] = [our, their].map(calls => calls.filter(one => !isBy(fabric, one)).join())
  if (option === '--unfence' && !ours.ok && ourRest === theirRest)
    return 'an unfencing fails on both stacks, which try the fabric devices in another order'

  const unknown = devices.filter(one => isSupply(one) && one.bannedFrom.includes(hostNames[0] ?? '')).map(one => one.id)
  const restores = (call: string): boolean => /^(?:on|enable) /.test(call) && isBy(unknown, call)
  if (option === '--reboot' && our.filter(one => !restores(one)).join() === their.join())
    return 'Pacemaker leaves a supply off whose switch is banned from the node of the request'

  const levelOf = (device: string): number => levels.findIndex(ids => ids.includes(device))
  const skipsLevel = ours.calls.some(
    call =>
      !isQuery(call) &&
      devices.some(
        one => one.bannedFrom.includes(call.host) && isCalled(one.id) && levelOf(one.id) < levelOf(call.device),
      ),
  )
  const reopens =
    option !== '--unfence' &&
    our.some(call => /^(?:on|enable) /.test(call) && !devices.some(one => isSupply(one) && isBy([one.id], call)))
  return skipsLevel && !reopens ? 'a member of Muster tries the next level if it may not use a device' : undefined
}

function isSupply({ abilities, parameters }: Device): boolean {
  const isMarked = abilities.includes('automatic') || abilities.includes('target')
  return abilities.includes('on') && !isMarked && parameters.pcmk_reboot_action !== 'off'
}
