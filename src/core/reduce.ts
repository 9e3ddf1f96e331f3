import { misfit } from './fits.ts'
import {
  Breach,
  type ConfigField,
  type Context,
  type Input,
  type Left,
  type MachineState,
  type Named,
  type NodeId,
  type StateField,
  type Step,
  type Watch,
} from './machine.ts'
import { same } from './value.ts'
import { type Given, type Incoming, incoming, type Open, placeOf, Work } from './work.ts'

/** The parts of a reducer that are specific to one generated or interpreted machine. `takeStep` is the common part. */
export interface Rules<C, S extends MachineState> {
  readonly state: readonly StateField[]
  /** Computes the initial state. */
  readonly fresh: (context: Context<C>) => S
  /** Selects the reaction to an input in a phase. The result is cached for each name and phase. */
  readonly react: (name: string, phase: NonNullable<S['phase']>) => Reaction<Work<C, S>>
  /** Applies `write` to a copy of the state. Returns the state itself if nothing changed. */
  readonly draft: (before: S, write: (open: Open<S>) => void) => S
}

/** Runs a machine's handler for an input, or ignores the input. */
export interface Reaction<W> {
  (x: W, input: Incoming): void
  /** The inputs that are statically known to be ignored, and the reason. `quickStep` skips the handler for them. */
  readonly passes?: { readonly over: (body: Named) => boolean; readonly refused: { readonly reason: string } }
}

interface Ignoring {
  ignore: (reason: string) => void
}

/** Returns a reaction that ignores every input. */
export function ignoring<W extends Ignoring>(reason: string): Reaction<W> {
  return Object.assign((x: W) => x.ignore(reason), { passes: { over: () => true, refused: { reason } } })
}

/** Marks a handler that ignores its input unless `field` holds one of these cases. */
export function onlyFor<W>(field: string, cases: readonly string[], reason: string, handler: Reaction<W>): Reaction<W> {
  const all = new Set(cases)
  const over = (body: Named) => !all.has((body as unknown as Record<string, Named>)[field]?.kind as string)
  return Object.assign((x: W, input: Incoming) => handler(x, input), { passes: { over, refused: { reason } } })
}

type Fields = Record<string, unknown>

/** The configuration fields of a machine, with their defaults and requirements. */
export interface Settings<C> {
  readonly fields: readonly ConfigField[]
  /** The defaults of optional fields. `x.config` holds the fields that are declared earlier. */
  readonly defaults: Readonly<Record<string, (x: Given<C>) => unknown>>
  readonly requires: readonly { readonly holds: (x: Given<C>) => boolean; readonly reason: string }[]
}

/** Validates the given settings, fills in the defaults in order, and checks the spec's requirements. */
export function configure<C>(
  settings: Settings<C>,
  self: NodeId,
  given: Readonly<Record<string, unknown>>,
): { config: C } | { refused: string[] } {
  const { fields, defaults, requires } = settings
  const unknown = Object.keys(given).filter(name => !fields.some(field => field.name === name))
  const refused = unknown.map(name => `unknown setting ${name}`)
  const config: Fields = {}
  const x: Given<C> = { self, config: config as C }
  try {
    for (const field of fields) {
      const value = Object.hasOwn(given, field.name) ? given[field.name] : undefined
      if (value === undefined && !field.optional) {
        refused.push(`${field.name} is required`)
        continue
      }
      // A default may depend on an earlier field, so it is evaluated only while there are no errors.
      if (value === undefined && refused.length > 0) continue
      config[field.name] = value === undefined ? defaults[field.name]?.(x) : value
      const why = misfit(field.shape, config[field.name])
      if (why !== undefined) refused.push(`${field.name}: ${why}`)
    }
    if (refused.length === 0) for (const one of requires) if (!one.holds(x)) refused.push(one.reason)
  } catch (error) {
    if (!(error instanceof Breach)) throw error
    refused.push(error.message)
  }
  return refused.length > 0 ? { refused } : { config: Object.freeze(config) as C }
}

/**
 * Implements `Rules.draft` by a shallow copy, which suffices because states are one level deep. The result is not frozen, because
 * copying a frozen object takes ten times as long.
 */
export function copied<S extends object>(before: S, write: (open: Open<S>) => void): S {
  const open = { ...before } as Open<S>
  write(open)
  for (const name in open) if (open[name] !== before[name]) return open as S
  return before
}

