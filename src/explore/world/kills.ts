import type { Named } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import { mayHave, signalsAfterKill } from '../../lang/typed.ts'
import { showIn } from '../model/difference.ts'
import type { Inboxes } from '../state/inbox.ts'
import { emptyOutcome, type Locals, type Outcome } from '../state/locals.ts'
import { budgetIndex, type Parts } from '../state/parts.ts'
import { kindOf } from './actions.ts'
import type { Successor } from './successor.ts'

type ReportAction = (kind: number, node: number, arg: number, outcome?: Outcome) => void

/** The local states through which a process ends, its budgets, and the last signals that its application gave it. */
interface Ending {
  readonly passed: readonly number[]
  readonly surroundings: number
  readonly given: readonly Named[]
}

/**
 * The actions that `kills` adds to those of `crashes`. A running node saves a step, hands its signals to the application one
 * by one, and then sends its messages, which may wait in the buffers of either end. A process can be killed at any point.
 */
export class Kills {
  readonly #parts: Parts
  readonly #successor: Successor
  readonly #report: ReportAction

  constructor(parts: Parts, successor: Successor, report: ReportAction) {
    this.#parts = parts
    this.#successor = successor
    this.#report = report
  }

  /**
   * The node is killed after it saved a step, before its application has received all signals. `surroundings` and `inbox` are
   * as the step leaves them. A later kill is the whole step, a crash, and `expandDrops`.
   */
  within(node: number, input: number, outcome: Outcome, surroundings: number, inbox = -1): void {
    const { world, locals, monitors, inboxAt, model } = this.#parts
    if (!mayHave(model.world, 'crashes', node + 1)) return
    const { emitted } = outcome
    const spent = emitted.length === 0 ? -1 : world.spend(surroundings, budgetIndex.crashes)
    if (spent < 0 || this.#successor.skips(kindOf.crashWithin, node, input)) return
    const endings = this.#endings(node, { passed: [outcome.next], surroundings: spent, given: [] })
    for (let received = 0; received < (monitors.some ? emitted.length : 1); received++)
      for (const { passed, surroundings, given } of endings) {
        this.#successor.reset()
        this.#successor.surroundings = surroundings
        if (inbox >= 0) this.#successor.set(inboxAt + node, inbox)
        if (received > 0) this.#successor.hear(node, emitted.slice(0, received))
        this.#successor.down(node, (locals[node] as Locals).crashed(passed.at(-1) as number))
        this.#report(kindOf.crashWithin, node, input, {
          ...emptyOutcome,
          ...(outcome.chosen !== undefined && { chosen: outcome.chosen }),
          passed,
          why: lossText((locals[node] as Locals).node, emitted.slice(received), given),
        })
      }
  }

  /** The application may give signals while others wait for it. Those steps are saved too, and all their effects are lost. */
  #endings(node: number, first: Ending): Ending[] {
    const { model, world, locals, operated } = this.#parts
    const endings = [first]
    for (const { passed, surroundings, given } of endings)
      for (const [i, { operator, at, input }] of model.operators.entries()) {
        if (given.length === signalsAfterKill || !at.includes(node)) continue
        const spent = world.spend(surroundings, budgetIndex.operators + operator)
        if (spent < 0) continue
        for (const { idle, breach, next } of (locals[node] as Locals).takeAll(
          passed.at(-1) as number,
          operated[node]?.[i] as number,
        ))
          if (!idle && breach === undefined)
            endings.push({ passed: [...passed, next], surroundings: spent, given: [...given, input.signal] })
      }
    return endings
  }

  /** While a node is down, each message in flight to it or from it may be lost. This draws on no budget. */
  expandDrops(state: Int32Array): void {
    const { inboxes, inboxAt, locals, model } = this.#parts
    const isDown = (node: number) => !(locals[node] as Locals).states.at(state[node] as number).up
    if (!locals.some((_, node) => isDown(node))) return
    for (const [node, inbox] of inboxes.entries()) {
      const local = locals[node] as Locals
      const id = state[inboxAt + node] as number
      const letters = inbox.contents(id)
      const senderOf = (letter: number) => local.sender(inbox.input(letter)) - 1
      const isMessage = (letter: number) => local.inputs.at(inbox.input(letter)).input.kind === 'message'
      for (const [i, letter] of letters.entries()) {
        if (!isMessage(letter)) continue
        const sender = senderOf(letter)
        // A queue may lose any message, since the rest may still be in it after the restart.
        const isNext =
          model.world.transport === 'fifo'
            ? letters[i - 1] !== letter
            : letters.indexOf(letter) === i && inbox.choices(id).includes(letter)
        // A stream has no gaps: a dead receiver loses the oldest messages, and a dead sender the newest.
        const isLast =
          model.world.transport === 'stream'
            ? !letters.slice(i + 1).some(one => senderOf(one) === sender && isMessage(one))
            : isNext
        if ((isNext && isDown(node)) || (isLast && isDown(sender))) this.#drop(node, inbox, letters, i)
      }
    }
  }

  #drop(node: number, inbox: Inboxes, letters: readonly number[], index: number): void {
    if (this.#successor.skips(kindOf.drop, node, inbox.input(letters[index] as number))) return
    this.#successor.reset()
    this.#successor.set(this.#parts.inboxAt + node, inbox.adopt(letters.toSpliced(index, 1)))
    this.#report(kindOf.drop, node, inbox.input(letters[index] as number))
  }
}

function lossText({ stack }: Node, missed: readonly Named[], given: readonly Named[]): string {
  const list = (signals: readonly Named[]) => signals.map(one => showIn(stack.machines, one)).join(', ')
  return `its application ${given.length > 0 ? `has given ${list(given)}, but ` : ''}misses ${list(missed)}`
}
