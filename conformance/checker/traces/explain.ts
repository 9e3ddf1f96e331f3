import type { AnyMachine, Site } from '../../../src/core/machine.ts'
import { sourceNameIn } from '../../../src/core/source-names.ts'
import { type Node, type NodeState, type NodeStep, nodeStep } from '../../../src/core/stack.ts'
import { changedFields, encodeEffects, type OutsideInput } from '../../../src/trace/events.ts'
import type { Event, TraceEffect } from '../../../src/trace/format.ts'
import { type Json, type JsonPath, show } from '../../../src/trace/values.ts'
import { firstDifference } from './difference.ts'

/** The difference between a recorded step and the spec's step, with the line of the spec that decided it. */
export interface Explanation {
  readonly why: string
  /** The path from the event to the part that differs. */
  readonly path: JsonPath
  readonly site?: Site
  readonly expected?: string
  readonly found?: string
  readonly way: readonly { readonly site: Site; readonly held: boolean }[]
}

interface Evaluated {
  readonly machine: number
  readonly site: Site
  /** Absent for an assignment. */
  readonly held?: boolean
}

/**
 * Repeats the step with instrumented reducers, and finds the first difference from the recorded step: in the effects, or else in the
 * state. An effect that the spec lacks is attributed to the first false guard (`when`) of its machine, or else to the last false `if`. A
 * differing field is attributed to its last assignment, or else to such a condition.
 */
export function explain(node: Node, before: NodeState, outside: OutsideInput, event: Event): Explanation {
  const evaluated: Evaluated[] = []
  const watch = (machine: number, site: number, held?: boolean) => {
    const at = node.stack.machines[machine]?.sites[site]
    if (at) evaluated.push({ machine, site: at, ...(held !== undefined && { held }) })
  }
  const { machine } = outside
  const step = nodeStep(node, before, outside.input, { watch, ...(machine !== undefined && { machine }) })
  const way = evaluated.flatMap(({ site, held }) => (held === undefined ? [] : [{ site, held }]))
  return { ...differing(node, before, step, event, evaluated), way }
}

function differing(
  node: Node,
  before: NodeState,
  step: NodeStep,
  event: Event,
  evaluated: readonly Evaluated[],
): Omit<Explanation, 'way'> {
  const effects = encodeEffects(node.stack, step.effects)
  const at = effects.findIndex((effect, i) =>
    firstDifference(effect as unknown as Json, event.effects[i] as unknown as Json),
  )
  if (at >= 0 || event.effects.length > effects.length)
    return differingEffect(node, effects, event.effects, at >= 0 ? at : effects.length, evaluated)
  const changed = changedFields(node.stack, before, step.state)
  if (event.changed) {
    const found = differingField(node, before, step, changed, event.changed, evaluated)
    if (found) return found
  }
  const names = Object.keys(changed)
  return {
    why:
      (names.length === 0
        ? 'in the spec this step changes nothing'
        : `in the spec this step changes ${names.join(', ')}`) +
      `; the resulting state differs${event.changed ? ', although these fields match: the previous state differs from the trace' : ''}`,
    path: ['digest'],
    ...siteOf(failedCondition(evaluated, undefined)),
  }
}

function differingEffect(
  node: Node,
  effects: readonly TraceEffect[],
  recorded: readonly TraceEffect[],
  at: number,
  evaluated: readonly Evaluated[],
): Omit<Explanation, 'way'> {
  const expected = effects[at]
  const actual = recorded[at]
  const path: JsonPath = actual ? ['effects', at] : ['effects']
  const same =
    expected &&
    actual &&
    expected.kind === actual.kind &&
    expected.machine === actual.machine &&
    payloadName(expected) === payloadName(actual)
  if (same) {
    const difference = firstDifference(expected as unknown as Json, actual as unknown as Json)
    const inner = difference?.path ?? []
    return {
      why: `${describeEffect(node, actual)} differs from the spec in ${inner.join('.') || 'content'}`,
      path: [...path, ...inner],
      expected: show(difference?.expected),
      found: show(difference?.found),
      ...siteOf(lastTrueCondition(evaluated, indexOf(node, expected.machine))),
    }
  }
  // The expected effect was omitted if it does not occur later in the trace. Otherwise the recorded one is premature or extra.
  const omitted = expected && (!actual || recorded.slice(at).every(one => !equal(one, expected)))
  if (omitted)
    return {
      why: `the spec expects ${describeEffect(node, expected)} here; the trace has ${actual ? describeEffect(node, actual) : 'nothing more'}`,
      path,
      expected: describeEffect(node, expected),
      found: actual ? describeEffect(node, actual) : 'nothing',
      ...siteOf(lastTrueCondition(evaluated, indexOf(node, expected.machine))),
    }
  return {
    why: `${describeEffect(node, actual as TraceEffect)} is not what the spec does here`,
    path,
    expected: expected ? describeEffect(node, expected) : 'nothing more',
    found: describeEffect(node, actual as TraceEffect),
    ...siteOf(failedCondition(evaluated, indexOf(node, (actual as TraceEffect).machine))),
  }
}

