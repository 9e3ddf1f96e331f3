import type { NodeState, Stack } from './stack.ts'
import { same } from './value.ts'

/** Returns a function that compares the durable fields of two states of this stack. */
export function durableComparator(stack: Stack): (before: NodeState, after: NodeState) => boolean {
  const durable = stack.machines.flatMap((machine, i) => {
    const names = machine.state.filter(field => field.durable).map(field => field.name)
    return names.length > 0 ? [{ machine: i, names }] : []
  })
  type States = readonly Readonly<Record<string, unknown>>[]
  return (one, other) => {
    const [before, after] = [one, other] as unknown as [States, States]
    for (const { machine, names } of durable) {
      // Most machines take no part in a step, so their state objects are identical.
      if (before[machine] === after[machine]) continue
      for (const name of names) if (!same(before[machine]?.[name], after[machine]?.[name])) return false
    }
    return true
  }
}

/** The names of the machines whose durable fields differ between two states. */
export function changedMachines({ machines }: Stack, before: NodeState, after: NodeState): string[] {
  const differs = (i: number, name: string): boolean =>
    !same(Reflect.get(before[i] ?? {}, name), Reflect.get(after[i] ?? {}, name))
  return machines.flatMap(({ name, state }, i) => (state.some(one => one.durable && differs(i, one.name)) ? name : []))
}
