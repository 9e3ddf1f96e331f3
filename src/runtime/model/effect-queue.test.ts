import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { EffectQueue } from './effect-queue.ts'

test('signals come first, with promises settled between them, then sends, then the next input', async () => {
  const log: string[] = []
  const queue = new EffectQueue(() => log.push('failed'))
  const signal = (name: string) => async () => {
    await Promise.resolve()
    await Promise.resolve()
    log.push(name)
  }
  for (const step of [1, 2])
    queue.input(() => {
      log.push(`step ${step}`)
      queue.handOver([signal('a'), signal('b')])
      queue.send(() => log.push('send'))
    })
  await setImmediate()
  expect(log).toEqual(['step 1', 'a', 'b', 'send', 'step 2', 'a', 'b', 'send'])
})

test('an application that answers every signal does not starve the event loop or the inputs', async () => {
  const queue = new EffectQueue(() => {})
  let stopped = false
  let answers = 0
  const answer = () => {
    if (!stopped && ++answers < 1000) queue.handOver([answer])
  }
  answer()
  await setImmediate()
  queue.input(() => {
    stopped = true
  })
  await setImmediate()
  expect(stopped).toBe(true)
  expect(answers).toBeLessThan(100)
})

test('a send that waited reports its error', async () => {
  const errors: unknown[] = []
  const queue = new EffectQueue(error => errors.push(error))
  queue.handOver([() => {}])
  queue.send(() => {
    throw new RangeError('too large')
  })
  await setImmediate()
  expect(errors).toEqual([new RangeError('too large')])
})
