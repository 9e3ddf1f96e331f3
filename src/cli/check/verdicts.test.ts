import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { folderWith } from '../../spec-loader/testing/folder.ts'
import { muster } from '../../testing/muster.ts'

const worker = `signal Work
machine Worker {
  config { eager: bool deployed true }
  state { queue: list<int> = [1, 2]  steps: int = 0 }
  on Work {
    when steps < 3 else "it has finished"
    steps := steps + (if config.eager then 3 else 1)
    queue := drop(queue, 1)
  }
}
stack Workers = Worker
model Base { nodes 1 of Workers { eager: false }  world { operator Work at 1 } }
`

function project(more, files = {}) {
  const root = folderWith({ 'spec/worker.mu': worker + more, ...files })
  return { root, run: (...args) => muster(...args, '--spec', `${root}/spec`) }
}

describe('a runtime error is a violation', () => {
  const searches = [
    ['check'],
    ['check', '--search', 'depth'],
    ['check', '--engine', 'reference'],
    ['check', '--symmetry'],
  ]
  const walks = [[], ['--steer']].map(more => ['simulate', 'walks', '--seed', '1', '--runs', '5', ...more])
  test.each(['within bad: 1.queue[0] <= 5', 'sometimes bad: 1.queue[0] == 1', 'always bad: 1.queue[0] <= 5'])(
    'of `%s` in every kind of search, and in a replay',
    async clause => {
      const { run } = project(`model M of Base { ${clause} }`)
      for (const command of [...searches, ...walks, ['check', '--path', '0/0']])
        expect(await run(...command, 'M'), command.join(' ')).toMatchObject({
          status: 1,
          stdout: expect.stringContaining('bad is violated'),
        })
    },
  )

  test('of a bound of the abstract model', async () => {
    const { run } = project(
      'model A of Base { within w: 1.queue[0] <= 5 } model M of Base { refines same: A { 1.steps as 1.steps } }',
    )
    for (const more of [[], ['--path', '0/0/0']]) expect((await run('check', 'M', ...more)).status).toBe(1)
  })

  test('of a bound in a scenario', async () => {
    const { root } = project(
      'model M of Base { within bad: 1.queue[0] <= 5 } scenario "two" on M { run Work at 1 run Work at 1 }',
    )
    expect((await muster('check', `${root}/spec/worker.mu`)).stdout).toMatch(/two.*bad/s)
  })
})

describe('a replayed counterexample', () => {
  test.each([
    ['always few: 1.steps < 2', 'few is violated at step 2'],
    ['eventually many: 1.steps > 3', 'many is violated by a fair behaviour'],
    ['refines small: Fast { 1.steps as 1.steps }', 'small is violated at step 1'],
  ])('of `%s` names its property', async (clause, text) => {
    const { run } = project(`model Fast of Base { nodes { eager: true } } model M of Base { ${clause} }`)
    const [, path] = /--path (\S+)/.exec((await run('check', 'M')).stdout)
    expect(await run('check', 'M', '--path', path)).toMatchObject({ status: 1, stdout: expect.stringContaining(text) })
    expect((await run('check', 'M', '--path', path, '--must-hold')).status).toBe(1)
  })

  test('passes once the spec is repaired, unless the run no longer exists', async () => {
    const { run } = project('model M of Base { always few: 1.steps <= 3  eventually done: 1.steps == 3 }')
    for (const path of ['0', '0/0/0'])
      expect(await run('check', 'M', '--path', path)).toMatchObject({
        status: 0,
        stdout: expect.stringContaining('violates nothing'),
      })
    expect((await run('check', 'M', '--path', '0/7', '--must-hold')).status).toBe(4)
  })
})

