import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, afterEach, expect, test } from 'vitest'
import { processState } from './process-identity.ts'
import { shippedAgent } from './shipped.ts'
import { bench } from './testing/operations.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-fence-'))
const pidfile = path.join(folder, 'node-%i.%n')
const written = path.join(folder, 'node-2.beta')
const running: number[] = []

afterEach(() => {
  for (const pid of running.splice(0)) if (processState(pid).kind === 'running') process.kill(pid, 'SIGKILL')
})
afterAll(() => rmSync(folder, { recursive: true }))

/** Starts a process that writes the pid file and has a child. Resolves with both pids. */
async function node(): Promise<readonly [number, number]> {
  const module = path.join(path.dirname(shippedAgent('stonith', '', 'fence_muster')?.[1] ?? ''), 'pid-file.js')
  const code = `
    import { spawn } from 'node:child_process'
    import { writePidFile } from ${JSON.stringify(module)}
    writePidFile(${JSON.stringify(written)})
    console.log(spawn('sleep', ['60'], { detached: true }).pid)`
  const child = spawn(process.execPath, ['--input-type=module', '-e', code])
  const [output] = await once(child.stdout, 'data')
  const both = [child.pid ?? 0, Number(output)] as const
  running.push(...both)
  return both
}

interface FenceResult {
  readonly code: number
  readonly errors: string
}

/** Runs the agent as it is shipped. */
async function fence(input: Readonly<Record<string, string>>): Promise<FenceResult> {
  const [file = '', ...args] = shippedAgent('stonith', '', 'fence_muster') ?? []
  const lines = Object.entries({ pidfile, nodename: 'beta', nodeid: '2', ...input }).map(
    ([key, value]) => `${key}=${value}\n`,
  )
  const agent = spawn(file, args)
  agent.stdin.end(lines.join(''))
  const errors = text(agent.stderr)
  const [code] = await once(agent, 'close')
  return { code, errors: await errors }
}

test('fence_muster kills a node and its children, and succeeds when all have exited', async () => {
  const all = await node()
  expect(await fence({ action: 'status' })).toEqual({ code: 0, errors: '' })
  const device = { resource: 'fence', type: 'fence_muster', parameters: new Map([['pidfile', pidfile]]) }
  const fencing = { device, action: 'reboot', target: { name: 'beta', id: 2 }, timeout: 20_000 } as const
  expect(await bench().executor.fence(fencing)).toEqual({ status: 0, code: 0 })
  expect(all.map(pid => processState(pid).kind)).toEqual(['gone', 'gone'])
  const after = await Promise.all([fence({ action: 'status' }), fence({ action: 'off' })])
  expect(after.map(({ code }) => code)).toEqual([2, 0])
})

test('fence_muster leaves alone a process that has merely reused the pid in the file', async () => {
  const [pid] = await node()
  writeFileSync(written, JSON.stringify({ ...JSON.parse(readFileSync(written, 'utf8')), started: 'long ago' }))
  expect((await fence({ action: 'off' })).code).toBe(0)
  expect(processState(pid).kind).toBe('running')
})

test('fence_muster fails if it cannot identify the process', async () => {
  const [pid] = await node()
  const sound = JSON.parse(readFileSync(written, 'utf8'))
  const files = { cut: '{"pid":', odd: { ...sound, pid: -1 }, far: { ...sound, where: 'elsewhere' } }
  for (const [name, content] of Object.entries(files))
    writeFileSync(`${folder}/node-2.${name}`, typeof content === 'string' ? content : JSON.stringify(content))
  const all = await Promise.all(
    ['cut', 'odd', 'far', 'absent', '../beta'].map(nodename => fence({ action: 'off', nodename })),
  )
  expect(all.map(({ code }) => code)).toEqual([1, 1, 1, 1, 1])
  const reasons = ['cut is damaged', 'odd is damaged', "written on 'elsewhere'", 'ENOENT', "'../beta' is no nodename"]
  for (const [i, reason] of reasons.entries()) expect(all[i]?.errors).toContain(reason)
  expect(processState(pid).kind).toBe('running')
})
