import type { RecordShape, Shape } from '../../core/shape.ts'
import { defaultOf } from '../defaults.ts'
import type { Fault, Ident, LinkOption, ModelPart, Source, WorldClause } from '../tree.ts'
import type { TExpr, TInitially, TOperator, TTimerBudget, TWorld, Type } from '../typed.ts'
import { refuseInconsistentWorld } from './consistency.ts'
import {
  didYouMean,
  excerpt,
  fresh,
  type ModelScope,
  type Module,
  nameHint,
  type Program,
  report,
  type Scope,
} from './context.ts'
import { exprOf, sourceExpr } from './expr.ts'
import { recordNamed } from './names.ts'
import { firstAt } from './repeats.ts'
import { handles, scheduleOf } from './schedule.ts'
import { isNamed, named } from './source-names.ts'
import { bool, elements, fits, nodeId, setOf, show, duration as time, unknown } from './types.ts'
import { nodesAt, scopesOf, timerBudgetsOf } from './world-scopes.ts'

type Part<K extends ModelPart['kind']> = Extract<ModelPart, { kind: K }>

/** A part of a model with the module that declares it, since a base model may be in another module. */
export interface Placed<T> {
  readonly part: T
  readonly module: Module
}

export function scopeOf(program: Program, module: Module, model: ModelScope, configuring = false): Scope {
  return fresh({ program, module, model, configuring })
}

/**
 * `layers` are the `world` blocks of each model, from the base on. A derived model's clauses replace those of the same kind,
 * and its `operator` and `initially` lines those for the same signal. Within one model such lines add up.
 */
export function worldOf(program: Program, model: ModelScope, layers: readonly Placed<Part<'world'>>[][]): TWorld {
  const faults = {
    partitions: 0,
    crashes: 0,
    restarts: 0,
    reboots: 0,
    pauses: 0,
    cuts: 0,
    abandoned: 0,
    faults: Number.POSITIVE_INFINITY,
  }
  const operators = new Map<string, { readonly level: number; readonly lines: readonly TOperator[] }>()
  const written = new Map<string, { clause: WorldClause; scope: Scope }>()
  let made: Settings = {
    transport: 'none',
    lossy: 0,
    duplicating: 0,
    timersEarly: Number.POSITIVE_INFINITY,
    schedule: [],
  }
  let kills = false
  const faultsAt = new Map<string, readonly number[]>()
  const timerBudgets = new Map<string, TTimerBudget>()
  let initially: (TInitially & { readonly level: number })[] = []
  const parts = layers.flatMap((layer, level) => layer.map(one => ({ ...one, level })))
  for (const { part, module, level } of parts)
    for (const clause of part.clauses) {
      const scope = scopeOf(program, module, model, true)
      written.set(clause.kind === 'faults' ? budgetOf(clause) : clause.kind, { clause, scope })
      switch (clause.kind) {
        case 'faults':
          faults[budgetOf(clause)] = clause.most ?? Number.POSITIVE_INFINITY
          if (budgetOf(clause) === 'crashes') kills = clause.fault === 'kills' && clause.most !== 0
          if (clause.at) faultsAt.set(budgetOf(clause), nodesAt(scope, clause))
          else faultsAt.delete(budgetOf(clause))
          break
        case 'timerEarly':
          for (const one of timerBudgetsOf(scope, clause)) timerBudgets.set(`${one.machine} ${one.timer.name}`, one)
          break
        case 'operator': {
          const one = operatorOf(scope, clause)
          const before = operators.get(clause.signal.text)
          const lines = before?.level === level ? before.lines : []
          const most = clause.most ?? Number.POSITIVE_INFINITY
          if (one) operators.set(clause.signal.text, { level, lines: [...lines, { ...one, most }] })
          break
        }
        case 'initially': {
          const one = operatorOf(scope, clause)
          const where = clause.where && {
            text: excerpt(module, clause.where.span),
            file: module.file,
            condition: exprOf(scopeOf(program, module, model), clause.where, bool, 'the condition'),
          }
          initially = initially.filter(other => other.level === level || other.signal.name !== clause.signal.text)
          if (one) initially.push({ ...one, ...(where && { where }), level })
          break
        }
        default:
          made = withSetting(scope, made, clause)
      }
    }
  if (kills && !written.has('restarts')) faults.restarts = Number.POSITIVE_INFINITY
  const world = {
    ...made,
    faults,
    ...(kills && { kills }),
    ...scopesOf(faultsAt, timerBudgets),
    operators: [...operators.values()].flatMap(one => one.lines),
    ...(initially.length > 0 && { initially: initially.map(({ level: _, ...one }) => one) }),
  }
  refuseInconsistentWorld(world, written)
  return world
}

