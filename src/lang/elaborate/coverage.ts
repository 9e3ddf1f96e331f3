import type { RecordShape } from '../../core/shape.ts'
import type { Ident, MachineDecl, MachinePart, MonitorDecl } from '../tree.ts'
import type { THandler, TIgnore } from '../typed.ts'
import { didYouMean, type MachineScope, nameHint, report, type Scope, warn } from './context.ts'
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
  const machine = scope.machine as MachineScope
  const nameOf = (input: Ident): string => (/^[A-Z]/.test(input.text) ? input.text : memberName(scope, input))
  const phasesOf = (part: Part<'ignores'>): string[] => part.phases.map(one => memberName(scope, one))
  const shapes = new Map<string, { input: TIgnore['input']; shape: RecordShape }>()
  for (const one of handlers)
    if (one.shape && one.input !== 'start' && one.input !== 'crash')
      shapes.set(one.shape.name, { input: one.input, shape: one.shape })
  for (const ident of ignores.flatMap(part => part.inputs)) {
    const timer = machine.timers.get(nameOf(ident))
    const record = timer ? undefined : recordNamed(scopeAt(scope, ident.span).module, ident.text)
    if (ident.text === 'any' || shapes.has(nameOf(ident))) continue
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
  const all = phases.length > 0 ? phases : ['']
  const taken = new Map<string, MachinePart['span']>()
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
    const of = part.phases.length > 0 ? phasesOf(part) : all
    for (const phase of part.phases)
      if (!phases.includes(memberName(scope, phase)))
        report(scope, 'MU045', phase.span, `there is no phase \`${phase.text}\``, didYouMean(phase.text, phases))
    for (const ident of part.inputs) {
      const found = shapes.get(nameOf(ident))
      if (!found) continue
      take(nameOf(ident), of, ident.span)
      made.push({ span: part.span, ...found, phases: phases.length > 0 ? of : [], reason: part.reason })
    }
  }
  for (const part of ignores.filter(one => one.inputs.some(ident => ident.text === 'any')))
    for (const [name, found] of shapes) {
      const of = (part.phases.length > 0 ? phasesOf(part) : all).filter(phase => !taken.has(`${name} in ${phase}`))
      if (of.length === 0) continue
      for (const phase of of) taken.set(`${name} in ${phase}`, part.span)
      made.push({ span: part.span, ...found, phases: phases.length > 0 ? of : [], reason: part.reason })
    }
  if (decl.kind === 'machine')
    for (const name of shapes.keys()) {
      const gaps = all.filter(phase => !taken.has(`${name} in ${phase}`))
      if (gaps.length > 0)
        report(
          scope,
          'MU052',
          decl.name.span,
          `\`${name}\` is not handled${gaps[0] ? ` in ${gaps.join(', ')}` : ''}`,
          `add \`on ${name} …\` or \`ignore ${name} … because "…"\``,
        )
    }
  return made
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
