import type { AnyMachine, NodeId } from '../../../src/core/machine.ts'
import { differences, type ObservedQuorum } from '../quorum/scenario.ts'
import { Prediction, slack } from './predict.ts'
import type { Recording } from './record.ts'

/** The result of comparing a recording of real nodes with the reducers. */
export interface Comparison {
  /** The number of single comparisons. */
  readonly looks: number
  /** These counts and `unexplained` are described in `Prediction`. */
  readonly turns: number
  readonly late: number
  readonly rings: number
  readonly orderDependent: number
  readonly exhaustive: number
  readonly lateDependent: number
  readonly unexplained: readonly string[]
  /** Messages and answers to operators that the reducers cannot have produced. */
  readonly violations: readonly string[]
  /** The first snapshot in which a node differs from the model. */
  readonly first?: Mismatch
}

export interface Mismatch {
  readonly step: number
  readonly rows: readonly {
    readonly node: NodeId
    readonly real: ObservedQuorum | undefined
    readonly model: ObservedQuorum | undefined
    readonly fields: readonly string[]
  }[]
}

/** Replays a recording through the reducers. If the order of a timer and an input is ambiguous, late timers are tried too. */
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

function differingFields(real: ObservedQuorum | undefined, model: ObservedQuorum | undefined): string[] {
  if (real && model) return differences(real, model).map(one => one.field)
  return real || model ? ['up'] : []
}
