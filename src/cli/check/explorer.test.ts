import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, expect, test, vi } from 'vitest'
import { exploreModel } from '../../explore-runner/explore-models.ts'
import { check } from '../../lang/check.ts'
import { interpretMachine } from '../../lang/interpret/machine.ts'
import { machinesOf, modelsOf } from '../../spec-loader/load.ts'
import { prepareSearch } from './explorer.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-resume-'))
afterAll(() => rmSync(folder, { recursive: true }))
afterEach(() => vi.restoreAllMocks())

const text = `
  signal Add(item: int)
  machine Log { state { items: list<int> = [] }  on Add(item) { when size(items) < 10  items := items + [item] } }
  stack Logs = Log
  model Logged { nodes 1 of Logs  world { operator Add(item in 0 .. 1) at 1 }  always short: size(1.items) < 11 }`
const sources = [{ module: 'test', file: 'test.mu', text }]
const { program } = check(sources)
const model = modelsOf(program).get('Logged')
const machineOf = (name: string) => interpretMachine(machinesOf(program).get(name), program)
const file = path.join(folder, 'saved')
await exploreModel(model, program, machineOf, { maxStates: 1000, checkpoint: file })

async function resumed(fullFrom: string) {
  const resident = vi.spyOn(process.memoryUsage, 'rss').mockReturnValueOnce(0)
  // The guard pauses between two readings.
  let now = Date.now()
  vi.spyOn(Date, 'now').mockImplementation(() => now++)
  resident.mockReturnValue(fullFrom === 'read' ? 2 ** 30 : 0)
  const options = { resume: file, checkpoint: file, maxMemory: 500 }
  const { explore } = await prepareSearch(undefined, { models: [model], program, sources, machineOf }, options)
  resident.mockReturnValue(fullFrom === 'restored' ? 2 ** 30 : 0)
  return (await explore(model, options)).report
}

test.each(['read', 'restored'])('a checkpoint is kept if the memory fills while it is %s', async stage => {
  const before = readFileSync(file)
  expect(await resumed(stage)).toMatchObject({
    verdict: 'incomplete',
    limit: '500 MB',
    phase: 'reading the checkpoint',
  })
  expect(readFileSync(file).equals(before)).toBe(true)
})

test('a checkpoint that fits is resumed', async () => {
  expect(await resumed('never')).toMatchObject({ verdict: 'holds', distinct: 2 ** 11 - 1 })
})