type Settings = Omit<TWorld, 'faults' | 'operators'>

/** Applies a clause that replaces any earlier one of its kind. */
function withSetting(
  scope: Scope,
  made: Settings,
  clause: Exclude<WorldClause, Injecting | { kind: 'faults' | 'timerEarly' }>,
): Settings {
  switch (clause.kind) {
    case 'links': {
      const { delay: _, notice: __, oneOrder: ___, ...rest } = made
      return { ...rest, transport: clause.transport, ...linksOf(scope, clause) }
    }
    case 'timersEarly':
      return { ...made, timersEarly: clause.most }
    case 'clocks': {
      const { clocks: _, running: __, ...rest } = made
      const { tick, drift } = clause.timed ?? {}
      return {
        ...rest,
        ...(tick !== undefined && { clocks: { tick, drift: drift?.by ?? 0, per: drift?.per ?? 1 } }),
        ...(clause.running && { running: runningOf(scope, clause.running) }),
      }
    }
    case 'schedule':
      return { ...made, schedule: scheduleOf(scope, clause) }
    case 'gone': {
      const gone = goneOf(scope, clause.signal)
      return gone ? { ...made, gone } : made
    }
    case 'views': {
      const views = viewsOf(scope, clause)
      return views ? { ...made, transport: 'views', views } : made
    }
  }
}

function budgetOf({ fault }: Extract<WorldClause, { kind: 'faults' }>): Fault {
  return fault === 'kills' ? 'crashes' : fault
}

function linksOf(scope: Scope, clause: Extract<WorldClause, { kind: 'links' }>): Partial<TWorld> {
  const option = <K extends LinkOption['kind']>(kind: K) =>
    clause.options.filter((one): one is Extract<LinkOption, { kind: K }> => one.kind === kind)
  const budget = (name: 'lossy' | 'duplicating') => {
    const one = option('budget').find(given => given.name === name)
    return one ? (one.most ?? Number.POSITIVE_INFINITY) : 0
  }
  const [delay] = option('delay')
  const [notice] = option('notice')
  const shape = notice && noticeOf(scope, notice.signal)
  return {
    lossy: budget('lossy'),
    duplicating: budget('duplicating'),
    ...(delay && { delay: { least: exprOf(scope, delay.least, time), most: exprOf(scope, delay.most, time) } }),
    ...(shape && { notice: shape }),
    ...(option('oneOrder').length > 0 && { oneOrder: true }),
  }
}

/** Checks the signal that reports a broken connection: a machine must handle it, and its only field is `peer`. */
function noticeOf(scope: Scope, signal: Ident): RecordShape | undefined {
  const record = recordNamed(scope.module, signal.text)
  const [field, second] = record?.sort === 'signal' ? record.shape.fields : []
  if (record?.sort !== 'signal' || field?.name !== 'peer' || field.shape.kind !== 'node' || second) {
    report(
      scope,
      'MU071',
      signal.span,
      `\`${signal.text}\` is not a signal with exactly (peer: Node)`,
      signalHint(scope, signal),
    )
    return undefined
  }
  const machines = [...(scope.model?.groups.values() ?? [])].flat()
  if (machines.length > 0 && !machines.some(one => handles(scope, one, signal.text)))
    report(scope, 'MU055', signal.span, `no machine of these nodes handles \`${signal.text}\``)
  return record.shape
}

/** The kinds of the latest event under `clocks running`. The field `last` of the `tells` signal must have these variants. */
export const disturbances = ['Boots', 'Dies', 'Leaves', 'Splits', 'Cuts', 'Pauses', 'Heals', 'Resumes'] as const