test('a checkpoint is refused when an imported name means another function', async () => {
  const main = (old, fresh) => `use old: ${old}\nuse new: ${fresh}\nsignal Turn
    machine Dial { state { n: int = rest } on Turn { when n < top  n := n + stride() } }
    stack Dials = Dial  model M { nodes 1 of Dials  world { operator Turn at 1 } }`
  const { root, run } = project('', {
    'spec/old.mu': 'const top: int = 5000  fn stride(): int = 1',
    'spec/new.mu': 'const rest: int = 0  fn stride(): int = 2',
    'spec/main.mu': main('top, stride', 'rest'),
  })
  await run('check', 'M', '--max-states', '50', '--checkpoint', `${root}/saved`)
  expect((await run('check', 'M', '--resume', `${root}/saved`)).status).toBe(0)
  writeFileSync(`${root}/spec/main.mu`, main('top', 'rest, stride'))
  expect((await run('check', 'M', '--resume', `${root}/saved`)).status).toBe(4)
})

test('a model says which settings it lacks of the deployed ones', async () => {
  const { run } = project(`model Real of Base { nodes { eager: true }  always jumps: 1.steps in { 0, 3 } }
    model Unreal of Real { nodes { eager: false }  always jumps: true }`)
  expect(await run('check', 'Real')).toMatchObject({ status: 0, stdout: expect.not.stringContaining('deployed') })
  for (const model of ['Base', 'Unreal'])
    expect((await run('check', model)).stdout).toContain('not as deployed: Worker.eager')
  expect(JSON.parse((await run('check', 'Base', '--json')).stdout).models[0].notDeployed).toEqual(['Worker.eager'])
})

test.each(['bool deployed true', 'bool = false deployed true'])(
  'a model that is silent about `%s` has that value',
  async type => {
    const text = `${worker.replace('bool deployed true', type)}
    model Silent { nodes 1 of Workers  world { operator Work at 1 }  always slow: 1.steps != 3 or size(1.queue) == 0 }
    model Explicit of Silent { deployed settings }`
    const { run } = project('', { 'spec/worker.mu': text })
    for (const model of ['Silent', 'Explicit'])
      expect(await run('check', model)).toMatchObject({ status: 1, stdout: expect.stringContaining('after 1 step') })
  },
)

test('walks take a file, and name the liveness that they do not check', async () => {
  const { root } = project('model M of Base { eventually many: 1.steps > 3 }')
  const walked = await muster('simulate', 'walks', `${root}/spec/worker.mu`, 'M', '--runs', '2')
  expect(walked).toMatchObject({ status: 0, stderr: expect.stringContaining('does not check `eventually many`') })
  expect(walked.stdout).toContain('worker.mu M --seed')
})

test('`muster test` walks a model that the ledger means for walks', async () => {
  const { run } = project('model M of Base { always few: 1.steps < 3 }', {
    'spec/evidence.json': '{"steered":{"M":3}}',
  })
  expect((await run('test')).stdout).toContain('FAILED  3 steered walks of M')
})

test('`muster mutate` uses a model of unknown size beside one that expects a violation', async () => {
  const { run } = project(`model Good of Base { always few: 1.steps <= 3  expect holds }
    model Bad of Base { always none: 1.steps == 0  expect violated none }`)
  expect((await run('mutate', 'Worker', '--operators', 'drop-guard', '--json')).stdout).toContain('Good: few')
})

test('an operator chooses among literal sets of nodes', async () => {
  const { run } = project(`signal Pick(members: set<Node>)
    machine Picker { state { picked: set<Node> = {} } on Pick(members) { picked := members } }  stack Pickers = Picker
    model M { nodes 1 of Pickers  world { operator Pick(members in { { 1 }, { 1, 3 } }) at 1 }  expect holds, distinct 3 }`)
  expect((await run('check', 'M', '--expect')).status).toBe(0)
})

