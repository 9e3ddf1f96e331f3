import { Parts } from '../state/parts.ts'
import { defaultOrder } from '../state/views/order-text.ts'
import { renumbered } from '../tables/packing.ts'
import { actionKinds } from '../world/actions.ts'
import type { Taken } from '../world/taken.ts'
import { isBefore } from './counter-state.ts'
import { renamedEvent } from './counter-updates.ts'
import type { DroppedConstraint } from './id-order-reduction.ts'
import type { Action, Orbit } from './orbit.ts'
import { type ConcreteAction, Replayer } from './replayer.ts'
import { anywhere } from './splits.ts'
import type { StateStore } from './state-store.ts'

/** A run of the model on concrete nodes. */
export interface ConcreteTrace {
  readonly parts: Parts
  /**
   * The actions of the run, if the orbit search found it. `firstOfRole` then maps a node to the first node of its role.
   */
  readonly actions?: readonly ConcreteAction[]
  readonly firstOfRole?: (node: number) => number
  /** Every completed ring delivered all messages of its members. */
  readonly allDelivered?: boolean
  readonly first: Int32Array
  /** A runtime error at the start of the nodes or in their first ring. `first` is then no valid state. */
  readonly initialBreach?: string
  /**
   * The field `action` of a step is not an index of an enabled action here. A step with a runtime error has no valid next
   * state.
   */
  readonly steps: readonly Taken[]
}

/** An action on a path, with the constraints on the id order that were dropped from its target state. */
interface PathStep {
  readonly action: ConcreteAction
  readonly dropped: readonly DroppedConstraint[]
}

/**
 * Returns the concrete actions from an initial state to the state `index`, followed by its action `last` if given. The
 * first action only holds the ring events of the initial state.
 *
 * The store keeps only the index of each action, so every state on the path is expanded again. Storing a state
 * renumbers its nodes; `names` maps the indices of the current state to those of the initial one.
 */
export function actionsTo(store: StateStore, index: number, last?: number): ConcreteAction[] {
  const chain: number[] = []
  for (let at = index; at >= 0; at = store.parent(at)) chain.push(at)
  chain.reverse()
  const actionIndices = [...chain.map(at => store.action(at)), ...(last === undefined ? [] : [last])]
  const path: PathStep[] = []
  let names: readonly number[] = store.templates.roleOf.map((_, i) => i)
  let order = names
  for (const [i, wanted] of actionIndices.entries()) {
    let count = 0
    const record = (action: Action, next: Orbit) => {
      if (count++ !== wanted) return
      const dropped: DroppedConstraint[] = []
      const after = store.canonical(next, constraint =>
        dropped.push({ first: lookUp(constraint.first, names), second: lookUp(constraint.second, names) }),
      )
      path.push({ action: renamedAction(action, names), dropped })
      order = linearExtension(after, names)
      names = namesAfter(store, after, names)
    }
    if (i === 0) store.begin(record)
    else for (const _ of store.successors.expand(store.at(chain[i - 1] as number), record));
  }
  return placeDownNodes(assignIds(path, order, store.templates.idOrderUse?.op === 'max'))
}

function lookUp(nodes: readonly number[], names: readonly number[]): number[] {
  return nodes.map(node => names[node] as number)
}

/** Returns a total order of the nodes that satisfies the constraints of a state, by topological sorting. */
function linearExtension({ counters }: Orbit, names: readonly number[]): number[] {
  const predecessors = names.map((): number[] => [])
  for (const [i, { nodes }] of counters.groups.entries())
    for (const [j, other] of counters.groups.entries())
      if (isBefore(counters, j, i))
        for (const node of lookUp(nodes, names)) predecessors[node]?.push(...lookUp(other.nodes, names))
  const order: number[] = []
  while (order.length < names.length) {
    const next = predecessors.findIndex(
      (earlier, i) => !order.includes(i) && earlier.every(node => order.includes(node)),
    )
    if (next < 0) throw new RangeError('the order of nodes is cyclic')
    order.push(next)
  }
  return order
}

/**
 * Renames the nodes of a path by their ranks in the id order. `order` holds for the last state. The path is walked
 * backwards, and wherever a constraint was dropped, its interchangeable nodes swap ranks so that it holds again.
 * `reverse` is set if the machines choose the highest id.
 */
function assignIds(path: readonly PathStep[], order: readonly number[], reverse: boolean): ConcreteAction[] {
  const result: ConcreteAction[] = []
  const ranks: number[] = []
  for (const [rank, node] of order.entries()) ranks[node] = reverse ? order.length - 1 - rank : rank
  for (const { action, dropped } of [...path].reverse()) {
    for (const { first, second } of [...dropped].reverse()) {
      const both = lookUp([...first, ...second], ranks).sort((a, b) => (reverse ? b - a : a - b))
      for (const [i, node] of [...first, ...second].entries()) ranks[node] = both[i] as number
    }
    result.push(withRanks(action, [...ranks]))
  }
  return result.reverse()
}

function withRanks({ blocks, neighbour, ...action }: ConcreteAction, ranks: readonly number[]): ConcreteAction {
  const rankOf = (node: number) => ranks[node] as number
  return {
    ...action,
    node: rankOf(action.node),
    ...(blocks && { blocks: blocks.map((_, i) => blocks[ranks.indexOf(i)] as number) }),
    ...(neighbour !== undefined && { neighbour: rankOf(neighbour) }),
    events: action.events.map(event => renamedEvent(event, rankOf)),
  }
}

/**
 * Resolves `anywhere` in each change of the network. The path is walked backwards, and a node that is down is put into
 * the block of the `Action.neighbour` of the later restart or split that involves it.
 */
