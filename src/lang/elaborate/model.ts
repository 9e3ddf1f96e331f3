import { assertsOf } from '../asserts.ts'
import type { Config, Ident, ModelDecl, ModelPart, StackDecl } from '../tree.ts'
import type { TExpr, TGroup, TMachine, TModel, TProperty, TStack } from '../typed.ts'
import { refuseChoices } from './choice.ts'
import { refuseLeft, warnNameCollisions } from './consistency.ts'
import {
  didYouMean,
  excerpt,
  type ModelScope,
  type Module,
  nameHint,
  type Program,
  report,
  type Scope,
} from './context.ts'
import { deadlockOf, refuseClashes } from './deadlock.ts'
import { exprOf } from './expr.ts'
import { assumedOf, fairNamesOf, fairOf } from './fairness.ts'
import { appliesTo, type Group, groupsOf } from './groups.ts'
import { type Declared, inEffect } from './overriding.ts'
import { propertyOf } from './property.ts'
import { refinementOf } from './refinement.ts'
import { firstAt, refuseRepeatedNames } from './repeats.ts'
import { named } from './source-names.ts'
import { bool, unknown } from './types.ts'
import { type Placed, scopeOf, worldOf } from './world.ts'

type Part<K extends ModelPart['kind']> = Extract<ModelPart, { kind: K }>

export function elaborateStack(program: Program, module: Module, decl: StackDecl): TStack {
  const machines = decl.machines.flatMap(ident => {
    const symbol = module.visible.get(ident.text)
    if (symbol) module.used.add(ident.text)
    const found =
      symbol?.kind === 'machine' && symbol.decl.kind === 'machine' ? program.machines.get(ident.text) : undefined
    if (!found)
      report(
        { program, module },
        'MU022',
        ident.span,
        `there is no machine \`${ident.text}\` here`,
        nameHint({ program, module }, ident.text, module.visible.keys()),
      )
    return found ? [found] : []
  })
  refuseRepeatedNames({ program, module }, decl.machines)
  warnNameCollisions({ program, module }, decl, machines)
  return { name: decl.name.text, doc: decl.doc, machines }
}

/** A model with all its bases applied. `configs` (of a scenario) replace those of the groups whose machines they name. */
export function elaborateModel(
  program: Program,
  module: Module,
  decl: ModelDecl,
  configs?: readonly Config[],
  refining = true,
): TModel {
  const chain = baseChain(program, module, decl)
  const all = <K extends ModelPart['kind']>(kind: K): Placed<Part<K>>[][] =>
    chain.map(({ decl: one, module: of }) =>
      one.parts.filter(part => part.kind === kind).map(part => ({ part: part as Part<K>, module: of })),
    )
  const last = <K extends ModelPart['kind']>(kind: K): Placed<Part<K>>[] =>
    all(kind).findLast(parts => parts.length > 0) ?? []
  const nodes = groupsOf(program, chain)
  if (last('nodes').length === 0)
    report({ program, module }, 'MU055', decl.name.span, `model \`${decl.name.text}\` has no nodes`)
  const stacks = nodes.map(({ part, module: of }) => {
    const symbol = of.visible.get(part.stack.text)
    if (symbol) of.used.add(part.stack.text)
    const found = symbol?.kind === 'stack' ? program.stacks.get(symbol.decl) : undefined
    if (!found)
      report(
        { program, module: of },
        'MU022',
        part.stack.span,
        `there is no stack \`${part.stack.text}\` here`,
        symbol?.kind === 'machine'
          ? `nodes run a stack: declare \`stack ${part.stack.text}Node = ${part.stack.text}\``
          : nameHint(
              { program, module: of },
              part.stack.text,
              [...program.stacks.values()].map(one => one.name),
            ),
      )
    return found ?? { name: part.stack.text, doc: [], machines: [] }
  })
  const bases = nodes.map(({ part }, i) => ({
    name: part.group?.text ?? (nodes.length === 1 ? 'nodes' : (stacks[i]?.name ?? '')),
    first: 1 + nodes.slice(0, i).reduce((sum, one) => sum + one.part.count, 0),
    count: part.count,
    stack: stacks[i] as TStack,
  }))
  for (const { part, module: of } of nodes)
    if (part.group && (part.group.text === 'alive' || (part.group.text === 'nodes' && nodes.length > 1)))
      report(
        { program, module: of },
        'MU021',
        part.group.span,
        `\`${part.group.text}\` is reserved: it ranges over all groups`,
      )
  const monitors = last('monitors').flatMap(({ part, module: of }) =>
    part.names.flatMap(ident => {
      const symbol = of.visible.get(ident.text)
      if (symbol) of.used.add(ident.text)
      const found =
        symbol?.kind === 'machine' && symbol.decl.kind === 'monitor' ? program.machines.get(ident.text) : undefined
      if (!found)
        report(
          { program, module: of },
          'MU022',
          ident.span,
          `there is no monitor \`${ident.text}\` here`,
          nameHint({ program, module: of }, ident.text, program.machines.keys()),
        )
      return found ? [found] : []
    }),
  )
  const model = { ...modelScope(program, bases, monitors), name: decl.name.text }
  const groups: TGroup[] = bases.map((base, i) => {
    const given = nodes[i] as Group
    const ofScenario = (configs ?? []).filter(one => appliesTo(one, base.stack, stacks))
    return {
      ...base,
      configs: configsOf(
        scopeOf(program, given.module, model, true),
        base.stack,
        [...given.configs, ...ofScenario.map(part => ({ part, module: given.module }))],
        given.part.span,
      ),
    }
  })
  const bounds = all('within').flatMap((parts, level) =>
    parts.map(({ part, module: of }) => ({
      ...{ name: part.name.text, span: part.name.span, module: of, level, overrides: true },
      elaborate: () => ({ name: part.name.text, condition: exprOf(scopeOf(program, of, model), part.bound, bool) }),
    })),
  )
  const [begins] = last('begins').map(({ part, module: of }) => ({
    name: part.name.text,
    text: excerpt(of, part.when.span),
    condition: exprOf(scopeOf(program, of, model), part.when, bool),
  }))
  const [deadlock] = last('deadlock')
    .slice(-1)
    .map(({ part, module: of }) => deadlockOf(scopeOf(program, of, model), part))
  const properties = inEffect(program, [
    ...monitorProperties(program, monitors, all('monitors')),
    ...chain.flatMap(({ decl: one, module: of }, level) =>
      ownProperties(scopeOf.bind(null, program, of, model), one, level, refining),
    ),
  ])
  const world = worldOf(program, model, all('world'))
  const made: TModel = {
    name: decl.name.text,
    module: module.name,
    file: module.file,
    span: decl.span,
    doc: decl.doc,
    ...(decl.isBase && { isBase: true }),
    groups,
    ...(last('deployed').length > 0 && { isDeployed: true }),
    monitors,
    world,
    properties,
    fair: last('fair').flatMap(({ part, module: of }) => fairOf({ program, module: of }, part, groups, world)),
    fairNames: fairNamesOf(groups, world),
    assumedBounds: last('assume').flatMap(({ part, module: of }) => assumedOf({ program, module: of }, part, bounds)),
    bounds: inEffect(program, bounds),
    ...(begins && { begins }),
    ...(deadlock && { deadlock }),
    expect: expectOf(
      program,
      last('expect'),
      new Set([...properties.map(one => one.name), ...assertsOf(monitors), ...(deadlock ? ['deadlock'] : [])]),
    ),
  }
  refuseLeft(scopeOf(program, module, model), made.world, decl.name.span)
  refuseClashes(scopeOf(program, module, model), made, decl.name.span)
  refuseChoices(scopeOf(program, module, model), made, decl.name.span)
  return made
}

