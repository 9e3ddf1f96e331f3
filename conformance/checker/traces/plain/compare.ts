import type { Site } from '../../../../src/core/machine.ts'
import { type NodeState, type NodeStep, nodeStep, takers } from '../../../../src/core/stack.ts'
import { key, same } from '../../../../src/core/value.ts'
import { show } from '../../../../src/explore/model/difference.ts'
import type { TMachine } from '../../../../src/lang/typed.ts'
import type { OutsideInput } from '../../../../src/trace/events.ts'
import type { Rejection } from '../judgement.ts'
import { rejectionAt, type Step, sentBy, signalsOf } from '../model-runs/history.ts'
import type { Place } from './entries.ts'
import type { LoggedStep, Output } from './logged-steps.ts'
import type { LoggedField } from './vocabulary.ts'

/** A difference between a logged step and the spec's step. */
interface Mismatch {
  readonly place: Place
  readonly why: string
  readonly expected: string
  readonly found: string
  readonly field?: LoggedField
}

export function formatOutput({ message, to }: Output): string {
  return to === undefined ? `emit ${show(message)}` : `send ${show(message)} to ${to}`
}

const formatOutputs = (outputs: readonly Output[]) => outputs.slice(0, 8).map(formatOutput).join(', ') || 'nothing'
const nameOf = ({ message, to }: Output) => `${to} ${key(message)}`

/** The messages that a step sends, and its signals of the kinds that the program logs. */
export function outputsOf(step: NodeStep, logged: (signal: string) => boolean): Output[] {
  return [...sentBy(step), ...signalsOf(step).flatMap(message => (logged(message.kind) ? [{ message }] : []))]
}

/** The difference of two multisets. */
export function without<T extends Output>(all: readonly T[], others: readonly Output[]): T[] {
  const counts = new Map<string, number>()
  for (const name of others.map(nameOf)) counts.set(name, (counts.get(name) ?? 0) + 1)
  return all.filter(one => {
    const count = counts.get(nameOf(one)) ?? 0
    counts.set(nameOf(one), count - 1)
    return count <= 0
  })
}

/** Outputs may come in any order, but over `streams` the messages to one node may not. */
export function outputMismatch(
  { entry, outputs, last }: LoggedStep,
  due: readonly Output[],
  streams: boolean,
): Mismatch | undefined {
  const [[extra], missing] = [without(outputs, due), without(due, outputs)]
  if (extra) {
    const meant = missing.filter(one => one.message.kind === extra.message.kind)
    const expected =
      missing.length === 0 && due.length > 0
        ? `only ${formatOutputs(due)}`
        : formatOutputs(meant.length > 0 ? meant : missing)
    return {
      place: extra.entry,
      why: 'the program has an effect that the spec does not have',
      expected,
      found: formatOutput(extra),
    }
  }
  if (missing.length > 0 && !last) {
    const found = outputs.length > 0 ? `only ${formatOutputs(outputs)}` : 'nothing'
    return { place: entry, why: 'the program omits an effect of the spec', expected: formatOutputs(missing), found }
  }
  for (const to of new Set(streams ? outputs.flatMap(one => one.to ?? []) : [])) {
    const [should, did] = [due.filter(one => one.to === to), outputs.filter(one => one.to === to)]
    const early = did.find((one, i) => !same(one.message, should[i]?.message))
    if (early)
      return {
        place: early.entry,
        why: 'a connection delivers in order',
        expected: formatOutputs(should),
        found: formatOutputs(did),
      }
  }
  return undefined
}

export function stateMismatch(logged: LoggedStep['state'], state: NodeState): Mismatch | undefined {
  for (const one of logged) {
    const { name } = one.field
    const value = (state[one.machine] as unknown as Record<string, unknown>)[name]
    if (same(value, one.value)) continue
    const [expected, found] = [`${name} = ${show(value)}`, `${name} = ${show(one.value)}`]
    return { place: one.entry, why: `${name} differs from the spec`, expected, found, field: one }
  }
  return undefined
}

/** Repeats the step with instrumentation, to find the deciding line of the spec: an assignment, a false guard, or the handler. */
export function explained(mismatch: Mismatch, step: Step, before: NodeState, texts: readonly TMachine[]): Rejection {
  const { place, field, ...details } = mismatch
  const { node, action } = step
  const evaluated: { readonly machine: number; readonly site: Site; readonly held: boolean | undefined }[] = []
  const watch = (machine: number, site: number, held?: boolean) =>
    void evaluated.push({ machine, site: node.stack.machines[machine]?.sites[site] as Site, held })
  if (typeof action === 'object') nodeStep(node, before, action.input, { watch, machine: action.machine })
  const decisive =
    evaluated.findLast(one => field && one.machine === field.machine && one.site.field === field.field.name) ??
    evaluated.find(one => one.site.kind === 'when' && one.held === false)
  const way = evaluated.flatMap(({ site, held }) => (held === undefined ? [] : [{ site, held }]))
  return rejectionAt(step, {
    ...details,
    file: place.file,
    line: place.line,
    way,
    ...(decisive && { site: decisive.site }),
    ...(typeof action === 'object' && handlerOf(step, action, before, texts)),
  })
}

/** Locates the spec's handler of an input. */
export function handlerOf(
  { node }: Step,
  action: OutsideInput,
  before: NodeState,
  texts: readonly TMachine[],
): Pick<Rejection, 'handler'> {
  const { input, machine = takers(node.stack, input)[0] ?? 0 } = action
  const { file, span, handlers, ignores, name: owner } = texts[machine] as TMachine
  const [name, phase] = [inputName(action), before[machine]?.phase]
  const found = [...handlers, ...ignores].find(
    one => (one.shape?.name ?? one.input) === name && (phase === undefined || one.phases.includes(phase)),
  )
  const { line, column } = found?.span ?? span
  const taken = `${name}${phase === undefined ? '' : ` in ${phase}`}`
  const text = found ? `${'body' in found ? 'on' : 'ignore'} ${taken}` : `machine ${owner}`
  return { handler: { file, line, column, text } }
}

function inputName({ input }: OutsideInput): string {
  if (input.kind === 'start') return 'start'
  if (input.kind === 'message') return input.message.kind
  return input.kind === 'signal' ? input.signal.kind : input.timer.kind
}
