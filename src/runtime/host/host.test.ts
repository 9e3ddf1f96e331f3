import { describe, expect, test } from 'vitest'
import { type AnyMachine, Breach, type Input, type Named } from '../../core/machine.ts'
import type { RecordShape } from '../../core/shape.ts'
import { initialState, nodeStep } from '../../core/stack.ts'
import { rec, SortedSet, setOf } from '../../core/value.ts'
import { createHost, type Host, PortError } from './host.ts'
import type { Ports } from './ports.ts'

const shape = (name: string): RecordShape => ({ kind: 'record', name, tag: true, fields: [] })
const tick = rec({ kind: 'tick' }) as Named
const int = { kind: 'int' } as const

interface CounterState {
  readonly count: number
  readonly seen: number
  readonly armed: SortedSet<Named>
}

/** Counts `Up` on disk and `Look` in memory. `Bad` causes a runtime error. `Up` arms `tick`, and `Look` disarms it. */
const counter: AnyMachine = {
  kind: 'machine',
  name: 'Counter',
  module: 'counter',
  hash: '0',
  config: [],
  phases: [],
  sites: [],
  state: [
    { name: 'count', shape: int, durable: true },
    { name: 'seen', shape: int, durable: false },
  ],
  timers: [shape('tick')],
  receives: [shape('Up'), shape('Bad')],
  hears: [shape('Look')],
  sends: [shape('Up')],
  emits: [shape('Seen')],
  configure: () => ({ config: {} }),
  initial: (_, kept?: CounterState): CounterState => ({ count: kept?.count ?? 0, seen: 0, armed: new SortedSet([]) }),
  step: (_, state: CounterState, input: Input) => {
    switch (input.kind) {
      case 'message':
        if (input.message.kind === 'Bad') throw new Breach('counter.mu:1:1', 'bad')
        return {
          state: { ...state, count: state.count + 1, armed: setOf([tick]) },
          effects: [
            { kind: 'send', message: rec({ kind: 'Up' }), to: setOf([2, 3]) },
            { kind: 'arm', timer: tick, least: 10, most: 10 },
            { kind: 'emit', signal: rec({ kind: 'Seen' }) },
          ],
        }
      case 'signal':
        return { state: { ...state, seen: state.seen + 1, armed: new SortedSet([]) }, effects: [] }
      case 'timer':
        return { state: { ...state, count: state.count + 100, armed: new SortedSet([]) }, effects: [] }
      default:
        return { state, effects: [] }
    }
  },
}

const up = rec({ kind: 'Up' }) as Named
const look = rec({ kind: 'Look' }) as Named
const bad = rec({ kind: 'Bad' }) as Named

interface Bench {
  readonly host: Host
  /** The port calls, in order. */
  readonly log: string[]
  /** The pending timer callbacks, including cancelled ones. */
  readonly fire: (() => void)[]
  readonly lines: string[]
  readonly halts: Error[]
}

function bench(over: Partial<Ports> = {}, kept?: readonly CounterState[], machine = counter): Bench {
  const log: string[] = []
  const fire: (() => void)[] = []
  const lines: string[] = []
  const halts: Error[] = []
  const ports: Ports = {
    now: () => 5,
    send: (to, message) => void log.push(`send ${message.kind} to ${to}`),
    after: (ms, act) => {
      log.push(`after ${ms}`)
      fire.push(act)
      return () => void log.push('stopped')
    },
    choose: least => least,
    save: state => void log.push(`save ${(state[0] as unknown as CounterState).count}`),
    record: line => {
      log.push('record')
      lines.push(line)
    },
    observe: () => void log.push('observe'),
    ...over,
  }
  const node = { stack: { name: 'One', machines: [machine] }, self: 1, contexts: [{ self: 1, config: {} }] }
  const life = { incarnation: 0, changes: true, ...(kept && { kept }), onHalt: (why: Error) => void halts.push(why) }
  return { host: createHost(node, ports, life), log, fire, lines, halts }
}

const counts = (host: Host) => (host.state()[0] as unknown as CounterState).count

describe('a step', () => {
  test('is recorded, saved and observed before its effects are performed in order', () => {
    const { host, log } = bench()
    host.start()
    log.length = 0
    host.deliver(2, up)
    expect(log).toEqual(['record', 'save 1', 'observe', 'send Up to 2', 'send Up to 3', 'after 10'])
  })
  test('that changes nothing durable saves nothing, except at the first start', () => {
    const { host, log } = bench()
    host.start()
    expect(log).toEqual(['record', 'record', 'save 0', 'observe'])
    log.length = 0
    host.sendSignal(look)
    expect(log).toEqual(['record', 'observe'])
  })
  test('of a later incarnation begins with the stored state, and does not save it again', () => {
    const { host, log } = bench({}, [{ count: 7, seen: 3, armed: new SortedSet([]) }])
    host.start()
    expect(log).not.toContain('save 7')
    expect(host.state()[0]).toMatchObject({ count: 7, seen: 0 })
  })
  test('waits for the previous step when a port calls back synchronously', () => {
    const made: { host?: Host } = {}
    const order: string[] = []
    const { host } = bench({
      send: to => {
        order.push(`send ${to}`)
        if (to === 2) made.host?.sendSignal(look)
      },
      observe: step => void order.push(step.parts[0]?.input.kind ?? ''),
    })
    made.host = host
    host.start()
    order.length = 0
    host.deliver(2, up)
    expect(order).toEqual(['message', 'send 2', 'send 3', 'signal'])
  })
})

