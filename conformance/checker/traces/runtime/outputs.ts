import { durableComparator } from '../../../../src/core/durable.ts'
import type { NodeId } from '../../../../src/core/machine.ts'
import type { NodeState, Stack } from '../../../../src/core/stack.ts'
import { encodeKept } from '../../../../src/trace/events.ts'
import { type Save, type Send, stateChecksum } from '../../../../src/trace/observations.ts'
import type { Fault, Moment, RuleChecker, Taken, Tally } from './rules.ts'

interface Expected {
  readonly message: string
  readonly to: NodeId
  readonly index: number
  readonly awake: number
  /** It may precede the save of its step. */
  readonly early: boolean
}

/** How long `muster run` may hold a message back while the application takes the signals before it, in milliseconds. */
const queueMs = 10_000

/** `saved`, `synced`, `savedFirst` and `sent`. Unless they are `queued`, the messages of a step leave before the next step. */
export function outputRules(stack: Stack, queued: boolean, now: Readonly<Moment>, tally: Tally): RuleChecker {
  const sameDurable = durableComparator(stack)
  /** The state after the latest step. Without it, observations belong to a step before the trace. */
  let state: NodeState | undefined
  /** The index of the step whose save is outstanding. */
  let unsaved: number | undefined
  let expected: Expected[] = []
  let next = 0

  const beforeSave = (what: string): Fault => ({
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

  function saved({ calls, state: checksum }: Save, durable: NodeState): Fault | undefined {
    unsaved = undefined
    tally.saves++
    if (!calls.includes('overwrite') && !(calls.includes('write') && calls.includes('rename')))
      return { rule: 'saved', why: 'a save did not replace the state file' }
    // A full disk may fail any call. The save then goes to the reserve.
    const effective = calls.slice(Math.max(0, calls.includes('rename') ? 0 : calls.indexOf('overwrite')))
    for (const [i, call] of effective.entries()) {
      const needed = call === 'rename' ? 'syncFolder' : call.endsWith('write') ? 'sync' : undefined
      if (needed && effective[i + 1] !== needed)
        return { rule: 'synced', why: `a save left its ${call} unsynced: its calls were ${calls.join(', ')}` }
    }
    if (checksum === undefined || checksum === stateChecksum(JSON.stringify(encodeKept(stack, durable))))
      return undefined
    return { rule: 'saved', why: 'a save wrote another state than that of the latest step' }
  }

  function sent({ message, to: receivers, dropped }: Send): Fault | undefined {
    tally.dropped += dropped?.length ?? 0
    for (const to of receivers) {
      const one = expected[next]
      if (!one) return { rule: 'sent', why: `the transport got ${message} for node ${to}, which no step sends` }
      if (one.message !== message || one.to !== to) return missing(one, `${message} for node ${to}`)
      next++
      tally.sends++
      if (one.index === unsaved && !one.early) return beforeSave(`${message} was sent to node ${to}`)
    }
    return undefined
  }

  function outstanding(): Fault | undefined {
    const one = expected[next]
    const unsent = one && (!queued || now.awake > one.awake + queueMs) ? missing(one) : undefined
    if (unsaved === undefined) return unsent
    return {
      rule: 'saved',
      why: `event ${unsaved} changed the durable state, which was not saved before the next step`,
    }
  }

  function expect({ index, before, step, early }: Taken): void {
    if (2 * next > expected.length) {
      expected = expected.slice(next)
      next = 0
    }
    state = step.state
    unsaved = sameDurable(before, state) ? undefined : index
    let at = 0
    for (const { effect } of step.effects) {
      if (effect.kind === 'send')
        for (const to of effect.to.items)
          expected.push({ message: effect.message.kind, to, index, awake: now.awake, early: at < early })
      at++
    }
  }

  return {
    saw: one => {
      if (!state) return undefined
      if (one.kind === 'save') return saved(one, state)
      if (one.kind === 'send') return sent(one)
      return one.kind === 'spawn' && unsaved !== undefined ? beforeSave(`the agent of ${one.resource} ran`) : undefined
    },
    took: taken => {
      const fault = outstanding()
      expect(taken)
      return fault
    },
  }
}
