import { key } from '../../core/value.ts'
import { ifOrderDecided } from './id-order.ts'
import type { LocalStep } from './template.ts'

interface LoggedStep {
  /** The template it is from. */
  readonly from: number
  readonly compute: () => readonly LocalStep[]
  readonly results: readonly LocalStep[]
}

/** Steps from where something is forgotten: they are taken again when it is known that this may be more. */
export class StepLog {
  readonly #steps: LoggedStep[] = []

  add(step: LoggedStep): void {
    this.#steps.push(step)
  }

  /** Whether all steps from these templates come to what they came to before. */
  unchanged(isAffected: (from: number) => boolean): boolean {
    // Steps may be added meanwhile, and have seen it all.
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

/** Each move once. */
export function distinctSteps(steps: readonly LocalStep[]): readonly LocalStep[] {
  if (steps.length < 2) return steps
  return [...new Map(steps.map(step => [stepText(step), step])).values()]
}

function stepText({ next, unnamed, named, sent, outcome }: LocalStep): string {
  return `${next} ${unnamed} ${named} ${sent} ${outcome.emitted.map(key)} ${outcome.breach}`
}
