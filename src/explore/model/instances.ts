import type { NodeId } from '../../core/machine.ts'
import type { Value } from '../../core/value.ts'
import { type Environment, evaluate } from '../../lang/interpret/evaluate.ts'
import type { TExpr } from '../../lang/typed.ts'
import type { ClosedModel, Instance, Instances, View } from './closed.ts'

/** The limit on instances of one condition. More would not be worth the memory. */
const most = 4096

/** Splits a condition into instances. Returns `undefined` unless it begins with a quantifier over fixed groups of nodes. */
export function instancesOf(
  condition: TExpr,
  ids: ReadonlyMap<string, readonly NodeId[]>,
  environment: (view: View) => Environment,
  file: string,
): Instances | undefined {
  if (condition.kind !== 'quantified' || condition.ranges.length > 2) return undefined
  const { quantifier, ranges, body } = condition
  let chosen: { readonly nodes: readonly NodeId[]; readonly locals: Readonly<Record<string, Value>> }[] = [
    { nodes: [], locals: {} },
  ]
  for (const { source, slots } of ranges) {
    const [slot, second] = slots
    const group = source.kind === 'group' && source.group !== 'alive' ? ids.get(source.group) : undefined
    if (!group || !slot || second || group.length * chosen.length > most) return undefined
    chosen = chosen.flatMap(one =>
      group.map(id => ({ nodes: [...one.nodes, id], locals: { ...one.locals, [slot.slot]: id } })),
    )
  }
  const each = chosen.map(({ nodes, locals }) => ({
    nodes,
    evaluate: (view: View) =>
      evaluate(body, Object.create(environment(view), { locals: { value: locals } }), file) === true,
  }))
  return { all: quantifier === 'forall', negated: quantifier === 'no', each }
}

/** A view that records which nodes have been read since `resetReads`, and whether any other part of the state has. */
export interface TrackingView extends View {
  readonly resetReads: () => void
  /** A bit mask by node index. */
  readonly nodes: number
  readonly readsOther: boolean
}

/** With this many distinct projections of one node, the cache is bypassed. */
const mostProjections = 64
const unknown = 0

/** Evaluates a quantified condition, and caches each instance on the projections of its nodes' local states. */
export class InstanceValues {
  readonly #instances: Instances
  readonly #projection: (node: number, local: number) => number
  /** By instance, the first node and the second, which may be the same. */
  readonly #nodes: Uint8Array
  /** By node, the id of its projection in the current state. */
  readonly #projections: Int32Array
  /** By instance and the projections of its nodes: 0 unknown, 1 false, 2 true. */
  #known = new Uint8Array(0)
  /** The number of bits that the table has for the id of a projection. */
  #bits = 1

  constructor(instances: Instances, model: ClosedModel, projection: (node: number, local: number) => number) {
    this.#instances = instances
    this.#projection = projection
    this.#nodes = Uint8Array.from(instances.each.flatMap(({ nodes: [a, b] }) => [(a ?? 1) - 1, (b ?? a ?? 1) - 1]))
    this.#projections = new Int32Array(model.nodes.length)
  }

  /** Reads are tracked in a bit mask, so models with more than 31 nodes are not supported. */
  static of(model: ClosedModel, instances: Instances | undefined, projection: (node: number, local: number) => number) {
    return instances && model.nodes.length <= 31 ? new InstanceValues(instances, model, projection) : undefined
  }

  value(state: Int32Array, view: TrackingView): boolean {
    const { all, negated, each } = this.#instances
    const most = this.#project(state)
    if (most >= mostProjections) {
      for (const one of each) if (one.evaluate(view) !== all) return !all !== negated
      return all !== negated
    }
    const bits = this.#tableFor(most)
    const [nodes, projections, known] = [this.#nodes, this.#projections, this.#known]
    for (let i = 0; i < each.length; i++) {
      const x = projections[nodes[2 * i] as number] as number
      const y = projections[nodes[2 * i + 1] as number] as number
      const at = (((i << bits) + x) << bits) + y
      const held = known[at] as number
      const value = held === unknown ? this.#evaluate(i, at, view) : held === 2
      if (value !== all) return !all !== negated
    }
    return all !== negated
  }

  /** Projects the local states of all nodes, and returns the largest id. */
  #project(state: Int32Array): number {
    let most = 0
    for (let node = 0; node < this.#projections.length; node++) {
      const one = this.#projection(node, state[node] as number)
      this.#projections[node] = one
      if (one > most) most = one
    }
    return most
  }

  #tableFor(most: number): number {
    while (most >= 1 << this.#bits || this.#known.length === 0) {
      if (most >= 1 << this.#bits) this.#bits++
      this.#known = new Uint8Array(this.#instances.each.length << (2 * this.#bits))
    }
    return this.#bits
  }

  #evaluate(i: number, at: number, view: TrackingView): boolean {
    view.resetReads()
    const value = (this.#instances.each[i] as Instance).evaluate(view)
    const own = (1 << (this.#nodes[2 * i] as number)) | (1 << (this.#nodes[2 * i + 1] as number))
    if (!view.readsOther && (view.nodes & ~own) === 0) this.#known[at] = value ? 2 : 1
    return value
  }
}
