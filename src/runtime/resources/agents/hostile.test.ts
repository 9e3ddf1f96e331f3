import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { processState } from './process-identity.ts'
import { agent, bench, operation } from './testing/operations.ts'

/** Reads a file that an agent wrote in the test folder. */
const pidIn = (file: string) => Number(readFileSync(file, 'utf8'))

test('an agent that times out is killed with its children, even if it ignores signals', async () => {
  const { executor, folder, script } = bench()
  script(
    agent,
    `trap '' TERM INT HUP\n(trap '' TERM; echo $$ > ${folder}/child; exec sleep 60) &\necho $! > ${folder}/child\nwait`,
  )
  const ended = await executor.run(operation('start', { timeout: 700 }))
  expect(ended).toEqual({ status: 2, code: 1, reason: 'start took longer than 700 ms' })
  await expect.poll(() => processState(pidIn(`${folder}/child`)).kind).toBe('gone')
})

test('a daemon that keeps the output open neither delays its agent nor is killed with it', async () => {
  const { executor, folder, script } = bench()
  script(agent, `sleep 60 &\necho $! > ${folder}/daemon\necho ocf-exit-reason:started >&2`)
  expect(await executor.run(operation('start', { timeout: 10_000 }))).toEqual({ status: 0, code: 0, reason: 'started' })
  const daemon = pidIn(`${folder}/daemon`)
  expect(processState(daemon).kind).toBe('running')
  process.kill(daemon, 'SIGKILL')
})

test('an agent that prints endlessly is killed at its timeout', async () => {
  const { executor, script } = bench()
  script(agent, 'exec yes')
  const ended = await executor.run(operation('meta-data', { timeout: 200 }))
  expect(ended).toMatchObject({ status: 2, code: 1 })
})

test('long output keeps its beginning, and the exit reason at its end', async () => {
  const { executor, script } = bench()
  const much = 'head -c 300000 /dev/zero | tr "\\0"'
  script(agent, `echo begin; ${much} a; ${much} b >&2; echo >&2; echo ocf-exit-reason:at last >&2; exit 1`)
  const { output = '', ...ended } = await executor.run(operation('meta-data'))
  expect(ended).toEqual({ status: 0, code: 1, reason: 'at last' })
  expect(output).toMatch(/^begin\na+$/)
  expect(output.length).toBe(64 * 1024)
})

test('closing kills running actions and cancels queued ones', async () => {
  const { executor, folder, script } = bench()
  script(agent, `echo $$ > ${folder}/pid; exec sleep 60`)
  const running = executor.run(operation('start'))
  const waiting = executor.run(operation('monitor'))
  await expect.poll(() => pidIn(`${folder}/pid`)).toBeGreaterThan(0)
  await executor.close()
  expect([await running, await waiting, await executor.run(operation('stop'))]).toMatchObject([
    { status: 1 },
    { status: 1 },
    { status: 1 },
  ])
  expect(processState(pidIn(`${folder}/pid`)).kind).toBe('gone')
})
