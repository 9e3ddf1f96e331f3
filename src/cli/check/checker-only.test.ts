import { expect, test } from 'vitest'
import { tlaOf } from '../../emit/tla/of-model.ts'
import { whyNotChecked, whyNotRun } from '../../explore/model/checker-only.ts'
import { close } from '../../explore/model/close.ts'
import { check } from '../../lang/check.ts'
import type { TModel, TProgram } from '../../lang/typed.ts'
import { linkMachines, modelsOf } from '../../spec-loader/load.ts'
import { playScenarios } from './play-scenarios.ts'

async function outside({ head = '', world = '', part = '', act = 'settle' }) {
  const text = `
    message Ping
    signal Setup(n: int)
    machine M {
      state { ready: bool = false  pinged: bool = false }
      on start { send Ping to self }
      on Setup(n) { ready := n > 0 }
      on Ping ${head} { pinged := true }
    }
    stack S = M
    model A { nodes 1 of S world { links datagram ${world} } ${part} }
    scenario "plays" on A { ${act} }`
  const program = check([{ module: 'a', file: 'a.mu', text }]).program as TProgram
  const model = modelsOf(program).get('A') as TModel
  const machineOf = await linkMachines(program)
  const closed = close(model, program, machineOf)
  const tla = tlaOf(model, program, machineOf)
  const [played] = playScenarios(program.modules.get('a')?.scenarios ?? [], program, machineOf)
  return {
    simulated: [...whyNotRun(closed), ...whyNotChecked(closed)].join(),
    exported: ('refused' in tla ? tla.refused : tla.leftOut).join(),
    played: played?.ok === false ? played.failure.why : '',
  }
}

test.each([
  ['initially', { world: 'initially Setup(n in 0 .. 1)' }],
  ['inFlight', { part: 'always few: size(inFlight(Ping)) < 2', act: 'expect size(inFlight(Ping)) < 2' }],
])('outside the model checker %s is refused by name', async (word, spec) => {
  const named = expect.stringContaining(`\`${word}\``)
  expect(await outside(spec)).toEqual({ simulated: named, exported: '', played: named })
})

test('await is simulated, exported and played', async () => {
  const act = 'settle  expect not 1.pinged  run Setup(n: 1) at 1  expect 1.pinged'
  expect(await outside({ head: 'await ready', act })).toEqual({ simulated: '', exported: '', played: '' })
})

test('no deadlock is refused in simulated time and left out of TLA+', async () => {
  const named = expect.stringContaining('no deadlock')
  expect(await outside({ part: 'no deadlock' })).toEqual({ simulated: named, exported: named, played: '' })
})
