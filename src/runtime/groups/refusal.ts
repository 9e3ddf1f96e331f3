import type { NodeStep, Stack } from '../../core/stack.ts'

/** The spec's reason why the machine refused its first input in this step. Undefined if it accepted the input or had none. */
export function refusalOf(stack: Stack, step: NodeStep, machine: number): string | undefined {
  const refused = step.parts.find(part => part.machine === machine)?.refused
  return refused?.reason ?? stack.machines[machine]?.sites[refused?.site ?? -1]?.reason
}