function runningOf(
  scope: Scope,
  { least, most, signals }: NonNullable<Extract<WorldClause, { kind: 'clocks' }>['running']>,
): NonNullable<TWorld['running']> {
  const [tells, leaving] = ['tells', 'leaving by'].map(role => signals.find(one => one.role === role)?.signal)
  const tickSignal = tells && tickOf(scope, tells)
  const left = leaving && emptySignalOf(scope, leaving)
  return { least, most, ...(tickSignal && { tells: tickSignal }), ...(left && { leaving: left }) }
}

/** Checks the periodic signal for monitors, which carries the time since the latest event, its kind, and the network's components. */
function tickOf(scope: Scope, signal: Ident): RecordShape | undefined {
  const record = recordNamed(scope.module, signal.text)
  const shapes = new Map(record?.shape.fields.map(field => [field.name, field.shape]))
  const last = shapes.get('last')
  const cases = last?.kind === 'enum' ? new Set(last.cases.map(one => one.name)) : new Set()
  const fit =
    record?.sort === 'signal' &&
    [...shapes.keys()].sort().join() === 'last,parts,quiet' &&
    shapes.get('quiet')?.kind === 'duration' &&
    disturbances.every(one => cases.has(one))
  if (fit) return record.shape
  report(
    scope,
    'MU071',
    signal.span,
    `\`${signal.text}\` is not a signal with exactly (quiet: duration, last: …, parts: list<set<Node>>)`,
    signalHint(scope, signal) ?? `of \`last\`, the cases ${disturbances.join(' | ')}`,
  )
  return undefined
}

function signalHint(scope: Scope, { text }: Ident): string | undefined {
  return scope.module.visible.has(text) ? undefined : nameHint(scope, text, scope.module.visible.keys())
}

/** Resolves a signal that must have no fields. */
function emptySignalOf(scope: Scope, signal: Ident): RecordShape | undefined {
  const record = recordNamed(scope.module, signal.text)
  if (record?.sort === 'signal' && record.shape.fields.length === 0) return record.shape
  report(scope, 'MU071', signal.span, `\`${signal.text}\` is not a signal without fields`, signalHint(scope, signal))
  return undefined
}

/** The field's type decides what the items of a literal mean: `{ { 1 }, { 1, 3 } }` may be sets of nodes. */
function choicesOf(scope: Scope, source: Source, of: Shape): TExpr {
  const isCompound = ['set', 'list', 'map', 'option'].includes(of.kind)
  if (!isCompound || (source.kind !== 'set' && source.kind !== 'list')) return sourceExpr(scope, source)
  return exprOf(scope, source, { kind: source.kind, of })
}

type Injecting = Extract<WorldClause, { kind: 'operator' | 'initially' }>

function operatorOf(scope: Scope, clause: Injecting): Omit<TOperator, 'most'> | undefined {
  const record = recordNamed(scope.module, clause.signal.text)
  if (record?.sort !== 'signal') {
    report(
      scope,
      'MU049',
      clause.signal.span,
      `there is no signal \`${clause.signal.text}\` here`,
      record?.sort === 'message'
        ? 'it is a message; what comes from outside is a `signal`'
        : signalHint(scope, clause.signal),
    )
    return undefined
  }
  refuseUnhandled(scope, clause)
  const choices = record.shape.fields.map(field => {
    const [choice, again] = clause.choices.filter(one => named(scope, [field], one.name))
    if (choice && again && again.name.text !== choice.name.text)
      report(
        scope,
        'MU086',
        again.name.span,
        `\`${field.name}\` is given twice`,
        firstAt(scope.module.file, choice.name.span),
      )
    const byDefault = defaultOf(field)
    if (!choice && !byDefault)
      report(
        scope,
        'MU055',
        clause.span,
        `specify the values of \`${field.name}\` that the world may choose`,
        `\`${field.name} in …\``,
      )
    const source: TExpr = choice
      ? choicesOf(scope, choice.source, field.shape)
      : {
          kind: 'list',
          items: byDefault ? [byDefault] : [],
          type: { kind: 'list', of: field.shape },
          span: clause.span,
        }
    const of = elements(source.type)?.[0] ?? unknown
    if (choice && !fits(of, field.shape) && !(of.kind === 'int' && field.shape.kind === 'node'))
      report(scope, 'MU030', choice.source.span, `these are ${show(of)}, but \`${field.name}\` is ${show(field.shape)}`)
    return source
  })
  for (const choice of clause.choices)
    if (!record.shape.fields.some(field => isNamed(field, choice.name.text)))
      report(
        scope,
        'MU033',
        choice.name.span,
        `\`${clause.signal.text}\` has no \`${choice.name.text}\``,
        didYouMean(
          choice.name.text,
          record.shape.fields.map(one => one.name),
        ),
      )
  const at =
    clause.at &&
    (clause.at.kind === 'number'
      ? ({ kind: 'set', items: [exprOf(scope, clause.at, nodeId)], type: setOf(nodeId), span: clause.at.span } as const)
      : exprOf(scope, clause.at, setOf(nodeId)))
  return { signal: record.shape, choices, ...(at && { at }) }
}