/** A monitor's properties belong to the first model that names it, so only a model derived from that one overrides them. */
function monitorProperties(
  program: Program,
  monitors: readonly TMachine[],
  lines: readonly Placed<Part<'monitors'>>[][],
): Declared<TProperty>[] {
  return [...new Set(monitors)].flatMap(monitor => {
    const level = lines.findIndex(parts => parts.some(({ part }) => part.names.some(one => one.text === monitor.name)))
    const module = program.modules.get(monitor.module) as Module
    return monitor.properties.map(one => ({
      ...{ name: one.name, span: one.span, module, level, overrides: false },
      elaborate: () => one,
    }))
  })
}

function ownProperties(fresh: () => Scope, decl: ModelDecl, level: number, refining: boolean): Declared<TProperty>[] {
  const { program, module } = fresh()
  return decl.parts
    .filter(part => part.kind === 'property' || part.kind === 'refines')
    .filter(part => refining || part.kind === 'property')
    .map(part => ({
      ...{ name: part.name.text, span: part.name.span, module, level, overrides: true },
      elaborate: () =>
        part.kind === 'property'
          ? propertyOf(fresh(), part)
          : refinementOf(fresh(), part, behaviourOf.bind(null, program)),
    }))
}

/**
 * Elaborates an abstract model without its own `refines` clauses, which could form a cycle. Its errors are reported at its declaration.
 */
function behaviourOf(program: Program, module: Module, decl: ModelDecl): { model: TModel; names: ModelScope } {
  const model = elaborateModel({ ...program, diagnostics: [] }, module, decl, undefined, false)
  return { model, names: modelScope(program, model.groups, model.monitors) }
}

function baseChain(program: Program, module: Module, decl: ModelDecl): { decl: ModelDecl; module: Module }[] {
  const chain = [{ decl, module }]
  for (let at = chain[0]; at?.decl.base; at = chain[0]) {
    const symbol = at.module.visible.get(at.decl.base.text)
    if (symbol) at.module.used.add(at.decl.base.text)
    if (symbol?.kind !== 'model' || chain.some(one => one.decl === symbol.decl)) {
      report(
        { program, module: at.module },
        'MU022',
        at.decl.base.span,
        symbol?.kind === 'model' ? 'circular derivation of models' : `there is no model \`${at.decl.base.text}\` here`,
        nameHint({ program, module: at.module }, at.decl.base.text, program.models.keys()),
      )
      break
    }
    chain.unshift({ decl: symbol.decl, module: symbol.module })
  }
  return chain
}

