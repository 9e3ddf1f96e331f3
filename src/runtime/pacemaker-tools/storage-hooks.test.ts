import { expect, test } from 'vitest'
import type { ToolName } from '../protocol/tool-requests.ts'
import { cib } from '../resources/testing/cib.ts'
import { exit, ToolError } from './exit.ts'
import { fileTarget, runTool } from './run-tool.ts'

const now = 1_000_000
const fencing = (ago: number, more = {}) => ({
  target: 'b',
  action: 'reboot',
  status: 'success',
  at: new Date((now - ago) * 1000).toJSON(),
  ...more,
})

/** Runs a tool on node a. The outcome is its exit code, `waits`, or `fences` if it has asked for fencing. */
async function outcome(line: string, given: Record<string, unknown> = {}) {
  const { member = false, settled = true, lastFenced = null, fencings = [], roundTrip = async () => {}, input } = given
  const nodes = [
    { id: 1, name: 'a', member: true },
    { id: 2, name: 'b', member },
  ]
  let asked = false
  const cluster = {
    self: nodes[0],
    nodes,
    settled: () => settled,
    roundTrip,
    within: (_: unknown, work: unknown) => work,
    lastRingsOf: () => ({ lastShared: 9, lastFenced }),
    ask: given.ask ?? (async () => (asked = true)),
  }
  const [tool, ...args] = line.split(' ') as [ToolName, ...string[]]
  const target = { ...fileTarget(cib(''), now), cluster: () => cluster, fencings: () => fencings }
  const { code, again } = await runTool({ tool, args, input: input as string }, target as never)
  return asked ? 'fences' : again ? 'waits' : code
}

test.each([
  ['was fenced before DLM noticed', { lastFenced: 9, fencings: [fencing(30)] }, 0],
  ['was fenced since, and has returned', { member: true, fencings: [fencing(5)] }, 0],
  [
    'was fenced earlier, returned, and is lost again',
    { lastFenced: 5, fencings: [fencing(30)], settled: false },
    'waits',
  ],
  ['is being fenced', { fencings: [fencing(0, { status: 'pending', at: null })] }, 'waits'],
  ['could not be fenced', { fencings: [fencing(5, { status: 'failed' })], settled: false }, 'waits'],
  ['is a member again', { member: true, lastFenced: 9 }, 'waits'],
  ['has left cleanly, and was only unfenced', { fencings: [fencing(5, { action: 'on' })] }, 'fences'],
])('dlm_stonith for a node that %s', async (_, given, expected) => {
  expect(await outcome('dlm_stonith', { ...given, input: `node=2\nfail_time=${now - 10}\n` })).toBe(expected)
})

test('dlm_stonith fences a member that DLM has not accepted after two minutes, and refuses incomplete input', async () => {
  expect(await outcome(`dlm_stonith -n 2 -t ${now - 120}`, { member: true })).toBe('fences')
  expect(await outcome('dlm_stonith', { input: 'node=2\n' })).toBe(exit.usage)
  expect(await outcome('dlm_stonith -n 7 -t 1')).toBe(exit.noHost)
})

test('crmadmin -S does not take a silent member for alive', async () => {
  const roundTrip = () => Promise.reject(new ToolError(exit.timeout, 'timed out'))
  expect(await outcome('crmadmin -t 3600ms -S b', { member: true })).toBe(0)
  expect(await outcome('crmadmin -t 3600ms -S b', { member: true, roundTrip })).toBe(exit.timeout)
  expect(await outcome('crmadmin -S a', { roundTrip })).toBe(0)
})

test('stonith_admin --tolerance accepts only a recent success of the same action', async () => {
  const after = (event: object) => outcome('stonith_admin --tolerance 5s --tag drbd --reboot b', { fencings: [event] })
  const events = [fencing(4), fencing(6), fencing(4, { status: 'failed' }), fencing(4, { action: 'on' })]
  expect(await Promise.all(events.map(after))).toEqual([0, 'fences', 'fences', 'fences'])
})

test('stonith_admin unfences, and passes a valid delay on', async () => {
  const asked = []
  const ask = async request => asked.push(request)
  const codes = []
  for (const words of ['-U b', '-F b --delay 5', '-B b -y -1', '-F b --delay soon', '-F b --delay=-2'])
    codes.push(await outcome(`stonith_admin ${words}`, { ask }))
  expect(codes).toEqual([0, 0, 0, exit.usage, exit.usage])
  expect(asked).toMatchObject([{ action: 'on' }, { action: 'off', delay: 5 }, { action: 'reboot', delay: -1 }])
})

test('cibadmin takes a timeout', async () => {
  expect([await outcome('cibadmin -Q -t 1'), await outcome('cibadmin -Q -t soon')]).toEqual([0, exit.usage])
})
