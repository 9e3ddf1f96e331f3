import type { Shoot, Survey } from '../../../gen/cluster/fencer.ts'
import type { Job } from '../../../gen/cluster/outcomes.ts'
import type { Run } from '../../../gen/cluster.ts'
import type { Named, NodeId } from '../../../src/core/machine.ts'
import type { NodeStep } from '../../../src/core/stack.ts'
import { List, mapOf, rec, setOf } from '../../../src/core/value.ts'
import type { MachineConfig } from '../../../src/runtime/control/configure.ts'
import { clusterOf } from '../../../src/runtime/resources/cluster.ts'
import type { Sim } from '../../../src/simulate/sim.ts'
import { controllerMachines, corosyncMachines, parentMachines, satelliteMachines } from '../../../src/specs/stacks.ts'

/** Who takes part in a rehearsal, and what the world around them does. */
export interface Cast {
  readonly stackOf: (node: NodeId) => { readonly name: string; readonly machines: readonly string[] }
  /** By machine, in addition to those of a ring. */
  readonly configs: (nodes: readonly NodeId[]) => Readonly<Record<string, MachineConfig>>
  /** Answers what leaves a node. */
  readonly answers?: (sim: Sim, node: NodeId, step: NodeStep) => void
  /** Nodes of a ring; the others are beyond it. */
  readonly ring?: number
}

export const ring: Cast = {
  stackOf: () => ({ name: 'Corosync', machines: corosyncMachines }),
  configs: () => ({}),
}

const cib = (fencing: boolean) => `<cib><configuration><crm_config><cluster_property_set id="options">
<nvpair id="fencing" name="stonith-enabled" value="${fencing}"/></cluster_property_set></crm_config><nodes/><resources>
<primitive id="power" class="stonith" type="fence_trial"/>
<primitive id="web" class="ocf" provider="muster" type="Trial"/>
</resources><constraints/></configuration></cib>`

/** Nodes that run a resource, with agents that take 30 ms, or 300 to stop, and devices that always work. */
export function resources(fencing = true): Cast {
  const running = new Map<NodeId, Set<string>>()
  return {
    stackOf: () => ({ name: 'CorosyncController', machines: controllerMachines }),
    configs: nodes => {
      const members = nodes.map(id => ({ id, name: `node-${id}` }))
      const { cluster, diagnostics } = clusterOf(cib(fencing), 'cib.xml', members)
      if (!cluster) throw new Error(diagnostics[0]?.message)
      return { Controller: { initial: cluster } }
    },
    answers: (sim, node, step) => {
      for (const signal of signalsOf(step)) {
        if (signal.kind === 'Run') {
          const { job } = signal as unknown as Run
          sim.clock.at(sim.clock.now() + (job.task === 'stop' ? 300 : 30), () => {
            if (!sim.up(node)) return void running.delete(node)
            const code = act(running, node, job)
            sim.signal(node, rec({ kind: 'Ended', job, ending: rec({ status: 0, code, at: 0, reason: '' }) }))
          })
        }
        if (signal.kind === 'Survey') {
          const power = rec({
            name: 'power',
            check: null,
            listed: true,
            actions: null,
            elsewhere: false,
            unfences: false,
          })
          const topology = rec({ levels: new List([]), devices: List.of(power) })
          sim.clock.at(sim.clock.now(), () =>
            sim.signal(node, rec({ kind: 'Surveyed', node: (signal as Survey).node, topology })),
          )
        }
        if (signal.kind === 'Shoot') {
          const { device, node: victim } = signal as unknown as Shoot
          sim.clock.at(sim.clock.now() + 30, () => {
            if (sim.up(victim)) sim.crash(victim, 'now')
            running.delete(victim)
            sim.signal(node, rec({ kind: 'Shot', device, node: victim, done: true }))
          })
        }
      }
    },
  }
}

function act(running: Map<NodeId, Set<string>>, node: NodeId, { name, task }: Job): number {
  const mine = running.get(node) ?? new Set()
  running.set(node, mine)
  if (task === 'start') mine.add(name)
  if (task === 'stop') mine.delete(name)
  return task !== 'monitor' || mine.has(name) ? 0 : 7
}

function signalsOf({ parts }: NodeStep): readonly Named[] {
  return parts.flatMap(({ effects }) => effects.flatMap(effect => (effect.kind === 'emit' ? [effect.signal] : [])))
}

/** Two sites and an arbitrator. */
export const tickets: Cast = {
  stackOf: () => ({ name: 'Tickets', machines: ['Ticket'] }),
  configs: () => ({
    Ticket: {
      ...{ sites: setOf([1, 2]), arbitrators: setOf([3]), keeps: 'Registry' },
      ...{ expire: 3_000, renewalFreq: 1_500, timeout: 200, retries: 3, acquireAfter: 500 },
    },
  }),
}

/** Two parents, and a satellite as node 3. Connections keep the order; whoever ends one says so. */
export const satellites: Cast = {
  stackOf: node =>
    node > 2
      ? { name: 'CorosyncSatellite', machines: satelliteMachines }
      : { name: 'CorosyncParent', machines: parentMachines },
  configs: () => ({ Cpg: { enabled: true }, Parent: { satellites: mapOf([[3, new List([1])]] as const) } }),
  ring: 2,
}
