import type { Span } from '../../core/diagnostic.ts'
import type { RecordShape, Shape } from '../../core/shape.ts'
import type { FieldDecl, Ident, MachineDecl, MachinePart, MonitorDecl, OnDecl, RoutineDecl } from '../tree.ts'
import type { TExpr, TField, THandler, TMachine, TRoutine, TStateField, TTimer, Type } from '../typed.ts'
import {
  bind,
  didYouMean,
  fresh,
  type MachineScope,
  type Module,
  nameHint,
  type Program,
  report,
  type Scope,
} from './context.ts'
import { coverage, inputName, refuseUnknownPhases, warnUnused } from './coverage.ts'
import { exprOf } from './expr.ts'
import { bodyOf, fnSignature, refuseRecursion } from './functions.ts'
import { hashOf, importsOf } from './hash.ts'
import { recordNamed, resolveType } from './names.ts'
import { includedBy, membersOf, scopeAt } from './parts.ts'
import { propertyStub } from './property.ts'
import { checkSourceNames, firstAt, refuseRepeatedNames, refuseRepeats } from './repeats.ts'
import { declaredAs, memberName, named } from './source-names.ts'
import { elaborateBlock } from './stmt.ts'
import { bool, duration, nodeId, show, unknown } from './types.ts'
import { phaseType } from './views.ts'

type Part<K extends MachinePart['kind']> = Extract<MachinePart, { kind: K }>

/** Checks a machine or a monitor: first each member, then that every input has one handler in every phase. */
export function elaborateMachine(program: Program, module: Module, written: MachineDecl | MonitorDecl): TMachine {
  const included = includedBy({ program, module }, written)
  const decl = { ...written, parts: membersOf({ program, module }, written) }
  const parts = <K extends MachinePart['kind']>(kind: K): Part<K>[] =>
    decl.parts.filter(part => part.kind === kind) as Part<K>[]
  const phases = parts('phases').flatMap(part => part.names)
  const members = [...phases, ...decl.parts.flatMap(namesOf)]
  const configs = parts('config').flatMap(part => part.fields)
  const machine: MachineScope = {
    members: members.filter(one => one.source !== undefined).map(one => declaredAs({ name: one.text }, one)),
    settings: configs.map(one => declaredAs({ name: one.name.text }, one.name)),
    name: decl.name.text,
    monitor: decl.kind === 'monitor',
    config: new Map(),
    fields: new Map(),
    timers: new Map(),
    phase: phases.length > 0 ? phaseType(decl) : undefined,
    fns: new Map(),
    routines: new Map(),
    sites: [],
    sends: new Set(),
    emits: new Set(),
    read: new Set(),
    written: new Set(),
  }
  const scope = fresh({ program, module, machine })
  const at = ({ span }: { readonly span: Span }): Scope => scopeAt(scope, span)
  refuseDuplicates(scope, members)
  checkSourceNames(
    scope,
    configs.map(one => one.name),
  )
  refuseRepeats(
    scope,
    parts('config').flatMap(part =>
      part.fields.map(({ name }) => ({ name: `the setting \`${name.text}\``, span: name.span })),
    ),
  )
  for (const part of decl.parts) refuseRepeatedNames(scope, boundBy(part))
  if (decl.kind === 'monitor')
    for (const part of decl.parts)
      if (['config', 'phases', 'durable', 'timer', 'require', 'ignores'].includes(part.kind))
        report(scope, 'MU047', part.span, `a monitor has no \`${part.kind}\``)
  declareFields(scope, machine, decl.parts)
  const timers = declareTimers(scope, machine, parts('timer'))
  for (const fn of parts('fn'))
    machine.fns.set(fn.name.text, { decl: fn, fn: { ...fnSignature(at(fn), fn, decl.name.text), module: module.name } })
  for (const routine of parts('routine'))
    machine.routines.set(routine.name.text, routineSignature(at(routine), routine))
  const config = configs.map(field => fieldOf(scope, field, false))
  const state = stateFields(scope, parts('durable'), parts('state'))
  for (const timer of timers) finishTimer(at(timer.decl), timer.decl, timer.made)
  for (const { decl: fn, fn: made } of machine.fns.values()) Object.assign(made, { body: bodyOf(at(fn), fn, made) })
  for (const routine of parts('routine'))
    finishRoutine(at(routine), routine, machine.routines.get(routine.name.text) as TRoutine)
  refuseRecursion(scope, parts('routine'), machine)
  refuseState(scope, [...state, ...config])
  const handlers = parts('on').flatMap(on =>
    handlerOf(
      at(on),
      on,
      phases.map(one => one.text),
    ),
  )
  const ignores = parts('ignores')
  const made: TMachine = {
    kind: decl.kind,
    name: decl.name.text,
    module: module.name,
    file: module.file,
    doc: decl.doc,
    span: decl.span,
    decl,
    hash: hashOf(program, module, written, included),
    imports: importsOf(program, [module, ...included.map(one => one.module)]),
    included: included.map(part => ({ file: part.module.file, span: part.decl.span })),
    config,
    phases: phases.map(one => one.text),
    state,
    timers: timers.map(one => one.made),
    requires: parts('require').map(part => ({
      condition: exprOf(at(part), part.condition, bool),
      reason: part.reason,
      span: part.span,
    })),
    fns: [...machine.fns.values()].map(one => one.fn),
    routines: [...machine.routines.values()],
    handlers,
    ignores: coverage(
      scope,
      decl,
      handlers,
      ignores,
      phases.map(one => one.text),
    ),
    sends: [...machine.sends],
    emits: [...machine.emits],
    sites: machine.sites,
    properties: parts('property').map(part => propertyStub(at(part), part, decl.name.text)),
  }
  warnUnused(scope, machine, decl)
  return declaredAs(made, decl.name)
}

