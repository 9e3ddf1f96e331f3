import { expect, test } from 'vitest'
import { parsedSource, readSources, shippedFolder } from './load.ts'
import { controllerMachines, controllerParentMachines, remoteMachines } from './stacks.ts'

test('daemons with resources run the stacks of the specs', async () => {
  const { tree } = await parsedSource(readSources(shippedFolder()).find(one => one.module === 'cluster/stacks'))
  const stacks = tree.items
    .filter(one => one.kind === 'stack')
    .map(one => [one.name.text, one.machines.map(name => name.text)])
  expect(Object.fromEntries(stacks)).toEqual({
    CorosyncController: controllerMachines,
    CorosyncWhole: controllerParentMachines,
    CorosyncRemote: remoteMachines,
  })
})