function differingField(
  node: Node,
  before: NodeState,
  step: NodeStep,
  changed: Readonly<Record<string, Json>>,
  recorded: Readonly<Record<string, Json>>,
  evaluated: readonly Evaluated[],
): Omit<Explanation, 'way'> | undefined {
  for (const [index, machine] of node.stack.machines.entries())
    for (const name of Object.keys(step.state[index] ?? {})) {
      const field = `${machine.name}.${name}`
      const old = () =>
        changedFields({ ...node.stack, machines: [machine] }, [emptyState], [before[index] as never])[field]
      const expected = Object.hasOwn(changed, field) ? changed[field] : undefined
      const actual = Object.hasOwn(recorded, field) ? recorded[field] : undefined
      if (expected === undefined && actual === undefined) continue
      if (expected !== undefined && actual !== undefined && !firstDifference(expected, actual)) continue
      const assigned = evaluated.findLast(
        one => one.machine === index && one.site.kind === 'assign' && one.site.field === name,
      )
      return {
        why: `${machine.name}.${sourceNameIn(machine.state, name)} differs from the spec after this step`,
        path: actual === undefined ? ['digest'] : ['changed', field],
        expected: show(expected ?? old()),
        found: actual === undefined ? 'unchanged' : show(actual),
        ...siteOf(assigned ?? failedCondition(evaluated, index)),
      }
    }
  const unknown = Object.keys(recorded).find(field => !Object.hasOwn(changed, field))
  if (unknown === undefined) return undefined
  return { why: `${node.stack.name} has no field ${show(unknown)}`, path: ['changed', unknown] }
}

/** Every field of a state counts as changed when it is compared with this one. */
const emptyState = {} as never

function failedCondition(evaluated: readonly Evaluated[], machine: number | undefined): Evaluated | undefined {
  const here = evaluated.filter(one => machine === undefined || one.machine === machine)
  const refused = here.find(one => one.site.kind === 'when' && one.held === false)
  if (refused) return refused
  const other = here.findLast(one => one.held === false)
  return other ?? (machine === undefined || here.length > 0 ? undefined : failedCondition(evaluated, undefined))
}

function lastTrueCondition(evaluated: readonly Evaluated[], machine: number): Evaluated | undefined {
  return (
    evaluated.findLast(one => one.machine === machine && one.held === true) ??
    evaluated.findLast(one => one.held === true)
  )
}

function siteOf(evaluated: Evaluated | undefined): { site: Site } | undefined {
  return evaluated && { site: evaluated.site }
}

function indexOf(node: Node, machine: string): number {
  return node.stack.machines.findIndex((one: AnyMachine) => one.name === machine)
}

function equal(a: TraceEffect, b: TraceEffect): boolean {
  return firstDifference(a as unknown as Json, b as unknown as Json) === undefined
}

/** The name of an effect's message, signal, timer or assertion. */
function payloadName(effect: TraceEffect): unknown {
  if (effect.kind === 'failed') return effect.property
  const carried = effect.kind === 'send' ? effect.message : effect.kind === 'emit' ? effect.signal : effect.timer
  return typeof carried === 'object' && carried !== null && 'kind' in carried ? carried.kind : undefined
}

function describeEffect(node: Node, effect: TraceEffect): string {
  const { sends = [], emits = [], timers = [] } = node.stack.machines[indexOf(node, effect.machine)] ?? {}
  const name = sourceNameIn([...sends, ...emits, ...timers], String(payloadName(effect)))
  switch (effect.kind) {
    case 'send':
      return `${name} sent to ${effect.to.join(', ') || 'no node'}`
    case 'emit':
      return `the signal ${name}`
    case 'arm':
      return `the timer ${name} armed`
    case 'cancel':
      return `the timer ${name} cancelled`
    case 'failed':
      return `the failed assertion ${name}`
  }
}
