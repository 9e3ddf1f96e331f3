import path from 'node:path'
import { expect, test } from 'vitest'
import { libraries, link } from '../emit/link.ts'
import { emitModule } from '../emit/module.ts'
import { closure, loadSources, packageRoot, readSources, shippedFolder } from '../spec-loader/load.ts'
import { actionsOf, type Decision } from './decide.ts'
import { decided } from './testing/small-cib.ts'
import { transitionCases } from './testing/transition-cases.ts'

/** Each action with its node, and the actions that it waits for. */
function graphLines(decision: Decision) {
  const names = actionsOf(decision).map(({ key, node }) => (node ? `${key} on ${node.name}` : key))
  const nameOf = new Map(decision.synapses.items.map(({ action }, i) => [action, names[i]]))
  return decision.synapses.items.map(({ inputs }, i) => {
    const after = inputs.items.map(one => nameOf.get(one)).sort()
    return `  ${names[i]}${after.length > 0 ? `, after ${after.join(', ')}` : ''}\n`
  })
}

const decisions = transitionCases.map(decided)

test('each rule gives the transition in the table', async () => {
  const table = transitionCases.map(({ name }, i) => `${name}\n${graphLines(decisions[i]).join('') || '  nothing\n'}`)
  await expect(table.join('\n')).toMatchFileSnapshot('testdata/transitions.txt')
})

test('the table notices when any stage of the scheduler is left out', async () => {
  const sources = readSources(shippedFolder())
  const name = 'policy/scheduler'
  const { program } = await loadSources(
    closure(
      sources,
      sources.filter(one => one.module === name),
    ),
  )
  // These two modules call the stages. They are linked again for each mutant, and the others come from gen/.
  const callers = [name, 'policy/constraints/configured'].map(one => program.modules.get(one))
  const texts = new Map(callers.map(one => [one.name, emitModule(one, program, { types: false })]))
  const imports = { ...libraries }
  for (const module of program.modules.keys())
    if (!texts.has(module)) imports[`gen/${module}`] = await import(path.join(packageRoot(), `dist/gen/${module}.js`))

  // A stage is an imported function from the scheduler's state to its next state.
  const isState = type => type?.name === 'Work'
  const stages = callers
    .flatMap(one => one.uses)
    .filter(({ module }) => !texts.has(module))
    .flatMap(({ module, names }) =>
      program.modules
        .get(module)
        .fns.filter(one => names.includes(one.name) && isState(one.params[0]?.type) && isState(one.result))
        .map(one => ({ module: `gen/${module}`, stage: one.name })),
    )
  const differs = (changed: object) => {
    const { schedule } = link({ textOf: module => texts.get(module), libraries: { ...imports, ...changed } })(name)
    return decisions.some(decision => {
      try {
        return graphLines({ ...decision, ...schedule(decision.input.cib) }).join() !== graphLines(decision).join()
      } catch {
        return true
      }
    })
  }
  expect(differs({})).toBe(false)
  expect(stages.length).toBeGreaterThan(25)
  const unnoticed = stages.filter(
    ({ module, stage }) => !differs({ [module]: { ...imports[module], [stage]: state => state } }),
  )
  expect(unnoticed.map(one => one.stage)).toEqual([])
})
