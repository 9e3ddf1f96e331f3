import type { Effect, Machine, MachineState, Named, Step } from './machine.ts'
import { knownOf, notRunning, type Reaction, type Rules } from './reduce.ts'
import { bodyOf, incoming, type Open, placeOf, Work } from './work.ts'

/** Resets the fields that are tied to other phases to their initial values. Returns whether any of them changed. */
type ResetTied<S> = (state: Open<S>, first: S) => boolean

const noEffects: readonly Effect[] = []

/**
 * A faster `takeStep` that uses shallow copies instead of drafts. States are one level deep, so a copy protects the old state as well
 * as a proxy does. The resulting state is not frozen.
 */
export function quickStep<C, S extends MachineState>(
  rules: Rules<C, S>,
  copy: (state: S) => Open<S>,
  resetTied?: ResetTied<S>,
): NonNullable<Machine<C, S>['quick']> {
  const cache = knownOf(rules)
  /** The result of the previous step, whose tied fields are already reset. */
  let last: S | undefined
  /** The name, phase and reaction of the previous input are cached, because packets deliver runs of the same kind of input. */
  let name: string | undefined
  let phase: string | undefined
  let reaction: Reaction<Work<C, S>> | undefined

  return (context, before, input, watch, left): Step<S> => {
    const timer: Named | undefined = input.kind === 'timer' ? input.timer : undefined
    if (timer && placeOf(before.armed, timer) < 0) return notRunning(before, timer)
    const body = bodyOf(input)
    if (body.kind !== name || before.phase !== phase || !reaction) {
      name = body.kind
      phase = before.phase
      reaction = cache.reaction(name, phase)
    }
    // Fast path: an ignored input needs no copy, unless a watcher is set, a timer fired or tied fields may need a reset.
    if (reaction.passes?.over(body) && !watch && !timer && (!resetTied || before === last))
      return { state: before, effects: noEffects, refused: reaction.passes.refused }
    const x = new Work<C, S>(context, copy(before), watch, left)
    if (timer) x.disarm(timer)
    reaction(x, incoming(input))
    const wasReset = resetTied && (x.touched || before !== last) && resetTied(x.state, cache.first(context))
    const state = wasReset || x.touched ? (x.state as S) : before
    last = state
    return x.refused ? { state, effects: x.effects, refused: x.refused } : { state, effects: x.effects }
  }
}