function namesOf(part: MachinePart): Ident[] {
  if (part.kind === 'config') return []
  if (part.kind === 'durable' || part.kind === 'state') return part.fields.map(field => field.name)
  return part.kind === 'fn' || part.kind === 'routine' || part.kind === 'timer' ? [part.name] : []
}

/** The names that the header of a handler, routine or timer binds. */
function boundBy(part: MachinePart): readonly Ident[] {
  if (part.kind === 'routine' || part.kind === 'timer') return part.params.map(one => one.name)
  if (part.kind !== 'on') return []
  return [...part.binds.map(one => one.name), part.whole, part.from, part.at].filter(one => one !== undefined)
}

function refuseDuplicates(scope: Scope, names: readonly Ident[]): void {
  checkSourceNames(scope, names)
  const seen = new Map<string, string>()
  for (const name of names) {
    const first = seen.get(name.text)
    if (first) report(scope, 'MU021', name.span, `\`${name.text}\` is declared twice in this machine`, first)
    for (const word of ['self', 'phase', 'config', 'armed', 'left', 'start', 'crash'])
      if (word === name.text || word === name.source) report(scope, 'MU021', name.span, `\`${word}\` is reserved`)
    if (!first) seen.set(name.text, firstAt(scope.module.file, name.span))
  }
}

function declareFields(scope: Scope, machine: MachineScope, parts: readonly MachinePart[]): void {
  for (const part of parts) {
    const into =
      part.kind === 'config'
        ? machine.config
        : part.kind === 'durable' || part.kind === 'state'
          ? machine.fields
          : undefined
    if (into && 'fields' in part)
      for (const field of part.fields) into.set(field.name.text, resolveType(scopeAt(scope, field.span), field.type))
  }
}

function fieldOf(scope: Scope, field: FieldDecl, state: boolean): TField {
  const shape = ((state ? scope.machine?.fields : scope.machine?.config)?.get(field.name.text) ?? unknown) as Shape
  const [initial, deployed] = [field.initial, field.deployed].map(
    one => one && exprOf(scopeAt(scope, field.span), one, shape, `\`${field.name.text}\``),
  )
  if (state && deployed) report(scope, 'MU048', deployed.span, 'only a setting in `config` can have a `deployed` value')
  return declaredAs(
    {
      name: field.name.text,
      shape,
      doc: field.doc,
      span: field.span,
      ...(initial && { initial }),
      ...(deployed && { deployed }),
    },
    field.name,
  )
}

