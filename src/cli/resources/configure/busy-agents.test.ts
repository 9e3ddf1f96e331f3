import { afterEach, beforeEach, expect, test } from 'vitest'
import { readVerbatim } from '../../../formats/cib/verbatim.ts'
import { patchBetween } from '../../../policy/edits/swap.ts'
import { withValue } from '../../../policy/edits/values.ts'
import { cib, trial } from '../../../runtime/resources/testing/cib.ts'
import { operated } from './testing/operated.ts'

const { node, done, exported, saved, refused, tool } = operated(
  { beforeEach, afterEach },
  cib(trial('web') + trial('db')),
)
const score = (value: number): Promise<void> => tool(`crm_attribute -l forever -n lag -v ${value}`, 'db')

test("the values of agents do not push an operator's change out of the history", async () => {
  for (const value of [1, 2, 3, 4]) await score(value)
  await done('resource meta web priority=7')
  for (let value = 5; value <= 125; value++) await score(value)
  const { oldest, changes } = JSON.parse(await done('cib history --json'))
  expect([oldest, changes.map(one => one.epoch)]).toEqual([0, [126, 6, 5, 4, 1]])
  expect(await done('cib export --epoch 5')).toMatch(/name="lag" value="4".*name="priority" value="7"/s)
  await done('cib rollback 3')
  expect(await exported()).toContain('name="lag" value="125"')
  expect(await exported()).not.toContain('priority')
})

test('attributes that wait together share an epoch, and a wrong one fails alone', async () => {
  const set = (name: string, host = 'alpha') =>
    node().resources.requests['cib-attribute'](
      { do: 'cib-attribute', section: 'nodes', node: host, name, value: '1' },
      0,
    )
  const epoch = async () => JSON.parse(await done('cib history --json')).epoch
  expect(await Promise.all(['a', 'b', 'c', 'd'].map(name => set(name)))).toMatchObject(Array(4).fill({ done: true }))
  expect(await epoch()).toBe(1)
  const answers = await Promise.all([set('e'), set('f', 'absent'), set('g')])
  expect(answers).toMatchObject([{ done: true }, { code: 'not-found' }, { done: true }])
  expect((await exported()).match(/name="[a-g]"/g)).toHaveLength(6)
})

test.each([
  ['an agent has written a node attribute', () => score(1), undefined],
  ['an agent has written on another resource', () => tool('crm_resource -r db -p seen -v 1', 'db'), undefined],
  ['an agent has written on the same resource', () => tool('crm_resource -r web -p seen -v 1', 'web'), 'stale'],
  ['an operator has held another resource', () => done('resource disable db'), 'stale'],
])('a prepared change is made unless it conflicts: %s', async (_, meanwhile, code) => {
  const before = readVerbatim(await exported(), 'CIB').root
  const patch = patchBetween(before, withValue(before, 'web', 'meta_attributes', { name: 'priority', value: '7' }))
  await meanwhile()
  const answer = await node().resources.requests['cib-patch']({ do: 'cib-patch', patch, epoch: 0 }, 0)
  expect([answer.code, (await exported()).includes('priority')]).toEqual([code, code === undefined])
})

const edited = async (): Promise<string> =>
  (await exported()).replace(
    '<constraints/>',
    '<constraints><rsc_location id="mine" rsc="web" node="alpha" score="7"/></constraints>',
  )

test('a replacement keeps what agents have written since the export', async () => {
  await score(1)
  await tool('crm_attribute -l forever -n gone -v 1', 'db')
  const file = saved(await edited())
  await score(2)
  await tool('crm_attribute -l forever -n gone -D', 'db')
  await tool('crm_attribute -t crm_config -s db_replication -n primary -v alpha', 'db')
  await refused(`cib replace ${file} --if-epoch 2`, 'stale version')
  expect(await done(`cib replace ${file} --dry-run`)).toMatch(/^\+ location mine/)
  await done(`cib replace ${file}`)
  expect(await exported()).toMatch(/name="primary" value="alpha".*name="lag" value="2".*written by agent.*id="mine"/s)
  expect(await exported()).not.toContain('gone')
})

test('a replacement does not bring back a value from the middle of a run, although the run has returned to its first', async () => {
  for (const value of [1, 2]) await score(value)
  const file = saved(await edited())
  for (const value of [3, 1]) await score(value)
  await done(`cib replace ${file}`)
  expect(await exported()).toMatch(/name="lag" value="1".*id="mine"/s)
})

test('an export from the middle of a run keeps its edits of node attributes, or is refused', async () => {
  await done('node attribute alpha rack=7')
  for (const value of [1, 2]) await score(value)
  const text = await exported()
  for (const value of [3, 4]) await score(value)
  await refused(`cib replace ${saved(text.replace('name="lag" value="2"', 'name="lag" value="9"'))}`, 'stale version')
  await done(`cib replace ${saved(text.replace('name="rack" value="7"', 'name="rack" value="8"'))}`)
  expect(await exported()).toContain('name="rack" value="8"')
  expect(await exported()).toContain('name="lag" value="4"')
})

test('a replacement can edit the value of an agent, unless the agent has changed it too', async () => {
  const withLag = async (value: number): Promise<string> =>
    saved((await exported()).replace(/name="lag" value="\d+"/, `name="lag" value="${value}"`))
  await score(1)
  const first = await withLag(8)
  await tool('crm_attribute -l forever -n other -v 1', 'db')
  await done(`cib replace ${first}`)
  expect(await exported()).toMatch(/name="lag" value="8".*name="other"/s)
  const second = await withLag(9)
  await score(2)
  await refused(`cib replace ${second}`, 'the file changes lag of alpha, which an agent has written')
})

test("a replacement is stale after an operator's change between those of agents", async () => {
  const file = saved(await edited())
  await score(1)
  await done('resource disable db')
  await score(2)
  await refused(`cib replace ${file}`, 'stale version')
})
