import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { memberMachines } from '../../../../src/runtime/tickets/configure.ts'
import { replicaMachines } from '../../../../src/runtime/tickets/replication/service.ts'
import { generatedMachines, packageRoot } from '../../../../src/spec-loader/load.ts'
import * as stacks from '../../../../src/spec-loader/stacks.ts'
import { observedSignals, unobservedSignals } from './effects.ts'
import { derivedSignals, trustedSignals } from './inputs.ts'

const lists = [
  stacks.corosyncMachines,
  stacks.parentMachines,
  stacks.satelliteMachines,
  stacks.remoteMachines,
  stacks.controllerMachines,
  stacks.withWatchdog(stacks.controllerParentMachines),
  ...['Ticket', 'ManualTicket'].map(other => memberMachines.filter(name => name !== other)),
  replicaMachines,
]
const machines = await generatedMachines([...new Set(lists.flat())])
const namesOf = (list, what) => list.flatMap(name => machines.get(name)[what].map(shape => shape.name))
const emitted = new Set(namesOf([...machines.keys()], 'emits'))
const listed = [...Object.keys(observedSignals), ...Object.values(unobservedSignals).flat()]

/** The names that the runtime has as keys of a table of handlers, or compares with a kind. */
function handled() {
  const folder = path.join(packageRoot(), 'src/runtime')
  return readdirSync(folder, { recursive: true })
    .filter(name => /(?<!\.test)\.ts$/.test(name) && !/^model\/|testing\//.test(name))
    .flatMap(
      name =>
        readFileSync(path.join(folder, name), 'utf8').match(/(?<=^ +)[A-Z]\w+(?=: )|(?<=(?<!\.)kind === ')\w+/gm) ?? [],
    )
}

test('every signal that leaves the machines is observed, or named as not checked', () => {
  const unheard = lists.flatMap(list => namesOf(list, 'emits').filter(name => !namesOf(list, 'hears').includes(name)))
  const leaving = new Set([...unheard, ...handled().filter(name => emitted.has(name))])
  expect([...leaving].filter(name => !listed.includes(name))).toEqual([])
})

test('every signal that enters the machines is derived again, or named as taken on trust', () => {
  const known = [...Object.keys(derivedSignals), ...Object.values(trustedSignals).flat()]
  const heard = new Set(namesOf([...machines.keys()], 'hears'))
  expect([...heard].filter(name => !emitted.has(name) && !known.includes(name))).toEqual([])
  // Only the traces of releases up to 0.7.0 have this one.
  expect(known.filter((name, i) => !heard.has(name) || known.indexOf(name) !== i)).toEqual(['SpaceChecked'])
})

test('the tables have each signal once, and none that no machine emits or has emitted in a release', () => {
  expect(listed.filter((name, i) => !emitted.has(name) || listed.indexOf(name) !== i)).toEqual([
    'CheckSpace',
    'RolesDropped',
  ])
})
