import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { unpack } from '../../../src/testing/archives.ts'
import { muster } from '../../../src/testing/muster.ts'

const data = unpack('releases/checkpoints')
afterAll(data.remove)
const folder = path.join(data.folder, 'checkpoints')

async function resume(name: string, ...flags: readonly string[]): Promise<{ readonly distinct: number }> {
  const file = path.join(folder, `${name}.checkpoint`)
  const { stdout, stderr } = await muster(
    'check',
    'CompatLending',
    '--spec',
    path.join(folder, 'spec'),
    '--json',
    '--resume',
    file,
    ...flags,
  )
  expect(stdout, stderr).not.toBe('')
  return JSON.parse(stdout).models[0]
}

test.each(['93b963f', 'ffd3991', 'dc21f0e0', 'f28fc319', '0.5.0', '0.6.0', '0.7.0', '0.8.0', 'parts'])(
  'a search resumes from %s.checkpoint, and ends with the counts of a whole one',
  async name => {
    // A search that started again would stop at once here.
    expect((await resume(name, '--max-states', '1')).distinct).toBeGreaterThan(100)
    expect(await resume(name)).toMatchObject({ verdict: 'holds', distinct: 5041, generated: 17_495, depth: 15 })
  },
)

test.each([
  ['M', ['Box.big']],
  ['Stated', undefined],
  ['Named', ['Box.big']],
])(
  'a search of 0.7.0 with a `deployed` setting resumes with the value that %s had then',
  async (model, notDeployed) => {
    const saved = path.join(folder, `deployed-${model}.checkpoint`)
    const { stdout, stderr } = await muster(
      'check',
      model,
      '--spec',
      path.join(folder, 'deployed'),
      '--json',
      '--resume',
      saved,
    )
    const [result] = JSON.parse(stdout || '{"models":[]}').models
    expect(result, stderr).toMatchObject({ verdict: 'holds', distinct: 45 })
    expect(result.notDeployed).toEqual(notDeployed)
  },
)
