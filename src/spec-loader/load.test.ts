import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { checkParsed } from '../lang/check-parsed.ts'
import { bareTexts } from '../lang/elaborate/hash.ts'
import { parse } from '../lang/parse.ts'
import { thorough } from '../testing/random.ts'
import { examplesFolder, loadFiles, loadModels, loadSpecs, machinesOf, modelsOf } from './load.ts'
import { unknownModelMessage } from './no-model.ts'

const whole = await loadSpecs()
if (!whole.program) throw new Error('the specs have errors')
const models = modelsOf(whole.program)
const machines = machinesOf(whole.program)
/** One model of each file. */
const some = [...new Map([...models.values()].map(model => [model.module, model.name])).values()]

describe('the specs of a few models', () => {
  test.each(some.filter((_, i) => thorough || i % 8 === 0))(
    '%s are those of all, and no more than it uses',
    async name => {
      const { program, diagnostics, sources } = await loadModels([name])
      expect(diagnostics).toEqual([])
      if (!program) throw new Error('it does not check')
      expect(modelsOf(program).has(name)).toBe(true)
      for (const [own, machine] of machinesOf(program)) expect(machine.hash).toBe(machines.get(own)?.hash)
      expect(sources.length).toBeLessThan(whole.sources.length)
    },
  )
  test('warn of a function that nothing calls, but not of one that a model of another file calls', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'muster-load-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const machine = 'machine Lamp {\n  fn isLit(): bool = true\n  fn isHot(): bool = true\n}\nstack Room = Lamp\n'
    const model = (name, claim) => `model ${name} {\n  nodes lamps: 1 of Room\n  always fine: ${claim}\n}\n`
    writeFileSync(path.join(folder, 'lamp.mu'), machine + model('Plain', 'true'))
    writeFileSync(path.join(folder, 'lit.mu'), `use lamp: Room\n${model('Lit', '1.isLit')}`)
    const { diagnostics } = await loadModels(['Plain'], folder)
    expect(diagnostics.filter(one => one.code === 'MU050').map(one => one.message)).toEqual(['`isHot` is never called'])
  })
  test('a name that two files declare is an error, and a part finds its machine, in any layout', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'muster-specs-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const part = 'signal Inc part of Counter { on Inc { n := 1 } }'
    const model = 'model Count { nodes 1 of Counting always small: 1.n < 2 }'
    const counter = `machine Counter { state { n: int = 0 } include inc }\nstack Counting = Counter ${model}`
    writeFileSync(path.join(folder, 'counter.mu'), counter)
    writeFileSync(path.join(folder, 'inc.mu'), part)
    const { program } = await loadFiles([{ module: 'inc', file: path.join(folder, 'inc.mu'), text: part }], folder)
    expect(program && [...machinesOf(program).keys()]).toEqual(['Counter'])
    writeFileSync(path.join(folder, 'copy.mu'), `use counter: Counting\n${model}`)
    expect((await loadModels(['Count'], folder)).diagnostics.map(one => one.code)).toContain('MU021')
  })

  test('an example is found by name, also beside another model, and is no part of the shipped specs', async () => {
    const { diagnostics, sources } = await loadModels(['Paxos', 'TwoPhase3'])
    expect(diagnostics).toEqual([])
    expect(sources.map(one => one.file)).toEqual([`${examplesFolder}/paxos.mu`, 'spec/examples/two-phase.mu'])
    expect(models.has('Paxos')).toBe(false)
  })
  test('are loaded once each for models of several files', async () => {
    const { program, sources } = await loadModels(['TwoPhase3', 'Majority3', 'Weighted'])
    expect(new Set(sources.map(one => one.file)).size).toBe(sources.length)
    expect(program && [...modelsOf(program).keys()]).toEqual(
      expect.arrayContaining(['TwoPhase3', 'Majority3', 'Weighted']),
    )
  })
  test.each([[['Nowhere']], [['TwoPhase3', 'Nowhere']], [['(x+x+)+y']], [[]]])(
    'fall back to all specs for %j',
    async names => {
      expect((await loadModels(names)).sources).toHaveLength(whole.sources.length)
    },
  )
})

describe('a syntax tree', () => {
  test.runIf(thorough)('checks to the same program after a round trip through JSON', () => {
    const kept = checkParsed(
      whole.sources.map(source => {
        const { tree, diagnostics } = parse(source.text, source.file)
        const told = JSON.stringify({ tree, bare: tree && bareTexts(source.text, tree) })
        return { ...source, ...JSON.parse(told), diagnostics }
      }),
    )
    if (!kept.program) throw new Error('it does not check')
    expect(kept.diagnostics).toEqual([])
    const hashes = [...machinesOf(kept.program)].map(([name, machine]) => [name, machine.hash])
    expect(hashes).toEqual([...machines].map(([name, machine]) => [name, machine.hash]))
  })
})

describe('an unknown model', () => {
  test('is answered with a similar name', () => {
    expect(unknownModelMessage('TwoFase3', models)).toBe('there is no model TwoFase3; did you mean TwoPhase3?')
  })
  test('is answered with all models, wrapped for a terminal', () => {
    const text = unknownModelMessage('Nowhere', models)
    for (const name of models.keys()) expect(text).toMatch(new RegExp(`\\b${name}\\b`))
    expect(Math.max(...text.split('\n').map(line => line.length))).toBeLessThanOrEqual(104)
  })
})
