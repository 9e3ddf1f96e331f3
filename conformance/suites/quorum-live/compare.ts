import type { AnyMachine, NodeId } from '../../../src/core/machine.ts'
import { differences, type Seen } from '../quorum/scenario.ts'
import { Prediction, slack } from './predict.ts'
import type { Recording } from './record.ts'

/** Where real nodes and the reducers part; empty lists when they do not. */
export interface Comparison {
  /** Single comparisons. */
  readonly looks: number
  /** Turns in which nodes spoke, and those in which others had been heard before. */
  readonly turns: number
  readonly late: number
  /** Of rings: see `Prediction`. */
  readonly rings: number
  readonly orderDependent: number
  readonly exhaustive: number
  readonly lateDependent: number
  readonly unexplained: readonly string[]
  /** What was heard or answered, and nobody can have said so. */
  readonly violations: readonly string[]
  /** The first look at which a node shows something else. */
  readonly first?: Mismatch
}

export interface Mismatch {
  readonly step: number
  readonly rows: readonly {
    readonly node: NodeId
    readonly real: Seen | undefined
    readonly model: Seen | undefined
    readonly fields: readonly string[]
  }[]
}

/** Plays what the ring did through the reducers. Where a timer was due just then, it may have fired before or after. */
export function compare(recording: Recording, machine: AnyMachine): Comparison {
  const early = compareWith(recording, machine, 0)
  if (agrees(early.comparison) || !early.ambiguous) return early.comparison
  const late = compareWith(recording, machine, slack)
  return agrees(late.comparison) ? late.comparison : early.comparison
}

export function agrees({ violations, first }: Comparison): boolean {
  return violations.length === 0 && !first
}

function compareWith(
  recording: Recording,
  machine: AnyMachine,
  late: number,
): { readonly comparison: Comparison; readonly ambiguous: boolean } {
  const prediction = new Prediction(recording, machine, late)
  let looks = 0
  let first: Mismatch | undefined
  for (const { step, rows } of recording.snapshots) {
    const both = rows.map(({ node, at, seen }) => {
      const model = prediction.at(at, node)
      looks++
      return { node, real: seen, model, fields: differingFields(seen, model) }
    })
    if (!first && both.some(one => one.fields.length > 0)) first = { step, rows: both }
  }
  const { ambiguous, violations, turns, rings, orderDependent, exhaustive, lateDependent, unexplained } = prediction
  const counts = { turns, late: prediction.late, rings, orderDependent, exhaustive, lateDependent }
  const comparison = { looks: looks + prediction.looks, ...counts, unexplained, violations, ...(first && { first }) }
  return { ambiguous, comparison }
}

function differingFields(real: Seen | undefined, model: Seen | undefined): string[] {
  if (real && model) return differences(real, model).map(one => one.field)
  return real || model ? ['up'] : []
}