export function modelScope(
  program: Program,
  groups: readonly { name: string; first: number; count: number; stack: TStack }[],
  monitors: readonly TMachine[],
): ModelScope {
  const names = groups.map(group => group.stack.machines.map(one => one.name))
  const common = (names[0] ?? []).filter(name => names.every(of => of.includes(name)))
  return {
    groups: new Map(groups.map((group, i) => [group.name, names[i] ?? []])),
    common,
    idsOf: name => {
      const group = groups.find(one => one.name === name)
      return group && Array.from({ length: group.count }, (_, i) => group.first + i)
    },
    machinesOfNode: id => names[groups.findIndex(group => id >= group.first && id < group.first + group.count)],
    machine: name =>
      groups.flatMap(group => group.stack.machines).find(one => one.name === name) ?? program.machines.get(name),
    monitors: new Map(monitors.map(one => [one.name, one])),
  }
}

/** The settings by machine; each required one must be given. Those of a derived model or a scenario come later, and override. */
function configsOf(
  group: Scope,
  stack: TStack,
  configs: readonly Placed<Config>[],
  span: Config['span'],
): TGroup['configs'] {
  const made = new Map<string, { name: string; value: TExpr }[]>(stack.machines.map(one => [one.name, []]))
  // `refuseRepeatedSettings` compares names as written, so it misses a setting that one block gives under both its names.
  const spelt = new Map<string, Ident & { readonly block: unknown }>()
  let block: unknown
  const set = (
    scope: Scope,
    machine: TMachine,
    setting: {
      readonly name: { text: string; span: Config['span'] }
      readonly value: Extract<Config, { kind: 'setting' }>['value']
    },
  ) => {
    const field = named(scope, machine.config, setting.name)
    const name = field?.name ?? setting.name.text
    const id = `${machine.name} ${name}`
    const before = spelt.get(id)
    if (before && before.block === block && before.text !== setting.name.text)
      report(
        scope,
        'MU086',
        setting.name.span,
        `the setting \`${name}\` is given twice`,
        firstAt(scope.module.file, before.span),
      )
    spelt.set(id, { ...setting.name, block })
    if (!field)
      report(
        scope,
        'MU033',
        setting.name.span,
        `${machine.name} has no configuration \`${setting.name.text}\``,
        didYouMean(
          setting.name.text,
          machine.config.map(one => one.name),
        ),
      )
    const value = exprOf(scope, setting.value, field?.shape ?? unknown, `\`${setting.name.text}\``)
    const of = made.get(machine.name) ?? []
    made.set(machine.name, [...of.filter(one => one.name !== name), { name, value }])
  }
  // An unknown stack has been reported already.
  for (const { part: config, module } of stack.machines.length > 0 ? configs : []) {
    const scope = { ...group, module }
    block =
      module.tree.items.find(({ span }) => span.start <= config.span.start && config.span.end <= span.end) ?? config
    const [only, second] = stack.machines
    if (config.kind === 'setting') {
      if (only && !second) set(scope, only, config)
      else
        report(
          scope,
          'MU055',
          config.span,
          'which machine is this for?',
          `write \`${only?.name ?? 'Machine'} { ${config.name.text}: … }\``,
        )
      continue
    }
    const machine = stack.machines.find(one => one.name === config.machine.text)
    if (machine) for (const setting of config.settings) set(scope, machine, setting)
    else
      report(
        scope,
        'MU055',
        config.machine.span,
        `stack ${stack.name} has no machine \`${config.machine.text}\``,
        didYouMean(
          config.machine.text,
          stack.machines.map(one => one.name),
        ),
      )
  }
  for (const machine of stack.machines) {
    const missing = machine.config.filter(
      field => !field.initial && !field.deployed && !made.get(machine.name)?.some(one => one.name === field.name),
    )
    if (missing.length > 0)
      report(group, 'MU055', span, `${machine.name} requires ${missing.map(one => `\`${one.name}\``).join(', ')}`)
  }
  return made
}

function expectOf(
  program: Program,
  parts: readonly Placed<Part<'expect'>>[],
  known: ReadonlySet<string>,
): TModel['expect'] {
  const violated: { property: string; steps?: number }[] = []
  const made: {
    verdict?: 'holds' | 'vacuous' | 'incomplete' | 'violated'
    distinct?: number
    generated?: number
    depth?: number
  } = {}
  for (const { part, module } of parts)
    for (const outcome of part.outcomes) {
      if (outcome.kind === 'verdict') made.verdict = outcome.verdict
      else if (outcome.kind === 'count') made[outcome.what] = outcome.count
      else {
        made.verdict = 'violated'
        violated.push({ property: outcome.property.text, ...(outcome.steps !== undefined && { steps: outcome.steps }) })
        if (!known.has(outcome.property.text))
          report(
            { program, module },
            'MU022',
            outcome.property.span,
            `there is no property \`${outcome.property.text}\``,
            didYouMean(outcome.property.text, known),
          )
      }
    }
  return { ...made, violated }
}
