import { spawn } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { connectViews } from '../../../src/client/index.ts'
import { controlPath } from '../../../src/runtime/control/control.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { cibOf } from '../resources/cib.ts'
import { startNodes } from '../resources/nodes.ts'

const page = readFileSync(path.join(packageRoot(), 'src/docs/applications.md'), 'utf8')
const example = /```js\n(import \{ connectViews, listNodes \}[\s\S]*?)```/.exec(page)[1]
const until = condition => expect.poll(condition, { timeout: 60_000 }).toBe(true)

const early = ['--early-views']

async function cluster(net, options) {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-lock-'))
  const parameters = { pcmk_host_list: 'alpha beta gamma', pcmk_delay_base: '6s' }
  const nodes = await startNodes({
    folder,
    net,
    options,
    cib: cibOf({}, [{ id: 'power', agent: 'stonith:fence_muster', parameters }]),
  })
  onTestFinished(async () => {
    await nodes.stop()
    rmSync(folder, { recursive: true })
  })
  expect(await nodes.until(now => now.of('power').on.length > 0)).toBe(true)
  return { nodes, socketOf: id => controlPath(path.join(folder, `node-${id}`)) }
}

function startExample(text, socket, id, writers) {
  const env = { ...process.env, MUSTER_SOCKET: socket, NODE_ID: String(id) }
  const child = spawn(process.execPath, ['--input-type=module', '-e', text], { cwd: packageRoot(), env })
  child.stdout.on('data', () => writers.at(-1) !== id && writers.push(id))
  onTestFinished(() => void child.kill())
}

const withoutWait = example.replace('client.fenced(nodes)', 'Promise.resolve()')

test.each([
  ['has one writer with early views', 31, example, early, true],
  ['has two without its wait', 32, withoutWait, early, false],
  ['needs no wait of its own by default', 34, withoutWait, [], true],
])(
  "while a hung daemon awaits a slow fence device, the manual's lock manager %s",
  async (_, net, text, options, isSafe) => {
    const { nodes, socketOf } = await cluster(net, options)
    const writers = []
    startExample(text, socketOf(1), 1, writers)
    await until(() => writers.length > 0)
    for (const id of [2, 3]) startExample(text, socketOf(id), id, writers)
    await sleep(3000)
    expect(writers).toEqual([1])
    nodes.node('alpha').pause()
    await until(() => nodes.logged(/alpha is fenced/) && writers.length > 1)
    await sleep(1000)
    expect(writers.length === 2, writers.slice(0, 9).join()).toBe(isSafe)
  },
)

test('the survivors learn why a member has left, and when its node is fenced', async () => {
  const { nodes, socketOf } = await cluster(33, early)
  const events = []
  const join = async (id, onEvent = () => undefined) => {
    const client = await connectViews({ socket: socketOf(id), onEvent })
    onTestFinished(() => client.close())
    await client.open('why')
    return client
  }
  const lastView = () => events.findLast(one => one.event === 'view')
  const survivor = await join(2, event => events.push(event))
  async function departure(end) {
    const client = await join(1)
    await until(() => lastView()?.members.length === 2)
    await end(client)
    await until(() => lastView().members.length === 1)
    return lastView().departures
  }
  expect(await departure(client => client.leave())).toEqual([{ node: 1, reason: 'leave' }])
  expect(await departure(client => client.close())).toEqual([{ node: 1, reason: 'procdown' }])
  expect(await departure(() => nodes.node('alpha').pause())).toEqual([{ node: 1, reason: 'nodedown' }])
  expect(lastView().down).toBeUndefined()
  await survivor.fenced([1])
  expect(events.find(one => one.down)).toMatchObject({ event: 'quorum', quorate: true, down: [1] })
  const never = survivor.fenced([9]).catch(error => error.message)
  await survivor.close()
  expect(await never).toBe('the connection has closed')
})
