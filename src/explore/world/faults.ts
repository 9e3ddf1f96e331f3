import { mayHave, type NodeFault } from '../../lang/typed.ts'
import { emptyOutcome, type Locals, type Outcome } from '../state/locals.ts'
import { budgetIndex, type Parts } from '../state/parts.ts'
import { kindOf } from './actions.ts'
import type { Components } from './components.ts'
import { Kills } from './kills.ts'
import type { Successor } from './successor.ts'

type ReportAction = (kind: number, node: number, arg: number, outcome?: Outcome) => void

/** Generates the actions for faults of nodes and of the network, and for their repair. */
export class Faults {
  readonly #parts: Parts
  readonly #successor: Successor
  readonly #components: Components
  readonly #report: ReportAction
  /** Set in a world with `kills`. */
  readonly kills: Kills | undefined

  constructor(parts: Parts, successor: Successor, components: Components, report: ReportAction) {
    this.#parts = parts
    this.#successor = successor
    this.#components = components
    this.#report = report
    this.kills = parts.model.world.kills && new Kills(parts, successor, report)
  }

  /**
   * A crash in the middle of a step: its durable changes stay, and its messages are lost. A step that saves nothing is skipped, since
   * the result equals a crash before the step. Worlds of views have crashes between steps only.
   */
  crashWithin(state: Int32Array, node: number, input: number, outcome: Outcome): void {
    if (outcome.torn < 0 || this.#parts.rounds || this.kills || !this.#mayHave('crashes', node)) return
    const spent = this.#spend(state, budgetIndex.crashes)
    if (spent < 0) return
    this.#successor.reset()
    this.#successor.surroundings = spent
    this.#successor.down(node, outcome.torn)
    this.#report(kindOf.crashWithin, node, input, {
      ...emptyOutcome,
      ...(outcome.chosen !== undefined && { chosen: outcome.chosen }),
      passed: [outcome.next],
    })
  }

  expandNodes(state: Int32Array): void {
    const crash = this.#spend(state, budgetIndex.crashes)
    const reboot = this.#spend(state, budgetIndex.reboots)
    const restart = this.#spend(state, budgetIndex.restarts)
    if (crash < 0 && reboot < 0 && restart < 0) return
    for (let node = 0; node < this.#parts.n; node++) {
      const up = (this.#parts.locals[node] as Locals).states.at(state[node] as number).up
      if (up && crash >= 0 && this.#mayHave('crashes', node)) this.crash(state, node, crash)
      if (up && reboot >= 0 && this.#mayHave('reboots', node)) this.start(state, node, reboot, kindOf.reboot)
      if (!up && restart >= 0) this.start(state, node, restart, kindOf.restart)
    }
  }

  /** Takes down each node that has announced its shutdown, and returns whether there was one. No other action is then enabled. */
  expandLeavers(state: Int32Array): boolean {
    const { n, locals, surroundingsAt } = this.#parts
    let some = false
    for (let node = 0; node < n; node++) {
      if (!(locals[node] as Locals).states.at(state[node] as number).leaves) continue
      some = true
      this.crash(state, node, state[surroundingsAt] as number, kindOf.leave)
    }
    return some
  }

  expandNetwork(state: Int32Array): void {
    const { n, world, surroundingsAt, model } = this.#parts
    if (n === 1) return
    const now = state[surroundingsAt] as number
    const { partitions, cuts } = model.world.faults
    const split = partitions === 0 ? -1 : world.spend(now, budgetIndex.partitions)
    if (split >= 0) {
      const count = world.splits(now).length
      for (let i = 0; i < count; i++) this.connect(kindOf.split, i, now, world.split(split, i))
    }
    if (partitions > 0 && world.isSplit(now)) this.connect(kindOf.heal, 0, now, world.heal(now))
    if (cuts > 0) this.#expandCuts(now)
  }

  /** Pauses or resumes a node. Resuming draws on no budget. */
  expandPauses(state: Int32Array): void {
    const { n, world, surroundingsAt, locals, model } = this.#parts
    const now = state[surroundingsAt] as number
    const spent = model.world.faults.pauses === 0 ? -1 : world.spend(now, budgetIndex.pauses)
    for (let node = 0; node < n; node++) {
      const paused = world.isPaused(now, node)
      const up = (locals[node] as Locals).states.at(state[node] as number).up
      if (!paused && (!up || spent < 0 || !this.#mayHave('pauses', node))) continue
      if (this.#successor.skips(paused ? kindOf.resume : kindOf.pause, node, 0)) continue
      this.#successor.reset()
      this.#successor.surroundings = world.pause(paused ? now : spent, node, !paused)
      this.#report(paused ? kindOf.resume : kindOf.pause, node, 0)
    }
  }

  /** Loses a message behind the head of a queue. Of equal neighbours only the first is tried, since the result is the same. */
  expandQueuedLosses(state: Int32Array): void {
    const { inboxes, inboxAt, locals } = this.#parts
    const spent = this.#spend(state, budgetIndex.lossy)
    if (spent < 0) return
    for (const [node, inbox] of inboxes.entries()) {
      const letters = inbox.contents(state[inboxAt + node] as number)
      const senderOf = (letter: number): number => (locals[node] as Locals).sender(inbox.input(letter))
      for (const [i, letter] of letters.entries()) {
        const before = letters[i - 1]
        if (before === undefined || before === letter || senderOf(before) !== senderOf(letter)) continue
        this.#successor.reset()
        this.#successor.surroundings = spent
        this.#successor.set(inboxAt + node, inbox.adopt(letters.toSpliced(i, 1)))
        this.#report(kindOf.lose, node, inbox.input(letter))
      }
    }
  }

  #mayHave(fault: NodeFault, node: number): boolean {
    return mayHave(this.#parts.model.world, fault, node + 1)
  }

  #spend(state: Int32Array, place: number): number {
    return this.#parts.world.spend(state[this.#parts.surroundingsAt] as number, place)
  }

  /** A crash between steps. It is reported as the action `reportedKind` with `arg`. */
  crash(state: Int32Array, node: number, surroundings: number, reportedKind: number = kindOf.crash, arg = 0): void {
    if (this.#successor.skips(reportedKind, node, arg)) return
    this.#successor.reset()
    this.#successor.surroundings = surroundings
    this.#successor.down(node, (this.#parts.locals[node] as Locals).crashed(state[node] as number))
    this.#installAround(reportedKind, node, arg)
  }

  /** Restarts a node that is down, or reboots one that is up. Messages in flight to it survive a reboot, except with streams. */
  start(
    state: Int32Array,
    node: number,
    surroundings: number,
    kind: number,
    reportedKind: number = kind,
    arg = 0,
  ): void {
    if (this.#successor.skips(reportedKind, node, arg)) return
    const local = this.#parts.locals[node] as Locals
    const now = state[node] as number
    const outcome = local.take(kind === kindOf.reboot ? local.crashed(now) : now, this.#parts.start[node] as number)
    this.#successor.reset()
    this.#successor.surroundings = surroundings
    if (kind === kindOf.reboot) this.#successor.rebooting(node)
    if (outcome.breach !== undefined) {
      this.#report(reportedKind, node, arg, outcome)
      return
    }
    this.#successor.set(node, outcome.next)
    this.#successor.apply(node, outcome)
    this.#installAround(reportedKind, node, arg, kind === kindOf.reboot)
    if (kind === kindOf.restart) this.kills?.within(node, this.#parts.start[node] as number, outcome, surroundings)
  }

  /** Reports that a node went up or down. In a world of views, its component installs a new view in the same step. */
  #installAround(kind: number, node: number, arg: number, reboots = false): void {
    if (this.#parts.rounds)
      this.#components.form(
        [this.#components.around(node)],
        outcome => this.#report(kind, node, arg, outcome),
        reboots ? node : -1,
      )
    else this.#report(kind, node, arg)
  }

  /** Changes the connectivity or the paused nodes from the surroundings `before` to `after`. */
  connect(kind: number, arg: number, before: number, after: number): void {
    if (this.#successor.skips(kind, 0, arg)) return
    this.#successor.reset()
    this.#successor.surroundings = after
    this.#successor.reconnected(before)
    if (this.#parts.rounds)
      this.#components.form(this.#components.changedSince(before), outcome => this.#report(kind, 0, arg, outcome))
    else this.#report(kind, 0, arg)
  }

  /** Cuts or mends one direction of one link, `from * nodes + to`. Mending draws on no budget. */
  #expandCuts(now: number): void {
    const { n, world } = this.#parts
    const spent = world.spend(now, budgetIndex.cuts)
    const { cuts } = world.at(now)
    if (spent < 0 && cuts.length === 0) return
    for (let link = 0; link < n * n; link++) {
      if (Math.floor(link / n) === link % n) continue
      const is = cuts.includes(link)
      if ((!is && spent < 0) || this.#successor.skips(is ? kindOf.mend : kindOf.cut, 0, link)) continue
      this.#successor.reset()
      this.#successor.surroundings = is ? world.mend(now, link) : world.cut(spent, link)
      this.#successor.reconnected(now)
      this.#report(is ? kindOf.mend : kindOf.cut, 0, link)
    }
  }
}
