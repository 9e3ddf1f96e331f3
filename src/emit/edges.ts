import { sourceNameOf } from '../core/source-names.ts'
import { statementsIn } from '../lang/interpret/walk.ts'
import type { TBlock, TMachine, TRoutine } from '../lang/typed.ts'

/** A transition between two phases, with the inputs that may cause it, in source order. */
interface Edge {
  readonly from: string
  readonly to: string
  readonly inputs: readonly string[]
}

/**
 * The static phase graph. It has an edge from every phase of a handler to every phase that the handler, or a routine that it calls,
 * may enter. Guards are ignored, so some edges may be infeasible.
 */
export function edgesOf(machine: TMachine): Edge[] {
  const found = new Map<string, { from: string; to: string; inputs: string[] }>()
  for (const handler of machine.handlers) {
    // A machine starts once, in its first phase.
    const phases = handler.input === 'start' ? handler.phases.slice(0, 1) : handler.phases
    for (const to of targetPhases(handler.body)) {
      for (const from of phases) {
        const edge = found.get(`${from} ${to}`) ?? { from, to, inputs: [] }
        const input = handler.shape ? sourceNameOf(handler.shape) : handler.input
        if (!edge.inputs.includes(input)) edge.inputs.push(input)
        found.set(`${from} ${to}`, edge)
      }
    }
  }
  const order = (phase: string) => machine.phases.indexOf(phase)
  return [...found.values()].sort((a, b) => order(a.from) - order(b.from) || order(a.to) - order(b.to))
}

/** The targets of the `become` statements in a block and in the routines that it calls. */
function targetPhases(block: TBlock): Set<string> {
  const phases = new Set<string>()
  const seen = new Set<TRoutine>()
  const pending: TBlock[] = [block]
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    for (const stmt of statementsIn(next)) {
      if (stmt.kind === 'become') phases.add(stmt.phase)
      const call = stmt.kind === 'routine' ? stmt.call : 'value' in stmt ? stmt.value : undefined
      if (call?.kind !== 'routineCall' || seen.has(call.routine)) continue
      seen.add(call.routine)
      pending.push(call.routine.body)
    }
  }
  return phases
}
