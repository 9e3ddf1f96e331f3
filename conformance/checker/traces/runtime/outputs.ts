import type { NodeId } from '../../../../src/core/machine.ts'
import type { Stack } from '../../../../src/core/stack.ts'
import type { Header } from '../../../../src/trace/format.ts'
import type { Send } from '../../../../src/trace/observations.ts'
import type { Fault, Moment, RuleChecker, Taken, Tally } from './rules.ts'
import { saveRules } from './saves.ts'

interface Expected {
  readonly message: string
  readonly to: NodeId
  readonly index: number
  readonly awake: number
  /** The version that must be saved first: see `SaveRules`. */
  readonly needs: number
}

/** How long `muster run` may hold a message back while the application takes the signals before it, in milliseconds. */
const queueMs = 10_000

/** `savedFirst` and `sent`, with the rules of `saves.ts`. A daemon's messages leave before the next step, unless they wait for a save. */
export function outputRules(
  stack: Stack,
  { model, saves: order, resumes }: Header,
  now: Readonly<Moment>,
  tally: Tally,
): RuleChecker {
  const saves = saveRules(stack, order !== undefined, tally, !resumes)
  const queued = model !== undefined
  /** Until then, observed messages may belong to a step before the trace. */
  let hasBegun = false
  let expected: Expected[] = []
  let next = 0

  const beforeSave = (what: string, unsaved: number): Fault => ({
    rule: 'savedFirst',
    why: `${what} before the durable state of event ${unsaved} was saved`,
  })

  function missing({ message, to, index }: Expected, instead = ''): Fault {
    next = expected.length
    return {
      rule: 'sent',
      why: `event ${index} sends ${message} to node ${to}, but the transport got ${instead || 'nothing'}`,
    }
  }

  function sent({ message, to: receivers, dropped }: Send): Fault | undefined {
    tally.dropped += dropped?.length ?? 0
    for (const to of receivers) {
      const one = expected[next]
      if (!one) return { rule: 'sent', why: `the transport got ${message} for node ${to}, which no step sends` }
      if (one.message !== message || one.to !== to) return missing(one, `${message} for node ${to}`)
      next++
      tally.sends++
      if (one.needs > saves.savedVersion() && !(order && dropped?.includes(to)))
        return beforeSave(`${message} was sent to node ${to}`, one.needs)
    }
    return undefined
  }

  function outstanding(): Fault | undefined {
    const one = expected[next]
    if (!one || one.needs > saves.savedVersion()) return undefined
    return !queued || now.awake > one.awake + queueMs ? missing(one) : undefined
  }

  function expect({ index, step, early }: Taken): void {
    if (2 * next > expected.length) {
      expected = expected.slice(next)
      next = 0
    }
    let at = 0
    for (const { effect } of step.effects) {
      const needs = at++ < early || order === 'awaited' ? -1 : saves.version()
      if (effect.kind === 'send')
        for (const to of effect.to.items)
          expected.push({ message: effect.message.kind, to, index, awake: now.awake, needs })
    }
  }

  return {
    saw: one => {
      if (hasBegun && one.kind === 'send') return sent(one)
      if (one.kind !== 'spawn' || order || saves.version() <= saves.savedVersion()) return saves.saw?.(one)
      return beforeSave(`the agent of ${one.resource} ran`, saves.version())
    },
    took: taken => {
      const [unsaved, unsent] = [saves.took(taken), outstanding()]
      hasBegun ||= order !== 'beforeSends' || !saves.isUnknown()
      if (hasBegun) expect(taken)
      return unsaved ?? unsent
    },
  }
}
