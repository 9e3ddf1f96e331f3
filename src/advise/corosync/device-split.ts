import type { NodeId } from '../../core/machine.ts'
import { close } from '../../explore/model/close.ts'
import { createSim } from '../../simulate/sim.ts'
import { linkedConf } from './linked.ts'
import type { Bounds, Voters } from './model.ts'

/** Simulates an even split. Returns whether the half that reaches the quorum device keeps quorum and the other half loses it. */
export async function deviceDecides(conf: Voters, { promises }: Pick<Bounds, 'promises'>): Promise<boolean> {
  const { program, machineOf, models } = await linkedConf(conf, { faults: 1, ...(promises && { promises }) })
  const model = models.at(-1)
  const closed = model && close(model, program, machineOf)
  const signals = closed?.world.views
  if (!closed || !signals || closed.refused.length > 0 || !conf.quorum.device) return false
  const ids = closed.nodes.map(node => node.self)
  const [members, arbiters] = [ids.slice(0, conf.nodes.length), ids.slice(conf.nodes.length)]
  const sim = createSim({ nodes: closed.nodes, seed: 1, world: { kind: 'views', signals } })
  sim.reach.split(ids.map(id => [id]))
  for (const id of ids) sim.start(id)
  sim.reach.heal()
  sim.reconnected()
  const [one, other] = [members.slice(0, members.length / 2), members.slice(members.length / 2)]
  sim.reach.split([[...one, ...arbiters], other])
  sim.reconnected()
  const quorate = (id: NodeId) => (sim.state(id) as unknown as { quorate?: boolean }[]).some(state => state.quorate)
  return one.every(quorate) && !other.some(quorate)
}
