import type { CallFenceAgent, QueryTopology } from '../../../gen/cluster/fencer.ts'
import type { RunAgent } from '../../../gen/cluster/messages.ts'
import type { Job } from '../../../gen/cluster/outcomes.ts'
import { tags } from '../../../gen/tags.ts'
import type { Named, NodeId } from '../../../src/core/machine.ts'
import type { NodeStep } from '../../../src/core/stack.ts'
import { List, mapOf, rec, setOf } from '../../../src/core/value.ts'
import type { MachineConfig } from '../../../src/runtime/control/configure.ts'
import { clusterOf } from '../../../src/runtime/resources/cluster.ts'
import type { Sim } from '../../../src/simulate/sim.ts'
import {
  controllerMachines,
  corosyncMachines,
  parentMachines,
  satelliteMachines,
} from '../../../src/spec-loader/stacks.ts'

/** The stacks of the nodes in a simulated run, and their environment. */
export interface Setup {
  readonly stackOf: (node: NodeId) => { readonly name: string; readonly machines: readonly string[] }
  /** The configuration of each machine, in addition to those of the ring. */
  readonly configs: (nodes: readonly NodeId[]) => Readonly<Record<string, MachineConfig>>
  /** Simulates the environment's response to a node's step. */
  readonly respond?: (sim: Sim, node: NodeId, step: NodeStep) => void
  /** The number of nodes that form the ring; by default, all. */
  readonly ring?: number
}

export const ring: Setup = {
  stackOf: () => ({ name: 'Corosync', machines: corosyncMachines }),
  configs: () => ({}),
}

const cib = (
  fencing: boolean,
  more: string,
  sections: string,
  constraints: string,
) => `<cib><configuration><crm_config><cluster_property_set id="options">
<nvpair id="fencing" name="stonith-enabled" value="${fencing}"/></cluster_property_set></crm_config><nodes/><resources>
<primitive id="power" class="stonith" type="fence_trial"/>
<primitive id="web" class="ocf" provider="muster" type="Trial"/>
${more}</resources><constraints>${constraints}</constraints>${sections}</configuration></cib>`

const diskAnswers: Readonly<Record<string, string>> = { AwaitSave: 'SaveEnded', CheckStored: 'StoredChecked' }

/** Nodes that run a resource, with agents that take 30 ms, or 300 to stop, and devices and disks that always work. */
export function resources(
  fencing = true,
  { more = '', sections = '', constraints = '', names = [] as readonly string[] } = {},
): Setup {
  const running = new Map<NodeId, Set<string>>()
  return {
    stackOf: () => ({ name: 'CorosyncController', machines: controllerMachines }),
    configs: nodes => {
      const members = nodes.map(id => ({ id, name: names[id - 1] ?? `node-${id}` }))
      const { cluster, diagnostics } = clusterOf(cib(fencing, more, sections, constraints), 'cib.xml', members)
      if (!cluster) throw new Error(diagnostics[0]?.message)
      return { Controller: { initial: cluster } }
    },
    respond: (sim, node, step) => {
      for (const signal of signalsOf(step)) {
        const saved = diskAnswers[signal.kind]
        if (saved)
          sim.clock.at(
            sim.clock.now(),
            () => sim.up(node) && sim.signal(node, rec({ ...signal, kind: saved, stored: true })),
          )
        if (signal.kind === tags.RunAgent) {
          const { job } = signal as unknown as RunAgent
          sim.clock.at(sim.clock.now() + (job.task === 'stop' ? 300 : 30), () => {
            if (!sim.up(node)) return void running.delete(node)
            const code = runAgent(running, node, job)
            sim.signal(node, rec({ kind: tags.AgentExited, job, ending: rec({ status: 0, code, at: 0, reason: '' }) }))
          })
        }
        if (signal.kind === tags.QueryTopology) {
          const power = rec({
            name: 'power',
            check: null,
            listed: true,
            actions: null,
            elsewhere: false,
            unfences: false,
            automatic: false,
            onTarget: null,
            remapped: null,
            onTimeout: null,
            ownTime: null,
          })
          const topology = rec({ levels: new List([]), devices: List.of(power) })
          sim.clock.at(sim.clock.now(), () =>
            sim.signal(node, rec({ kind: tags.TopologyResult, node: (signal as QueryTopology).node, topology })),
          )
        }
        if (signal.kind === tags.CallFenceAgent) {
          const { device, node: victim } = signal as unknown as CallFenceAgent
          sim.clock.at(sim.clock.now() + 30, () => {
            if (sim.up(victim)) sim.crash(victim, 'now')
            running.delete(victim)
            sim.signal(
              node,
              rec({ kind: tags.FenceAgentResult, device, node: victim, done: true, inconclusive: false }),
            )
          })
        }
      }
    },
  }
}

function runAgent(running: Map<NodeId, Set<string>>, node: NodeId, { name, task }: Job): number {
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
export const tickets: Setup = {
  stackOf: () => ({ name: 'Tickets', machines: ['Ticket'] }),
  configs: () => ({
    Ticket: {
      sites: setOf([1, 2]),
      arbitrators: setOf([3]),
      keeps: 'Registry',
      expire: 3_000,
      renewalFreq: 1_500,
      timeout: 200,
      retries: 3,
      acquireAfter: 500,
    },
  }),
}

/** Two sites of a ticket that only an operator moves. */
export const manualTickets: Setup = {
  stackOf: () => ({ name: 'ManualTickets', machines: ['ManualTicket'] }),
  configs: () => ({ ManualTicket: { sites: setOf([1, 2]), renewalFreq: 1_500, timeout: 200, retries: 3 } }),
  respond: (sim, node, step) => {
    if (signalsOf(step).some(one => one.kind === tags.CheckEligibility))
      sim.clock.at(sim.clock.now(), () =>
        sim.signal(node, rec({ kind: tags.EligibilityChecked, obstacle: null, available: true })),
      )
  },
}

/** Two parents, and a satellite as node 3. Connections are FIFO, and the scenario must signal the loss of one. */
export const satellites: Setup = {
  stackOf: node =>
    node > 2
      ? { name: 'CorosyncSatellite', machines: satelliteMachines }
      : { name: 'CorosyncParent', machines: parentMachines },
  configs: () => ({ Cpg: { enabled: true }, Parent: { satellites: mapOf([[3, new List([1])]] as const) } }),
  ring: 2,
}
