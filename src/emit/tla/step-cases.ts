import type { Context, Effect, Input, MachineState, Named, Step } from '../../core/machine.ts'
import type { RecordShape } from '../../core/shape.ts'
import type { Value } from '../../core/value.ts'
import { firstChoiceIn } from '../../lang/interpret/walk.ts'
import type { TMachine, TProgram } from '../../lang/typed.ts'
import { apply, atom, type Code, quoted, record, setOf, tuple } from './code.ts'
import { machineOperators } from './machine.ts'
import { Module, taggedRecordsIn, Unsupported } from './module.ts'
import { oneLine } from './nodes.ts'
import { fieldsCode, stateCode } from './states.ts'
import { scalar, valueCode } from './values.ts'

/** One step of a machine, with the result that its reducer computed. */
export interface StepCase {
  readonly context: Context<unknown>
  readonly before: MachineState
  readonly input: Input
  readonly step: Step<MachineState>
}

/**
 * Builds a module for differential testing: the operators of one machine, and for each case an `ASSUME` that they give the reducer's
 * result. TLC reports the line of a false assumption. Cases with values that TLC cannot represent are omitted.
 */
export function stepModule(
  name: string,
  machine: TMachine,
  program: TProgram,
  cases: readonly StepCase[],
): { readonly text: string; readonly kept: number } | { readonly refused: string } {
  if (firstChoiceIn(machine)) return { refused: 'choices, which only whole models make' }
  const shapes = [...machine.state, ...machine.config].map(field => field.shape)
  const inputShapes = [...machine.handlers, ...machine.ignores].flatMap(one => (one.shape ? [one.shape] : []))
  const named = taggedRecordsIn([...shapes, ...inputShapes, ...machine.sends, ...machine.emits])
  const module = new Module(program, named)
  try {
    module.use('Work')
    machineOperators(machine, module)
    let kept = 0
    for (const one of cases) {
      const text = assumption(one, machine, module)
      if (text === undefined) continue
      module.write(text)
      kept++
    }
    if (module.callsExtern) return { refused: 'extern functions' }
    const head = `---- MODULE ${name} ----\nEXTENDS Integers, Sequences, FiniteSets, TLC`
    return { text: `${head}\n\n${module.text}\n\n====\n`, kept }
  } catch (error) {
    if (!(error instanceof Unsupported)) throw error
    return { refused: error.message }
  }
}

function assumption({ context, before, input, step }: StepCase, machine: TMachine, module: Module): string | undefined {
  try {
    const config = fieldsCode(machine.config, context.config as Readonly<Record<string, Value>>, module)
    const work = apply('Work', scalar(context.self), config, stateCode(before, machine, module))
    const taken = oneLine(apply(`${machine.name}_Step`, work, inputCode(input, machine, module)))
    const { effects, state, refused } = step
    const expected: [string, Code][] = [
      ['state', stateCode(state, machine, module)],
      ['sent', tuple(...effects.flatMap(one => sent(one, machine, module)))],
      ['said', tuple(...effects.flatMap(one => (one.kind === 'emit' ? [signal(one.signal, machine, module)] : [])))],
      ['refused', scalar(refused !== undefined)],
      ['failed', setOf(...effects.flatMap(one => (one.kind === 'failed' ? [atom(quoted(one.property))] : [])))],
    ]
    const parts = expected.map(([part, value]) => `w.${part} = ${oneLine(value)}`)
    return `ASSUME LET w == ${taken} IN ${parts.join(' /\\ ')}`
  } catch (error) {
    if (!(error instanceof Unsupported)) throw error
    return undefined
  }
}

function inputCode(input: Input, machine: TMachine, module: Module): Code {
  const body = (value: Named) => {
    const all = [...machine.handlers, ...machine.ignores].flatMap(one => (one.shape ? [one.shape] : []))
    const shape = [...all, ...machine.timers.map(one => one.shape)].find(one => one.name === value.kind)
    return shape ? valueCode(shape, value, module) : record([['kind', atom(quoted(value.kind))]])
  }
  const made = (is: string, of: Code, from: number) =>
    record([
      ['is', atom(quoted(is))],
      ['body', of],
      ['from', scalar(from)],
    ])
  switch (input.kind) {
    case 'start':
      return made('start', record([['kind', atom('"start"')]]), 0)
    case 'message':
      return made('message', body(input.message), input.from)
    case 'signal':
      return made('signal', body(input.signal), input.at ?? 0)
    case 'timer':
      return made('timer', body(input.timer), 0)
  }
}

function sent(effect: Effect, machine: TMachine, module: Module): Code[] {
  if (effect.kind !== 'send') return []
  const shape = machine.sends.find(one => one.name === effect.message.kind) as RecordShape
  const to = setOf(...[...effect.to].map(scalar))
  return [
    record([
      ['message', valueCode(shape, effect.message, module)],
      ['to', to],
    ]),
  ]
}

function signal(value: Named, machine: TMachine, module: Module): Code {
  return valueCode(machine.emits.find(one => one.name === value.kind) as RecordShape, value, module)
}
