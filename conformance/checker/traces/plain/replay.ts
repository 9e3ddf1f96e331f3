import { Breach, type Named, type Remaining } from '../../../../src/core/machine.ts'
import {
  armed,
  initialState,
  type Node,
  type NodeState,
  type NodeStep,
  nodeStep,
  whyDeferred,
} from '../../../../src/core/stack.ts'
import { same } from '../../../../src/core/value.ts'
import { show } from '../../../../src/explore/model/difference.ts'
import type { OutsideInput } from '../../../../src/trace/events.ts'
import type { Rejection } from '../judgement.ts'
import { locationOf, rejectionAt, type Step, sentKeysOf } from '../model-runs/history.ts'
import { explained, formatOutput, handlerOf, outputMismatch, outputsOf, stateMismatch, without } from './compare.ts'
import { type Entry, member, Problem, reading } from './entries.ts'
import { type LoggedStep, loggedStepsOf } from './logged-steps.ts'
import { isObject } from './mapping.ts'
import type { Role } from './roles.ts'
import { named, translated } from './values.ts'
import { loggedFields } from './vocabulary.ts'

/** The result of replaying one node's lines through its machines. */
export interface Replayed {
  /** If there is a rejection, the last step is the rejected one. */
  readonly steps: readonly Step[]
  readonly rejection?: Rejection
  readonly problem?: Problem
  /** Describes the last steps of incarnations that lack some of their outputs. */
  readonly unfinished: readonly string[]
  /** Signals that the spec emitted, of kinds that no line has. */
  readonly unlogged: ReadonlySet<string>
}

interface Chain {
  readonly step: Step
  readonly before: Chain | undefined
}

/** One possible execution of the node so far. There are several if it is unknown whether a step before a crash was stored. */
interface Candidate {
  readonly state: NodeState
  readonly chain?: Chain
  readonly rejection?: Rejection
}

const maxCandidates = 64

export function replay(
  entries: readonly Entry[],
  role: Role,
  streams: boolean,
  specNames: ReadonlySet<string>,
): Replayed {
  const node = new Replay(entries, role, streams)
  try {
    for (const loggedStep of loggedStepsOf(entries, role.vocabulary, specNames)) if (!node.take(loggedStep)) break
    return node.result()
  } catch (error) {
    if (!(error instanceof Problem)) throw error
    return { ...node.result(), problem: error }
  }
}

class Replay {
  readonly #role: Role
  readonly #streams: boolean
  readonly #logged: ReadonlySet<string | undefined>
  readonly #unlogged = new Set<string>()
  readonly #unfinished = new Set<string>()
  #candidates: readonly Candidate[] = [{ state: [] }]
  #node: Node | undefined
  #incarnation = -1
  #index = 0