/** Returns the state before `start`: the initial values, with the durable fields taken from `kept`. */
export function firstState<C, S extends MachineState>(rules: Rules<C, S>, context: Context<C>, kept: S | undefined): S {
  const first = knownOf(rules).first(context)
  if (kept === undefined) return first
  const state: Fields = { ...(first as Fields) }
  for (const field of rules.state) if (field.durable) state[field.name] = (kept as Fields)[field.name]
  return Object.freeze(state) as unknown as S
}

/**
 * Takes one step of a machine. A timer that fires is disarmed first, or dropped if it is not armed. Then the handler runs, and the
 * fields that are tied to other phases are reset to their initial values.
 */
export function takeStep<C, S extends MachineState>(
  rules: Rules<C, S>,
  context: Context<C>,
  before: S,
  input: Input,
  watch: Watch | undefined,
  left?: Left,
): Step<S> {
  const timer: Named | undefined = input.kind === 'timer' ? input.timer : undefined
  if (timer && placeOf(before.armed, timer) < 0) return notRunning(before, timer)
  let done: Work<C, S> | undefined
  const given = incoming(input)
  const known = knownOf(rules)
  const reaction = known.reaction(given.name, before.phase)
  const after = rules.draft(before, open => {
    const x = new Work<C, S>(context, open, watch, left)
    done = x
    if (timer) x.disarm(timer)
    reaction(x, given)
  })
  const state = resetTied(known, context, after)
  const { effects, refused } = done as unknown as Work<C, S>
  return refused ? { state, effects, refused } : { state, effects }
}

/** The step for a timer that fires although it is not armed: the input is refused. */
export function notRunning<S>(state: S, timer: Named): Step<S> {
  return { state, effects: [], refused: { reason: `${timer.kind} is not armed` } }
}

/** Resets the fields that are tied to other phases. Reads the finished state, because a draft is slow to read. */
function resetTied<C, S extends MachineState>(known: RuleCache<C, S>, context: Context<C>, state: S): S {
  const { phase } = state
  let reset: Fields | undefined
  for (const name of phase === undefined ? [] : known.tied(phase)) {
    const first = (known.first(context) as Fields)[name]
    if (same((state as Fields)[name], first)) continue
    reset ??= { ...(state as Fields) }
    reset[name] = first
  }
  if (!reset) return state
  return (Object.isFrozen(state) ? Object.freeze(reset) : reset) as unknown as S
}

/** Caches a machine's reactions, tied fields and initial states, which are the same in every step. */
class RuleCache<C, S extends MachineState> {
  readonly #rules: Rules<C, S>
  readonly #reactions = new Map<string, Map<string | undefined, Reaction<Work<C, S>>>>()
  readonly #tied = new Map<string, readonly string[]>()
  readonly #initialStates = new WeakMap<Context<C>, S>()

  constructor(rules: Rules<C, S>) {
    this.#rules = rules
  }

  reaction(name: string, phase: string | undefined): Reaction<Work<C, S>> {
    let all = this.#reactions.get(name)
    if (!all) {
      all = new Map()
      this.#reactions.set(name, all)
    }
    let one = all.get(phase)
    if (!one) {
      // A machine without phases ignores the argument.
      one = this.#rules.react(name, phase as NonNullable<S['phase']>)
      all.set(phase, one)
    }
    return one
  }

  /** The fields that are tied to other phases than this. */
  tied(phase: string): readonly string[] {
    let names = this.#tied.get(phase)
    if (!names) {
      names = this.#rules.state
        .filter(({ phases }) => phases !== undefined && !phases.includes(phase))
        .map(field => field.name)
      this.#tied.set(phase, names)
    }
    return names
  }

  /** The initial state. */
  first(context: Context<C>): S {
    let first = this.#initialStates.get(context)
    if (!first) {
      first = Object.freeze(this.#rules.fresh(context))
      this.#initialStates.set(context, first)
    }
    return first
  }
}

const known = new WeakMap<object, unknown>()

/** Returns the cache for a machine's rules. */
export function knownOf<C, S extends MachineState>(rules: Rules<C, S>): RuleCache<C, S> {
  let one = known.get(rules) as RuleCache<C, S> | undefined
  if (!one) {
    one = new RuleCache(rules)
    known.set(rules, one)
  }
  return one
}
