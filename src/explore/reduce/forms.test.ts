import { describe, expect, test } from 'vitest'
import { random } from '../../core/random.ts'
import { builtinForms, expressionForms, operatorForms } from '../../lang/forms.ts'
import { partsOfStmt, statementsIn } from '../../lang/interpret/walk.ts'
import { reached } from '../../lang/reads-state.ts'
import type { TExpr, TMachine, TModel } from '../../lang/typed.ts'
import { seed, thorough } from '../../testing/random.ts'
import { GraphRecorder } from '../live/explicit.ts'
import type { ClosedModel } from '../model/closed.ts'
import { propertyValueOf } from '../model/property-value.ts'
import { noLimits, type Report } from '../results/report.ts'
import { defaultSearchOptions, explore, type SearchOptions } from '../search/search.ts'
import { PropertyEvaluator, viewOf } from '../state/property-evaluator.ts'
import { modelOf } from '../testing/closed-of.ts'
import { formModel, forms } from '../testing/form-models.ts'
import { Space } from '../world/space.ts'
import { exchangeable } from './exchangeable.ts'
import { Symmetry } from './symmetry.ts'

const drawn = forms.map((form, i) => ({ ...form, ...modelOf(formModel(form, random(seed).fork(i))) }))

function search(closed: ClosedModel, options: Partial<SearchOptions> = {}): Report {
  return explore(closed, noLimits, () => {}, [], { ...defaultSearchOptions, expand: 'reference', ...options })
}

/** A runtime error and the value `false` are both a violation of an invariant. */
const outcomeOf = ({ verdict, findings, vacuous }: Report) => ({
  verdict,
  vacuous,
  violated: Object.fromEntries(findings.map(one => [one.property, one.length])),
})

/** All reachable states, whatever the properties and bounds say. */
function statesOf(space: Space): Int32Array[] {
  space.begin()
  const recorder = new GraphRecorder(space)
  const building = recorder.complete([])
  let step = building.next()
  while (!step.done) step = building.next()
  return Array.from({ length: step.value.size }, (_, index) => recorder.state(index).slice())
}

/** A value that is cached by what a condition reads equals the one that is computed from the whole state. */
function expectCachedAlike(space: Space, states: readonly Int32Array[]): void {
  for (const property of [...space.model.properties, ...space.model.bounds]) {
    const evaluator = new PropertyEvaluator(property, space.parts)
    const computed = states.map(state => propertyValueOf(() => property.evaluate(viewOf(space.parts, state))))
    expect(states.map(state => evaluator.value(state))).toEqual(computed)
  }
}

/** The representative of each state's orbit is reachable, and gives every condition the same value. */
function expectEquivariant(space: Space, states: readonly Int32Array[], classes: readonly (readonly number[])[]): void {
  const symmetry = new Symmetry(space.parts, classes, undefined)
  const evaluators = [...space.model.properties, ...space.model.bounds].map(
    one => new PropertyEvaluator(one, space.parts),
  )
  const valuesIn = (state: Int32Array) => evaluators.map(one => one.value(state) === true).join()
  const images = states.map(state => symmetry.canonical(state).slice())
  expect(images.map(valuesIn)).toEqual(states.map(valuesIn))
  const reachable = new Set(states.map(String))
  expect(images.filter(image => !reachable.has(String(image)))).toEqual([])
}

describe('a model with a random expression', () => {
  test.each(drawn)('has one verdict in every search: $template', ({ model, closed }) => {
    const space = new Space(closed, () => {})
    const states = statesOf(space)
    expectCachedAlike(space, states)
    const full = search(closed)
    const { classes } = exchangeable(model, closed)
    if (classes.length > 0) {
      expectEquivariant(space, states, classes)
      expect(outcomeOf(search(closed, { reduce: { classes } }))).toEqual(outcomeOf(full))
    }
    expect(search(closed, { reduce: { classes: [], order: model } }).verdict).toBe(full.verdict)
    for (const expand of thorough ? (['javascript', 'webassembly'] as const) : (['javascript'] as const))
      expect(outcomeOf(search(closed, { expand, warm: 0 }))).toEqual(outcomeOf(full))
  })

  test('is symmetric in most cases, so the comparison is not vacuous', () => {
    const symmetric = drawn.filter(({ model, closed }) => exchangeable(model, closed).classes.length > 0)
    expect(symmetric.length).toBeGreaterThan(drawn.length / 2)
  })
})

