import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findFenceAgent } from './fence-agent.ts'
import { traitsIn } from './fence-traits.ts'
import type { Fencing } from './operation.ts'
import { type Bench, bench, operation } from './testing/operations.ts'

const actions = ['off', 'monitor']
const metadata = `<actions>${actions.map(name => `<action name="${name}"/>`).join('')}</actions>`

/** A fence agent that prints metadata, or else records its input and runs the given shell code. */
function device({ folder, script }: Bench, then = 'exit 0'): Fencing['device'] {
  script(
    'sbin/fence_test',
    `told=$(cat); [ "$told" = action=metadata ] && { echo '<parameter name="plug"/>${metadata}'; exit 0; }
    echo $told >> ${folder}/told
    ${then}`,
  )
  return { resource: 'fence', type: 'fence_test', parameters: new Map([['ip', 'x']]) }
}

const target = { name: 'beta', id: 2 }
const stonith = { resource: 'fence', standard: 'stonith', provider: '', type: 'fence_test' }

test('a device that cannot reboot a node turns it off, and gets the target in the argument that it declares', async () => {
  const all = bench()
  const ended = await all.executor.fence({ device: device(all), action: 'reboot', target, timeout: 10_000 })
  expect(ended).toEqual({ status: 0, code: 0 })
  expect(readFileSync(`${all.folder}/told`, 'utf8')).toBe('action=off nodename=beta plug=beta ip=x\n')
})

test('a device that fails is tried twice, and its last error line is the reason', async () => {
  const all = bench()
  const failing = device(all, 'echo first; echo Unable to connect >&2; exit 1')
  const ended = await all.executor.fence({ device: failing, action: 'off', target, timeout: 10_000 })
  expect(ended).toEqual({ status: 0, code: 1, reason: 'Unable to connect' })
  expect(readFileSync(`${all.folder}/told`, 'utf8').trim().split('\n')).toHaveLength(2)
  expect(all.logged).toEqual(['fence off: Unable to connect'])
})

test('a device that takes longer than its own timeout has not fenced', async () => {
  const all = bench()
  const slow = device(all, 'exec sleep 60')
  const parameters = new Map([['pcmk_off_timeout', '200ms']])
  const ended = await all.executor.fence({ device: { ...slow, parameters }, action: 'off', target, timeout: 10_000 })
  expect(ended).toEqual({ status: 2, code: 1, reason: 'off took longer than 200 ms' })
})

test('an agent gets the variable that turns off its own timeouts, and the settings of sbd', async () => {
  const all = bench()
  const asking = device(all, '[ "$PCMK_service" = pacemaker-fenced ]')
  expect(await all.executor.fence({ device: asking, action: 'off', target, timeout: 10_000 })).toMatchObject({
    code: 0,
  })
  const paths = { find: () => ({ file: 'fence_sbd' }) }
  expect(findFenceAgent('fence_sbd', paths, { SBD_DEVICE: '/dev/a' }).env.SBD_DEVICE).toBe('/dev/a')
})

test('a long list is searched to its end, and stands in for one that fails until the device changes', async () => {
  const all = bench()
  const list = (code, name, ip = 'x') => {
    const parameters = new Map(Object.entries({ ip, pcmk_list_retries: '1' }))
    return all.executor.fence({
      device: { ...device(all, code), parameters },
      action: 'list',
      target: { name, id: 2 },
      timeout: 20_000,
    })
  }
  expect(await list('exit 1', 'beta')).toMatchObject({ code: 1, inconclusive: true })
  expect(await list('seq 200000; echo BETA,', 'beta')).toEqual({ status: 0, code: 0 })
  expect(await list('exit 1', 'beta')).toEqual({ status: 0, code: 0 })
  for (const name of ['bet', 'b.ta'])
    expect(await list('exit 1', name)).toEqual({ status: 0, code: 1, reason: `it does not list ${name}` })
  expect(await list('exit 1', 'beta', 'y')).toMatchObject({ code: 1, inconclusive: true })
})

test('an agent is not started after the consent to its call has lapsed', async () => {
  const all = bench()
  const ended = await all.executor.fence({ device: device(all), action: 'on', target, timeout: 10_000, startBy: -1 })
  expect(ended).toMatchObject({ code: 1, inconclusive: true })
  expect(existsSync(`${all.folder}/told`)).toBe(false)
})

test.each([
  ['<action name="on" on_target="1" automatic="1"/>', ['on'], ['on'], ['on']],
  ["<action\n automatic = 'true'\n name = 'on' />", ['on'], ['on'], []],
  ['<action name="on" required="yes"/>', ['on'], ['on'], []],
  ['<action name="on" automatic="0" on_target="false"/>', ['on'], [], []],
  ['<!-- <action name="on"/> --><action name="off"/>', ['off'], [], []],
])('the metadata %j has the actions %j', (text, ...expected) => {
  const { actions, automatic, onTarget } = traitsIn(text).abilities
  expect([actions, automatic, onTarget].map(one => one.items)).toEqual(expected)
})

test('a device runs where it was started, and not elsewhere', async () => {
  const all = bench()
  device(all)
  const codes: number[] = []
  for (const task of ['monitor', 'start', 'monitor', 'stop', 'monitor', 'promote'])
    codes.push((await all.executor.run(operation(task, stonith))).code)
  expect(codes).toEqual([7, 0, 0, 0, 7, 3])
  expect((await all.executor.run(operation('monitor', { ...stonith, interval: 10_000 }))).code).toBe(0)
  expect(readFileSync(`${all.folder}/told`, 'utf8')).toBe('action=monitor\naction=monitor\n')
})

test('no other program of the system is taken for a fence agent', async () => {
  const all = bench()
  all.script('sbin/reboot', `touch ${all.folder}/was-run`)
  for (const type of ['reboot', '../sbin/reboot', 'fence_/../reboot', 'fence_absent']) {
    const ended = await all.executor.fence({ device: { ...device(all), type }, action: 'off', target, timeout: 1_000 })
    expect(ended).toMatchObject({ status: 7, code: 5, reason: expect.stringContaining(type) })
  }
  expect(existsSync(`${all.folder}/was-run`)).toBe(false)
})

test.skipIf(!existsSync('/usr/sbin/fence_dummy'))('fence_dummy (package fence-agents) turns a node off', async () => {
  const { executor, folder } = bench()
  writeFileSync(`${folder}/power`, 'on')
  const parameters = new Map([['status_file', `${folder}/power`]])
  const dummy = { resource: 'dummy', type: 'fence_dummy', parameters }
  expect(await executor.fence({ device: dummy, action: 'off', target, timeout: 20_000 })).toMatchObject({ code: 0 })
  expect(readFileSync(`${folder}/power`, 'utf8')).toBe('off')
})
