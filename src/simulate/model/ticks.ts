import type { Named, NodeId } from '../../core/machine.ts'
import { List, rec, setOf } from '../../core/value.ts'
import type { Action } from '../fault.ts'
import type { Sim } from '../sim.ts'

/** Milliseconds between two signals. */
export const tick = 100

/** The variant by which the signal names the last action. */
const variants: Readonly<Record<Exclude<Action['kind'], 'signal'>, string>> = {
  crash: 'Dies',
  crashWithin: 'Dies',
  leave: 'Leaves',
  restart: 'Boots',
  reboot: 'Boots',
  pause: 'Pauses',
  resume: 'Resumes',
  split: 'Splits',
  heal: 'Heals',
  cut: 'Cuts',
  mend: 'Heals',
}

/** Periodically sends the signal that `clocks running … tells` names. Returns a function to call before each action. */
export function startTicks(
  sim: Sim,
  ids: readonly NodeId[],
  kind: string,
  send: (signal: Named) => void,
): (action: Action) => void {
  let since = 0
  // Nodes that start together are in the same situation as after a partition heals.
  let last = variants.heal
  const report = () =>
    send(
      rec({
        kind,
        quiet: sim.clock.now() - since,
        last,
        parts: new List(partitionOf(sim, ids).map(part => setOf(part))),
      }),
    )
  const schedule = () =>
    sim.clock.at(sim.clock.now() + tick, () => {
      report()
      schedule()
    })
  schedule()
  return action => {
    if (action.kind === 'signal') return
    since = sim.clock.now()
    last = variants[action.kind]
    report()
  }
}

/** Returns the sets of connected nodes, or none while a link works in one direction only or a node is paused. */
function partitionOf(sim: Sim, ids: readonly NodeId[]): NodeId[][] {
  const up = ids.filter(sim.up)
  const both = (a: NodeId, b: NodeId) => sim.reach.reaches(a, b) && sim.reach.reaches(b, a)
  const either = (a: NodeId, b: NodeId) => sim.reach.reaches(a, b) || sim.reach.reaches(b, a)
  if (up.some(a => sim.paused(a) || up.some(b => either(a, b) && !both(a, b)))) return []
  const parts = up.map(a => up.filter(b => both(a, b)))
  return parts.filter((part, i) => part[0] === up[i])
}
