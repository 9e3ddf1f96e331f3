import type { Config, Ident, ScenarioDecl } from '../tree.ts'
import type { TAct, TGroup, TModel, TScenario } from '../typed.ts'
import { didYouMean, excerpt, type Module, nameHint, type Program, report, type Scope, warn } from './context.ts'
import { exprOf, infer } from './expr.ts'
import { elaborateModel, modelScope } from './model.ts'
import { recordNamed } from './names.ts'
import { argsInOrder } from './references.ts'
import { refuseRepeatedSettings } from './repeats.ts'
import { refuseTwoSides } from './schedule.ts'
import { isNamed, named } from './source-names.ts'
import { bool } from './types.ts'
import { scopeOf } from './world.ts'

/** A scripted test; with `with`, its model's configuration is changed. */
export function elaborateScenario(program: Program, module: Module, decl: ScenarioDecl): TScenario | undefined {
  const scope = { program, module }
  const symbol = module.visible.get(decl.model.text)
  if (symbol) module.used.add(decl.model.text)
  if (symbol?.kind !== 'model') {
    report(
      scope,
      'MU022',
      decl.model.span,
      `there is no model \`${decl.model.text}\` here`,
      nameHint(scope, decl.model.text, program.models.keys()),
    )
    return undefined
  }
  refuseRepeatedSettings(scope, decl.configs)
  const model = modelFor(program, symbol, inFile(decl.configs, module.file))
  const inner = scopeOf(program, module, modelScope(program, model.groups as readonly TGroup[], model.monitors))
  const last = Math.max(0, ...model.groups.map(group => group.first + group.count - 1))
  const acts = decl.acts.flatMap((act): TAct[] => {
    for (const id of nodesOf(act))
      if (id < 1 || id > last) report(scope, 'MU055', act.span, `model ${model.name} has nodes 1 to ${last}, not ${id}`)
    return elaborateAct(inner, model, act)
  })
  return { title: decl.title, doc: decl.doc, file: module.file, span: decl.span, model, acts }
}

type Act = ScenarioDecl['acts'][number]

/** Checks one line of a scenario. The result is empty if it names an unknown input. */
function elaborateAct(scope: Scope, model: TModel, act: Act): TAct[] {
  switch (act.kind) {
    case 'settle':
      if (act.duration && act.duration.kind !== 'duration')
        warn(scope, 'MU030', act.duration.span, 'this counts as 10s', 'write the duration out: `settle for 2s`')
      return [{ kind: 'settle', ms: act.duration?.kind === 'duration' ? act.duration.ms : 10_000, span: act.span }]
    case 'expectThat':
      return [
        {
          kind: 'expectThat',
          condition: exprOf({ ...scope, expecting: true }, act.condition, bool, 'the expectation'),
          text: excerpt(scope.module, act.condition.span),
          span: act.span,
        },
      ]
    case 'deliver':
    case 'lose':
      return messageAct(scope, model, act)
    case 'run':
      return signalAct(scope, model, act)
    case 'fire':
      return timerAct(scope, model, act)
    case 'forge': {
      const message = infer(scope, act.message)
      const receiver = { ...model, groups: model.groups.filter(one => act.to >= one.first).slice(-1) }
      if (message.type.kind !== 'record' || !inputsOf(receiver, 'message').includes(message.type.name))
        report(scope, 'MU049', act.message.span, `this is no message that node ${act.to} handles`)
      return [{ ...act, message }]
    }
    case 'split':
      refuseTwoSides(scope, act)
      return [act]
    default:
      return [act]
  }
}

function messageAct(scope: Scope, model: TModel, act: Extract<Act, { kind: 'deliver' | 'lose' }>): TAct[] {
  const found =
    recordNamed(scope.module, act.message.text)?.shape ??
    model.groups
      .flatMap(group => group.stack.machines)
      .flatMap(one => [...one.sends])
      .find(one => named(scope, [one], act.message))
  if (!found) {
    report(
      scope,
      'MU049',
      act.message.span,
      `no machine sends a message \`${act.message.text}\``,
      didYouMean(act.message.text, inputsOf(model, 'message')),
    )
    return []
  }
  return [
    { kind: act.kind, message: found, ...(act.from !== undefined && { from: act.from }), to: act.to, span: act.span },
  ]
}

