import { expect, test } from 'vitest'
import { linkMachines, loadModels, modelsOf } from '../../spec-loader/load.ts'
import { close } from '../model/close.ts'
import { noLimits } from '../results/report.ts'
import { defaultSearchOptions, explore } from '../search/search.ts'
import { Space } from '../world/space.ts'
import { type Answer, type Request, scouting, suitsScout } from './scout.ts'

async function closed(name: string) {
  const { program } = await loadModels([name])
  const model = program && modelsOf(program).get(name)
  if (!program || !model) throw new Error(`no model ${name}`)
  return close(model, program, await linkMachines(program))
}

/** A scout in this thread. Its answers come only at every `pace`th call, so that the search meets late ones too. */
function scoutFor(model: Awaited<ReturnType<typeof closed>>, pace: number) {
  const space = new Space(model, () => {})
  space.begin()
  const answerTo = scouting(space)
  const answers: Answer[] = []
  const port = {
    batchSize: 2,
    calls: 0,
    expanded: 0,
    send(request: Request) {
      const answer = answerTo(request)
      if ((answer.actions[0] ?? 0) > 0) port.expanded++
      answers.push(answer)
    },
    receive: () => (++port.calls % pace === 0 ? answers.shift() : undefined),
  }
  return port
}

test.each(['ClusterUnfenced', 'LeasesEqual', 'RegistryDeafOwner', 'Forms1Killed'])(
  '%s has the same report with a scout, however late its answers come',
  async name => {
    const model = await closed(name)
    expect(suitsScout(model)).toBe(true)
    const report = (scout?: ReturnType<typeof scoutFor>) => {
      const options = { ...defaultSearchOptions, ...(scout && { scout }) }
      return { ...explore(model, noLimits, () => {}, [], options), bytes: 0 }
    }
    const alone = report()
    for (const pace of [1, 3]) {
      const scout = scoutFor(model, pace)
      expect(report(scout)).toEqual(alone)
      expect(scout.expanded).toBeGreaterThan(10)
    }
  },
)

test('a scout whose tables differ from those of the search gives no answer', async () => {
  const scout = scoutFor(await closed('LeasesEqual'), 1)
  const none = new Int32Array()
  expect(() => scout.send({ adding: none, additions: 1, batch: 0, states: none })).toThrow('different tables')
})
