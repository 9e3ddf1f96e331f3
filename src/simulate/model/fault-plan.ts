/*
 * The faults of a model with `clocks running`. Unlike `RandomFaults`, a plan spends every budget in full. The named
 * mutants are caught within a fixed range of seeds, so the order of the random draws matters.
 */

import type { NodeId } from '../../core/machine.ts'
import type { Random } from '../../core/random.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import { mayHave } from '../../lang/typed.ts'
import type { Action } from '../fault.ts'
import type { Sim } from '../sim.ts'
import type { Run } from './run.ts'

const budgets = ['crashes', 'reboots', 'partitions', 'cuts', 'pauses'] as const

/** Schedules the faults and their repairs in a random order. Returns the time of the last repair. */
export function planFaults(run: Run, { nodes, world }: ClosedModel, r: Random): number {
  const { least, most, leaving } = world.running as NonNullable<typeof world.running>
  const { clock, up, paused } = run.sim
  const ids = nodes.map(one => one.self)
  const left = { ...world.faults }
  const repairs: Action[] = []

  function next(): Action | undefined {
    const open = budgets.filter(budget => left[budget] > 0)
    if (repairs.length > 0 && (open.length === 0 || r.chance(0.5)))
      return repairs.splice(r.between(0, repairs.length - 1), 1)[0]
    if (open.length === 0) return undefined
    const budget = r.pick(open)
    left[budget]--
    if (budget === 'partitions') return partition()
    if (budget === 'cuts') return cut()
    const running = ids.filter(id => up(id) && !paused(id))
    const exposed = running.filter(id => mayHave(world, budget, id))
    if (running.length < 2 || exposed.length === 0) return undefined
    const node = r.pick(exposed)
    if (budget === 'reboots') return { kind: 'reboot', node }
    if (budget === 'pauses') {
      repairs.push({ kind: 'resume', node })
      return { kind: 'pause', node }
    }
    if (world.faults.restarts > 0) repairs.push({ kind: 'restart', node })
    return { kind: leaving && r.chance(0.5) ? 'leave' : 'crash', node }
  }

  function cut(): Action {
    const from = r.pick(ids)
    const to = r.pick(ids.filter(id => id !== from))
    repairs.push({ kind: 'mend', from, to })
    return { kind: 'cut', from, to }
  }

  function partition(): Action {
    const sides = new Map(ids.map(id => [id, r.between(0, 1)]))
    const one = r.pick(ids)
    sides.set(one, 0)
    sides.set(r.pick(ids.filter(id => id !== one)), 1)
    repairs.push({ kind: 'heal' })
    return { kind: 'split', groups: [0, 1].map(side => ids.filter(id => sides.get(id) === side)) }
  }

  // There is a slot for each fault and one for its repair. A slot without an enabled action stays empty.
  const slots = 2 * budgets.reduce((sum, budget) => sum + left[budget], 0)
  let at = 0
  for (let slot = 0; slot < slots; slot++) {
    at += r.between(least, most)
    clock.at(at, () => {
      const action = next()
      if (action) run.inject(action)
    })
  }
  clock.at(at + least, () => {
    for (const repair of repairs.splice(0)) run.inject(repair)
  })
  return at + least
}

/** Schedules the operator's signals and the message losses at random times before `end`. */
export function planSignalsAndLosses(sim: Sim, model: ClosedModel, r: Random, end: number): void {
  const { world } = model
  // Losses are spread out. Otherwise a token and all its retransmissions would sometimes be lost together.
  const apart = end / world.lossy
  for (let i = 0; i < world.lossy; i++) {
    const at = Math.round((i + r.between(0, 500) / 1000) * apart)
    sim.clock.at(at, () => sim.net?.loseNext(({ from, to }) => from !== to))
  }
  for (const [i, { most }] of world.operators.entries()) {
    const choices = model.operators.filter(one => one.operator === i)
    for (let n = 0; choices.length > 0 && n < Math.min(most, 100_000); n++)
      sim.clock.at(r.between(0, end), () => {
        const { at, input } = r.pick(choices)
        const node = model.nodes[r.pick(at)]?.self as NodeId
        if (sim.up(node)) sim.signal(node, input.signal)
      })
  }
}
