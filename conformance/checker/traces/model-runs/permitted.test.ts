import { expect, test } from 'vitest'
import { rec } from '../../../../src/core/value.ts'
import { report } from '../report.ts'
import { assumptionsOf } from '../runtime/report.ts'
import { judged, line, specsOf } from '../testing/runs.ts'
import { earlyTimersIn } from './early-timers.ts'
import { messageKey } from './history.ts'
import { orderOf } from './order.ts'

const spec = (world: string, rest: string): string => `message Beat
machine Watcher {
  state { heard: int = 0 }
  timer round = 1ms
  timer silent(peer: Node) = 1ms
  on start { arm round  arm silent(2) }
  on round { send Beat to 2  arm round }
  on silent(peer) { arm silent(peer) }
  on Beat { heard := heard + 1 }
}
stack Watchers = Watcher
model Pair {
  nodes first: 1 of Watchers
  nodes second: 1 of Watchers
  world { ${world} }
  always fine: true
  ${rest}
}`
const modelOf = async (world: string) => (await specsOf(spec(world, ''))).program.modules.get('m').models[0]

const beat = rec({ kind: 'Beat' })
const start = (self: number) => ({ self, action: { input: { kind: 'start' } } })
const fired = (timer: object, sentKeys: string[]) => ({
  self: 1,
  action: { input: { kind: 'timer', timer }, machine: 0 },
  sentKeys,
})
const round = fired(rec({ kind: 'round' }), [messageKey(1, 2, beat)])
const silent = fired(rec({ kind: 'silent', peer: 2 }), [])
const heard = { self: 2, action: { input: { kind: 'message', from: 1, message: beat } } }

async function early(world: string, run: readonly { readonly self: number }[]) {
  const model = await modelOf(world)
  const steps = [start(1), start(2), ...run].map((one, i) => ({
    ...{ file: 'a', line: i, time: i, sentKeys: [], node: { self: one.self, stack: model.groups[0].stack } },
    ...one,
  }))
  return earlyTimersIn(
    orderOf(
      Map.groupBy(steps, one => one.self),
      false,
    ),
    model,
  )
}

test.each([
  ['links datagram', 'Pair permits them'],
  ['links soup  timers early <= 0', 'Pair has none'],
  ['links fifo  timers early <= 2', 'Pair permits at most 2'],
  ['links soup  timer silent early <= 0', '2 of silent: Pair has none; 1 of other timers: Pair permits them'],
  [
    'links soup  timers early <= 0  timer round early',
    '1 of round: Pair permits them; 2 of other timers: Pair has none',
  ],
  [
    'links soup  timer round, silent early <= 1',
    '1 of round: Pair permits at most 1; 2 of silent: Pair permits at most 1',
  ],
  ['links stream, one order  timer silent early <= 3', 'Pair has none'],
])('with "%s", each early timer is compared with its own budget', async (world, permitted) => {
  expect(await early(world, [round, silent, silent, round, heard, heard])).toEqual({ count: 3, permitted })
})

test('a timer does not count against its budget while its peer is down, if the model says so', async () => {
  const run = [round, silent, { self: 2, action: 'crash' }, silent, start(2), silent, heard]
  expect(await early('links datagram  kills  timer silent early <= 0 unless peer down', run)).toEqual({
    count: 3,
    permitted: '2 of silent while its peer was up: Pair has none',
  })
})

test.each([
  ['links datagram', 'no loss, no duplication and any reordering'],
  ['links fifo, lossy', 'loss, no duplication and no reordering'],
  ['links stream, one order', 'no loss, no duplication and no reordering'],
  ['links datagram  kills <= 1', 'loss only through crashes,'],
  ['links datagram  partitions <= 1  cuts <= 1', 'loss only through partitions or cuts,'],
  ['links datagram  crashes <= 1  faults <= 0', 'no loss,'],
  ['links datagram  reboots <= 1', 'no loss,'],
  ['links stream  reboots <= 1', 'loss only through reboots,'],
  ['links datagram  schedule { split {1}, {2} heal crash 2 }', 'loss only through crashes or partitions,'],
  ['links datagram, lossy <= 2  kills <= 1', 'loss of at most 2 besides that through crashes,'],
  ['links datagram, lossy  kills <= 1', 'loss,'],
])('"%s" has %s', async (world, expected) => {
  expect(assumptionsOf(await modelOf(world)).network).toContain(`Pair has ${expected}`)
})

test.each([
  ['links datagram', 'permits them'],
  ['links datagram  pauses <= 1 at second', 'permits them'],
  ['links stream, one order', 'has none'],
  ['links soup  timers early <= 0', 'has none'],
  ['links soup  timers early <= 2  pauses <= 1', 'permits at most 1'],
  ['links soup  timers early <= 0  pauses <= 1 at second', 'permits at most 1, at node 2'],
  ['links soup  timers early <= 0  schedule { pause 1 resume 1 }', 'permits at most 1, at node 1'],
])('of pauses, "%s" %s', async (world, expected) => {
  expect(assumptionsOf(await modelOf(world)).pauses).toBe(`Pair ${expected}`)
})

test('a run that leaves a bound of its model is still accepted, and the report names the bound', async () => {
  const once = [line(1, 'timer', 'round'), line(1, 'send', 'Beat', { to: 2 }), line(2, 'receive', 'Beat', { from: 1 })]
  async function within(most: number): Promise<string> {
    const specs = await specsOf(spec('links datagram', `within few: forall n in nodes: n.heard <= ${most}`))
    return report(judged([[line(1, 'start'), line(2, 'start'), ...once, ...once]], { ...specs, model: 'Pair' }))
  }
  expect(await within(1)).toMatch(/accepted.*not checked: Pair beyond its bound few, which the run leaves at a:8/s)
  expect(await within(2)).not.toContain('few')
})
