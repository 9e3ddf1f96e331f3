import {
  type AnyMachine,
  Breach,
  type Context,
  type Input,
  type MachineState,
  type Step,
} from '../../src/core/machine.ts'
import type { AssertionErrorHandler } from '../../src/lang/interpret/frame.ts'
import { interpretMachine } from '../../src/lang/interpret/machine.ts'
import type { TProgram } from '../../src/lang/typed.ts'
import { machinesOf } from '../../src/specs/load.ts'

/** A monitor whose laws can also be asked one by one. */
export interface Laws extends AnyMachine {
  readonly oneByOne?: (brokeOff: AssertionErrorHandler) => AnyMachine
}

export function lawsOneByOne(machine: AnyMachine, program: TProgram): Laws {
  const typed = machinesOf(program).get(machine.name)
  return typed ? { ...machine, oneByOne: brokeOff => interpretMachine(typed, program, brokeOff) } : machine
}

/** A law that could not be evaluated. That is a fault of Muster, and says nothing of the cluster. */
export interface BrokenLaw {
  readonly law: string
  /** Its place in the specs, and what could not be done there. */
  readonly why: string
  /** What was judged when it first happened. */
  readonly at?: string
}

/** In the place of a verdict, when nothing else rejects what was judged. */
export function sayBroken({ law, why, at }: BrokenLaw): string {
  return `internal error in Muster: property ${law} has a runtime error at ${why}${at === undefined ? '' : `, first for ${at}`}`
}

/** Beside a verdict. */
export function noteBroken(one: BrokenLaw): string {
  return `property ${one.law}: ${sayBroken(one)}`
}

/**
 * The steps of a monitor that judges. Where a law breaks off, the others are judged all the same. Where the monitor itself
 * does, outside its laws, it knows nothing of this input: the error comes in the place of a step.
 */
export function stepper(laws: Laws): {
  readonly step: (
    context: Context<unknown>,
    state: MachineState,
    input: Input,
    sayAt?: () => string,
  ) => Step<MachineState> | Breach
  readonly broken: () => readonly BrokenLaw[]
} {
  const quick = laws.quick ?? laws.step
  const broken = new Map<string, BrokenLaw>()
  let at: (() => string) | undefined
  let slow: AnyMachine | undefined

  const note: AssertionErrorHandler = (law, { message }) => {
    const name = `${law} ${message}`
    if (!broken.has(name)) broken.set(name, { law, why: message, ...(at && { at: at() }) })
  }
  /** Most steps are whole: only the others are taken by the text of the laws, which is slow. */
  function separately(context: Context<unknown>, state: MachineState, input: Input): Step<MachineState> | undefined {
    slow ??= laws.oneByOne?.(note)
    return slow?.step(context, state, input)
  }

  return {
    step(context, state, input, sayAt) {
      at = sayAt
      try {
        return quick(context, state, input)
      } catch (first) {
        if (!(first instanceof Breach)) throw first
        try {
          const made = separately(context, state, input)
          if (made) return made
        } catch (error) {
          if (!(error instanceof Breach)) throw error
        }
        note(laws.name, first)
        return first
      }
    },
    broken: () => [...broken.values()],
  }
}
