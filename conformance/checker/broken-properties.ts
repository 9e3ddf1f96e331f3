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
import { machinesOf } from '../../src/spec-loader/load.ts'

/** A monitor of a spec. One of its assertions is called broken if it has a runtime error, not if it is violated. */
export interface Monitor extends AnyMachine {
  /** Returns an interpreted monitor, which passes an assertion's runtime error to the handler and continues with the other assertions. */
  readonly oneByOne?: (onError: AssertionErrorHandler) => AnyMachine
}

export function withInterpreter(machine: AnyMachine, program: TProgram): Monitor {
  const typed = machinesOf(program).get(machine.name)
  return typed ? { ...machine, oneByOne: onError => interpretMachine(typed, program, onError) } : machine
}

/** An assertion that could not be evaluated. That is a bug in Muster, and implies nothing about the cluster. */
export interface BrokenProperty {
  readonly property: string
  /** The position in the spec, and the runtime error that occurred there. */
  readonly why: string
  /** Describes the input that was being checked when the error first occurred. */
  readonly at?: string
}

/** Formats the error as the reason for the verdict `undetermined`, which applies if no violation was found. */
export function sayBroken({ property, why, at }: BrokenProperty): string {
  return `internal error in Muster: property ${property} has a runtime error at ${why}${at === undefined ? '' : `, first for ${at}`}`
}

/** Formats the error as a coverage note, which accompanies another verdict. */
export function noteBroken(one: BrokenProperty): string {
  return `property ${one.property}: ${sayBroken(one)}`
}

/**
 * Steps a monitor and collects its runtime errors, which `broken` lists. If one assertion has a runtime error, the others are still
 * checked. If the error is outside the assertions, the monitor does not process the input, and `step` returns the error (a `Breach`).
 * `sayAt` describes the input, and is called only for a new error.
 */
export function stepper(monitor: Monitor): {
  readonly step: (
    context: Context<unknown>,
    state: MachineState,
    input: Input,
    sayAt?: () => string,
  ) => Step<MachineState> | Breach
  readonly broken: () => readonly BrokenProperty[]
} {
  // `monitor.quick` is equivalent to `monitor.step`, but faster.
  const quick = monitor.quick ?? monitor.step
  const broken = new Map<string, BrokenProperty>()
  let at: (() => string) | undefined
  let interpreted: AnyMachine | undefined

  const note: AssertionErrorHandler = (property, { message }) => {
    const name = `${property} ${message}`
    if (!broken.has(name)) broken.set(name, { property, why: message, ...(at && { at: at() }) })
  }
  /** Repeats a step in the interpreter. That is slow, so it is done only after a runtime error. */
  function separately(context: Context<unknown>, state: MachineState, input: Input): Step<MachineState> | undefined {
    interpreted ??= monitor.oneByOne?.(note)
    return interpreted?.step(context, state, input)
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
        note(monitor.name, first)
        return first
      }
    },
    broken: () => [...broken.values()],
  }
}
