import type { ClosedModel } from '../model/closed.ts'
import type { Locals } from '../state/locals.ts'
import { Space } from './space.ts'

/** The decoded initial state of a model with `begins`, or the reason why it has none. Each sender's mail is in the order sent. */
export function beginningOf(model: ClosedModel) {
  const space = new Space(model, () => {})
  const failure = space.begin()
  if (failure !== undefined) return failure
  const { next, parts } = space
  const { locals, inboxes, inboxAt, monitorAt, monitors } = parts
  return {
    states: locals.map((one, i) => one.states.at(next[i] as number).state),
    mail: inboxes.flatMap((inbox, to) =>
      inbox.contents(next[inboxAt + to] as number).flatMap(letter => {
        const own = locals[to] as Locals
        const { input } = own.inputs.at(inbox.input(letter))
        return input.kind === 'message' ? [{ from: input.from, to: own.node.self, message: input.message }] : []
      }),
    ),
    monitors: monitors.at(next[monitorAt] as number),
  }
}
