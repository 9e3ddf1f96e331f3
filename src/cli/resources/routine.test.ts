// Routine work on three real daemons, on loopback.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { cli, muster } from '../../testing/muster.ts'

const root = mkdtempSync(path.join(tmpdir(), 'muster-routine-'))
const at = (...names) => path.join(root, ...names)
const names = ['alpha', 'beta', 'gamma']
const daemons = []
afterAll(() => {
  for (const one of daemons) one.process.kill('SIGKILL')
  rmSync(root, { recursive: true, force: true })
})

function start(id, ...more) {
  const files = [
    '--config',
    at('etc/corosync/corosync.conf'),
    '--authkey',
    at('etc/corosync/authkey'),
    '--cib',
    at('etc/muster/cib.xml'),
  ]
  const child = spawn(process.execPath, [
    cli,
    'node',
    'run',
    ...files,
    '--id',
    String(id),
    '--state',
    at(`node-${id}`),
    ...more,
  ])
  const daemon = { process: child, log: '', exited: once(child, 'exit') }
  for (const stream of [child.stdout, child.stderr]) stream.on('data', text => (daemon.log += text))
  daemons.push(daemon)
  return daemon
}
async function json(line, id = 1) {
  return JSON.parse((await muster(...line.split(' '), '--json', '--state', at(`node-${id}`))).stdout)
}
const until = check => vi.waitFor(check, { timeout: 60_000, interval: 300 })
const states = async () => (await json('resource status')).nodes?.map(one => one.is)
const placeOf = async name => (await json('resource status --wait')).resources.find(one => one.name === name).on

test('a node starts in standby, an alert is tested, the key changes, and the whole cluster stops and starts', {
  timeout: 240_000,
}, async () => {
  await muster('setup', ...names.map((name, i) => `${name}=127.0.131.${i + 1}`), '--root', root)
  const first = [start(1), start(2), start(3, '--standby')]
  await until(async () => expect(await states()).toEqual(['online', 'online', 'standby']))
  await json('property set stonith-enabled=false')
  await json(`resource create web ocf:muster:Trial journal=${at('journal')} meta resource-stickiness=0 --wait`)
  await json('constraint location web gamma --score 50 --wait')
  expect(await placeOf('web')).not.toEqual(['gamma'])
  expect(await json('node online gamma --wait')).toMatchObject({
    changed: true,
    changes: [{ what: 'Move', nodes: ['gamma'] }],
  })
  expect(await json('node online gamma')).toMatchObject({ changed: false })

  first[2].process.kill()
  await first[2].exited
  first[2] = start(3, '--standby')
  await until(async () => expect(await states()).toEqual(['online', 'online', 'standby']))
  expect(first[2].log).not.toMatch(/decided to (move|start) web.* gamma/)
  expect(await placeOf('web')).not.toEqual(['gamma'])

  const agent = path.join(mkdtempSync(path.join(tmpdir(), 'muster-alert-')), 'alert')
  writeFileSync(agent, '#!/bin/sh\n[ "$CRM_alert_recipient $CRM_alert_node" = "me beta" ]\n', { mode: 0o755 })
  chmodSync(path.dirname(agent), 0o755)
  expect(await json(`agent create-alert mail ${agent} select fencing to me`)).toMatchObject({ changed: true })
  expect(await json('agent test-alert mail', 2)).toEqual({ done: true, calls: 1 })
  expect((await json('agent test-alert mail', 1)).error).toContain('failed with 1')
  await json('agent delete-alert mail')
  expect(await json('agent test-alert mail')).toMatchObject({ code: 'not-found' })
  rmSync(path.dirname(agent), { recursive: true })

  const [oldKey, { ring }] = [readFileSync(at('etc/corosync/authkey')), await json('status')]
  await muster('setup', 'key', '--root', root, '--json')
  expect(readFileSync(at('etc/corosync/authkey'))).not.toEqual(oldKey)
  for (const id of [1, 2, 3]) expect(await json('reload', id)).toMatchObject({ done: true })
  await json('resource restart web')
  expect(await json('quorum expected 4 --dry-run')).toMatchObject({ changed: true })
  expect(await json('quorum status')).toMatchObject({ ring, expectedVotes: 3 })

  await json('maintenance on')
  expect((await json('node stop-all')).error).toContain('maintenance mode')
  await json('maintenance off --wait')
  writeFileSync(at('journal'), '')
  expect(await json('node stop-all', 2)).toMatchObject({ done: true, changed: true })
  expect(await Promise.all(first.map(async one => (await one.exited)[0]))).toEqual([0, 0, 0])
  expect(readFileSync(at('journal'), 'utf8')).toMatch(/stop/)
  expect(readFileSync(at('journal'), 'utf8')).not.toMatch(/start/)

  for (const id of [1, 2, 3]) start(id)
  await until(async () => expect(await states()).toEqual(['online', 'online', 'online']))
  expect(await placeOf('web')).toEqual([])
  await json('property set stop-all-resources= --wait')
  expect(await placeOf('web')).toEqual(['gamma'])
})
