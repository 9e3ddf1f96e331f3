import { describe, expect, test } from 'vitest'
import { noLimits } from '../results/report.ts'
import { explore } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'
import { probes } from '../testing/probes.ts'

const findings = (world, properties) => explore(closedOf(probes(world, properties))).findings
const violated = (world, properties) => findings(world, properties).map(one => one.property)
const accurate = 'always accurate: forall n in alive: n.suspects implies not n.config.peer.up'

describe('a budget for one timer', () => {
  test.each([
    ['', ['accurate']],
    ['timer silent early <= 0', []],
    ['timer silent early <= 1', ['accurate']],
    ['timer silent early <= 0 unless peer down', []],
    ['timer round early <= 0', ['accurate']],
    ['timers early <= 0  timer silent early', ['accurate']],
    ['timers early <= 0  timer round early', []],
  ])('%s', (clauses, expected) =>
    expect(violated(`links stream  crashes <= 1  ${clauses}`, accurate)).toEqual(expected),
  )

  test('leaves the other timers free to race with messages', () => {
    const serial = 'always serial: size(inFlight(Ping)) < 2'
    expect(violated('links stream  timers early <= 0', serial)).toEqual([])
    expect(violated('links stream  timer silent early <= 0', serial)).toEqual(['serial'])
  })

  test('is not a part of the joint budget of faults', () =>
    expect(violated('links stream  faults <= 0  timer silent early <= 1', accurate)).toEqual(['accurate']))
})

describe('a fault that is limited to a group', () => {
  const properties = `always firstRuns: 1.up and not 1.paused  always secondRuns: 2.up and not 2.paused`
  test.each(['crashes', 'kills', 'pauses'])('%s', fault => {
    for (const expand of ['reference', 'javascript', 'webassembly'] as const) {
      const model = closedOf(probes(`links stream  ${fault} <= 1 at second`, properties))
      const found = explore(model, noLimits, () => {}, [], { expand, expected: 0, warm: 0 }).findings
      expect(found.map(one => one.property)).toEqual(['secondRuns'])
    }
  })

  test.each([
    ['cuts <= 1 at second', '`cuts` cannot be limited to a group'],
    ['crashes <= 1 at third', 'no group `third`'],
    ['timer quiet early <= 0', 'has a timer `quiet`'],
    ['timer round early <= 0 unless peer down', 'no parameter `peer`'],
  ])('%s is refused', (clause, message) => expect(() => closedOf(probes(`links stream  ${clause}`))).toThrow(message))
})

describe('a property that follows an id', () => {
  test('reads that node, and can go on from there', () => {
    const properties = `always mutual: forall n in nodes: n.config.peer.config.peer == n.id
      always unreached: not 1.config.peer.pinged`
    expect(findings('links stream', properties).map(one => [one.property, one.length])).toEqual([['unreached', 2]])
  })

  test('fails if no node has that id', () => {
    const text = probes('links stream', 'always known: 1.config.peer.up').replace('peer: 2', 'peer: 7')
    expect(JSON.stringify(explore(closedOf(text.replace('arm round', ''))).findings)).toContain('no node 7')
  })
})
