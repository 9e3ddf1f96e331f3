import path from 'node:path'
import type { Program } from '../../../runtime/resources/agents/program.ts'
import { type Machine, violate, type World } from '../world.ts'

/**
 * The instance on which a call of an OCF agent acts. An agent finds its instance by the parameters, as that of Redis does by the port.
 * Without them it acts on the resource that uses its defaults, or fails if there is none.
 */
export function addressedBy(
  world: World,
  { site, name, resources }: Machine,
  instance: string,
  task: string,
  { file, env }: Program,
): string | undefined {
  const own = site?.primitives.get(instance.split(':')[0] as string)
  const missing = own?.parameters.find(one => env[`OCF_RESKEY_${one}`] === undefined)
  if (missing === undefined) return instance
  const [other] =
    [...(site?.primitives ?? [])].find(([, one]) => one.agent === path.basename(file) && one.parameters.length === 0) ??
    []
  const effect = other === undefined ? 'fails' : `acts on ${other}`
  if (task !== 'monitor' || resources.has(instance) || resources.has(other ?? ''))
    violate(
      world,
      'ownResourceOnly',
      `${name} calls ${task} of ${instance} without its ${missing}, so the agent ${effect}`,
    )
  return other
}