describe('a claim of a guarantee', () => {
  const checks = `model Real of Base { nodes { eager: true }  always few: 1.steps <= 3  always any: 1.steps >= 0  expect holds }
    model Slow of Real { nodes { eager: false } }
    mutant Leaps of Worker on Real { change \`then 3 else 1\` to \`then 4 else 4\`  caught by few }`
  const claim = { text: 'It takes few steps.', property: 'few', search: 'Real', mutant: 'Leaps' }
  function claimed(guarantee) {
    const { root, run } = project(checks, {
      'spec/evidence.json': JSON.stringify({ guarantees: { Worker: guarantee } }),
      'page.md': '<!-- evidence claims -->\n<!-- end -->\n',
    })
    return { page: `${root}/page.md`, run: (...args) => run('evidence', ...args) }
  }

  test('is published if its search catches its mutant', async () => {
    const { page, run } = claimed({ claims: [claim], searches: { Real: 'no fault' } })
    expect((await run('--strict', '--page', page, '--write')).status).toBe(0)
    expect(readFileSync(page, 'utf8')).toContain('| Worker | It takes few steps. | `Real`: 1 node, no fault. |')
  })

  test.each([
    [{ property: 'any' }, 1, 'any does not catch the mutant Leaps: with it, Real violates only few'],
    [{ property: 'other' }, 1, 'Real does not check other'],
    [{ mutant: 'Other' }, 4, 'there is no mutant "Other"'],
    [{ search: 'Slow' }, 4, 'not among its "searches"'],
  ])('fails with %j', async (change, status, text) => {
    const { run } = claimed({ claims: [{ ...claim, ...change }], searches: { Real: 'no fault' } })
    expect(await run()).toMatchObject({ status, stderr: expect.stringContaining(text) })
  })

  test.each([
    [{ text: 'It is good.', searches: { Real: 'no fault' } }, 'has no "claims"'],
    [
      { claims: [{ ...claim, search: 'Slow' }], searches: { Slow: 'no fault' } },
      'Slow is not as deployed: Worker.eager',
    ],
  ])('is demanded, with deployed settings, only by --strict', async (guarantee, text) => {
    const { run } = claimed(guarantee)
    expect((await run()).status).toBe(0)
    expect(await run('--strict')).toMatchObject({ status: 1, stderr: expect.stringContaining(text) })
  })
})

test('the evidence measures operands, and a page that lacks them is stale', async () => {
  const { root, run } = project('', {
    'spec/worker.mu': `${worker.replace('steps < 3', 'steps < 3 and steps >= 0')} model M of Base { expect holds }`,
    'page.md': '<!-- evidence -->\n<!-- end -->\n',
  })
  const page = `${root}/page.md`
  expect((await run('evidence', '--uncovered')).stdout).toMatch(/always true: steps >= 0/)
  await run('evidence', '--page', page, '--write')
  const [text, line] = [readFileSync(page, 'utf8'), '- Operands of `and` and `or` both ways: 50 % of 2.\n']
  expect(text).toContain(line)
  writeFileSync(page, text.replace(line, ''))
  expect((await run('evidence', '--page', page)).status).toBe(1)
})

test.each([
  ['Evs, PromptSaves, Renewer', 'true'],
  ['Evs, Renewer', 'false'],
])('in the stack %s, a twentieth ring of the library forms: %s', async (machines, forms) => {
  const root = folderWith({
    'spec/rings.mu': `use muster/totem/evs: Evs
      use muster/totem/saves: PromptSaves
      use muster/totem/types: Installed, RenewRing
      machine Renewer {
        state { rings: int = 0 }
        timer again = 5ms
        on Installed { rings := rings + 1  if rings < 20 { arm again } }
        on again { emit RenewRing }
      }
      stack Renewing = ${machines}
      model Renewals { nodes 1 of Renewing { Evs { peers: nodes } }  world { links datagram } }
      scenario "renewals" on Renewals { settle for 30s  expect 1.rings > 10 and (1.rings == 20) == ${forms} }`,
  })
  expect((await muster('check', `${root}/spec/rings.mu`, '--max-states', '1')).stdout).toMatch(/1 of 1 scenarios? pass/)
})
