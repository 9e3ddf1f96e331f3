import { expect, test } from 'vitest'
import { readCib } from '../../formats/cib/read-cib.ts'
import { checkCib } from './check.ts'
import { cibOf, location } from './testing/checked.ts'

test('a satellite is up at first; when it is lost, it is fenced and its resources move', async () => {
  const text = cibOf({ nodes: ['a', 'b', 'c'], constraints: location('there', 'web', 'far', '100') }).replace(
    '</nodes>',
    '<node id="101" uname="far" type="remote"/></nodes>',
  )
  const { root, diagnostics } = readCib(text, 'cib.xml')
  if (!root) throw new Error('this is no CIB')
  const { explored, findings } = await checkCib('cib.xml', root, diagnostics, { faults: 1, now: 1_700_000_000 })
  expect(findings.map(one => one.schedule)).toEqual([['far is lost', 'far rejoins']])
  expect(explored?.overview.resources.web?.on).toEqual(['far'])
  expect(explored?.overview.losses.find(one => one.node === 'far')).toMatchObject({
    fenced: ['far'],
    quorate: true,
    resources: { web: { on: [expect.stringMatching(/^[abc]$/)] } },
  })
})
