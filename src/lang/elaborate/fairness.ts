import type { RecordShape } from '../../core/shape.ts'
import { sourceNameOf } from '../../core/source-names.ts'
import type { Ident, ModelPart } from '../tree.ts'
import {
  type FairKind,
  fairKinds,
  type TFair,
  type TFairName,
  type TGroup,
  type TMachine,
  type TWorld,
} from '../typed.ts'
import { didYouMean, report, type Scope } from './context.ts'
import { refuseHiding } from './hidden-names.ts'
import { recordNamed } from './names.ts'

type Where = Pick<Scope, 'program' | 'module'>

/** Elaborates a `fair` line. Each word is a kind of action or, failing that, the name of a message, signal or timer. */
export function fairOf(
  where: Where,
  { strength, words }: Extract<ModelPart, { kind: 'fair' }>,
  groups: readonly TGroup[],
  world: TWorld,
): TFair[] {
  const causes = fairNamesOf(groups, world)
  return words.flatMap((word): TFair[] => {
    const kind = fairKinds.find(one => one === word.text)
    if (kind && causes.some(one => one.word === kind)) refuseHiding(where, word, 'a timer')
    if (kind) return [{ strength, what: kind }]
    const declared = recordNamed(where.module, word.text)?.shape.name
    const spelt = causes.filter(one =>
      declared === undefined ? one.word === word.text : one.what !== 'timers' && one.only === declared,
    )
    // A serialised name counts only if nothing has it as its own.
    const meant = spelt.length > 0 ? spelt : causes.filter(one => declared === undefined && one.only === word.text)
    if (meant.length === 0) refuse(where, word, causes)
    return meant.map(({ word: _, ...cause }) => ({ strength, ...cause }))
  })
}

/** The messages, signals and timers that can cause a step of a model. */
export function fairNamesOf(groups: readonly TGroup[], { operators, schedule, notice }: TWorld): TFairName[] {
  const machines = [...new Set(groups.flatMap(group => group.stack.machines))]
  const inputs = machines.flatMap(one => [...one.handlers, ...one.ignores])
  const messages = inputs.flatMap(({ input, shape }) => (input === 'message' && shape ? [shape] : []))
  const signals = [...operators, ...schedule.filter(act => act.kind === 'run')].map(one => one.signal)
  const of = (what: FairKind, shapes: readonly RecordShape[]): TFairName[] =>
    [...new Set(shapes)].map(shape => ({ what, only: shape.name, word: sourceNameOf(shape) }))
  return [
    ...of('deliver', notice ? [...messages, notice] : messages),
    ...of('operators', signals),
    ...machines.flatMap(timersOf),
  ]
}

function timersOf({ name: machine, timers, decl }: TMachine): TFairName[] {
  const names = decl.parts.flatMap(part => (part.kind === 'timer' ? part.name : []))
  return timers.map(({ shape: { name: only } }) => ({
    what: 'timers',
    only,
    machine,
    word: names.find(one => one.text === only)?.source ?? only,
  }))
}

/** Elaborates an `assume within` line. */
export function assumedOf(
  where: Where,
  part: Extract<ModelPart, { kind: 'assume' }>,
  bounds: readonly { readonly name: string }[],
): string[] {
  const names = bounds.map(one => one.name)
  for (const { text, span } of part.bounds.filter(one => !names.includes(one.text)))
    report(
      where,
      'MU020',
      span,
      `this model has no bound \`${text}\``,
      didYouMean(text, names) ?? `declare it with \`within ${text}: …\``,
    )
  return part.bounds.map(one => one.text)
}

function refuse(where: Where, word: Ident, causes: readonly TFairName[]): void {
  const sort = recordNamed(where.module, word.text)?.sort
  const hint =
    sort === 'signal'
      ? `no step of this model begins with it: add \`operator ${word.text} at …\` to the world`
      : sort === 'message'
        ? 'no machine of this model receives it'
        : (didYouMean(word.text, [...fairKinds, ...causes.map(one => one.word)]) ??
          `it is defined for ${fairKinds.join(', ')}, and for one message, signal or timer`)
  report(where, 'MU058', word.span, `fairness is not defined for \`${word.text}\``, hint)
}
