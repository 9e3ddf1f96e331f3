import { expect, test } from 'vitest'
import { realSystem } from '../../daemon/system.ts'
import { passGuards } from '../cib/guards.ts'
import { treeOf } from '../configuration.ts'
import { readingMetadata } from '../fencing/fencing.ts'
import { cib, clusterIn, meta } from '../testing/cib.ts'
import { unassignedNotes } from './unassigned-devices.ts'

const executor = { run: async () => ({ status: 0, code: 0, output: '<parameter name="ip"/>' }) }
const board = (id: string, inside = '') =>
  `<primitive id="${id}" class="stonith" type="fence_board">${inside}</primitive>`
const listed = meta({ pcmk_host_list: 'beta' }, 'instance_attributes')

test.each([
  ['', /^other switches only one machine[^\n]*$/],
  [listed, /^$/],
])(
  'beside a stored device that hides its target, a new one is refused if it does so too: %#',
  async (inside, error) => {
    const [before, after] = [board('stored'), board('stored') + board('other', inside)].map(one => clusterIn(cib(one)))
    const [root, result] = [before, after].map(one => treeOf(one.source))
    const tools = { executor, abilitiesOf: readingMetadata(executor) }
    const passed = await passGuards({
      before,
      after,
      root,
      result,
      isChanged: id => id === 'other',
      request: {},
      ...tools,
    })
    expect(passed.error ?? '').toMatch(error)
  },
)

test('the status names a stored device until it has a host list', async () => {
  let cluster = clusterIn(cib(board('stored')))
  const { review, notes } = unassignedNotes({ cluster: () => cluster, executor, system: realSystem })
  await review()
  expect(notes()).toEqual([expect.stringMatching(/^stored switches only one machine.*it is not used$/)])
  cluster = clusterIn(cib(board('stored', listed)))
  await review()
  expect(notes()).toEqual([])
})
