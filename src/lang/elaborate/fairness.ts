import type { RecordShape } from '../../core/shape.ts'
import type { Ident, ModelPart } from '../tree.ts'
import { type FairKind, fairKinds, type TFair, type TGroup, type TMachine, type TWorld } from '../typed.ts'
import { didYouMean, report, type Scope } from './context.ts'
import { recordNamed } from './names.ts'
import { isNamed, sourceNameOf } from './source-names.ts'

type Where = Pick<Scope, 'program' | 'module'>

/** A message, signal or timer that can cause a step of a model, with the kind of such steps. */
interface Cause {
  readonly shape: RecordShape
  readonly what: FairKind
}

/** Elaborates a `fair` line. Each word is a kind of action or, failing that, the name of a message, signal or timer. */
export function fairOf(
  where: Where,
  { strength, words }: Extract<ModelPart, { kind: 'fair' }>,
  groups: readonly TGroup[],
  world: TWorld,
): TFair[] {
  const causes = causesIn(
    groups.flatMap(group => group.stack.machines),
    world,
  )
  return words.flatMap((word): TFair[] => {
    const kind = fairKinds.find(one => one === word.text)
    if (kind) return [{ strength, what: kind }]
    const declared = recordNamed(where.module, word.text)?.shape.name
    const meant = causes.filter(({ shape, what }) =>
      declared === undefined
        ? isNamed(shape, word.text) || namesTimer(groups, shape, word)
        : what !== 'timers' && shape.name === declared,
    )
    if (meant.length === 0) refuse(where, word, causes)
    return meant.map(({ what, shape }) => ({ strength, what, only: shape.name }))
  })
}

function causesIn(machines: readonly TMachine[], { operators, schedule, notice }: TWorld): Cause[] {
  const inputs = machines.flatMap(one => [...one.handlers, ...one.ignores])
  const messages = inputs.flatMap(({ input, shape }) => (input === 'message' && shape ? [shape] : []))
  const signals = [...operators, ...schedule.filter(act => act.kind === 'run')].map(one => one.signal)
  const timers = machines.flatMap(one => one.timers.map(timer => timer.shape))
  const of = (what: FairKind, shapes: readonly RecordShape[]) => [...new Set(shapes)].map(shape => ({ shape, what }))
  return [
    ...of('deliver', notice ? [...messages, notice] : messages),
    ...of('operators', signals),
    ...of('timers', timers),
  ]
}

/** Whether the word is the source name of a timer that is serialised under another. */
function namesTimer(groups: readonly TGroup[], shape: RecordShape, word: Ident): boolean {
  return groups
    .flatMap(group => group.stack.machines)
    .filter(machine => machine.timers.some(timer => timer.shape === shape))
    .flatMap(machine => machine.decl.parts)
    .some(part => part.kind === 'timer' && part.name.text === shape.name && part.name.source === word.text)
}

function refuse(where: Where, word: Ident, causes: readonly Cause[]): void {
  const sort = recordNamed(where.module, word.text)?.sort
  const hint =
    sort === 'signal'
      ? `no step of this model begins with it: add \`operator ${word.text} at …\` to the world`
      : sort === 'message'
        ? 'no machine of this model receives it'
        : (didYouMean(word.text, [...fairKinds, ...causes.map(one => sourceNameOf(one.shape))]) ??
          `it is defined for ${fairKinds.join(', ')}, and for one message, signal or timer`)
  report(where, 'MU058', word.span, `fairness is not defined for \`${word.text}\``, hint)
}
