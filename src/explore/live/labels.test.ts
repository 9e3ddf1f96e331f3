import { describe, expect, test } from 'vitest'
import { noLimits } from '../results/report.ts'
import { defaultSearchOptions, explore, exploring } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'

const verdictOf = (world: string, more: string) =>
  explore(
    closedOf(`signal Begin  signal Finish  signal Spin  message Ping  message Noise as "Din"
      machine Worker {
        config { peers: set<Node> }
        state { busy: bool = false  pinged: bool = false  rang: bool = false  heard: bool = false }
        timer bell as "ring" = 1s
        timer hum = 1s
        on start {
          send Ping to config.peers
          send Noise to config.peers
          arm bell
          arm hum
        }
        on Begin { when not busy else "busy"  busy := true }
        on Finish { when busy else "idle"  busy := false }
        on Spin { busy := busy }
        on Ping { pinged := true }
        on Noise { heard := true }
        on bell { rang := true }
        on hum { arm hum }
      }
      stack Workers = Worker
      model Shift {
        nodes 2 of Workers { peers: { 1 } }
        world { links soup  operator Begin at 1  operator Finish at 1  operator Spin at 1  ${world} }
        ${more}
      }`),
  ).verdict

describe('fairness to one input', () => {
  test.each([
    ['Finish', 'leadsTo ends: 1.busy ~> not 1.busy', 'holds'],
    ['Begin, Spin', 'leadsTo ends: 1.busy ~> not 1.busy', 'violated'],
    ['Finish', 'eventually begins: 1.busy', 'violated'],
    ['Ping', 'eventually pinged: 1.pinged', 'holds'],
    ['Ping', 'eventually heard: 1.heard', 'violated'],
    ['Noise', 'eventually heard: 1.heard', 'holds'],
    ['bell', 'eventually rings: 1.rang', 'holds'],
    ['hum', 'eventually rings: 1.rang', 'violated'],
  ])('`fair weak %s` and `%s`: %s', (names, property, verdict) =>
    expect(verdictOf('', `fair weak ${names}  ${property}`)).toBe(verdict),
  )

  test('lets time pass for a timer', () =>
    expect(verdictOf('clocks timed, tick 1s', 'fair weak bell, hum  eventually rings: 1.rang')).toBe('holds'))
})

describe('actions of one fairness class are distinct', () => {
  test('healing the network does not count as resuming node 1', () =>
    expect(verdictOf('partitions  pauses <= 1', 'fair weak heal  always eventually awake: not 1.paused')).toBe('holds'))

  test('an operator signal does not count as the next action of the schedule', () => {
    const model = closedOf(`signal Spin  signal Stop
      machine Top { state { still: bool = false }  on Spin { still := still }  on Stop { still := true } }
      stack Tops = Top
      model One {
        nodes 1 of Tops
        world { operator Spin at 1  schedule { run Stop at 1 } }
        fair weak operators
        eventually stops: 1.still
      }`)
    expect(explore(model).verdict).toBe('holds')
  })
})

describe('the phases of liveness', () => {
  const counter = closedOf(`signal Step
    machine Counter { state { n: int = 0 }  on Step { n := (n + 1) mod 5000 } }
    stack Counters = Counter
    model Round { nodes 1 of Counters  world { operator Step at 1 }  always eventually zero: 1.n == 0 }`)

  test('are named in the progress', () => {
    const names = [...exploring(counter, noLimits, [], defaultSearchOptions)].map(one => one.phase?.name)
    expect([...new Set(names)]).toEqual([undefined, 'liveness, building the graph', 'liveness of zero'])
  })

  test('announce their memory to the limit before they allocate it', () => {
    const report = explore(counter, { ...noLimits, bytes: 2 ** 30, full: more => more > 100_000 })
    expect(report).toMatchObject({ verdict: 'incomplete', limit: '1024 MB', phase: 'liveness of zero' })
  })
})
