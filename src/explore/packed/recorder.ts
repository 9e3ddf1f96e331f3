import type { Outcome } from '../state/locals.ts'
import type { PropertyEvaluator } from '../state/property-evaluator.ts'

/** What the packed engine needs of `GraphRecorder` in `../live/explicit.ts`, which documents the members. */
export interface Recorder<Graph> {
  readonly bytes: number
  begin(from: number, open: boolean): Int32Array
  add(kind: number, node: number, arg: number, outcome: Outcome | undefined): number
  complete(bounds: readonly PropertyEvaluator[]): Generator<{ readonly states: number; readonly bytes: number }, Graph>
}