function stateFields(
  scope: Scope,
  durable: readonly Part<'durable'>[],
  state: readonly Part<'state'>[],
): TStateField[] {
  const make = (field: FieldDecl, isDurable: boolean, phases: readonly string[]): TStateField => {
    const made = fieldOf(scope, field, true)
    if (!made.initial) report(scope, 'MU048', field.span, `\`${field.name.text}\` needs an initial value`)
    const initial = made.initial ?? ({ kind: 'literal', value: false, type: unknown, span: field.span } as TExpr)
    return declaredAs({ ...made, initial, durable: isDurable, ...(phases.length > 0 && { phases }) }, field.name)
  }
  const known = scope.machine?.phase?.cases.map(one => one.name) ?? []
  for (const name of state.flatMap(part => part.phases))
    if (!known.includes(memberName(scope, name)))
      report(scope, 'MU045', name.span, `there is no phase \`${name.text}\``, didYouMean(name.text, known))
  return [
    ...durable.flatMap(part => part.fields.map(field => make(field, true, []))),
    ...state.flatMap(part =>
      part.fields.map(field =>
        make(
          field,
          false,
          part.phases.map(one => memberName(scopeAt(scope, one.span), one)),
        ),
      ),
    ),
  ]
}

function declareTimers(
  scope: Scope,
  machine: MachineScope,
  parts: readonly Part<'timer'>[],
): { decl: Part<'timer'>; made: TTimer }[] {
  return parts.map(decl => {
    const fields = decl.params.map(param =>
      declaredAs(
        { name: param.name.text, shape: resolveType(scopeAt(scope, decl.span), param.type) as Shape },
        param.name,
      ),
    )
    const shape: RecordShape = declaredAs({ kind: 'record', name: decl.name.text, tag: true, fields }, decl.name)
    const zero: TExpr = { kind: 'literal', value: 0, type: duration, span: decl.span }
    const made: TTimer = { shape, params: [], least: zero, most: zero, doc: decl.doc, span: decl.span }
    machine.timers.set(decl.name.text, made)
    return { decl, made }
  })
}

function finishTimer(scope: Scope, decl: Part<'timer'>, made: TTimer): void {
  const least = exprOf(scope, decl.least, duration, 'the duration')
  Object.assign(made, { least, most: decl.most ? exprOf(scope, decl.most, duration, 'the duration') : least })
}

function routineSignature(scope: Scope, decl: RoutineDecl): TRoutine {
  let inner = fresh(scope)
  const params = decl.params.map(param => {
    const made = bind(inner, param.name, resolveType(scope, param.type))
    inner = made.scope
    return declaredAs(made.local, param.name)
  })
  const result = decl.result && resolveType(scope, decl.result)
  return { name: decl.name.text, doc: decl.doc, span: decl.span, params, result, body: [] }
}

function finishRoutine(scope: Scope, decl: RoutineDecl, made: TRoutine): void {
  let inner: Scope = { ...fresh(scope), effects: true, sites: true, ...(made.result && { result: made.result }) }
  for (const [i, param] of decl.params.entries()) inner = bind(inner, param.name, made.params[i]?.type ?? unknown).scope
  const body = elaborateBlock(inner, decl.body)
  if (made.result && body.at(-1)?.kind !== 'return')
    report(
      scope,
      'MU043',
      decl.name.span,
      `\`${decl.name.text}\` may end without returning ${show(made.result)}`,
      'end it with `return …`',
    )
  Object.assign(made, { body })
}

