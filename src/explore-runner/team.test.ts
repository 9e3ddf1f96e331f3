import { expect, test } from 'vitest'
import { close } from '../explore/model/close.ts'
import { noLimits } from '../explore/results/report.ts'
import { explore } from '../explore/search/search.ts'
import { linkMachines, loadModels, modelsOf } from '../spec-loader/load.ts'
import { teamOf } from './team.ts'

async function found(model: string, size: number, least?: number) {
  const { program } = await loadModels([model])
  const text = program && modelsOf(program).get(model)
  if (!program || !text) throw new Error(`no model ${model}`)
  const closed = close(text, program, await linkMachines(program))
  const team = size === 1 ? undefined : teamOf(size, least)
  const options = { expand: 'webassembly', expected: 0, warm: 100, ...(team && { team }) } as const
  const { verdict, distinct, generated, depth, findings } = explore(closed, noLimits, () => {}, [], options)
  team?.close()
  return { verdict, distinct, generated, depth, findings }
}

// `.ci/run` compares one thread with two on larger models.
test.each(['TwoPhase5', 'WaitsAgain'])('%s is the same for 1, 2 and 4 threads', async model => {
  const alone = await found(model, 1)
  expect(alone.distinct).toBeGreaterThan(50)
  for (const size of [2, 4]) expect(await found(model, size, 0), `${size} threads`).toEqual(alone)
  expect(await found(model, 2)).toEqual(alone)
})
