import { key } from '../../core/value.ts'
import { ifOrderDecided } from './id-order.ts'
import type { LocalStep } from './template.ts'

interface LoggedStep {
  /** The id of the source template. */
  readonly from: number
  readonly compute: () => readonly LocalStep[]
  readonly results: readonly LocalStep[]
}

/** Logs the steps from templates with placeholders, so that they can be repeated when a domain grows. */
export class StepLog {
  readonly #steps: LoggedStep[] = []

  add(step: LoggedStep): void {
    this.#steps.push(step)
  }

  /** Repeats the steps from the affected templates, and tests whether all give their logged results. */
  unchanged(isAffected: (from: number) => boolean): boolean {
    // Steps that are logged during this loop already use the grown domains, and need no repetition.
    const steps = this.#steps.filter(step => isAffected(step.from))
    return steps.every(({ compute, results }) => {
      const now = ifOrderDecided(compute)
      return now !== undefined && textOf(now) === textOf(results)
    })
  }
}

function textOf(steps: readonly LocalStep[]): string {
  return steps.map(stepText).join('\n')
}

/** Removes duplicate steps. */
export function distinctSteps(steps: readonly LocalStep[]): readonly LocalStep[] {
  if (steps.length < 2) return steps
  return [...new Map(steps.map(step => [stepText(step), step])).values()]
}

function stepText({ next, unnamed, named, sent, outcome }: LocalStep): string {
  return `${next} ${unnamed} ${named} ${sent} ${outcome.emitted.map(key)} ${outcome.breach} ${outcome.idle}`
}
