import type { AnyMachine, Named, NodeId } from '../../../src/core/machine.ts'
import { mapOf, setOf } from '../../../src/core/value.ts'
import { configureNode, type MachineConfig } from '../../../src/runtime/control/configure.ts'
import { createSim, type Sim, type SimOptions } from '../../../src/simulate/sim.ts'
import { calmLinks, type Links } from '../../../src/simulate/sim-net.ts'
import { ring, type Setup } from './setups.ts'

/** The plan of a run on simulated clocks, disks and networks. Equal plans produce equal traces. */
export interface RunPlan {
  /** By default the nodes form a plain ring. */
  readonly setup?: () => Setup
  readonly nodes: number
  readonly seed: number
  /** By default each message takes a millisecond and none is lost. */
  readonly links?: Links
  /** Votequorum's options, in addition to one vote for each node. */
  readonly options?: MachineConfig
  /** Replaces the short timeouts of Totem. */
  readonly timeouts?: MachineConfig
  /** Takes the events, in place of the lines that are returned. */
  readonly store?: SimOptions['store']
  readonly acts: readonly Action[]
}

/** An action, with its time in milliseconds. */
type Action = { readonly at: number } & (
  | { readonly kind: 'start' | 'crash' | 'crashWithin' | 'stop'; readonly node: NodeId }
  | { readonly kind: 'split'; readonly groups: readonly (readonly NodeId[])[] }
  | { readonly kind: 'heal' }
  | { readonly kind: 'tell'; readonly node: NodeId; readonly signal: Named }
)

/** Runs the plan, and returns the trace lines of all nodes in the order in which they were written. */
export function simulateRun(
  machineOf: (name: string) => AnyMachine,
  { setup = () => ring, nodes, seed, links = calmLinks, options = {}, timeouts, store, acts }: RunPlan,
): { readonly node: NodeId; readonly line: string }[] {
  const ids = Array.from({ length: nodes }, (_, i) => i + 1)
  const chosen = setup()
  const inRing = ids.slice(0, chosen.ring)
  const configs = {
    // Holding the token early and timing it out soon keeps recordings short.
    Evs: {
      peers: setOf(inRing),
      token: 400,
      tokenRetransmit: 95,
      hold: 75,
      consensus: 480,
      seqnoUnchanged: 3,
      reserve: 0,
      ...timeouts,
    },
    Totempg: { wire: false },
    Votequorum: { speaking: 'Synchronised', votes: mapOf(inRing.map(id => [id, 1] as const)), ...options },
    ...chosen.configs(ids),
  }
  const lines: { node: NodeId; line: string }[] = []
  const sim: Sim = createSim({
    nodes: ids.map(id => {
      const { name, machines } = chosen.stackOf(id)
      const made = configureNode({ name, machines: machines.map(machineOf) }, id, configs)
      if ('refused' in made) throw new Error(made.refused.join('; '))
      return made.node
    }),
    seed,
    world: { kind: 'links', links },
    ...(store ? { store } : { record: (node: NodeId, line: string) => lines.push({ node, line }) }),
    observe: (node, step) => chosen.respond?.(sim, node, step),
  })
  for (const action of [...acts].sort((a, b) => a.at - b.at)) {
    sim.run(action.at - sim.clock.now())
    switch (action.kind) {
      case 'start':
        sim.start(action.node)
        break
      case 'crash':
      case 'crashWithin':
        sim.crash(action.node, action.kind === 'crash' ? 'now' : 'within its next step')
        break
      case 'stop':
        sim.stop(action.node)
        break
      case 'tell':
        sim.signal(action.node, action.signal)
        break
      case 'split':
        sim.reach.split(action.groups)
        sim.reconnected()
        break
      case 'heal':
        sim.reach.heal()
        sim.reconnected()
    }
  }
  const halted = sim.halted()
  if (halted) throw halted.why
  return lines
}

/** Starts the nodes 3 ms apart. */
export function boots(at: number, ...nodes: readonly NodeId[]): Action[] {
  return nodes.map((node, i) => ({ at: at + 3 * i, kind: 'start', node }))
}

export function stops(at: number, ...nodes: readonly NodeId[]): Action[] {
  return nodes.map(node => ({ at, kind: 'stop', node }))
}
