import type { NodeId } from '../../../../src/core/machine.ts'
import { armed } from '../../../../src/core/stack.ts'
import { nameOf } from '../../../../src/explore/state/clock.ts'
import type { TWorld } from '../../../../src/lang/typed.ts'
import { isRealTime } from '../runtime/report.ts'
import { lateSlack } from '../runtime/rules.ts'
import { type History, isStart, locationOf, type Step } from './history.ts'
import { LocalState } from './local-states.ts'
import type { Order } from './order.ts'

/** What has become of the nodes where their traces end. Every kind of property is checked with this one reading. */
export interface Ends {
  /** The nodes that the run has outlasted: they stopped well before its end, or a timer of theirs is long overdue. */
  readonly down: readonly NodeId[]
  /** The nodes that stopped at the end of the run, or whose timer is only just overdue. That may be how the run was ended. */
  readonly ending: readonly NodeId[]
  /** The other nodes whose last line is neither a stop nor a crash. They may still run. */
  readonly silent: readonly NodeId[]
  /** For the last line of an incarnation that crashed, by its location: the latest time at which that may have happened. */
  readonly crashedBy: ReadonlyMap<string, number>
}

export function endsOf(history: History, order: Order): Ends {
  const ends = { down: [] as NodeId[], ending: [] as NodeId[], silent: [] as NodeId[] }
  const crashedBy = new Map([...history.values()].flatMap(steps => [...latestCrashes(steps)]))
  // Without an order of the nodes' steps, the run outlasts none of them.
  const ordered = order.by === 'messages' ? [] : order.steps
  const lastAction = ordered.findLastIndex(step => step.action !== 'stop')
  const end = ordered.at(-1)?.time ?? -Infinity
  for (const [node, steps] of history) {
    const last = steps.at(-1)
    if (!last || last.action === 'crash') continue
    if (last.action === 'stop') {
      const { time = 0 } = last
      const isEarly = !isRealTime(time) || (ordered[lastAction]?.time ?? 0) > time + lateSlack
      ends[isEarly && ordered.lastIndexOf(last) < lastAction ? 'down' : 'ending'].push(node)
    } else {
      const overdue = end - (crashedBy.get(locationOf(last)) as number)
      ends[overdue > lateSlack ? 'down' : overdue > 0 ? 'ending' : 'silent'].push(node)
    }
  }
  return { ...ends, crashedBy }
}

/** A running node would have taken a step by the deadline of its first timer, and one that restarts has crashed before that. */
function* latestCrashes(steps: readonly Step[]): Generator<[location: string, time: number]> {
  const times = new Map<string, number>()
  for (let local = steps.length > 0 ? new LocalState({ steps }) : undefined; local; local = local.next) {
    const { step, effects, state, at } = local
    for (const { machine, effect } of effects)
      if (effect.kind === 'arm')
        times.set(nameOf({ machine, timer: effect.timer }), (step.time ?? Infinity) + effect.most)
    const next = steps[at + 1]
    if (typeof step.action === 'string' || (next && !isStart(next))) continue
    yield [
      locationOf(step),
      Math.min(next?.time ?? Infinity, ...armed(state).map(one => times.get(nameOf(one)) ?? Infinity)),
    ]
  }
}

/** The sets of further nodes that may have crashed after their last lines, as far as the world has crashes. */
export function unseenCrashes({ ending, silent }: Ends, world: TWorld): (readonly NodeId[])[] {
  return crashesIn(world) ? eachAndAll([...ending, ...silent]) : []
}

export function crashesIn({ faults }: TWorld): boolean {
  return faults.crashes > 0 || faults.reboots > 0
}

export function eachAndAll(nodes: readonly NodeId[]): (readonly NodeId[])[] {
  return [...nodes.slice(0, 16).map(node => [node]), ...(nodes.length > 1 ? [nodes] : [])]
}
