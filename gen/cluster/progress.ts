// Written by `npm run gen` from spec/cluster/progress.mu. Do not edit.

import {
  alter,
  append,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  mapValues,
  merge,
  pairs,
  put,
  size,
  toSet,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import { isProbe } from '../cluster/outcomes.ts'
import { type Step, type StepCommand, StepCommandShape } from '../cluster/steps.ts'
import { taskStart } from '../policy/ocf.ts'

/**
 * An index of a transition's steps, so that handling a result does not need a scan of the graph. `ClusterRules`
 * (cluster/models/single-faults) checks that the incrementally updated index equals `indexOf(steps)` (`indexed`).
 */

const file = 'spec/cluster/progress.mu'
const { int } = partialOps(file)

/**
 * The index.
 *
 * - `followers`: for each step, the steps that wait for it.
 * - `flying`: the operations in flight, with the ids of their steps.
 * - `load`: for each host, how many of those count towards its window, the controller's limit on probes and starts in flight per node.
 * - `fences`, `releases`: the fencing steps and the shutdown steps.
 */
export type StepIndex = Rec & {
  readonly followers: SortedMap<number, SortedSet<number>>
  readonly flying: SortedMap<StepCommand, SortedSet<number>>
  readonly load: SortedMap<number, number>
  readonly fences: SortedSet<number>
  readonly releases: SortedSet<number>
}

export const StepIndexShape: RecordShape = {
  kind: 'record',
  name: 'StepIndex',
  tag: false,
  fields: [
    { name: 'followers', shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'set', of: { kind: 'int' } } } },
    { name: 'flying', shape: { kind: 'map', key: StepCommandShape, of: { kind: 'set', of: { kind: 'int' } } } },
    { name: 'load', shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } } },
    { name: 'fences', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'releases', shape: { kind: 'set', of: { kind: 'int' } } },
  ],
}

const StepIndex$ = maker<StepIndex>('followers', 'flying', 'load', 'fences', 'releases')

export const noSteps: StepIndex = StepIndex$({
  followers: emptyMap<number, SortedSet<number>>(),
  flying: emptyMap<StepCommand, SortedSet<number>>(),
  load: emptyMap<number, number>(),
  fences: emptySet<number>(),
  releases: emptySet<number>(),
})

export function indexOf(steps: SortedMap<number, Step>): StepIndex {
  let followers: SortedMap<number, List<number>> = emptyMap<number, List<number>>()
  for (const [id, s] of pairs(steps)) {
    for (const other of s.after.items) {
      if (has(steps, other)) {
        followers = put(followers, other, append(get(followers, other) ?? List.of<number>(), id))
      }
    }
  }
  let index: StepIndex = StepIndex$({
    followers: mapValues(followers, all => toSet(all)),
    flying: emptyMap<StepCommand, SortedSet<number>>(),
    load: emptyMap<number, number>(),
    fences: setOf<number>(pairs(steps).filter(([id2, s2]) => s2.deed.kind === 'Fences').map(([id2, s2]) => id2)),
    releases: setOf<number>(pairs(steps).filter(([id3, s3]) => s3.deed.kind === 'Releases').map(([id3, s3]) => id3)),
  })
  for (const [id4, s4] of pairs(steps)) {
    if (s4.begun) {
      index = withBegun(index, id4, s4.deed)
    }
  }
  return index
}

/**
 * The host whose window an action occupies. Only probes and starts do: other actions are urgent, or follow a probe or a start.
 */
export function windowOf(command: StepCommand): number | null {
  if (command.kind === 'Runs') {
    const { host: h, job } = command
    if (isProbe(job) || job.task === taskStart) {
      return h
    }
  }
  {
    return null
  }
}

export function withLoadChanged(
  load: SortedMap<number, number>,
  command: StepCommand,
  more: number,
): SortedMap<number, number> {
  if (windowOf(command) === null) {
    return load
  }
  const host = windowOf(command) ?? 0
  const now = int((get(load, host) ?? 0) + more, '52:13')
  return now === 0 ? dropKeys(load, setOf<number>([host])) : merge(load, mapOf<number, number>([[host, now]]))
}

/** The index after a step has begun. */
export function withBegun(index: StepIndex, id: number, command: StepCommand): StepIndex {
  let index2: StepIndex = index
  if (command.kind === 'Runs') {
    index2 = alter(index2, {
      flying: put(
        index2.flying,
        command,
        union(get(index2.flying, command) ?? emptySet<number>(), setOf<number>([id])),
      ),
    })
  }
  index2 = alter(index2, { load: withLoadChanged(index2.load, command, 1) })
  return index2
}

/** The index after a step has finished. */
export function withoutStep(index: StepIndex, id: number, step: Step): StepIndex {
  const command = step.deed
  const others = without(get(index.flying, command) ?? emptySet<number>(), setOf<number>([id]))
  return StepIndex$({
    followers: dropKeys(index.followers, setOf<number>([id])),
    flying: size(others) === 0
      ? dropKeys(index.flying, setOf<StepCommand>([command]))
      : merge(index.flying, mapOf<StepCommand, SortedSet<number>>([[command, others]])),
    load: step.begun ? withLoadChanged(index.load, command, -1) : index.load,
    fences: without(index.fences, setOf<number>([id])),
    releases: without(index.releases, setOf<number>([id])),
  })
}
