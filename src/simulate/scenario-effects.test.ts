import { expect, test } from 'vitest'
import { check } from '../lang/check.ts'
import { linkMachines } from '../spec-loader/load.ts'
import { runScenario } from './scenario.ts'

const checked = (acts, more = '') => {
  const text = `message Ping(n: 0..5) signal Got(n: int) ${more}
    machine Echo { on Ping(n) from peer { emit Got(n) if n > 0 { send Ping(n - 1) to peer } } }
    stack Echoes = Echo model Pair { nodes 2 of Echoes }
    scenario "s" on Pair { ${acts} }`
  return check([{ module: 'm', file: 'm.mu', text }])
}
async function play(acts, more) {
  const { program } = checked(acts, more)
  return runScenario(program.modules.get('m').scenarios[0], { program, machineOf: await linkMachines(program) })
}

test('an expectation reads the effects of the latest step alone', async () => {
  const first = 'forge Ping(2) from 2 to 1 expect sent(Ping) == [Ping(1)] expect receivers(Ping) == { 2 } settle'
  expect((await play(`${first} expect emitted(Got) == [Got(1), Got(0)]`)).ok).toBe(true)
  expect((await play(`${first} expect sent(Ping) == []`)).failure.values).toMatchObject([
    { name: 'sent(Ping)', value: '[Ping(n: 0)]' },
  ])
})

test("a spec's own function keeps its name", async () =>
  expect((await play('expect sent(1)', 'fn sent(n: int): bool = n == 1')).ok).toBe(true))

test('a forged message keeps its ranges', async () =>
  expect((await play('forge Ping(3 + 3) from 2 to 1')).failure.why).toContain('0..5'))

test('a forged message needs a node that is up', async () =>
  expect((await play('crash 1 forge Ping(0) from 2 to 1')).failure.why).toBe('node 1 is down'))

test.each([
  ['forge Got(1) from 2 to 1', 'this is no message that node 1 handles'],
  ['forge Ping(1) from 3 to 1', 'model Pair has nodes 1 to 2, not 3'],
  ['expect size(emitted(Ping)) == 0', '`emitted` takes the name of one signal'],
])('%s is refused', (acts, message) => expect(checked(acts).diagnostics.map(one => one.message)).toContain(message))

test("the keys in a scenario's settings are read from its own file", () => {
  const base = 'machine M { config { m: map<int, int> = {} } } stack S = M model One { nodes 1 of S }'
  const codes = map => {
    const text = `use base: One\n${' '.repeat(200)}scenario "s" on One with { m: ${map} } { settle }`
    const { diagnostics } = check([
      { module: 'base', file: 'base.mu', text: base },
      { module: 's', file: 's.mu', text },
    ])
    return diagnostics.map(one => one.code)
  }
  expect(codes('{ 1: 1, 2: 2 }')).not.toContain('MU086')
  expect(codes('{ 1: 1, 1: 2 }')).toContain('MU086')
})
