import { expect, test } from 'vitest'
import { exchangeable } from '../reduce/exchangeable.ts'
import { replay } from '../results/path.ts'
import { noLimits, type Report } from '../results/report.ts'
import { depthFirst } from '../search/depth.ts'
import { defaultSearchOptions, explore } from '../search/search.ts'
import { simulating } from '../search/simulate.ts'
import { closedOf, modelOf } from '../testing/closed-of.ts'
import { Space } from './space.ts'

function ended<T>(search: Generator<unknown, T>): T {
  for (;;) {
    const { done, value } = search.next()
    if (done) return value
  }
}

const gist = ({ verdict, distinct, generated, depth, findings }: Report) => ({
  verdict,
  distinct,
  generated,
  depth,
  found: findings.map(one => `${one.property} ${one.length}`),
})

/** The result of the reference engine, which kernels, reductions and the depth-first search must agree with. */
function checked(text: string) {
  const { model, closed } = modelOf(text)
  const by = (options: object) => gist(explore(closed, noLimits, () => {}, [], { ...defaultSearchOptions, ...options }))
  const reference = by({ expand: 'reference' })
  expect(by({ expand: 'javascript', warm: 0 })).toEqual(reference)
  expect(by({ reduce: { classes: [] } })).toEqual(reference)
  expect(by({ reduce: { classes: exchangeable(model, closed).classes, order: model } }).verdict).toBe(reference.verdict)
  const deep = ended(depthFirst(closed, noLimits))
  expect(deep.verdict).toBe(reference.verdict)
  if (deep.verdict === 'holds') expect(deep.distinct).toBe(reference.distinct)
  return reference
}

const counters = (initially: string, rest = '') => `
signal Set(from: int)
signal Down
machine Counter {
  state { n: int = 9 }
  on Set(from) { n := 2 div (3 - from) * 0 + min(from, 2) }
  on Down { when n > 0  n := n - 1 }
}
stack S = Counter
model M { nodes 2 of S world { operator Down at any node ${initially} } ${rest} }`
const any = 'initially Set(from in 0 .. 2)'

test('initial states are counted as TLC counts them, and the root is not checked', () => {
  expect(checked(counters(any, 'always set: forall c in nodes: c.up and c.n < 9'))).toEqual({
    verdict: 'holds',
    distinct: 9,
    generated: 9 + 12,
    depth: 1,
    found: [],
  })
  expect(checked(counters(`${any} where 1.n + 2.n == 4`))).toMatchObject({ distinct: 9, generated: 13, depth: 5 })
  expect(checked(counters('initially Set(from in { 1 }) at 1 initially Set(from in { 2 }) at 2')).distinct).toBe(6)
  expect(checked(counters(any, 'sometimes unset: 1.n == 9')).verdict).toBe('vacuous')
  expect(checked(counters(`${any} where false`, 'eventually never: false')).verdict).toBe('vacuous')
  expect(checked(counters('initially Set(from in 2 .. 3)')).found).toEqual(['breach 0'])
})

test('the choice of an initial state is the first action of a path, and no step', () => {
  const closed = closedOf(counters(`${any} where 1.n == 2`, 'always high: 1.n > 0'))
  const [finding] = explore(closed).findings
  expect(finding?.length).toBe(2)
  expect(finding?.steps[0]?.text).toBe('initially Set(from: 2) at 1, Set(from: 0) at 2')
  expect(replay(new Space(closed, () => {}), finding?.path ?? []).steps).toEqual(finding?.steps)
  expect(ended(simulating(closed, { seed: 1, runs: 5, depth: 9 }, noLimits)).found?.finding.length).toBe(2)
})

test('liveness starts from every initial state', () => {
  expect(checked(counters(any, 'eventually zero: 1.n == 0  leadsTo low: 1.n != 0 ~> 1.n == 1')).verdict).toBe('holds')
  expect(checked(counters(any, 'eventually one: 1.n == 1')).verdict).toBe('violated')
  expect(checked(counters(any, 'eventually down: not 1.up')).verdict).toBe('violated')
})

