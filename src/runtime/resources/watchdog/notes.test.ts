import { expect, test } from 'vitest'
import { cib, clusterIn } from '../testing/cib.ts'
import { watchdogNotes } from './notes.ts'

/** The notes on alpha, which has announced its watchdog, while beta is lost and has announced none. */
function notes(rules: object, config?: object): string[] {
  const machines = ['Controller', 'WatchdogWitness', 'Watchdog'].map(name => ({ name }))
  const controller = { phase: 'Acting', members: [1], fencing: { keys: [2] }, replica: { cluster: clusterIn(cib('')) } }
  return watchdogNotes(
    { stack: { machines }, contexts: [{}, {}, { config }] } as never,
    [controller, { rules, deadlines: new Set([1]) }] as never,
  )
}

const watchdog = { lease: 5000, device: 5000 }

test('a missing stonith-watchdog-timeout is noted only on a node with a watchdog', () => {
  expect(notes({ hindrance: 'NoTimeout' })).toEqual([])
  expect(notes({ hindrance: 'NoTimeout' }, watchdog)).toEqual([
    'Watchdog fencing is off: stonith-watchdog-timeout is not set',
  ])
})

test('the status names each obstacle to watchdog fencing, and the timeout that it recommends suffices', () => {
  const others = ['No watchdog is known to be armed on beta', 'To fence by watchdogs alone, set have-watchdog=true']
  expect(notes({ hindrance: null, timeout: 21_000 }, watchdog)).toEqual([
    "This node's watchdog needs a stonith-watchdog-timeout of at least 22s",
    ...others,
  ])
  expect(notes({ hindrance: null, timeout: 22_000 }, watchdog)).toEqual(others)
})
