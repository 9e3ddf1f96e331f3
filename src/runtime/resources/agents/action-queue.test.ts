import { existsSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { createActionQueue } from './action-queue.ts'
import { agent, bench, operation } from './testing/operations.ts'

test('actions of one resource run one after another, and those of two run concurrently', async () => {
  const { executor, folder, script } = bench()
  // Each `start` waits for the other resource's: they only end if both run.
  script(
    agent,
    [
      `echo "$OCF_RESOURCE_INSTANCE $1 begins" >> ${folder}/all`,
      `touch ${folder}/$OCF_RESOURCE_INSTANCE`,
      `until [ -e ${folder}/one ] && [ -e ${folder}/two ]; do sleep 0.01; done`,
      `echo "$OCF_RESOURCE_INSTANCE $1 ends" >> ${folder}/all`,
    ].join('\n'),
  )
  const all = ['one', 'two'].flatMap(resource =>
    ['start', 'monitor', 'stop'].map(task => executor.run(operation(task, { resource }))),
  )
  expect(new Set((await Promise.all(all)).map(({ status, code }) => `${status} ${code}`))).toEqual(new Set(['0 0']))
  const lines = readFileSync(`${folder}/all`, 'utf8').trim().split('\n')
  for (const resource of ['one', 'two'])
    expect(lines.filter(line => line.startsWith(resource)).map(line => line.slice(4))).toEqual(
      ['start', 'monitor', 'stop'].flatMap(task => [`${task} begins`, `${task} ends`]),
    )
})

test('a stop does not wait for a recurring monitor', async () => {
  const { executor, folder, script } = bench()
  script(agent, `[ "$1" = stop ] && exit 0\ntouch ${folder}/monitored\nexec sleep 60`)
  const monitor = executor.run(operation('monitor', { interval: 10_000 }))
  await expect.poll(() => existsSync(`${folder}/monitored`)).toBe(true)
  expect(await executor.run(operation('stop'))).toEqual({ status: 0, code: 0 })
  expect(await monitor).toMatchObject({ status: 1 })
})

test('a monitor that is about to report a failure is not cancelled by a stop', async () => {
  const { enqueue } = createActionQueue()
  const request = { resource: 'web', task: 'monitor', interval: 1_000, timeout: 1_000 }
  let exit = () => {}
  const monitor = enqueue(request, async ({ signal }) => {
    await new Promise<void>(resolve => (exit = resolve))
    return signal.aborted ? { status: 1, code: 1 } : { status: 0, code: 7 }
  })
  const stop = enqueue({ ...request, task: 'stop', interval: 0 }, async () => ({ status: 0, code: 0 }))
  exit()
  expect([await monitor, await stop]).toEqual([
    { status: 0, code: 7 },
    { status: 0, code: 0 },
  ])
})

test('a process that cannot be killed blocks the actions of its own resource only', async () => {
  const { enqueue } = createActionQueue()
  const request = { resource: 'web', task: 'start', interval: 0, timeout: 20 }
  const done = { status: 0, code: 0 }
  let end = () => {}
  const stuck = await enqueue(request, async ({ holds }) => {
    holds(new Promise(resolve => (end = resolve)))
    return { status: 2, code: 1 }
  })
  expect(stuck.status).toBe(2)
  expect(await enqueue({ ...request, task: 'stop' }, async () => done)).toEqual({
    status: 2,
    code: 1,
    reason: 'an earlier action of web is still running',
  })
  expect(await enqueue({ ...request, resource: 'other' }, async () => done)).toEqual(done)
  end()
  expect(await enqueue(request, async () => done)).toEqual(done)
})

test('an exception fails its action, and does not block the next', async () => {
  const { enqueue } = createActionQueue()
  const request = { resource: 'web', task: 'start', interval: 0, timeout: 1_000 }
  expect(await enqueue(request, () => Promise.reject(new Error('oh')))).toEqual({ status: 4, code: 1, reason: 'oh' })
  expect(await enqueue(request, async () => ({ status: 0, code: 0 }))).toEqual({ status: 0, code: 0 })
})
