import { expect, test } from 'vitest'
import { exchangeable } from '../reduce/exchangeable.ts'
import { noLimits } from '../results/report.ts'
import { defaultSearchOptions, explore } from '../search/search.ts'
import { ballots, closedOf, modelOf, oneWins } from '../testing/closed-of.ts'

/** Node 1 sends 1, 2 and 3 when it is told to. Node 2 stores what it receives, and emits each number twice. */
function found(world: string, claim: string): string[] | undefined {
  const { findings } = explore(
    closedOf(`message Item(n: int)  signal Go  signal Note  signal Got(n: int)
      machine Giver { on Go { for n in 1 .. 3 { send Item(n) to 2 } } }
      machine Taker {
        durable { starts: int = 0  got: list<int> = []  late: bool = false  notes: int = 0 }
        on start { starts := starts + 1 }
        on Item(n) { got := append(got, n)  late := starts > 1  emit Got(n)  emit Got(n: -n) }
        on Note { when got != []  notes := notes + 1  emit Got(n: 0) }
      }
      stack Giving = Giver  stack Taking = Taker
      monitor Heard { state { all: list<int> = [] } on Got(n) at node { all := append(all, n) } }
      model Pair {
        nodes givers: 1 of Giving  nodes takers: 1 of Taking
        world { ${world} } monitors Heard
        always never: not (${claim})
      }`),
  )
  return findings[0]?.steps.map(one => one.text)
}

const go = 'operator Go at 1 <= 1'
const none = 'size(inFlight(Item)) == 0'

test.each([
  [
    'a datagram outlasts the downtime of its receiver',
    'datagram',
    '2.late and 2.got == [1, 2, 3] and size(Heard.all) == 4',
  ],
  ['a step is saved and only its first signal is received', 'datagram', 'Heard.all == [1] and not 2.up'],
  ['a sender dies with some datagrams unsent', 'datagram', `2.got == [2] and 2.starts == 1 and 2.up and ${none}`],
  ['a sender dies with the end of a stream unsent', 'stream', `2.got == [1] and 2.starts == 1 and 2.up and ${none}`],
])('only `kills` shows that %s', (_, links, claim) => {
  expect(found(`links ${links} ${go} kills <= 1`, claim)).toBeDefined()
  for (const older of ['crashes <= 1 restarts', 'reboots <= 1'])
    expect(found(`links ${links} ${go} ${older}`, claim)).toBeUndefined()
})

test('a stream has no gap under `kills`', () => {
  expect(found(`links stream ${go} kills <= 1`, '2.got == [1, 3]')).toBeUndefined()
})

test('a counterexample names the signals that the application gave and missed', () => {
  expect(found(`links stream ${go} operator Note at 2 <= 1 kills <= 1`, '2.notes == 1 and Heard.all == [1]')).toEqual([
    'node 1: Go',
    'node 2 is killed while handling Item(n: 1) from 1, after saving the step (its application has given Note, but misses Got(n: -1))',
  ])
})

test('a killed node restarts unless `restarts` forbids it', () => {
  expect(found(`links datagram ${go} kills <= 1`, '2.starts == 2')).toEqual(['node 2 is killed', 'node 2 starts'])
  expect(found(`links datagram ${go} kills <= 1 restarts <= 0`, '2.starts == 2')).toBeUndefined()
})

test.each(['datagram', 'soup', 'stream'])('the reductions keep the verdict under `kills` with %s links', links => {
  const world = [`links ${links}`, 'operator Go at any node <= 2', 'kills <= 1']
  for (const [kept, verdict] of [
    ['durable', 'holds'],
    ['state', 'violated'],
  ] as const) {
    const { model, closed } = modelOf(ballots(2, world, `monitors Winners ${oneWins}`).replace('durable', kept))
    const reduce = { classes: exchangeable(model, closed).classes, order: model }
    expect(reduce.classes).toEqual([[0, 1]])
    expect([
      explore(closed).verdict,
      explore(closed, noLimits, () => {}, [], { ...defaultSearchOptions, reduce }).verdict,
    ]).toEqual([verdict, verdict])
  }
})

test.each([
  ['durable', 'holds'],
  ['state', 'violated'],
])('refinement sees each step that a kill has saved: with %s it is %s', (kept, verdict) => {
  const model = closedOf(
    `
    signal Add
    signal Added
    machine Counter {
      ${kept} { n: int = 0 }
      on Add { when n < 3  n := n + 1  emit Added }
    }
    stack Counters = Counter
    model Steady {
      nodes 1 of Counters
      world { operator Add at 1 }
    }
    model Killed of Steady {
      world { kills <= 1 }
      refines byOnes: Steady { 1.n as 1.n }
    }`,
    'Killed',
  )
  expect(explore(model).verdict).toBe(verdict)
})
