import { expect, test } from 'vitest'
import type { TProgram } from '../lang/typed.ts'
import { daemonStacks, loadDaemonSpecs } from './daemons.ts'
import { loadSpecs, machinesOf, modelsOf } from './load.ts'

const all = (await loadSpecs()).program as TProgram
const some = (await loadDaemonSpecs()).program as TProgram

test("the daemons' specs have all models of each of their stacks, in the same order", () => {
  const modelsWith = (stack: string, program: TProgram) =>
    [...modelsOf(program).values()]
      .filter(({ groups }) => groups.some(one => one.stack.name === stack))
      .map(one => one.name)
  for (const stack of daemonStacks) expect(modelsWith(stack, some), stack).toEqual(modelsWith(stack, all))
})

test("the daemons' specs have the machines that no such model runs, and all hashes are unchanged", () => {
  const [known, loaded] = [machinesOf(all), machinesOf(some)]
  expect([...loaded.keys()]).toEqual(expect.arrayContaining(['Watchdog', 'ManualTicket']))
  for (const [name, { hash }] of loaded) expect(hash, name).toBe(known.get(name)?.hash)
})
