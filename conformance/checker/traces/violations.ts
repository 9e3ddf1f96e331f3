import type { ControllerState } from '../../../gen/cluster/controller.ts'
import type { Finished } from '../../../gen/cluster/messages.ts'
import type { RecordedActivityState, RecordedFencingState } from '../../../gen/cluster/models/evidence.ts'
import { alone } from '../../../gen/cluster/models/whole-nodes.ts'
import type { VotequorumState } from '../../../gen/votequorum/votequorum.ts'
import { listed } from '../../../src/core/lists.ts'
import type { AnyMachine, MachineState, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { nameIn, sourceNameOf } from '../../../src/core/source-names.ts'
import { show } from '../../../src/explore/model/difference.ts'
import { entryIn } from '../../../src/runtime/resources/cluster.ts'
import type { Violation } from './property-checker.ts'

export type Fields = Readonly<Record<string, unknown>>

export function failedAssertion(
  machine: AnyMachine,
  property: string,
  site: Site | undefined,
  signal: Named,
  at: NodeId,
  state: MachineState,
): Violation {
  // Show the value of the first field that the assertion mentions.
  const words = site?.text.match(/\w+/g) ?? []
  const [field] = words.flatMap(word => machine.state.filter(one => one.name === word || one.source === word))
  const value = field
    ? `, with ${sourceNameOf(field)} = ${show((state as unknown as Fields)[field.name], field.shape).slice(0, 600)}`
    : ''
  return {
    property,
    why: `the monitor ${machine.name} rejects ${nameIn([machine], signal)} at node ${at}${site ? ` (${site.text})` : ''}${value}`,
    ...(site && { site }),
  }
}

/** The state in which a property has failed. Only an assertion of a monitor has `signal` and `monitor`. */
export interface Scene {
  readonly at: NodeId
  readonly signal?: Named
  readonly monitor?: MachineState
  /** For each running node, the states of its machines. */
  readonly nodes: ReadonlyMap<NodeId, (machine: string) => unknown>
}

/** What the violation of one of Muster's guarantees means to an operator. The invariants of the protocols have only their formulas. */
export function meaningOf(property: string, scene: Scene): string | undefined {
  const nameOf = (node: NodeId): string =>
    statesOf<ControllerState>(scene, 'Controller')
      .map(([, one]) => entryIn(one.replica.cluster, node)?.name)
      .find(Boolean) ?? `node ${node}`
  try {
    return meanings[property]?.(scene, { own: nameOf(scene.at), of: nodes => listed([...nodes].map(nameOf)) })
  } catch (error) {
    // The state of an earlier release, or of an edited spec, may lack a field.
    if (error instanceof TypeError) return undefined
    throw error
  }
}

interface Names {
  readonly own: string
  readonly of: (nodes: Iterable<NodeId>) => string
}

const meanings: Readonly<Record<string, (scene: Scene, names: Names) => string | undefined>> = {
  once: ({ at, signal, monitor }, { own, of }) => {
    const { name, task } = (signal as Finished).job
    const isPromotion = task === 'promote'
    const { active } = monitor as unknown as RecordedActivityState
    const [, nodes = []] = [...active].find(([role]) => role.resource === name && role.promoted === isPromotion) ?? []
    const others = of([...nodes].filter(one => one !== at))
    return isPromotion
      ? `${name} was promoted on ${own} while it may still have been promoted on ${others}`
      : `${name} was started on ${own} while ${others} may still have had it`
  },
  runsOnce: (scene, { of }) => {
    const running = statesOf<ControllerState>(scene, 'Controller').flatMap(([node, { own, replica }]) =>
      alone(own, replica.cluster.cib).items.map(name => ({ name, node })),
    )
    const twice = [...Map.groupBy(running, one => one.name)].filter(([, all]) => all.length > 1)
    const clauses = twice.map(([name, all]) => `${name} was running on ${of(all.map(one => one.node))} at once`)
    return clauses.length > 0 ? listed(clauses, 3) : undefined
  },
  oneQuorate: (scene, { of }) => {
    const quorate = statesOf<VotequorumState>(scene, 'Votequorum').filter(([, one]) => one.quorate && !one.syncing)
    const partitions = new Set(quorate.flatMap(([, { current }]) => (current.size > 0 ? `that of ${of(current)}` : [])))
    return `separate partitions had quorum at once: ${[...partitions].join(', and ')}`
  },
  reallyOff: ({ at, monitor }, { own }) => {
    const { declaredOff, active } = monitor as unknown as RecordedActivityState
    const twice = [...declaredOff].filter(([role, nodes]) => nodes.has(at) && active.has(role))
    const names = listed([...new Set(twice.map(([role]) => role.resource))], 3)
    return `an operator had confirmed that ${own} was off, but it still had ${names} after the start elsewhere`
  },
  staysAway: (scene, names) => `${fenced(scene, names)}, but rejoined the ring without a restart`,
  runsNothing: (scene, names) => `${fenced(scene, names)}, but still ran ${(scene.signal as Finished).job.name}`,
  neverExits: (scene, names) => `${fenced(scene, names)}, but kept running until its shutdown`,
  oneOwner: (_, { own }) => `the ticket was granted to ${own} while another site may still have had it`,
  neverReverted: (_, { own }) => `${own} went back to an older CIB, which lacks an acknowledged change`,
  loserKept: (_, { own }) => `${own} dropped a CIB with an acknowledged change, and kept no copy of it`,
  neverMissed: (_, { own }) => `the ring of ${own} acted on a CIB that lacks an acknowledged change`,
}

function fenced({ at, monitor }: Scene, { own, of }: Names): string {
  const fencer = (monitor as unknown as RecordedFencingState).survivors.get(at)
  return `${own} counted as fenced${fencer === undefined ? '' : ` by ${of([fencer])}`}`
}

function statesOf<S>({ nodes }: Scene, machine: string): (readonly [NodeId, S])[] {
  return [...nodes].flatMap(([node, stateOf]) => (stateOf(machine) ? [[node, stateOf(machine) as S] as const] : []))
}