describe('the random models lack no form of expression', () => {
  const missingIn = (place: (model: TModel) => readonly TExpr[]) => {
    const exprs = drawn.flatMap(({ model }) => place(model)).flatMap(expr => [...reached(expr)])
    const used = new Set(exprs.flatMap(one => ('op' in one ? [one.kind, `${one.kind} ${one.op}`] : one.kind)))
    return [
      ...Object.keys(expressionForms),
      ...Object.keys(operatorForms).map(op => `binary ${op}`),
      ...Object.keys(builtinForms).map(op => `builtin ${op}`),
    ].filter(form => !used.has(form))
  }
  const inHandlers = (machines: readonly TMachine[]) =>
    machines
      .flatMap(one => one.handlers)
      .flatMap(({ body }) => [...statementsIn(body)].flatMap(one => partsOfStmt(one).exprs))
  const ofModels = [
    ...['viewField', 'viewCall', 'viewConfig', 'viewId', 'viewUp', 'viewPaused', 'viewOf'],
    ...['group', 'healed', 'connected', 'inFlight', 'monitorField'],
  ]

  test('that a property may have', () =>
    expect(missingIn(model => model.properties.map(one => one.condition))).toEqual(['left', 'builtin oneOf']))
  test('that a bound may have', () =>
    expect(missingIn(model => model.bounds.map(one => one.condition))).toEqual(['left', 'builtin oneOf']))
  test('that a monitor may have', () =>
    expect(missingIn(model => inHandlers(model.monitors))).toEqual([
      'config',
      'self',
      'phase',
      'armed',
      'left',
      ...ofModels,
      'builtin oneOf',
    ]))
  test('that a machine may have', () =>
    expect(missingIn(model => inHandlers(model.groups.flatMap(one => one.stack.machines)))).toEqual(ofModels))
})

describe('a reduction keeps a violation', () => {
  const runners = (machine: string, model: string) =>
    modelOf(`signal Go  signal Stop
      machine Runner {
        config { me: Node = self  peers: set<Node> }
        state { gone: bool = false  stopped: bool = false }
        on Go { ${machine} }
        on Stop { stopped := true }
      }
      stack Running = Runner
      model Runners { nodes 3 of Running { peers: nodes } ${model} }`)

  test.each([
    ['a list of nodes', 'gone := true', '[n.gone for n in nodes] != [true, false, false]'],
    ['a setting that differs between nodes', 'if config.me == 3 { gone := true }', 'no n in nodes: n.gone'],
    [
      'a loop that writes under the values of a map',
      `var last: map<int, Node> = {}
       for peer, zero in { p: 0 for p in config.peers } { last[zero] := peer }
       gone := last[0] == self`,
      'no n in nodes: n.gone',
    ],
  ])('that depends on ids through %s', (_, handler, invariant) => {
    const { model, closed } = runners(handler, `world { operator Go at any node } always safe: ${invariant}`)
    expect(search(closed).verdict).toBe('violated')
    expect(exchangeable(model, closed)).toMatchObject({ classes: [], telling: [expect.anything()] })
  })

  test('that is a runtime error in a constant condition', () => {
    const handler = 'if { self: 1 }[min(config.peers)] > 0 and false { gone := true }'
    const { model, closed } = runners(handler, 'world { operator Go at any node }')
    expect(search(closed).verdict).toBe('violated')
    expect(exchangeable(model, closed)).toMatchObject({ classes: [], telling: [expect.anything()] })
  })

  test('that needs the joint budget for another node', () => {
    const world = 'world { operator Stop at 1  operator Go at 2  faults <= 1 }'
    const { model, closed } = runners('gone := true', `${world} always safe: not 2.gone`)
    expect(search(closed, { reduce: { classes: [], order: model } }).verdict).toBe('violated')
  })
})
