import type { Heap } from '../packed/heap.ts'
import type { Layout, PackedField } from '../packed/layout.ts'
import { range } from '../packed/macros.ts'
import type { Column, Lookup } from './column.ts'
import type { Branch } from './decision-tree.ts'
import type { Write } from './field.ts'
import { Forest } from './forest.ts'
import type { Guard } from './guards.ts'
import { type KernelShape, rootsOf } from './kernel-text.ts'
import type { Effect } from './steps.ts'

/** What the compiled trees depend on. If any of it changes, they are compiled again. */
export interface CompilerTarget {
  readonly heap: Heap
  readonly layout: Layout
  readonly shape: KernelShape
  readonly columns: readonly Column[]
  readonly fanOuts: readonly number[]
  readonly guards: readonly Guard[]
}

/** The leaf of a property is never read: it only has to exist. */
const wantedValue = -1

/** Compiles the branches that the interpreter has taken into the forest. `kernel-text` describes the leaves. */
export class TreeCompiler {
  readonly target: CompilerTarget
  /** An upper bound on the number of successors that a kernel buffers for one state. */
  maxSuccessors = 0
  readonly #forest: Forest
  readonly #roots: ReturnType<typeof rootsOf>
  /** Per action, the most successors in one of its leaves. */
  readonly #successors: number[]
  /** Per counter, the effects whose uses it counts for coverage. */
  readonly #counted: (readonly Effect[])[] = []
  readonly #counterOf = new Map<Effect, number>()

  constructor(target: CompilerTarget) {
    const { heap, shape, guards, fanOuts } = target
    this.target = target
    this.#roots = rootsOf(shape)
    this.#forest = new Forest(
      heap,
      shape.regions.forest,
      shape.regions.pairs,
      this.#roots.guards + guards.length,
      fanOuts,
    )
    this.#successors = range(shape.actions).map(() => 0)
  }

  /** In words. */
  get size(): number {
    return this.#forest.size
  }

  /** Compiles the branch of every action in a state. The layout must have room for the state's successors. */
  addActions(branches: readonly Branch<Effect>[], vector: Int32Array): void {
    for (const [g, guard] of this.target.guards.entries())
      this.#forest.add(this.#roots.guards + g, this.#idsOf(guard.slots), vector, () => this.#guardLeaf(guard, branches))
    for (const [action, { queries, result }] of branches.entries()) {
      const effects = effectsOf(result)
      // Only the interpreter reports a runtime error.
      if (effects.some(one => one.breach !== undefined)) continue
      // A leaf holds constants, so the branch also depends on each slot that is updated instead of assigned.
      const updated = effects.flatMap(one => one.writes.filter(write => write.change).map(write => write.slot))
      this.#forest.add(this.#roots.actions + action, queries.concat(this.#idsOf(updated)), vector, () =>
        this.#actionLeaf(action, result, vector),
      )
    }
  }

  /** Compiles a branch in which a property has its wanted value. */
  addProperty(q: number, queries: readonly Lookup[], vector: Int32Array): void {
    this.#forest.add(this.#roots.properties + q, queries, vector, () => wantedValue)
  }

  /** Makes the kernels accept a property in every state. */
  close(q: number): void {
    this.#forest.point(this.#roots.properties + q, wantedValue)
  }

  /** Moves the workers' counts to the effects. */
  flushCounters(): void {
    const { words } = this.target.heap
    for (const region of this.#counterRegions)
      for (const [counter, effects] of this.#counted.entries()) {
        const at = (words[region] as number) + counter
        for (const effect of effects) effect.times += words[at] as number
        words[at] = 0
      }
  }

  get #counterRegions(): number[] {
    const { regions, workers } = this.target.shape
    return range(workers).map(worker => regions.counters + worker)
  }

  #idsOf(slots: readonly number[]): Lookup[] {
    return slots.map(slot => (this.target.columns[slot] as Column).whole)
  }

  /** An action that was disabled without reading another slot is disabled in all states that agree on the guard's slots. */
  #guardLeaf({ slots, actions }: Guard, branches: readonly Branch<Effect>[]): number {
    const masks = new Map(actions.map(action => [action >>> 5, -1]))
    const skipped: Effect[] = []
    for (const action of actions) {
      const { queries, result } = branches[action] as Branch<Effect>
      if (!result.idle || !queries.every(one => slots.includes(one.slot))) continue
      masks.set(action >>> 5, (masks.get(action >>> 5) as number) & ~(1 << action))
      skipped.push(result)
    }
    return this.#forest.leaf([this.#newCounter(skipped), masks.size, ...[...masks].flat()])
  }

  #actionLeaf(action: number, first: Effect, vector: Int32Array): number {
    const effects = effectsOf(first)
    const more = Math.max(0, effects.length - (this.#successors[action] as number))
    this.#successors[action] = (this.#successors[action] as number) + more
    this.maxSuccessors += more
    const counter = this.#counterOf.get(first) ?? this.#newCounter([first])
    this.#counterOf.set(first, counter)
    const masks = effects.flatMap(one => masksOf(this.target.layout, one.writes, vector))
    return this.#forest.leaf([counter, effects.length, ...masks])
  }

  #newCounter(effects: readonly Effect[]): number {
    const { heap } = this.target
    const counter = this.#counted.length
    for (const region of this.#counterRegions)
      if (counter >= heap.sizeOf(region)) heap.reserve(region, 2 * counter + 1024)
    this.#counted.push(effects)
    return counter
  }
}

function effectsOf(first: Effect): Effect[] {
  const effects: Effect[] = []
  for (let one: Effect | undefined = first; one && !one.idle; one = one.next) effects.push(one)
  return effects
}

/** Returns, for each word of a state, the bits that some writes keep and those that they set. */
function masksOf(layout: Layout, writes: readonly Write[], vector: Int32Array): number[] {
  const masks = range(2 * layout.words).map((i): number => (i % 2 === 0 ? -1 : 0))
  for (const { slot, value, change } of writes) {
    const { word, shift, mask } = layout.fields[slot] as PackedField
    const id = change ? change.of(vector[slot] as number) : value
    masks[2 * word] = (masks[2 * word] as number) & ~(mask << shift)
    masks[2 * word + 1] = ((masks[2 * word + 1] as number) & ~(mask << shift)) | (id << shift)
  }
  return masks
}
