import type { NodeStep, Stack } from '../../core/stack.ts'

/** A machine's answer to one request: a name of cs_error_t without its prefix, or the reason why no machine answered. */
export type Answer = { readonly result: string } | { readonly error: string }

/** Submits messages in order until one is refused. `taken` counts the accepted ones. */
export function submitAll(
  bodies: readonly string[],
  submit: (body: string) => Answer,
): Answer & { readonly taken: number } {
  let taken = 0
  for (const body of bodies) {
    const answer = submit(body)
    if ('error' in answer || answer.result !== 'Ok') return { ...answer, taken }
    taken++
  }
  return { result: 'Ok', taken }
}

/** The spec's reason why the machine refused its first input in this step. Undefined if it accepted the input or had none. */
export function refusalOf(stack: Stack, step: NodeStep, machine: number): string | undefined {
  const refused = step.parts.find(part => part.machine === machine)?.refused
  return refused?.reason ?? stack.machines[machine]?.sites[refused?.site ?? -1]?.reason
}
