import type { Named } from '../../src/core/machine.ts'
import type { Node } from '../../src/core/stack.ts'
import { rec } from '../../src/core/value.ts'
import { readCorosyncConf } from '../../src/formats/corosync-conf.ts'
import { confText } from '../../src/formats/print-conf.ts'
import { configureFromConf } from '../../src/runtime/control/configure.ts'
import { evsCodec } from '../../src/runtime/ring/codec.ts'
import { createSim, type Sim, type SimOptions } from '../../src/simulate/sim.ts'
import { corosyncStack } from '../../src/spec-loader/stacks.ts'

const nodelist = [1, 2, 3].map(id => ({ ring0_addr: `127.0.0.${id}`, nodeid: id }))
const conf = confText({ totem: { transport: 'udpu' }, nodes: nodelist })

/** The signal with which a client multicasts a message of this size. */
export function benchMessage(bytes: number): Named {
  return rec({ kind: 'CpgMcast', client: 1, body: 'x'.repeat(bytes), size: bytes })
}

/** Three simulated nodes on a ring, with a process in one group on each. */
export async function benchCluster(options: Pick<SimOptions, 'observe' | 'record'>): Promise<Sim> {
  const stack = await corosyncStack()
  const { conf: parsed } = readCorosyncConf(conf, 'corosync.conf')
  if (!parsed) throw new Error('no configuration')
  const nodes: Node[] = [1, 2, 3].map(id => {
    const made = configureFromConf(parsed, stack, id)
    if ('refused' in made) throw new Error(made.refused.join())
    return made.node
  })
  const evs = stack.machines.find(one => one.name === 'Evs')
  if (!evs) throw new Error('no ring')
  const sim = createSim({
    nodes,
    seed: 1,
    codec: evsCodec(evs),
    ...options,
    world: { kind: 'links', links: { least: 0.1, most: 0.1, loss: 0, duplicate: 0, capacity: 100_000, service: 0 } },
  })
  for (const { self } of nodes) sim.start(self)
  sim.run(5000)
  for (const { self } of nodes) sim.signal(self, rec({ kind: 'CpgJoin', client: 1, group: 'bench', pid: self }))
  sim.run(1000)
  return sim
}