/** Rejects an operator signal that no machine of the target nodes handles, since it would silently have no effect. */
function refuseUnhandled(scope: Scope, clause: Injecting): void {
  const group = clause.at?.kind === 'name' ? clause.at.name.text : undefined
  for (const [name, machines] of scope.model?.groups ?? []) {
    const meant = clause.at === undefined || name === group
    if (meant && machines.length > 0 && !machines.some(one => handles(scope, one, clause.signal.text)))
      report(
        scope,
        'MU055',
        clause.signal.span,
        `no machine of ${name === 'nodes' ? 'these nodes' : name} handles \`${clause.signal.text}\``,
      )
  }
}

/** Resolves the signal of `gone after`, which some machine must emit. */
function goneOf(scope: Scope, signal: Ident): RecordShape | undefined {
  const machines = [...(scope.model?.groups.values() ?? [])].flat()
  const emits = (name: string) => [...(scope.model?.machine(name)?.emits ?? [])].some(one => one.name === signal.text)
  if (machines.length > 0 && !machines.some(emits))
    report(scope, 'MU055', signal.span, `no machine of these nodes emits \`${signal.text}\``)
  return emptySignalOf(scope, signal)
}

/** Resolves the signal of `turns`, which some machine must handle. */
function turnsOf(scope: Scope, signal: Ident): RecordShape | undefined {
  const machines = [...(scope.model?.groups.values() ?? [])].flat()
  if (machines.length > 0 && !machines.some(one => handles(scope, one, signal.text)))
    report(scope, 'MU055', signal.span, `no machine of these nodes handles \`${signal.text}\``)
  return emptySignalOf(scope, signal)
}

function viewsOf(scope: Scope, clause: Extract<WorldClause, { kind: 'views' }>): TWorld['views'] {
  const signal = (
    ident: typeof clause.installed,
    wanted: readonly string[],
    right: (shape: RecordShape) => boolean,
  ): RecordShape | undefined => {
    const record = recordNamed(scope.module, ident.text)
    const shape = record?.sort === 'signal' ? record.shape : undefined
    if (!shape || !right(shape))
      report(
        scope,
        'MU056',
        ident.span,
        `\`${ident.text}\` is not a signal with exactly (${wanted.join(', ')})`,
        signalHint(scope, ident),
      )
    return shape
  }
  const has = (shape: RecordShape, names: readonly string[]) =>
    shape.fields.map(one => one.name).join() === names.join()
  const kindOf = (shape: RecordShape, name: string): Type =>
    shape.fields.find(one => one.name === name)?.shape ?? unknown
  const installed = signal(clause.installed, ['ring: { rep: Node, seq: int }', 'members: set<Node>'], shape => {
    const ring = kindOf(shape, 'ring')
    return (
      has(shape, ['ring', 'members']) &&
      ring.kind === 'record' &&
      has(ring, ['rep', 'seq']) &&
      kindOf(ring, 'rep').kind === 'node' &&
      fits(kindOf(shape, 'members'), setOf(nodeId))
    )
  })
  const multicast = signal(clause.multicast, ['payload: T'], shape => has(shape, ['payload']))
  const deliver = signal(
    clause.deliver,
    ['payload: T', 'from: Node'],
    shape =>
      has(shape, ['payload', 'from']) &&
      kindOf(shape, 'from').kind === 'node' &&
      multicast !== undefined &&
      fits(kindOf(shape, 'payload'), kindOf(multicast, 'payload')),
  )
  const turns = clause.turns && turnsOf(scope, clause.turns)
  const { anyOrder } = clause
  return installed && multicast && deliver
    ? { installed, multicast, deliver, anyOrder, ...(turns && { turns }) }
    : undefined
}
