import { crash, unhandled } from '../lang/interpret/machine.ts'
import { memberIndex } from '../lang/positions.ts'
import type { THandler, TIgnore, TMachine } from '../lang/typed.ts'
import { calling } from './code.ts'
import type { File } from './file.ts'
import { documented, handlerArgs, type MachineNames } from './functions.ts'
import { block, bracketed, type Doc, group, hard, indent, line } from './layout.ts'
import { quoted } from './names.ts'
import { comment } from './types.ts'

/** One case of `react`: the name of an input, and for each phase a handler or the reason to ignore it. */
interface Entry {
  readonly name: string
  readonly arms: readonly { readonly phases: readonly string[]; readonly reaction: Doc }[]
}

/** Emits `react`, which selects the reaction to an input by its name and the current phase. */
export function emitReact(machine: TMachine, file: File, names: MachineNames): Doc {
  const match = file.useFrom('ts-pattern', 'match')
  const reactionType = file.context.types ? `${file.useType('Reaction')}<${names.work}>` : ''
  const chosen = (by: string) => file.typed(`<${by}, ${reactionType}>`)
  const phase = machine.phases.length > 0
  const cases = entries(machine, file).map((entry): Doc => {
    const [only] = entry.arms
    const reaction =
      entry.arms.length === 1 && only ? only.reaction : byPhase(entry, [match, chosen(names.phase), '(phase)'])
    // A project keeps a long line as it is, because its committed files must still pass `gen --check`.
    const mayBreak = typeof reaction === 'string' && !file.context.project
    const body: Doc = mayBreak ? group(indent([line, reaction, ')'])) : [' ', reaction, ')']
    return [hard, `.with(${quoted(entry.name)}, () =>`, body]
  })
  const known = cases.some(one => Array.isArray(one) && String(one[1]).startsWith(".with('start'"))
  const start: Doc[] = known ? [] : [[hard, `.with('start', () => () => {})`]]
  const chain: Doc = [
    ['return ', match, chosen('string'), '(name)'],
    indent([...start, ...cases, hard, '.otherwise(() => ', ignoreReaction(file, unhandled), ')']),
  ]
  return documented(comment(['Which handler takes an input of this name, or why none does.']), [
    `function ${file.own(`react ${machine.name}`)}(name`,
    file.typed(': string'),
    ...(phase ? [', phase', file.typed(`: ${names.phase}`)] : []),
    ')',
    file.typed(`: ${reactionType}`),
    ' ',
    block([chain]),
  ])
}

function byPhase(entry: Entry, match: Doc): Doc {
  const arms = entry.arms.map(
    (arm): Doc => [hard, `.with(${arm.phases.map(quoted).join(', ')}, () => `, arm.reaction, ')'],
  )
  return [match, indent([...arms, hard, '.exhaustive()'])]
}

/** A reaction that destructures these parts of its input: `(x, { body, from }) => …`. */
function reactionLambda(parts: readonly string[], reaction: string): string {
  return parts.length > 0 ? `(x, { ${parts.join(', ')} }) => ${reaction}` : `x => ${reaction}`
}

/** The inputs of a machine, in source order. */
function entries(machine: TMachine, file: File): Entry[] {
  const all: { name: string; start: number; phases: readonly string[]; reaction: Doc }[] = [
    ...machine.handlers.map((one: THandler) => ({
      name: one.input === 'crash' ? crash.name : (one.shape?.name ?? 'start'),
      start: memberIndex(machine, one),
      phases: one.phases,
      reaction: handlerReaction(one, file, machine),
    })),
    ...machine.ignores.map((one: TIgnore) => ({
      name: one.shape.name,
      start: memberIndex(machine, one),
      phases: one.phases,
      reaction: ignoreReaction(file, one.reason ?? unhandled),
    })),
  ].sort((a, b) => a.start - b.start)
  const found = [...new Set(all.map(one => one.name))]
  return found.map(name => {
    const arms = all.filter(one => one.name === name)
    const covered = new Set(arms.flatMap(one => one.phases))
    const rest = machine.phases.filter(phase => !covered.has(phase))
    // A start handler may be restricted to some phases. In the others, starting has no effect.
    const none: Doc = name === 'start' ? '() => {}' : ignoreReaction(file, unhandled)
    return { name, arms: rest.length > 0 ? [...arms, { phases: rest, reaction: none }] : arms }
  })
}

/** The reaction to an ignored input. */
function ignoreReaction(file: File, reason: string): Doc {
  return calling(file.use('ignoring'), quoted(reason)).doc
}

function handlerReaction(handler: THandler, file: File, machine: TMachine): Doc {
  const args = handlerArgs(handler, file, machine)
  const parts = args.slice(1).map(arg => arg.split(' ')[0] ?? '')
  const reaction = reactionLambda(parts, `${file.own(handler)}(${args.join(', ')})`)
  const choice = choiceOf(handler)
  if (!choice) return reaction
  const cases = bracketed('[', choice.cases.map(quoted), ']')
  return calling(file.use('onlyFor'), quoted(choice.field), cases, quoted(choice.reason), reaction).doc
}

/** Recognises a handler that only matches on one field and ends with a wildcard arm that ignores the input. Returns the handled cases. */
function choiceOf(handler: THandler): { field: string; cases: string[]; reason: string } | undefined {
  const [match, more] = handler.body
  if (match?.kind !== 'match' || more || match.subject.kind !== 'local') return undefined
  const { slot } = match.subject
  const field = handler.binds.find(bind => bind.slot.slot === slot)?.field
  const last = match.arms.at(-1)
  const [ignored, further] = last?.body ?? []
  if (field === undefined || last?.pattern.kind !== 'any' || last.where || ignored?.kind !== 'ignore' || further)
    return undefined
  const cases = match.arms.slice(0, -1).map(arm => (arm.pattern.kind === 'case' ? arm.pattern.name : undefined))
  return cases.includes(undefined)
    ? undefined
    : { field, cases: [...new Set(cases as string[])], reason: ignored.reason }
}
