import type { Cluster } from '../../../../gen/cluster/messages.ts'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import type { Named } from '../../../core/machine.ts'
import type { Random } from '../../../core/random.ts'
import { rec } from '../../../core/value.ts'
import { clusterAt } from '../daemon-state.ts'
import { isRunning, type Machine, type World } from '../world.ts'

/** A faulty scheduler could also act at once on these signals, before any result has arrived. */
const occasions = ['Planned', 'Execute']

/** Plays a faulty scheduler: each daemon proposes the start or promotion of any resource on any node, at random times. */
export function proposeActions(world: World): void {
  const { clock } = world
  const propose = (machine: Machine): void => {
    const cluster = isRunning(machine, 'node') ? clusterAt(machine) : undefined
    const word = cluster && drawProposal(machine.r, cluster)
    if (word) machine.processes.get('node')?.host?.sendSignal(rec({ kind: 'Announce', word }))
  }
  const repeat = (machine: Machine): void => {
    propose(machine)
    clock.at(clock.now() + machine.r.between(200, 4000), () => repeat(machine))
  }
  for (const machine of world.machines.filter(one => one.site)) repeat(machine)
  world.observers.push({
    handlerFor: ({ machine }, kind) =>
      occasions.includes(kind) && world.machines.includes(machine)
        ? () => void (machine.r.chance(0.2) && clock.at(clock.now(), () => propose(machine)))
        : undefined,
  })
}

function drawProposal(r: Random, { cib, hosts }: Cluster): Named | undefined {
  const primitives = cib.resources.items.filter(one => one.sort === 'Primitive' && one.class !== 'stonith')
  if (primitives.length === 0 || hosts.size === 0) return undefined
  const entry = r.pick(primitives)
  const job: Job = rec({
    name: entry.name,
    number: null,
    class: entry.class,
    provider: entry.provider,
    type: entry.type,
    task: r.pick(['start', 'promote']),
    interval: 0,
    timeout: 20_000,
    expected: 0,
    notifies: null,
  })
  return rec({ kind: 'Proposal', node: r.pick(hosts.keys), job })
}
