import type { Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { featuresOf } from './features.ts'
import { type Layout, layoutOf } from './layout.ts'
import { rowOf, sleepPlan } from './sleep.ts'

/** The limit on the total size of the step cache's rows, in words. */
const maxCells = 2 ** 23
/** The limit on the index width of one node's dense step table. */
const maxDenseBits = 20
/** The minimum capacity of a field in reference mode, which stores few states and can afford wide ones. */
const referenceCapacity = 1024

/**
 * Chooses a layout for the values seen so far. With `bits`, the messages of a `soup` become bits if the step cache then stays small
 * enough. Otherwise each inbox is an interned id.
 */
export function chooseLayout(parts: Parts, bits: boolean): Layout {
  const { locals, model, inboxAt, inboxes } = parts
  const sizes = sizesOf(parts, bits ? 0 : referenceCapacity)
  if (!bits || model.world.transport !== 'soup') return layoutOf(sizes, undefined)
  const layout = layoutOf(
    sizes.map((size, i) => (i >= inboxAt && i < inboxAt + inboxes.length ? 1 : size)),
    messagesOf(parts),
  )
  const features = featuresOf(model)
  const asleep = { ...layout, asleep: sleepPlan(layout, features).words }
  const fits = (one: Layout) => {
    const row = rowOf(one, features).words
    return locals.reduce((sum, _, i) => sum + 2 ** (one.fields[i]?.bits ?? 0) * row, 0) <= maxCells
  }
  return fits(asleep) ? asleep : fits(layout) ? layout : layoutOf(sizes, undefined)
}

/** Whether `layout` has message bits and the next layout will not. The inboxes of all states must then be interned first. */
export function dropsMessageBits(parts: Parts, layout: Layout, bits: boolean): boolean {
  return layout.net !== undefined && chooseLayout(parts, bits).net === undefined
}

/**
 * Returns, per node, the number of bits of an input in its dense step table, or -1 if the table would be too large. With message bits
 * a table has one row per local state, and `chooseLayout` has limited its size.
 */
export function denseBits({ locals }: Parts, layout: Layout): number[] {
  if (layout.net) return locals.map(() => 0)
  return locals.map((one, i) => {
    const bits = 32 - Math.clz32(one.inputs.size * 2)
    return (layout.fields[i]?.bits ?? 0) + bits <= maxDenseBits ? bits : -1
  })
}

/** Estimates the number of values of each part of a state. */
function sizesOf({ locals, inboxes, monitors, world, model }: Parts, minimum: number): number[] {
  const capacity = (one: { size: number }) => Math.max(one.size, minimum)
  // Assume that nodes with the same stack reach equally many states, and that unseen phases have as many as seen ones.
  const byStack = new Map<string, number>()
  for (const { node } of locals) {
    if (byStack.has(node.stack.name)) continue
    const same = locals.filter(one => one.node.stack.name === node.stack.name)
    byStack.set(node.stack.name, Math.max(...same.map(one => one.states.size)) * unseenPhases(same))
  }
  return [
    ...locals.map(one => Math.max(byStack.get(one.node.stack.name) as number, minimum)),
    ...inboxes.map(capacity),
    model.monitors.length > 0 ? capacity(monitors) : 1,
    world.size > 1 ? capacity(world) : 1,
  ]
}

/** Returns the largest ratio of a machine's declared phases to its observed phases, and at least 1. */
function unseenPhases(locals: readonly Locals[]): number {
  const machines = locals[0]?.node.stack.machines ?? []
  const ratios = machines.map((machine, m) => {
    if (machine.phases.length === 0) return 0
    const seen = new Set<string | undefined>()
    for (const one of locals) for (let i = 0; i < one.states.size; i++) seen.add(one.states.at(i).state[m]?.phase)
    return machine.phases.length / Math.max(1, seen.size)
  })
  return Math.max(1, ...ratios)
}

/** Estimates the number of message bits, assuming that unseen kinds have as many messages as seen ones. */
function messagesOf({ locals }: Parts): number {
  const seen = new Set<string>()
  let count = 0
  for (const [to, one] of locals.entries())
    for (let i = 0; i < one.inputs.size; i++) {
      const { input } = one.inputs.at(i)
      if (input.kind !== 'message') continue
      count++
      seen.add(`${input.from} ${to} ${input.message.kind}`)
    }
  const kinds = new Set([...seen].map(name => name.split(' ')[2]))
  const all = new Set(locals.flatMap(one => one.node.stack.machines.flatMap(machine => machine.sends.map(s => s.name))))
  return Math.ceil((count * all.size) / Math.max(1, kinds.size)) + 1
}
