import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { recordFolder } from '../../host/memory-folder.ts'
import { failing } from '../../testing/disk.ts'
import { emptyMemory } from '../testing/records.ts'
import { openInFlight } from './in-flight.ts'
import { agent, bench, operation } from './testing/operations.ts'

const patience = { timeout: 60_000 }
const isRecorded = folder => readdirSync(folder).some(name => statSync(`${folder}/${name}`).size > 0)

test('a probe waits for the start that an earlier incarnation began, and other resources do not', async () => {
  const { folder, script } = bench()
  const options = { inFlight: `${folder}/in-flight`, ocfRoots: [folder] }
  script(
    agent,
    `cd ${folder}; [ $1 = monitor ] || { until [ -e go ]; do sleep 0.02; done; touch up; }; [ -e up ] || exit 7`,
  )
  const earlier = bench(options).executor
  void earlier.run(operation('start'))
  await expect.poll(() => isRecorded(options.inFlight), patience).toBe(true)
  const { executor } = bench(options)
  const probe = executor.run(operation('monitor'))
  expect((await executor.run(operation('monitor', { resource: 'other' }))).code).toBe(7)
  writeFileSync(`${folder}/go`, '')
  expect((await probe).code).toBe(0)
  await expect.poll(() => readdirSync(options.inFlight), patience).toEqual([])
})

test('an orphan is killed at its timeout, and another process with its pid is not', async () => {
  const { folder } = bench()
  const child = spawn('sleep', ['60'], { detached: true, stdio: 'ignore' })
  onTestFinished(() => void child.kill())
  writeFileSync(
    `${folder}/${child.pid}`,
    JSON.stringify({ resource: 'web', task: 'start', since: 'earlier', until: 0 }),
  )
  writeFileSync(`${folder}/torn`, '{')
  const { orphans, record } = openInFlight(folder, expect.unreachable)
  expect([orphans, readdirSync(folder)]).toEqual([[], []])
  record('/bin/sleep', 'web', 'start', 0).spawned(child.pid)
  await expect.poll(() => isRecorded(folder), patience).toBe(true)
  expect(openInFlight(folder, expect.unreachable).orphans).toMatchObject([{ resource: 'web', left: 0 }])
  expect(await once(child, 'exit')).toEqual([null, 'SIGKILL'])
})

test('an action whose process was never recorded counts as running while such a process is, even after its timeout', async () => {
  const memory = emptyMemory()
  const { folder } = bench()
  const program = `${folder}/agent`
  openInFlight(folder, expect.unreachable, memory).record(program, 'web', 'promote', 0)
  const child = spawn('sh', ['-c', 'read line', program], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] })
  const [orphan] = openInFlight(folder, expect.unreachable, memory).orphans
  expect(await Promise.race([orphan.gone, setTimeout(300, 'running')])).toBe('running')
  child.stdin.end('\n')
  expect(await once(child, 'exit')).toEqual([0, null])
  await orphan.gone
  expect(orphan.outcome.exitCode()).toBeUndefined()
})

test('without its record a start fails before its agent runs, and a stop still runs', async () => {
  const { folder, script } = bench()
  script(agent, `touch ${folder}/$1`)
  const memory = { ...emptyMemory(), write: failing('ENOSPC') }
  const { executor } = bench({ inFlight: `${folder}/in-flight`, ocfRoots: [folder], memory })
  expect(await executor.run(operation('start'))).toMatchObject({ status: 4, code: 1 })
  expect(await executor.run(operation('stop'))).toMatchObject({ status: 0, code: 0 })
  expect(['start', 'stop'].map(task => existsSync(`${folder}/${task}`))).toEqual([false, true])
})

test('fencing does not wait for a monitor of its device', async () => {
  const { executor, script } = bench()
  script('sbin/fence_slow', 'if grep -q action=monitor; then sleep 600; fi')
  const device = { resource: 'power', type: 'fence_slow', parameters: new Map() }
  void executor.run(operation('monitor', { ...device, standard: 'stonith', interval: 1_000, timeout: 600_000 }))
  const fencing = executor.fence({ device, action: 'off', target: { name: 'beta', id: 2 }, timeout: 20_000 })
  expect(await fencing).toMatchObject({ status: 0, code: 0 })
})

/** Runs an action with a record in memory, and returns the options with which a successor finds it. */
function withKeeper(text) {
  const { folder, script } = bench()
  const options = { inFlight: `${folder}/in-flight`, memory: recordFolder(`${folder}/memory`), ocfRoots: [folder] }
  script(agent, `cd ${folder}; ${text}`)
  return { folder, options, executor: bench(options).executor }
}

test.each([
  ['exit 3', { status: 0, code: 3 }],
  ['kill -KILL $$', { status: 4, reason: 'the agent was killed by SIGKILL' }],
  ['trap "" TERM; kill -TERM 0; exit 0', { status: 0, code: 0 }],
  ['[ ! -e /proc/self/fd/3 ] && [ $# = 1 ]', { status: 0, code: 0 }],
])('a start that runs %s has its own result, and leaves no record', async (text, result) => {
  const { executor, options } = withKeeper(text)
  expect(await executor.run(operation('start'))).toMatchObject(result)
  expect(options.memory.names()).toEqual([])
})

test('a start gets a parameter whose name is no identifier, and one without its interpreter is not installed', async () => {
  const { executor, folder } = withKeeper('grep -qz OCF_RESKEY_a.b=c /proc/$$/environ')
  expect((await executor.run(operation('start', { parameters: new Map([['a.b', 'c']]) }))).code).toBe(0)
  writeFileSync(`${folder}/${agent}`, '#!/no/such/shell\n')
  expect(await executor.run(operation('start'))).toMatchObject({ status: 7, code: 5 })
})

test('an action that the exit of its daemon has cancelled leaves a record without a status, until that is forgotten', async () => {
  const { executor, folder, options } = withKeeper('touch begun; sleep 60')
  void executor.run(operation('promote'))
  await expect.poll(() => existsSync(`${folder}/begun`), patience).toBe(true)
  await executor.close()
  const [{ task, outcome }] = bench(options).executor.orphans
  expect([task, outcome.exitCode()]).toEqual(['promote', undefined])
  outcome.forget()
  expect(options.memory.names()).toEqual([])
})
