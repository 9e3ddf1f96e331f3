import { readFileSync, writeFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { folderWith } from '../spec-loader/testing/folder.ts'
import { muster } from '../testing/muster.ts'

const tank = `signal Fill(amount: int)
signal Spilt
const top: int = 3 fn capped(level: int): int = if level > top then 3 else level
fn unsigned(amount: int): int = if amount < 0 then 0 else amount
machine Tank {
  state { level: int = 0  fills: int = 0 }
  on Fill(amount) {
    level := capped(level + unsigned(amount))
    fills := (fills + 1) mod 2
    if level > 9 { emit Spilt }
  }
}
monitor Floor { on Spilt at node { assert dry: false } }
stack Tanks = Tank
model Fills {
  nodes 1 of Tanks
  world { operator Fill(amount in { 2 }) at any node }
  monitors Floor
  always fits: 1.level <= 3
  always unchecked: true
  eventually full: 1.level == 3
  expect holds, distinct 4
}
model Leaks of Fills { world { kills <= 1 } always low: 1.level < 3 expect violated low }
`

function project(files = {}) {
  const root = folderWith({ 'spec/tank.mu': tank, ...files })
  const run = (...args) => muster(...args, '--spec', `${root}/spec`)
  const rows = async (...args) => JSON.parse((await run('evidence', '--json', ...args)).stdout).machines
  const ledger = () => JSON.parse(readFileSync(`${root}/spec/evidence.json`, 'utf8'))
  return { root, run, rows, ledger, edit: (from, to) => writeFileSync(`${root}/spec/tank.mu`, tank.replace(from, to)) }
}

describe('muster evidence', () => {
  test('credits only what a search that holds has evaluated', async () => {
    const [row, second] = await project().rows()
    expect(second).toBeUndefined()
    expect(row).toMatchObject({
      name: 'Tank',
      safety: ['fits'],
      liveness: ['full'],
      largest: [{ model: 'Fills', states: 4, nodes: 1 }],
      omitted: expect.arrayContaining(['kills', 'loss']),
      violations: [{ check: 'Leaks', properties: ['low'] }],
      conditions: 3,
      uncovered: [expect.stringMatching(/:4: always false: amount < 0/), expect.stringMatching(/:10: always false/)],
    })
  })

  test('records the numbers of states if the file asks for them, and fails while one is stale', async () => {
    const { run, ledger, edit } = project({ 'spec/evidence.json': '{"states":{"Deleted":1}}' })
    edit(', distinct 4', '')
    expect(await run('evidence')).toMatchObject({ status: 1, stderr: expect.stringContaining('+ Fills has 4 states') })
    expect((await run('evidence', '--write')).status).toBe(0)
    expect(ledger().states).toEqual({ Fills: 4 })
    expect((await run('evidence')).status).toBe(0)
    edit(/mod 2(.*), distinct 4/s, 'mod 3$1')
    expect(await run('evidence')).toMatchObject({ status: 1, stderr: expect.stringContaining('+ Fills has 5 states') })
    for (const command of [['check', 'Fills', '--expect'], ['test']])
      expect(await run(...command)).toMatchObject({ status: 1, stdout: expect.stringContaining('expected distinct 4') })
  })

  test('searches the deferred models, and only those, with --deferred', async () => {
    const { run, edit } = project({ 'spec/evidence.json': '{"deferred":["Fills"]}' })
    expect(await run('evidence', '--deferred')).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('1 passed'),
    })
    edit('1.level <= 3', '1.level <= 2')
    expect(await run('evidence', '--deferred')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('FAILED Fills'),
    })
    expect((await run('evidence', '--deferred', '--json')).status).toBe(4)
  })

  test('keeps walks and vacuous models apart', async () => {
    const more = `use tank: Fills
      model Wild of Fills { world { pauses <= 1 } always positive: 1.level >= 0 sometimes never: 1.level == 1 expect vacuous }`
    const [row] = await project({ 'spec/more.mu': more, 'spec/evidence.json': '{"walks":{"Wild":3}}' }).rows()
    expect(row).toMatchObject({
      checks: { searches: 1, walks: 3 },
      safetyInWalks: ['positive'],
      faultsInWalks: ['pauses'],
    })
    expect(row.inconclusive).toHaveLength(1)
  })

  test('has one row for a folder, without the machines of its models', async () => {
    const { rows } = project({
      'spec/pump/rules.mu': 'fn half(n: int): int = if n > 1 then n div 2 else n',
      'spec/pump/models/pump.mu': `use pump/rules: half
        machine Driver { state { n: int = 0 } on start { if n == 0 { n := half(4) } } }
        stack Drivers = Driver
        model Halves { nodes 1 of Drivers always halved: 1.n == 2 }`,
    })
    expect(await rows()).toMatchObject([
      { name: 'Tank' },
      { name: 'pump', machines: [], conditions: 1, safety: ['halved'] },
    ])
  })

  test('kills a mutant of a function by a property, and none by a count of states', async () => {
    const { rows, ledger, edit } = project()
    const [{ mutation }] = await rows('--mutants', '99', '--seed', '1', '--write')
    const fateOf = place => ledger().draws.Tank.mutants.find(one => new RegExp(place).test(one.name))
    expect(fateOf('^negate.*:3:')).toMatchObject({ fate: 'killed', by: 'Fills: fits' })
    expect(fateOf('^drop-assign.*:9:').fate).toBe('survived')
    expect(fateOf('^boundary.*:3:').fate).toBe('not reached')
    expect(fateOf('^drop-emit.*:10:').fate).toBe('not reached')
    expect(mutation).toMatchObject({ of: ledger().draws.Tank.mutants.length, current: true })
    edit('machine', '// A comment.\nmachine')
    expect((await rows())[0].mutation).toEqual(mutation)
    for (const change of [
      ['> 9', '> 8'],
      ['int = 3', 'int = 2'],
      ['always fits: 1.level <= 3', ''],
    ]) {
      edit(...change)
      expect((await rows())[0].mutation).toEqual({ ...mutation, current: false })
    }
  })

  test('keeps the reason for an equivalent mutant that is drawn again', async () => {
    const { root, rows, ledger } = project()
    const draw = () => rows('--mutants', '6', '--seed', '1', '--write')
    await draw()
    const marked = ledger()
    marked.draws.Tank.mutants.find(one => one.fate !== 'killed').equivalent = 'a reason'
    writeFileSync(`${root}/spec/evidence.json`, JSON.stringify(marked))
    expect((await draw())[0].mutation).toMatchObject({ of: 5, equivalent: 1 })
    expect(ledger()).toEqual(marked)
  })

  test('fails for a stale page, and writes only between its marks', async () => {
    const { root, run, edit } = project({ 'a.md': 'Before\r\n<!-- evidence short -->\r\n<!-- end -->\r\nAfter' })
    const page = (...more) => run('evidence', '--page', `${root}/a.md`, '--cache', `${root}/cache`, ...more)
    expect(await page()).toMatchObject({ status: 1, stderr: expect.stringContaining('a.md is stale') })
    expect((await page('--write')).status).toBe(0)
    const written = readFileSync(`${root}/a.md`, 'utf8')
    expect(written).toMatch(/^Before\r\n.*33 % of 3[^\n]*\r\n\r\n<!-- end -->\r\nAfter$/s)
    expect((await page()).status).toBe(0)
    edit('always fits: 1.level <= 3', '')
    expect((await page()).status).toBe(1)
    edit('<= 3', '<= 2')
    expect(await page('--write')).toMatchObject({ status: 1, stderr: expect.stringContaining('FAILED Fills') })
    expect(readFileSync(`${root}/a.md`, 'utf8')).toBe(written)
  })

  test('publishes a guarantee with the searches that hold, and credits scenarios last', async () => {
    const guarantees = { Tank: { text: 'It never spills.', searches: { Fills: 'no fault', Leaks: 'one kill' } } }
    const { root, run, ledger } = project({
      'a.md': '<!-- evidence guarantees -->\n<!-- end -->',
      'spec/more.mu':
        'use tank: Fill, Fills\nscenario "fills" on Fills { run Fill(2) at 1  expect 1.fills == 1 and 1.level == 2 }',
      'spec/evidence.json': JSON.stringify({ guarantees, steered: { Fills: 2 } }),
    })
    await run('evidence', '--mutants', '99', '--seed', '1', '--page', `${root}/a.md`, '--write')
    const by = line => ledger().draws.Tank.mutants.find(one => new RegExp(`^drop-assign.*:${line}:`).test(one.name)).by
    expect([by(8), by(9)]).toEqual([expect.stringMatching(/^[^"]/), '"fills": line 2'])
    expect(readFileSync(`${root}/a.md`, 'utf8')).toMatch(
      /It never spills. \| 1 node, no fault \(`Fills`\) \| \d+ of \d+ by properties, [1-9] more by scenarios/,
    )
  })

  test('publishes the bounds without the lists of names', async () => {
    const { root, run } = project({ 'a.md': '<!-- evidence bounds -->\n<!-- end -->' })
    await run('evidence', '--page', `${root}/a.md`, '--write')
    const page = readFileSync(`${root}/a.md`, 'utf8')
    expect(page).toContain('- Most states: ')
    expect(page).not.toMatch(/^- (Safety|Injected signals):/m)
  })

  test('credits nothing to a deferred model', async () => {
    const { rows } = project({ 'spec/evidence.json': '\uFEFF{"deferred":["Fills","Leaks"]}' })
    expect(await rows()).toMatchObject([
      {
        safety: [],
        liveness: [],
        unsearched: ['Tank'],
        checks: { searches: 0, deferred: 2 },
        violations: [{ check: 'Leaks' }],
      },
    ])
  })

  test.each([
    ['{"walks":{"Fils":1}}', 'there is no model "Fils"'],
    ['{"walks":{"Fills":0}}', '"walks" must be'],
    ['{"walk":{}}', 'unknown field "walk"'],
    ['{"walks":{},}', 'position 12'],
  ])('refuses the ledger %s', async (text, why) => {
    const ran = await project({ 'spec/evidence.json': text }).run('evidence')
    expect(ran).toMatchObject({ status: 4, stderr: expect.stringContaining(why) })
  })
})

test('a bare check says what it is about to do, and its coverage has the functions', async () => {
  const { status, stdout, stderr } = await project().run('check', '--coverage')
  expect(stderr).toContain('checking 2 models (4 states expected, 1 of unknown size, 1 meant to be violated)')
  expect(stdout).toMatch(/functions of \S+tank.mu +1 of 2/)
  expect(status).toBe(0)
})

test('mutate names a model that fails anyway', async () => {
  const { run, edit } = project()
  edit('<= 3', '<= 2')
  expect((await run('mutate', 'Tank', '--sample', '1')).stderr).toContain('Fills fails without any mutant')
})

test('a scenario that violates an invariant passes, but does not count as one without a violation', async () => {
  const low = 'model Low of Fills { world { operator Fill(amount in { 0 }) at any node } always low: 1.level < 3 }\n'
  const scenario = (model: string) =>
    `scenario "${model}" on ${model} {\n  run Fill(amount: 3) at 1\n  expect 1.level == 3\n}\n`
  const [row] = await project({ 'spec/tank.mu': `${tank}${low}${scenario('Fills')}${scenario('Low')}` }).rows()
  expect(row.checks.scenarios).toBe(1)
})

test('mutate --weak lists the mutants that never have another value', async () => {
  const { run, edit } = project()
  edit('if level > 9 {', 'when amount > 0 and level > 0 else "it is dry"\n fills := fills\n if level > 9 {')
  const { weak, mutants } = JSON.parse((await run('mutate', 'Tank', '--weak', '--json')).stdout)
  const blind = weak.filter(one => one.reach !== 'under a property').map(one => `${one.operator} ${one.from}`)
  expect(mutants).toEqual([])
  expect(blind).toEqual([
    'drop-guard when amount > 0 and level > 0 else "it is dry"',
    ...['drop-operand amount > 0', 'boundary >', 'off-by-one 0', 'and-or and'],
    ...['drop-operand level > 0', 'boundary >', 'off-by-one 0'],
    ...['drop-assign fills := fills', 'boundary >', 'off-by-one 9', 'drop-emit emit Spilt'],
    ...['boundary >', 'boundary <', 'off-by-one 0'],
  ])
  expect((await run('mutate', 'Tank', '--weak')).stdout).toMatch(/^weak mutation .*never another value.*drop-emit/s)
})

test('mutate --weak sees the effects of a routine, an error that is attempted, and a requirement', async () => {
  const { run } = project({
    'spec/saver.mu': `signal Go
fn look(m: map<int, int>): int {
  var found = 0
  found := m[5]
  return found
}
fn both(m: map<int, int>): bool = m[5] > 0 and size(m) > 0
machine Saver {
  config { top: int = 2 }
  require config.top <= 5 else "too high"
  state { failed: bool = false  saved: bool = false  lacks: bool = false }
  routine save(): bool {
    saved := true
    return false
  }
  on Go {
    failed := save()
    lacks := attempt(look({ 1: 1 })) == None and attempt(both({ 1: 1 })) == None
  }
}
stack Savers = Saver
model Saves { nodes 1 of Savers  world { operator Go at 1 }  always agree: 1.saved == 1.lacks }
`,
  })
  const { weak } = JSON.parse((await run('mutate', 'Saver', '--weak', '--json')).stdout)
  const reach = Object.fromEntries(weak.map(one => [one.from, one.reach]))
  for (const text of ['failed := save()', 'found := m[5]', 'm[5] > 0']) expect(reach[text]).toBe('under a property')
  expect(reach['<=']).toBe('never')
  expect((await run('mutate', 'Saver', '--model', 'Nope')).stderr).toContain('unknown model Nope')
  expect((await run('mutate', 'Saver', '--model', 'Fills')).stderr).toContain('is in no model that --model names')
})
