import type { AnyMachine, Named, NodeId } from '../../../src/core/machine.ts'
import { List, mapOf, rec, setOf, type Value } from '../../../src/core/value.ts'
import { configureNode, type MachineConfig } from '../../../src/runtime/control/configure.ts'
import { createSim, type Sim } from '../../../src/simulate/sim.ts'
import { calmLinks, type Links } from '../../../src/simulate/sim-net.ts'
import { type Cast, ring } from './casts.ts'

/** A run of whole nodes on simulated clocks, disks and networks, to be recorded. Equal plans, equal traces. */
export interface Rehearsal {
  /** Nodes of a ring without it. */
  readonly cast?: () => Cast
  readonly nodes: number
  readonly seed: number
  /** Without them messages take a millisecond each and none is lost. */
  readonly links?: Links
  /** Of Votequorum, besides one vote for each node. */
  readonly options?: MachineConfig
  readonly acts: readonly Act[]
}

/** What happens, at this time in milliseconds. */
export type Act = { readonly at: number } & (
  | { readonly kind: 'start' | 'crash' | 'crashWithin' | 'stop'; readonly node: NodeId }
  | { readonly kind: 'split'; readonly groups: readonly (readonly NodeId[])[] }
  | { readonly kind: 'heal' }
  | { readonly kind: 'tell'; readonly node: NodeId; readonly signal: Named }
)

/** The lines of all traces in the order in which they were written, each with its node. */
export function rehearse(
  machineOf: (name: string) => AnyMachine,
  { cast = () => ring, nodes, seed, links = calmLinks, options = {}, acts }: Rehearsal,
): { readonly node: NodeId; readonly line: string }[] {
  const ids = Array.from({ length: nodes }, (_, i) => i + 1)
  const played = cast()
  const inRing = ids.slice(0, played.ring)
  const configs = {
    // A token that is held early, and lost soon, keeps recordings short.
    Evs: { peers: setOf(inRing), token: 400, tokenRetransmit: 95, hold: 75, consensus: 480, seqnoUnchanged: 3 },
    Totempg: { wire: false },
    Votequorum: { speaking: 'Synchronised', votes: mapOf(inRing.map(id => [id, 1] as const)), ...options },
    ...played.configs(ids),
  }
  const lines: { node: NodeId; line: string }[] = []
  const sim: Sim = createSim({
    nodes: ids.map(id => {
      const { name, machines } = played.stackOf(id)
      const made = configureNode({ name, machines: machines.map(machineOf) }, id, configs)
      if ('refused' in made) throw new Error(made.refused.join('; '))
      return made.node
    }),
    seed,
    world: { kind: 'links', links },
    record: (node, line) => lines.push({ node, line }),
    observe: (node, step) => played.answers?.(sim, node, step),
  })
  for (const act of [...acts].sort((a, b) => a.at - b.at)) {
    sim.run(act.at - sim.clock.now())
    switch (act.kind) {
      case 'start':
        sim.start(act.node)
        break
      case 'crash':
      case 'crashWithin':
        sim.crash(act.node, act.kind === 'crash' ? 'now' : 'within its next step')
        break
      case 'stop':
        sim.stop(act.node)
        break
      case 'tell':
        sim.signal(act.node, act.signal)
        break
      case 'split':
        sim.reach.split(act.groups)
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

/** `start` of each node a few milliseconds after the one before. */
export function boots(at: number, ...nodes: readonly NodeId[]): Act[] {
  return nodes.map((node, i) => ({ at: at + 3 * i, kind: 'start', node }))
}

export function stops(at: number, ...nodes: readonly NodeId[]): Act[] {
  return nodes.map(node => ({ at, kind: 'stop', node }))
}

/** `tieBreaker: Listed([…])`, as the machine takes it. */
export function listed(...order: readonly NodeId[]): Value {
  return rec({ kind: 'Listed', _1: new List(order) })
}