function signalAct(scope: Scope, model: TModel, act: Extract<Act, { kind: 'run' }>): TAct[] {
  const found = recordNamed(scope.module, act.signal.text) ?? handledSignal(scope, model, act.signal)
  if (!found) {
    report(
      scope,
      'MU049',
      act.signal.span,
      `there is no signal \`${act.signal.text}\` here`,
      didYouMean(act.signal.text, inputsOf(model, 'signal')),
    )
    return []
  }
  const args = argsInOrder({ ...scope, configuring: true }, act.signal, found.shape.fields, act.args, act.span)
  return [{ kind: 'run', signal: found.shape, args, at: act.at, span: act.span }]
}

function timerAct(scope: Scope, model: TModel, act: Extract<Act, { kind: 'fire' }>): TAct[] {
  const machines =
    model.groups.find(group => act.at >= group.first && act.at < group.first + group.count)?.stack.machines ?? []
  const machine = machines.find(one => one.timers.some(timer => isNamed(timer.shape, act.timer.name.text)))
  const timer = machine?.timers.find(one => named(scope, [one.shape], act.timer.name))
  if (!machine || !timer) {
    report(
      scope,
      'MU020',
      act.timer.span,
      `node ${act.at} has no timer \`${act.timer.name.text}\``,
      didYouMean(act.timer.name.text, inputsOf(model, 'timer')),
    )
    return []
  }
  const args = argsInOrder(
    { ...scope, configuring: true },
    act.timer.name,
    timer.shape.fields,
    act.timer.args,
    act.span,
  )
  return [{ kind: 'fire', machine: machine.name, timer: timer.shape, args, at: act.at, span: act.span }]
}

function modelFor(
  program: Program,
  symbol: Extract<import('./context.ts').SymbolEntry, { kind: 'model' }>,
  configs: readonly Config[],
): TModel {
  const made = program.models.get(symbol.decl.name.text)
  return made && configs.length === 0 ? made : elaborateModel(program, symbol.module, symbol.decl, configs)
}

/** A copy of a syntax tree whose spans name their file. A scenario's settings are checked within the model, which may be elsewhere. */
function inFile<Tree>(tree: Tree, file: string): Tree {
  if (Array.isArray(tree)) return tree.map(one => inFile(one, file)) as Tree
  if (typeof tree !== 'object' || tree === null) return tree
  const entries = Object.entries(tree).map(([key, one]) => [key, key === 'span' ? { ...one, file } : inFile(one, file)])
  return Object.fromEntries(entries) as Tree
}

function inputsOf(model: TModel, input: 'message' | 'signal' | 'timer'): string[] {
  const handlers = model.groups.flatMap(group => group.stack.machines).flatMap(one => [...one.handlers, ...one.ignores])
  return handlers.flatMap(one => (one.input === input && one.shape ? [one.shape.name] : []))
}

function handledSignal(scope: Scope, model: TModel, name: Ident) {
  const shape = model.groups
    .flatMap(group => group.stack.machines)
    .flatMap(one => one.handlers.flatMap(h => (h.input === 'signal' && h.shape ? [h.shape] : [])))
    .find(one => named(scope, [one], name))
  return shape && { shape }
}

function nodesOf(act: Act): number[] {
  switch (act.kind) {
    case 'split':
      return act.groups.flat()
    case 'cut':
    case 'mend':
    case 'forge':
      return [act.from, act.to]
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return [act.node]
    case 'deliver':
    case 'lose':
      return act.from === undefined ? [act.to] : [act.from, act.to]
    case 'fire':
    case 'run':
      return [act.at]
    default:
      return []
  }
}