function placeDownNodes(actions: readonly ConcreteAction[]): ConcreteAction[] {
  const neighbours = new Map<number, number>()
  const blockOf = (node: number, blocks: readonly number[]): number => {
    const seen = new Set<number>()
    for (let at: number | undefined = node; at !== undefined && !seen.has(at); at = neighbours.get(at)) {
      if (blocks[at] !== anywhere) return blocks[at] as number
      seen.add(at)
    }
    return blocks.find(block => block !== anywhere) ?? 0
  }
  const result: ConcreteAction[] = []
  for (const action of [...actions].reverse()) {
    const { blocks, node, neighbour: other } = action
    if (!blocks) {
      if (actionKinds[action.kind] === 'restart' && other !== undefined) neighbours.set(node, other)
      result.push(action)
      continue
    }
    const resolved = blocks.map((_, i) => blockOf(i, blocks))
    result.push({ ...action, blocks: renumbered(resolved) })
    // A healing or a repartition of all nodes frees the nodes that are down, so later neighbours no longer bind them.
    if (other === undefined) neighbours.clear()
    else
      for (const [i, block] of blocks.entries())
        if (block === Math.max(...blocks) && i !== other) neighbours.set(i, other)
  }
  return result.reverse()
}

function renamedAction(
  { kind, node, arg, blocksOf, neighbour, events }: Action,
  names: readonly number[],
): ConcreteAction {
  const to = (index: number) => names[index] as number
  const blocks = blocksOf?.()
  const moved: number[] = []
  for (const [i, block] of (blocks ?? []).entries()) moved[to(i)] = block
  return {
    kind,
    node: to(node),
    arg,
    ...(blocks && { blocks: moved }),
    ...(neighbour !== undefined && { neighbour: to(neighbour) }),
    events: events.map(event => renamedEvent(event, to)),
  }
}

/**
 * Returns `names` for a state as the store decodes it, which numbers the nodes of each role consecutively through the
 * groups. The nodes of a group are interchangeable, so they are taken in ascending order.
 */
function namesAfter({ templates }: StateStore, state: Orbit, names: readonly number[]): number[] {
  const { roles } = templates
  const next = roles.map(() => 0)
  const result: number[] = []
  for (const { template, nodes } of state.counters.groups) {
    const { role } = templates.at(template)
    for (const name of lookUp(nodes, names).sort((a, b) => a - b)) {
      result[(roles[role] as readonly number[])[next[role] as number] as number] = name
      next[role] = (next[role] as number) + 1
    }
  }
  return result
}

/** Executes the actions on concrete nodes, and returns the trace. */
export function replay(
  parts: Parts,
  actions: readonly ConcreteAction[],
  firstOfRole: (node: number) => number,
): ConcreteTrace {
  const replayer = new Replayer(parts, firstOfRole)
  const [initial, ...rest] = actions
  const initialBreach = replayer.begin(initial?.events ?? [])
  const first = replayer.state.slice()
  const steps = rest.map((action, index) => {
    const { arg, why, breach } = replayer.play(action)
    return {
      action: index,
      kind: action.kind,
      node: action.node,
      arg,
      next: replayer.state.slice(),
      ...(why.length > 0 && { why: why.join('; ') }),
      ...(breach !== undefined && { breach }),
    }
  })
  const { allDelivered } = replayer
  return {
    parts,
    first,
    steps,
    actions,
    firstOfRole,
    allDelivered,
    ...(initialBreach !== undefined && { initialBreach }),
  }
}

/**
 * Replays the actions, and simplifies the rings greedily. A ring gets the default order, in which all turns come first
 * and messages follow in the order of ids, if the trace still `violates` the property. The counterexample then mentions
 * only orders that it needs.
 */
export function replaySimplified(
  parts: Parts,
  actions: readonly ConcreteAction[],
  firstOfRole: (node: number) => number,
  violates: (trace: ConcreteTrace) => boolean,
): ConcreteTrace {
  let best = replay(parts, actions, firstOfRole)
  if (best.steps.every(step => step.why === undefined)) return best
  let current = actions
  for (const [d, { events }] of actions.entries())
    for (const [r, event] of events.entries()) {
      if (event.kind !== 'formed' && event.kind !== 'delivered') continue
      const action = current[d] as ConcreteAction
      const candidate = current.with(d, {
        ...action,
        events: action.events.with(r, { ...event, order: defaultOrder(event.order) }),
      })
      const trace = replay(parts, candidate, firstOfRole)
      if (!trace.allDelivered || !violates(trace)) continue
      current = candidate
      best = trace
    }
  return best
}

/** For each node, maps a condition, keyed by machine and site, to the truth values that it had on a trace. */
type ConditionValues = readonly ReadonlyMap<string, ReadonlySet<boolean>>[]

/** Replays a trace with empty step caches, so that every condition is evaluated again, and records the values. */
export function conditionValuesOn({ parts, actions, firstOfRole }: ConcreteTrace): ConditionValues {
  const values = parts.locals.map(() => new Map<string, Set<boolean>>())
  if (!actions || !firstOfRole) return values
  let replayer: Replayer | undefined
  const fresh = new Parts(parts.model, (machine, site, held) => {
    const ofNode = values[replayer?.node ?? 0] as Map<string, Set<boolean>>
    const name = `${machine} ${site}`
    if (held !== undefined) ofNode.set(name, (ofNode.get(name) ?? new Set()).add(held))
  })
  replayer = new Replayer(fresh, firstOfRole, parts)
  const [initial, ...rest] = actions
  replayer.begin(initial?.events ?? [])
  for (const action of rest) replayer.play(action)
  return values
}
