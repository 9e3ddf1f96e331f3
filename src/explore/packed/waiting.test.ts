import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { usually } from '../../testing/random.ts'
import type { ClosedModel } from '../model/closed.ts'
import { replay } from '../results/path.ts'
import { noLimits } from '../results/report.ts'
import { explore } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'
import { Space } from '../world/space.ts'
import type { EngineOptions } from './engine.ts'
import { hasKernel } from './features.ts'
import { sequentialTeam } from './testing/sequential-team.ts'

/** A turn waits for the previous turn or for the timer. An old turn is refused, which consumes it. */
const modelOf = (world: string, properties = ''): ClosedModel =>
  closedOf(`
  message Turn(number: int)
  message Done
  machine Taker {
    config { peers: set<Node> }
    durable { next: int = 0 }
    state { done: bool = false }
    timer skip = 1s
    on start {
      arm skip
      for number in [1, 2] { send Turn(number) to config.peers - { self } }
    }
    on skip { when next < 2 else "no turn is left"  next := next + 1 }
    on Turn(number) from peer await number <= next {
      when number == next else "an old turn"
      next := next + 1
      if number == 2 { send Done to peer }
    }
    on Done await next == 3 { done := true }
  }
  stack Takers = Taker
  model Turns { nodes 2 of Takers { peers: nodes } world { ${world} } ${properties} }`)

function searched(model: ClosedModel, options: Partial<EngineOptions>) {
  const all: EngineOptions = { expand: 'webassembly', expected: 0, warm: 0, ...options }
  const { verdict, distinct, generated, depth, vacuous, findings } = explore(model, noLimits, () => {}, [], all)
  return { verdict, distinct, generated, depth, vacuous, findings }
}

function expectAsReference(model: ClosedModel, options: Partial<EngineOptions> = {}) {
  expect(hasKernel(model)).toBe(true)
  const reference = searched(model, { expand: 'reference' })
  expect(searched(model, options)).toEqual(reference)
  return reference
}

test.each([
  'links stream timers early <= 0',
  'links stream timers early <= 1 pauses <= 1',
  'links datagram, lossy <= 1, duplicating <= 1 timers early <= 1',
  'links datagram timers early <= 0 crashes <= 1 restarts',
  'links soup, lossy, duplicating <= 1',
  'links soup, duplicating timers early <= 1',
  'links soup, lossy <= 1 timers early <= 0 crashes <= 1 restarts',
  'links soup timers early <= 0 partitions <= 1',
])('kernels leave awaited messages in flight, as the reference does: %s', world => {
  expect(expectAsReference(modelOf(world)).distinct).toBeGreaterThan(10)
})

test.each(['stream', 'datagram', 'soup'])('a counterexample leads past messages that wait: links %s', links => {
  const model = modelOf(`links ${links} timers early <= 0`, 'always open: not 1.done')
  const { verdict, findings } = searched(model, { expand: 'reference' })
  expect(verdict).toBe('violated')
  // Kernels try actions in a different order, so they may find a different shortest counterexample.
  const [found] = searched(model, {}).findings
  expect(found).toMatchObject({ property: 'open', length: findings[0]?.length })
  expect(replay(new Space(model, () => {}), found?.path ?? []).steps).toEqual(found?.steps)
})

test('waiting is the same in any world, in JavaScript, and for several workers', async () => {
  const lossy = fc.constantFrom('', ', lossy <= 1', ', lossy')
  const faulty = fc.tuple(
    fc.constantFrom('datagram', 'soup'),
    lossy,
    fc.constantFrom('', ', duplicating <= 1', ', duplicating'),
    fc.constantFrom('', ' crashes <= 1 restarts', ' reboots <= 1', ' partitions <= 1', ' cuts <= 1', ' pauses <= 1'),
  )
  const early = fc.constantFrom('', 'timers early <= 0', 'timers early <= 1')
  await fc.assert(
    fc.property(faulty, early, fc.boolean(), (links, timers, team) => {
      const model = modelOf(`links ${links.join('')} ${timers}`)
      expectAsReference(model, team ? { team: sequentialTeam(3) } : { expand: 'javascript' })
    }),
    { numRuns: usually(2) },
  )
})
