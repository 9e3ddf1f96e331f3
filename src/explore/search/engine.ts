/*
 * The interface between the breadth-first search and its engines, and the choice among them.
 *
 * The engines and searches use these techniques:
 *
 * Packed states (`packed`, `kernel`). A global state is a few 32-bit words, and a step is a pair of bit masks. The search loop is
 * compiled to JavaScript or WebAssembly. The visited set holds whole states, so a hash collision loses none.
 *
 * Field by field (`fields`). A model of a single node never repeats a local step. Its handlers are therefore cached as decision
 * trees over the fields that they read. The trees are compiled for the kernels, and share their table and workers. A mask for each
 * value of a guarding field skips the actions that it disables.
 *
 * Sleep sets skip commuting actions whose successor is already known. They omit no state.
 *
 * Workers each own a part of the visited set, and expand states in rounds. A state that needs a new step is postponed. Those steps
 * are then computed in a fixed order, and only the postponed states are expanded again. So the result does not depend on the
 * number of workers. A model without a kernel has one worker, because its states consist of objects that threads cannot share, so
 * a second thread would have to compute every new step again.
 *
 * Reductions (`reduce`). Symmetry is inferred from the text of the spec. Partial-order reduction runs one node's actions alone if
 * no other node can send to it again, no fault remains, and no property is affected.
 *
 * Liveness (`live`) looks for fair strongly connected components of the state graph.
 *
 * Steered walks (`steer`) compute only the action that they take, and continue from states with rare features.
 *
 * Refinement (`refine`) is a second pass, over pairs of a concrete state and the set of abstract states that fit it.
 *
 * Distributed search (`spread`) shards the visited states by hash over MPI ranks. All ranks compute all new steps in the same
 * order, so their results equal those of one process.
 */

import { isLive } from '../../lang/temporal.ts'
import { FieldEngine } from '../fields/engine.ts'
import { type Built, type Explicit, GraphRecorder } from '../live/explicit.ts'
import type { ClosedModel } from '../model/closed.ts'
import type { PropertyValue } from '../model/property-value.ts'
import { type EngineOptions, type EngineState, PackedEngine } from '../packed/engine.ts'
import type { CheckedProperty } from '../packed/property-tables.ts'
import type { SearchListener } from '../packed/rounds.ts'
import { type Reduction, TupleEngine } from '../reduce/engine.ts'
import type { SiteCounts } from '../results/coverage.ts'
import type { LocalStates } from '../results/growth.ts'
import type { Visited } from '../results/path.ts'
import { budgetIndex, initialBudgets } from '../state/budgets.ts'
import type { Space } from '../world/space.ts'

/** Stores the visited states, numbered in order of discovery. Properties are identified by their number `q`. */
export interface Engine extends Visited {
  readonly count: number
  /** The number of transitions so far, plus one for the initial state. */
  generated: number
  readonly bytes: number
  /** Evaluates a property in a state. */
  value(q: number, index: number): PropertyValue
  /** Stops checking a property. */
  close(q: number): void
  /** Marks a state as not to be expanded. Returns false if it was already marked. */
  end(index: number): boolean
  /** The number of states in which only an ample set was expanded. */
  readonly reduced?: number

  // An engine that supports checkpoints has these.
  save?(): EngineState
  restore?(saved: EngineState, admit?: (more: number) => void): void
  /** Forgets the later states of a round that could not be completed. The engine can then only be read and saved. */
  truncate?(count: number): void
  /** Switches to a kernel once enough states are stored. Returns whether a kernel expands the states. */
  warmUp?(): boolean

  // An engine that computes local steps itself, instead of through `Space`, reports on them with these.
  readonly reducerRuns?: number
  readonly states?: LocalStates
  sizes?(): { what: string; size: number }[]
  takeCoverage?(): Record<string, SiteCounts>

  /** The state graph of a finished search, if the engine can build it faster than a second search does. */
  graph?(): Generator<Built, Explicit> | undefined
}

/** An engine that needs no other process to expand states. */
export interface LocalEngine extends Engine {
  /** Stores the initial state, which `Space.begin` has left in `Space.next`. */
  begin(): void
  /** Stores the successors of a prefix of the states `from` to `to`. Returns the first state that it did not expand. */
  expand(from: number, to: number): number
  /** Checks the properties in the states `from` to `to`, and reports mismatches to the listener. */
  check(from: number, to: number): void
}

export interface EngineChoice extends EngineOptions {
  /** The reductions to apply. They preserve the verdict and the violated properties; counts refer to the stored states. */
  readonly reduce?: Reduction
  /** Leaves out the partial-order reduction if it would not pay. */
  readonly samplesOrder?: boolean
  /** Uses `FieldEngine` if the model suits it. Such a search has no checkpoints. */
  readonly byField?: boolean
  /** The number of decision-tree branches that `FieldEngine` may cache in a small search. */
  readonly branches?: number
}

export interface EngineContext {
  readonly space: Space
  readonly checked: readonly CheckedProperty[]
  readonly listener: SearchListener
}

/** Creates the engine for a search. With `byField`, `Space.begin` must have succeeded. */
export function selectEngine({ space, checked, listener }: EngineContext, options: EngineChoice): LocalEngine {
  const { reduce, byField, expand } = options
  if (reduce) return new TupleEngine(space, checked, reduce, listener)
  if (byField && expand !== 'reference' && suitsFields(space.model))
    return new FieldEngine(space, checked, listener, { ...options, expand })
  // Kernels cannot expand a root, so `Space` must expand the first state.
  const warm = Math.max(options.warm, space.parts.mayHaveRoot ? 2 : 0)
  const newRecorder = space.model.properties.some(isLive) ? () => new GraphRecorder(space) : undefined
  return new PackedEngine(space, checked, { ...options, warm }, listener, newRecorder)
}

/** Moves the first `count` states of an engine whose linear memory is full to one without that limit, if possible. */
export function fallbackEngine(
  { space, checked, listener }: EngineContext,
  full: Engine,
  count: number,
  generated: number,
): LocalEngine | undefined {
  if (!(full instanceof PackedEngine)) return undefined
  const engine = new TupleEngine(space, checked, { classes: [] }, listener)
  engine.adopt(full, count, generated)
  return engine
}

/**
 * Whether a model is a single node on which only an operator without a budget acts, as in a TLA+-style spec. Every global state is
 * then a different local state, so a cache of whole steps never hits.
 */
export function suitsFields({ nodes, monitors, world, schedule, begins }: ClosedModel): boolean {
  const budgets = initialBudgets(world)
  const faults = [budgetIndex.crashes, budgetIndex.restarts, budgetIndex.reboots, budgetIndex.pauses]
  const machines = nodes[0]?.stack.machines ?? []
  return (
    nodes.length === 1 &&
    machines.every(one => one.rules !== undefined && one.timers.length === 0 && one.sends.length === 0) &&
    monitors.length === 0 &&
    schedule.length === 0 &&
    world.transport !== 'views' &&
    [world.clocks, world.gone, begins].every(one => one === undefined) &&
    faults.every(one => budgets[one] === 0) &&
    [budgets[budgetIndex.faults], ...budgets.slice(budgetIndex.operators)].every(left => left === -1)
  )
}
