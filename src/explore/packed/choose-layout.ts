/*
 * Decides how many bits each part of a state gets (`layout.ts`). The search has seen only some values of each part so far, so this is
 * a guess. A guess that is too low costs a new layout: all states are recoded, the kernels are compiled again, and the step cache is
 * refilled. A guess that is too high costs memory for every state. No guess changes a result.
 */

import type { Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { featuresOf } from './features.ts'
import { bitsFor, type Layout, layoutOf } from './layout.ts'
import { rowOf, sleepPlan } from './sleep.ts'

/**
 * What a layout is for.
 * - `reference`: the first few states, which `Space` expands without kernels. Its fields are wide.
 * - `roomy`: kernels in a search that is still small, where a new layout costs more than another word for each state.
 * - `tight`: kernels in a large search. A state has as few words as possible.
 */
export type Purpose = 'reference' | 'roomy' | 'tight'

/** From this number of states on, a layout is tight. */
export const largeSearch: number = 2 ** 20
/** In a roomy layout, each part has space for this many times its values so far. */
const roomyGrowth = 8
/** In a reference layout, each part has space for at least this many values. */
const referenceValues = 1024
/** With message bits, the step cache has a row for every possible local state. All rows together may have this many words. */
const maxRowWords = 2 ** 23
/** Without message bits, a node's steps are cached in an array of at most this many words, and otherwise in a hash map. */
export const maxDenseWords: number = 2 ** 21

/** Returns the fastest form that fits: message bits with sleep sets, message bits alone, or one field for each inbox. */
export function chooseLayout(parts: Parts, purpose: Purpose): Layout {
  const sizes = expectedSizes(parts)
  const withBits = purpose === 'reference' ? undefined : layoutWithMessageBits(parts, sizes)
  if (withBits) return withBits
  const capacities = sizes.map((size, at) => {
    if (isConstant(parts, at)) return size
    return { reference: Math.max(size, referenceValues), roomy: size > 1 ? size * roomyGrowth : size, tight: size }[
      purpose
    ]
  })
  return layoutOf(capacities, undefined)
}

/** Whether `layout` has message bits and the next layout will not. The inboxes of all states must then be interned first. */
export function dropsMessageBits(parts: Parts, layout: Layout, purpose: Purpose): boolean {
  return layout.net !== undefined && chooseLayout(parts, purpose).net === undefined
}

/** Returns, for each node, the bits that an input takes in an index of its array of steps. With -1, the node has a hash map instead. */
export function denseBits({ locals }: Parts, layout: Layout): number[] {
  // With message bits, `rowOf` describes the array.
  if (layout.net) return locals.map(() => 0)
  return locals.map(({ inputs, states }) => {
    // The array must have space for three times as many inputs, and four times as many states.
    const inputBits = bitsFor(3 * inputs.size)
    return 4 * states.size * 2 ** inputBits <= maxDenseWords ? inputBits : -1
  })
}

/** In a `soup` a message is either in flight or not, so one bit can stand for it, and the inboxes need no fields. */
function layoutWithMessageBits(parts: Parts, sizes: readonly number[]): Layout | undefined {
  const { locals, model, inboxAt, monitorAt } = parts
  if (model.world.transport !== 'soup') return undefined
  const withoutInboxes = sizes.map((size, at) => (at >= inboxAt && at < monitorAt ? 1 : size))
  const plain = layoutOf(withoutInboxes, expectedMessages(parts))
  const features = featuresOf(model)
  const withSleepSets = { ...plain, asleep: sleepPlan(plain, features).words }
  const rows = locals.reduce((sum, _, node) => sum + 2 ** (plain.fields[node]?.bits ?? 0), 0)
  return [withSleepSets, plain].find(layout => rows * rowOf(layout, features).words <= maxRowWords)
}

/** Whether a part is taken to keep its only value: the monitors of a model without any, or surroundings that have not changed yet. */
function isConstant({ model, world, monitorAt, surroundingsAt }: Parts, at: number): boolean {
  return (at === monitorAt && model.monitors.length === 0) || (at === surroundingsAt && world.size <= 1)
}

/** Estimates the number of values of each part, in the order of `Parts`. */
function expectedSizes({ locals, inboxes, monitors, world, model }: Parts): number[] {
  const statesByStack = new Map<string, number>()
  for (const name of new Set(locals.map(one => one.node.stack.name)))
    statesByStack.set(name, expectedStates(locals.filter(one => one.node.stack.name === name)))
  return [
    ...locals.map(one => statesByStack.get(one.node.stack.name) as number),
    ...inboxes.map(one => one.size),
    model.monitors.length > 0 ? monitors.size : 1,
    Math.max(1, world.size),
  ]
}

/** Nodes with the same stack are taken to reach equally many states, and a phase that none has entered to have as many as the others. */
function expectedStates(alike: readonly Locals[]): number {
  const machines = alike[0]?.node.stack.machines ?? []
  const declaredOverSeen = machines.map((machine, m) => {
    if (machine.phases.length === 0) return 1
    const seen = new Set<string | undefined>()
    for (const one of alike) for (let id = 0; id < one.states.size; id++) seen.add(one.states.at(id).state[m]?.phase)
    return machine.phases.length / Math.max(1, seen.size)
  })
  return Math.max(...alike.map(one => one.states.size)) * Math.max(1, ...declaredOverSeen)
}

/** Estimates the number of message bits. A kind of message that no node has sent yet is taken to have as many as the others. */
function expectedMessages({ locals }: Parts): number {
  const seenKinds = new Set<string>()
  let seen = 0
  for (const { inputs } of locals)
    for (let id = 0; id < inputs.size; id++) {
      const { input } = inputs.at(id)
      if (input.kind !== 'message') continue
      seen++
      seenKinds.add(input.message.kind)
    }
  const sends = locals.flatMap(one => one.node.stack.machines.flatMap(machine => machine.sends))
  const kinds = new Set(sends.map(shape => shape.name))
  return Math.ceil((seen * kinds.size) / Math.max(1, seenKinds.size)) + 1
}
