import { expect, test } from 'vitest'
import { type AgentOutput, agentLog } from './agent-log.ts'
import { agent, bench, operation } from './testing/operations.ts'

function stage() {
  const logged: string[] = []
  const clock = { time: 0, now: () => clock.time }
  const log = agentLog(text => logged.push(text), clock)
  const write = (stderr: string, more: Partial<AgentOutput> = {}) =>
    log({ resource: 'web', task: 'start', failed: false, stderr, ...more })
  return { logged, clock, write }
}

test('the lines of a successful action are logged, without their time and with secrets masked', async () => {
  const { executor, script, logged } = bench()
  script(agent, 'echo "Dec  6 14:47:35 INFO: connecting with $OCF_RESKEY_password" >&2')
  await executor.run(operation('start', { parameters: new Map([['password', 'hunter2']]) }))
  expect(logged).toEqual(['web start: INFO: connecting with ***'])
})

test('a monitor that repeats itself is logged once a minute, and again after another action', () => {
  const { logged, clock, write } = stage()
  const monitor = (second: number) => write(`Dec 26 14:47:0${second} INFO: fine\n`, { task: 'monitor' })
  for (const second of [1, 2, 3]) monitor(second)
  expect(logged).toHaveLength(1)
  clock.time = 60_000
  monitor(4)
  write('', { task: 'stop' })
  monitor(5)
  expect(logged).toHaveLength(3)
})

test('an action logs only its last 40 lines, of at most 500 characters', () => {
  const { logged, write } = stage()
  write(`${'early\n'.repeat(1000)}${'x'.repeat(9000)}\n`)
  expect(logged).toHaveLength(41)
  expect(logged.at(-1)).toBe(`web start: ${'x'.repeat(500)}`)
})

test('a flood of one resource silences neither its failures nor other resources', () => {
  const { logged, clock, write } = stage()
  for (let at = 0; at < 500; at++) write('line\n')
  expect(logged.splice(0).slice(120)).toEqual([expect.stringContaining('the agent of web logs more than 120 lines')])
  write('why\n', { failed: true })
  write('other\n', { resource: 'db' })
  clock.time = 60_000
  write('later\n')
  expect(logged).toEqual(['web start: why', 'db start: other', 'web start: later'])
})

test('all resources together have a limit too', () => {
  const { logged, write } = stage()
  for (let at = 0; at < 3000; at++) write('line\n', { resource: `r${at}` })
  expect(logged).toHaveLength(2401)
})
