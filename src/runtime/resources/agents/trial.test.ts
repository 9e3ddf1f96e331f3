import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import type { Operation } from './operation.ts'
import { processState } from './process-identity.ts'
import { shippedAgent } from './shipped.ts'
import { bench, operation } from './testing/operations.ts'

function trial(parameters: Readonly<Record<string, string>> = {}, more: Partial<Operation> = {}) {
  const { executor, folder } = bench()
  const all = new Map(Object.entries({ state: `${folder}/`, journal: `${folder}/journal`, ...parameters }))
  const defaults = { provider: 'muster', type: 'Trial', parameters: all, ...more }
  return {
    folder,
    run: (task: string, changed: Partial<Operation> = {}) => executor.run(operation(task, { ...defaults, ...changed })),
    journal: () => readFileSync(`${folder}/journal`, 'utf8'),
  }
}

test('Trial has the exit codes of Dummy, and a journal of what took effect', async () => {
  const { run, journal } = trial()
  const codes: number[] = []
  for (const task of ['monitor', 'stop', 'start', 'start', 'monitor', 'stop', 'monitor', 'sing'])
    codes.push((await run(task)).code)
  expect(codes).toEqual([7, 0, 0, 0, 0, 0, 7, 3])
  const time = String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z`
  expect(journal()).toMatch(new RegExp(`^${time} alpha web start\n${time} alpha web stop\n$`))
})

test('Trial keeps apart nodes and instances that share a folder', async () => {
  const { run } = trial()
  await run('start', { resource: 'web:0' })
  const beta = new Map([['on_node', 'beta']])
  const codes = [
    run('monitor', { resource: 'web:0' }),
    run('monitor', { resource: 'web:1' }),
    run('monitor', { meta: beta }),
  ]
  expect((await Promise.all(codes)).map(({ code }) => code)).toEqual([0, 7, 7])
})

test('Trial keeps apart two clusters with equal names', async () => {
  const [one, other] = [1, 2].map(() => bench({ state: bench().folder }).executor)
  const task = (name: string) => operation(name, { provider: 'muster', type: 'Trial' })
  await one?.run(task('start'))
  expect(await one?.run(task('monitor'))).toMatchObject({ code: 0 })
  expect(await other?.run(task('monitor'))).toMatchObject({ code: 7 })
})

test('Trial fails as asked: by name, on one node, or while a file exists', async () => {
  const { run, folder } = trial()
  const failing = (fail: string) => ({ parameters: new Map([...Object.entries({ state: `${folder}/`, fail })]) })
  expect(await run('start', failing('stop, start'))).toEqual({ status: 0, code: 1, reason: 'start fails, as asked' })
  expect(await run('start', failing('start@beta'))).toEqual({ status: 0, code: 0 })
  expect(await run('monitor', failing(`${folder}/broken`))).toEqual({ status: 0, code: 0 })
  writeFileSync(path.join(folder, 'broken'), '')
  expect(await run('monitor', failing(`${folder}/broken`))).toMatchObject({ status: 0, code: 1 })
  expect(await run('stop', failing(`${folder}/broken`))).toMatchObject({ status: 0, code: 1 })
})

test('Trial reports which of its parameters is invalid', async () => {
  expect(await trial({ delay: 'long' }).run('validate-all')).toMatchObject({
    status: 0,
    code: 2,
    reason: "delay is 'long', and no time such as 500ms or 2s",
  })
  expect(await trial({ state: '/dev/null/here' }).run('start')).toMatchObject({ status: 0, code: 2 })
})

test('Trial no longer runs when the process that started it has ended', async () => {
  const { run, folder } = trial()
  const node = spawn(process.execPath, ['-e', "console.log(''); setInterval(() => {}, 1000)"])
  await once(node.stdout, 'data')
  const identity = processState(node.pid ?? 0)
  writeFileSync(`${folder}/alpha.web`, `${node.pid} ${identity.kind === 'running' ? identity.since : ''}`)
  expect((await run('monitor')).code).toBe(0)
  node.kill('SIGKILL')
  await once(node, 'exit')
  expect((await run('monitor')).code).toBe(7)

  // A start that was in progress at that moment has no effect.
  const [file = '', ...args] = shippedAgent('ocf', 'muster', 'Trial') ?? []
  const env = { OCF_RESKEY_state: `${folder}/late`, MUSTER_LIFE: `${node.pid} then` }
  expect(spawnSync(file, [...args, 'start'], { env }).status).toBe(1)
  expect(existsSync(`${folder}/late`)).toBe(false)
})

test('Trial prints metadata as other agents do', async () => {
  const { output = '' } = await trial().run('meta-data')
  for (const name of ['state', 'journal', 'delay', 'fail']) expect(output).toContain(`<parameter name="${name}"`)
  const dtd = '/usr/share/resource-agents/ra-api-1.dtd'
  if (!existsSync(dtd)) return
  const checked = spawnSync('xmllint', ['--noout', '--nonet', '--dtdvalid', dtd, '-'], {
    input: output.replace(/<!DOCTYPE.*/, ''),
    encoding: 'utf8',
  })
  if (checked.error === undefined) expect(checked.stderr).toBe('')
})

test('Trial has roles, and a stop ends a promotion', async () => {
  const { run, journal } = trial()
  const codes: number[] = []
  for (const task of 'promote start promote monitor notify demote monitor promote stop start monitor'.split(' '))
    codes.push((await run(task)).code)
  expect(codes).toEqual([7, 0, 0, 8, 0, 0, 0, 0, 0, 0, 0])
  expect(journal().match(/\w+$/gm)).toEqual(['start', 'promote', 'demote', 'promote', 'stop', 'start'])
})

test('a call of Trial without its database acts on another one', async () => {
  const { run, folder } = trial()
  const test = { parameters: new Map(Object.entries({ state: `${folder}/`, database: 'test' })) }
  for (const task of ['start', 'promote']) await Promise.all([run(task), run(task, test)])
  await run('demote')
  expect([(await run('monitor')).code, (await run('monitor', test)).code]).toEqual([0, 8])
})