test('a deadlock is a state in which only faults are enabled, unless it is a valid end state', () => {
  const two = `${any} where 1.n + 2.n == 4`
  expect(checked(counters(two, 'no deadlock')).found).toEqual(['deadlock 4'])
  expect(checked(counters(`${two} reboots`, 'no deadlock')).found).toEqual(['deadlock 4'])
  expect(checked(counters(two, 'no deadlock unless forall c in nodes: c.n == 0')).verdict).toBe('holds')
  expect(checked(counters(two, 'no deadlock  within high: 1.n > 0 and 2.n > 0')).verdict).toBe('holds')
})

test.each(['webassembly', 'reference'] as const)('looking for a deadlock makes no operator happen (%s)', expand => {
  const verdict = (bound: number, budget: string) => {
    const model = closedOf(`
      signal Up
      signal Down
      machine C {
        state { n: int = 0 }
        on Up { n := n + 1 }
        on Down { when n == 2 else "low"  n := 0 }
      }
      stack S = C
      model M {
        nodes 1 of S
        world { operator Down at any node  operator Up at any node ${budget} }
        within low: 1.n < ${bound}
        no deadlock unless true
      }`)
    return explore(model, noLimits, undefined, [], { ...defaultSearchOptions, expand }).verdict
  }
  for (const budget of ['', '<= 2']) expect([verdict(2, budget), verdict(3, budget)]).toEqual(['vacuous', 'holds'])
})

const turns = (head: string, links: string, rest: string) => `
message Turn(number: int)
machine Taker {
  state { next: int = 0 }
  on start { for number in [0, 1, 2] { send Turn(number) to self } }
  on Turn(number) ${head} { next := number + 1 }
}
stack S = Taker
model M { nodes 2 of S world { links ${links} } ${rest} }`

test.each(['datagram', 'soup', 'stream'])('messages in flight and await, with links %s', links => {
  const ordered = 'await number == next'
  const all = 'always all: size(inFlight(Turn)) + sum(n.next for n in nodes) == 6'
  const ahead = 'always ahead: forall n in nodes, m in inFlight(Turn): m.receiver != n.id or m.message.number >= n.next'
  expect(checked(turns(ordered, links, `${all} ${ahead} no deadlock unless size(inFlight(Turn)) == 0`))).toMatchObject({
    verdict: 'holds',
    distinct: 16,
  })
  expect(checked(turns('', links, ahead)).found).toEqual(links === 'stream' ? [] : ['ahead 1'])
  expect(checked(turns('', links, 'always some: size(inFlight(Turn)) > 0')).found).toEqual(['some 6'])
  expect(checked(turns('', links, 'eventually drained: size(inFlight(Turn)) == 0')).verdict).toBe('holds')
  expect(checked(turns('await number < 2', links, 'no deadlock unless size(inFlight(Turn)) == 0')).found).toEqual([
    'deadlock 4',
  ])
})

test('a message that waits may be lost, and does not hold timers back', () => {
  const lossy = turns('await number == next', 'datagram, lossy <= 1', 'no deadlock unless size(inFlight(Turn)) == 0')
  expect(checked(lossy).verdict).toBe('violated')
  const timed = turns('await false', 'datagram timers early <= 0', 'sometimes fired: 1.next == 7')
  const text = timed.replace('on start {', 'timer t = 1s  on t { next := 7 }  on start { arm t')
  expect(checked(text).verdict).toBe('holds')
})

test('a guard consumes the message, whatever its reason says', () => {
  const text = turns('', 'datagram', 'no deadlock unless size(inFlight(Turn)) == 0')
  const guarded = text.replace('{ next :=', '{ when number < 2 else "await: the message stays in flight" next :=')
  expect(checked(guarded).verdict).toBe('holds')
  expect(closedOf(guarded).awaits).toBeUndefined()
})

test('meaningless models are refused', () => {
  expect(() => closedOf(counters(any).replace('on Down', 'on Down await true'))).toThrow('only a message can wait')
  expect(() => closedOf(counters(any, 'begins b: true'))).toThrow('cannot be combined with `initially`')
  expect(() => closedOf(counters(any, 'always a: size(inFlight(Down)) == 0'))).toThrow('the name of one message')
  expect(() => closedOf(turns('await size(inFlight(Turn)) > 0', 'soup', ''))).toThrow('only properties')
  expect(() => closedOf(counters(any, 'no deadlock  always deadlock: true'))).toThrow('declares the property')
})