function handlerOf(scope: Scope, on: OnDecl, phases: readonly string[]): THandler[] {
  const machine = scope.machine as MachineScope
  const name = inputName(scope, on.input)
  refuseUnknownPhases(scope, on.phases, phases)
  const handled = handledInput(scope, on, name)
  if (!handled) return []
  const { input, shape } = handled
  if (on.from && input !== 'message') report(scope, 'MU049', on.from.span, 'only messages have a `from`')
  if (on.at && !machine.monitor) report(scope, 'MU049', on.at.span, '`at` is for monitors')
  if (!on.at && machine.monitor) report(scope, 'MU049', on.input.span, 'a monitor observes all nodes: add `at node`')
  let inner: Scope = { ...fresh(scope), effects: true, sites: true }
  const add = (ident: typeof on.input, type: Type) => {
    const made = bind(inner, ident, type)
    inner = made.scope
    return made.local
  }
  const binds = on.binds.map(one => {
    const field = named(scope, shape?.fields ?? [], one.field)
    if (!field)
      report(
        scope,
        'MU033',
        one.field.span,
        `\`${name}\` has no \`${one.field.text}\``,
        didYouMean(one.field.text, shape?.fields.map(f => f.name) ?? []),
      )
    return { field: field?.name ?? one.field.text, slot: add(one.name, field?.shape ?? unknown) }
  })
  const whole = on.whole && add(on.whole, shape ?? unknown)
  const from = on.from && add(on.from, nodeId)
  const at = on.at && add(on.at, nodeId)
  const covered =
    on.phases.length > 0 ? phases.filter(one => on.phases.some(phase => memberName(scope, phase) === one)) : phases
  if (on.awaited && input !== 'message')
    report(scope, 'MU049', on.awaited.span, 'only a message can wait in flight', 'guard other inputs with `when`')
  const reason = 'await: the message stays in flight'
  const guard =
    on.awaited && ({ kind: 'when', condition: on.awaited, reason, awaits: true, span: on.awaited.span } as const)
  const body = elaborateBlock(inner, guard ? { ...on.body, statements: [guard, ...on.body.statements] } : on.body)
  return [
    {
      span: on.span,
      doc: on.doc,
      input,
      ...(shape && { shape }),
      phases: covered,
      binds,
      ...(whole && { whole }),
      ...(from && { from }),
      ...(at && { at }),
      body,
    },
  ]
}

/** Resolves the input of a handler, or reports that this machine or monitor cannot receive it. */
function handledInput(
  scope: Scope,
  on: OnDecl,
  name: string,
): { input: THandler['input']; shape: RecordShape | undefined } | undefined {
  const machine = scope.machine as MachineScope
  const timer = machine.timers.get(name)
  const record = timer ? undefined : recordNamed(scope.module, name)
  const plain = name === 'start' || (name === 'crash' && machine.monitor)
  const input = plain
    ? (name as 'start' | 'crash')
    : timer
      ? 'timer'
      : record?.sort === 'message' || record?.sort === 'signal'
        ? record.sort
        : undefined
  if (!input || (machine.monitor && input !== 'signal' && input !== 'crash')) {
    const known = [...machine.timers.keys(), ...scope.module.visible.keys(), machine.monitor ? 'crash' : 'start']
    report(
      scope,
      'MU049',
      on.input.span,
      machine.monitor && input
        ? 'a monitor observes signals and `crash`'
        : `there is no message, signal or timer \`${name}\` here`,
      /^(init|boot|restart|recover)$/i.test(name)
        ? '`on start` runs at each start, also after a crash'
        : nameHint(scope, name, known),
    )
    return undefined
  }
  return { input, shape: timer?.shape ?? record?.shape }
}

/** Defaults and initial values are computed before there is a state, also those that a function computes. */
function refuseState(scope: Scope, fields: readonly TField[]): void {
  for (const field of fields) {
    const seen = new Set<unknown>()
    const reads = (part: unknown): boolean => {
      if (part === null || typeof part !== 'object' || seen.has(part)) return false
      seen.add(part)
      const kind = (part as { kind?: unknown }).kind
      if ((kind === 'field' || kind === 'phase' || kind === 'armed') && 'span' in part) return true
      return Object.entries(part).some(([name, value]) => name !== 'type' && name !== 'shape' && reads(value))
    }
    if (reads([field.initial, field.deployed]))
      report(scope, 'MU048', field.span, `the initial value of \`${field.name}\` reads state, and there is none yet`)
  }
}