describe('a timer', () => {
  test('that was rearmed fires once, even if its old callback was already queued', () => {
    const { host, fire } = bench()
    host.start()
    host.deliver(2, up)
    host.deliver(2, up)
    expect(fire).toHaveLength(2)
    fire[0]?.()
    expect(counts(host)).toBe(2)
    fire[1]?.()
    fire[1]?.()
    expect(counts(host)).toBe(102)
  })
  test('that the machine disarmed without a cancel effect does not fire', () => {
    const { host, fire } = bench()
    host.start()
    host.deliver(2, up)
    host.sendSignal(look)
    fire[0]?.()
    expect(counts(host)).toBe(1)
  })
  test('may be fired before its time, once, and only when it is armed', () => {
    const { host, fire } = bench()
    host.start()
    expect(host.fire('Counter', tick)).toBe(false)
    host.deliver(2, up)
    expect(host.fire('Counter', tick)).toBe(true)
    expect(host.fire('Counter', tick)).toBe(false)
    fire[0]?.()
    expect(counts(host)).toBe(101)
  })
  test('fires no more once the node has stopped', () => {
    const { host, fire, log } = bench()
    host.start()
    host.deliver(2, up)
    host.stop(true)
    expect(log).toContain('stopped')
    fire[0]?.()
    expect(counts(host)).toBe(1)
  })
})

describe('a node halts', () => {
  test('at a runtime error in the spec, and then saves, sends and processes nothing', () => {
    const { host, log, halts, lines } = bench()
    host.start()
    log.length = 0
    host.deliver(2, bad)
    expect(log).toEqual(['record'])
    expect(JSON.parse(lines.at(-1)).input).toMatchObject({
      error: 'counter.mu:1:1: bad',
      fatal: { kind: 'message', from: 2 },
    })
    expect(halts.map(why => why.message)).toEqual(['counter.mu:1:1: bad'])
    expect(host.halted()).toBe(halts[0])
    host.deliver(2, up)
    expect(counts(host)).toBe(0)
  })
  test('when its disk fails, before anything leaves', () => {
    const { host, log, halts } = bench({
      save: () => {
        throw new PortError('the disk is full')
      },
    })
    host.start()
    expect(halts.map(why => why.message)).toEqual(['the disk is full'])
    expect(log).toEqual(['record', 'record'])
  })
  test('not at an unhandled message or signal, which is dropped and not recorded', () => {
    const { host, lines } = bench()
    host.start()
    expect(host.deliver(2, rec({ kind: 'Vote' }) as Named)).toBe(false)
    expect(host.sendSignal(rec({ kind: 'Nothing' }) as Named)).toBe(false)
    expect(lines).toHaveLength(2)
  })
  test('and rethrows at a programming error', () => {
    const { host } = bench({
      observe: () => {
        throw new TypeError('a bug')
      },
    })
    expect(() => host.start()).toThrow('a bug')
  })
})

test('the trace of an incarnation begins with its header and ends with stop, unless it crashed', () => {
  const kinds = (lines: string[]) => lines.map(line => JSON.parse(line)).map(one => one.muster ?? one.input.kind)
  const one = bench()
  one.host.start()
  one.host.deliver(2, up)
  one.host.stop(true)
  expect(kinds(one.lines)).toEqual(['trace', 'start', 'message', 'stop'])
  const other = bench()
  other.host.start()
  other.host.stop(false)
  expect(kinds(other.lines)).toEqual(['trace', 'start'])
})

describe('signals within one step', () => {
  const seen = { kind: 'emit', signal: rec({ kind: 'Seen' }) } as const
  function halted(afterLook: number, afterSeen: number): string | undefined {
    const machine: AnyMachine = {
      ...counter,
      hears: [shape('Look'), shape('Seen')],
      step: (_, state, input) => {
        const times = input.kind === 'signal' && input.signal === look ? afterLook : afterSeen
        return { state, effects: Array(times).fill(seen) }
      },
    }
    const node = { stack: { name: 'One', machines: [machine] }, self: 1, contexts: [{ self: 1, config: {} }] }
    try {
      nodeStep(node, initialState(node), { kind: 'signal', signal: look })
      return undefined
    } catch (error) {
      return (error as Breach).message
    }
  }
  test('may be many', () => expect(halted(20_000, 0)).toBeUndefined())
  test('may not answer each other for ever', () => expect(halted(1, 2)).toContain('more than 10000 signals'))
})

test('a slow disk does not prolong the timers of a step that has read the clock', () => {
  const reader: AnyMachine = {
    ...counter,
    step: (context, state, input, _, left) => {
      left?.(tick)
      return counter.step(context, state, input)
    },
  }
  let now = 0
  let stepTime = 0
  const { host, log } = bench(
    { now: () => now, save: () => (now += 4), observe: () => (stepTime = host.stepTime()) },
    undefined,
    reader,
  )
  host.start()
  host.deliver(2, up)
  expect([stepTime, host.stepTime(), log.at(-1)]).toEqual([4, 8, 'after 6'])
})

test('a stop that has waited for the disk has the time at which the timers ended', () => {
  let now = 5
  const { host, lines } = bench({ now: () => now })
  host.start()
  host.freeze()
  now = 30_000
  host.stop(true)
  expect(JSON.parse(lines.at(-1))).toMatchObject({ time: 5, input: { kind: 'stop' } })
})