  constructor(entries: readonly Entry[], role: Role, streams: boolean) {
    this.#role = role
    this.#streams = streams
    this.#logged = new Set(
      entries.filter(one => one.event === 'emit').map(one => named(role.vocabulary.emit, one.name)?.item.name),
    )
  }

  /** False when the spec has no such step. */
  take(loggedStep: LoggedStep): boolean {
    const { entry, action } = loggedStep
    if (entry.event === 'start') {
      this.#node = reading(entry, () => this.#role.configured(entry))
      this.#incarnation++
      this.#index = 0
    }
    const { file, line, time } = entry
    const step = {
      file,
      line,
      time,
      incarnation: this.#incarnation,
      index: this.#index++,
      node: this.#node as Node,
      action,
      sentKeys: [],
    }
    const next = this.#candidates.flatMap(one =>
      entry.event === 'start' ? this.#start(one, loggedStep, step) : this.#step(one, loggedStep, step),
    )
    const left = distinct(next.filter(one => !one.rejection))
    if (left.length > maxCandidates)
      throw new Problem(
        entry,
        'after this many crashes the persistent state is ambiguous: log "state" after each start',
      )
    this.#candidates = left.length > 0 ? left : next
    return left.length > 0
  }

  result(): Replayed {
    const { chain, rejection } = this.#candidates[0] as Candidate
    const steps: Step[] = []
    for (let link = chain; link; link = link.before) steps.push(link.step)
    return {
      steps: steps.reverse(),
      unfinished: [...this.#unfinished],
      unlogged: this.#unlogged,
      ...(rejection && { rejection }),
    }
  }

  /** The first incarnation may restore any `kept` state. Later ones must restore the state that was stored. */
  #start(from: Candidate, loggedStep: LoggedStep, step: Step): Candidate[] {
    const { entry } = loggedStep
    const logged = reading(entry, () => loggedFields(entry, 'kept', this.#role.vocabulary)).map(one => ({
      ...one,
      entry,
    }))
    const onDisk = (machine: number) =>
      logged.filter(one => one.machine === machine).map(one => [one.field.name, one.value])
    const kept = from.chain
      ? from.state
      : initialState(step.node).map((one, i) => ({ ...one, ...Object.fromEntries(onDisk(i)) }))
    const state = initialState(step.node, kept)
    const lost = stateMismatch(logged, state)
    if (!lost) return this.#step({ ...from, state }, loggedStep, { ...step, kept })
    const rejection = rejectionAt(step, {
      why: 'it restarts with state that it did not store',
      expected: lost.expected,
      found: lost.found,
    })
    return [{ state, chain: { step, before: from.chain }, rejection }]
  }

  #step(from: Candidate, loggedStep: LoggedStep, bare: Step): Candidate[] {
    const texts = this.#role.group.stack.machines
    const unmoved = { state: from.state, chain: { step: bare, before: from.chain } }
    if (typeof bare.action === 'string') {
      const wrong = stateMismatch(loggedStep.state, from.state)
      return [wrong ? { ...unmoved, rejection: explained(wrong, bare, from.state, texts) } : unmoved]
    }
    const taken = stepOf(bare.node, from.state, bare.action, loggedStep.entry)
    if ('why' in taken)
      return [
        { ...unmoved, rejection: rejectionAt(bare, { ...taken, ...handlerOf(bare, bare.action, from.state, texts) }) },
      ]
    const { made, action } = taken
    const step = { ...bare, action, sentKeys: sentKeysOf(bare.node.self, made) }
    const due = outputsOf(made, signal => this.#logged.has(signal))
    const wrong = outputMismatch(loggedStep, due, this.#streams) ?? stateMismatch(loggedStep.state, made.state)
    if (wrong) return [{ ...unmoved, rejection: explained(wrong, step, from.state, texts) }]
    for (const { effect } of made.effects)
      if (effect.kind === 'emit' && !this.#logged.has(effect.signal.kind)) this.#unlogged.add(effect.signal.kind)
    const after = { state: made.state, chain: { step, before: from.chain } }
    if (!loggedStep.last) return [after]
    const [missing] = without(due, loggedStep.outputs)
    if (missing) this.#unfinished.add(`${locationOf(step)} lacks "${formatOutput(missing)}"`)
    // A step is stored before its outputs leave, so an output proves the write. A generated node, however, records the whole step first.
    if (loggedStep.outputs.length > 0 && !loggedStep.entry.generated) return [after]
    return [after, from.chain ? from : { ...after, state: from.state }]
  }
}

function distinct(all: readonly Candidate[]): Candidate[] {
  const alike = (a: Candidate, b: Candidate) => a.state.every((state, i) => same(state, b.state[i]))
  return all.filter((one, i) => all.findIndex(other => alike(one, other)) === i)
}

/** Takes the step and adds the `left()` values that it read to the input, or returns the reason why the step is impossible. */
function stepOf(
  node: Node,
  state: NodeState,
  action: OutsideInput,
  entry: Entry,
): { readonly made: NodeStep; readonly action: OutsideInput } | Pick<Rejection, 'why' | 'expected' | 'found'> {
  const { input, machine } = action
  if (input.kind === 'timer' && !state[machine ?? 0]?.armed.has(input.timer)) {
    const running = armed(state)
      .map(one => show(one.timer))
      .join(', ')
    const expected = running ? `one of the timers ${running}` : 'no timer'
    return { why: `the timer ${input.timer.kind} is not armed`, expected, found: show(input.timer) }
  }
  const left: Remaining[] = []
  const ask = (owner: number, timer: Named) => {
    const ms = leftIn(entry, timer)
    left.push({ machine: owner, timer, ms })
    return ms
  }
  try {
    const made = nodeStep(node, state, input, { machine, left: ask })
    const deferred = whyDeferred(node.stack, made)
    if (deferred) return { why: deferred }
    return { made, action: input.kind === 'start' ? action : { ...action, input: { ...input, left } } }
  } catch (error) {
    if (!(error instanceof Breach)) throw error
    return { why: `runtime error in the spec at ${error.message}` }
  }
}

function leftIn(entry: Entry, { kind }: Named): number {
  const json = member(entry, 'left')
  const logged = Object.entries(isObject(json) ? json : {}).map(([word, ms]) => ({
    name: translated(entry.mapping, word) ?? '',
    ms,
  }))
  const ms = named(logged, kind)?.ms
  if (Number.isFinite(ms)) return Math.floor(ms as number)
  throw new Problem(entry, `the spec reads left(${kind}) in this step: log "left": {"${kind}": milliseconds}`)
}
