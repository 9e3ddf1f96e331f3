import type { RecordShape } from '../../core/shape.ts'
import type { Ident, MachineDecl, MachinePart, MonitorDecl } from '../tree.ts'
import type { THandler, TIgnore } from '../typed.ts'
import { didYouMean, type MachineScope, nameHint, report, type Scope, warn } from './context.ts'
import { refuseHiding } from './hidden-names.ts'
import { recordNamed } from './names.ts'
import { scopeAt } from './parts.ts'
import { firstAt } from './repeats.ts'
import { memberName } from './source-names.ts'

type Part<K extends MachinePart['kind']> = Extract<MachinePart, { kind: K }>

/** Checks that each input has exactly one handler or `ignore` in each phase. `ignore any` covers the remaining inputs of its phases. */
export function coverage(
  scope: Scope,
  decl: MachineDecl | MonitorDecl,
  handlers: readonly THandler[],
  ignores: readonly Part<'ignores'>[],
  phases: readonly string[],
): TIgnore[] {
  const shapes = inputsOf(scope, handlers, ignores)
  const all = phases.length > 0 ? phases : ['']
  const phasesOf = (part: Part<'ignores'>): readonly string[] =>
    part.phases.length > 0 ? part.phases.map(one => memberName(scope, one)) : all
  const taken = new Map<string, MachinePart['span']>()
  const uncovered = (name: string, of: readonly string[]): string[] =>
    of.filter(phase => !taken.has(`${name} in ${phase}`))
  const take = (name: string, of: readonly string[], span: MachinePart['span']): void => {
    for (const phase of of.length > 0 ? of : all) {
      const id = `${name} in ${phase}`
      const first = taken.get(id)
      if (first)
        report(
          scope,
          'MU051',
          span,
          `\`${name}\` already has a handler${phase ? ` in ${phase}` : ''}`,
          firstAt(scope.module.file, first),
        )
      else taken.set(id, span)
    }
  }
  for (const one of handlers) take(one.shape?.name ?? one.input, one.phases, one.span)
  const made: TIgnore[] = []
  for (const part of ignores) {
    const of = phasesOf(part)
    refuseUnknownPhases(scope, part.phases, phases)
    for (const ident of part.inputs) {
      const found = shapes.get(inputName(scope, ident))
      if (!found) continue
      take(inputName(scope, ident), of, ident.span)
      made.push({ span: part.span, ...found, phases: phases.length > 0 ? of : [], reason: part.reason })
    }
  }
  for (const part of ignores.filter(one => one.inputs.some(ident => ident.text === 'any')))
    for (const [name, found] of shapes) {
      const of = uncovered(name, phasesOf(part))
      if (of.length === 0) continue
      for (const phase of of) taken.set(`${name} in ${phase}`, part.span)
      made.push({ span: part.span, ...found, phases: phases.length > 0 ? of : [], reason: part.reason })
    }
  if (decl.kind === 'machine') for (const name of shapes.keys()) refuseGaps(scope, decl, name, uncovered(name, all))
  return made
}

interface Input {
  readonly input: TIgnore['input']
  readonly shape: RecordShape
}

/** The inputs of a machine by name: its timers, and the messages and signals that it handles or ignores in any phase. */
function inputsOf(
  scope: Scope,
  handlers: readonly THandler[],
  ignores: readonly Part<'ignores'>[],
): Map<string, Input> {
  const machine = scope.machine as MachineScope
  const shapes = new Map<string, Input>()
  for (const one of handlers)
    if (one.shape && one.input !== 'start' && one.input !== 'crash')
      shapes.set(one.shape.name, { input: one.input, shape: one.shape })
  for (const ident of ignores.flatMap(part => part.inputs)) {
    const timer = machine.timers.get(inputName(scope, ident))
    const record = timer ? undefined : recordNamed(scopeAt(scope, ident.span).module, ident.text)
    if (ident.text === 'any' && scope.machine?.timers.has('any')) refuseHiding(scope, ident, 'a timer')
    if (ident.text === 'any' || shapes.has(inputName(scope, ident))) continue
    if (timer) shapes.set(timer.shape.name, { input: 'timer', shape: timer.shape })
    else if (record?.sort === 'message' || record?.sort === 'signal')
      shapes.set(ident.text, { input: record.sort, shape: record.shape })
    else
      report(
        scope,
        'MU049',
        ident.span,
        `there is no message, signal or timer \`${ident.text}\` here`,
        nameHint(scope, ident.text, [...shapes.keys(), ...machine.timers.keys(), ...scope.module.visible.keys()]),
      )
  }
  for (const [name, timer] of machine.timers)
    if (!shapes.has(name)) shapes.set(name, { input: 'timer', shape: timer.shape })
  return shapes
}

/** Resolves the name after `on` or `ignore`. Timers are members of the machine, unlike messages and signals. */
export function inputName(scope: Scope, input: Ident): string {
  return /^[A-Z]/.test(input.text) ? input.text : memberName(scope, input)
}

export function refuseUnknownPhases(scope: Scope, written: readonly Ident[], phases: readonly string[]): void {
  for (const phase of written)
    if (!phases.includes(memberName(scope, phase)))
      report(scope, 'MU045', phase.span, `there is no phase \`${phase.text}\``, didYouMean(phase.text, phases))
}

function refuseGaps(scope: Scope, decl: MachineDecl, name: string, gaps: readonly string[]): void {
  if (gaps.length > 0)
    report(
      scope,
      'MU052',
      decl.name.span,
      `\`${name}\` is not handled${gaps[0] ? ` in ${gaps.join(', ')}` : ''}`,
      `add \`on ${name} …\` or \`ignore ${name} … because "…"\``,
    )
}

export function warnUnused(scope: Scope, machine: MachineScope, decl: MachineDecl | MonitorDecl): void {
  for (const part of decl.parts) {
    if ((part.kind === 'fn' || part.kind === 'routine') && !machine.read.has(`${part.name.text}()`))
      warn(scope, 'MU050', part.name.span, `\`${part.name.text}\` is never called`)
    if (part.kind === 'timer' && !machine.written.has(`timer ${part.name.text}`))
      warn(scope, 'MU050', part.name.span, `timer \`${part.name.text}\` is never armed`)
    if (part.kind === 'state' || part.kind === 'durable')
      for (const field of part.fields)
        if (!machine.written.has(field.name.text))
          warn(
            scope,
            'MU053',
            field.name.span,
            `\`${field.name.text}\` is never written`,
            'is it a `const`, or configuration?',
          )
    if (part.kind === 'config')
      for (const field of part.fields)
        if (!machine.read.has(`config.${field.name.text}`))
          warn(scope, 'MU050', field.name.span, `\`config.${field.name.text}\` is never read`)
    if (part.kind === 'phases')
      for (const [i, phase] of part.names.entries())
        if (i > 0 && !machine.written.has(phase.text))
          warn(scope, 'MU050', phase.span, `phase \`${phase.text}\` is never entered`)
  }
}
