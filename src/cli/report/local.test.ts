import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { controlPath, openControl } from '../../runtime/control/control.ts'
import { recorders } from '../../runtime/daemon/recorders.ts'
import { realSystem } from '../../runtime/daemon/system.ts'
import { segmentText } from '../../trace/segments.ts'
import { localMembers } from './local.ts'

/** Collects from a daemon with two recordings, each of which gets an event when the status is asked for. */
async function collect(clock = realSystem.clock, header = 'header', event = 'latest', traceSecrets = false) {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-local-'))
  const traces = recorders({ folder, log: () => {}, storeLimit: 2 ** 20 }, { ...realSystem, clock })
  const hosts = ['a', 'b'].map(name => traces.open(name, undefined))
  function status() {
    for (const { store, traceTime } of hosts) if (store.admits(traceTime(), () => [header])) store.append(event)
  }
  const handlers = { ...traces.requests, status }
  const answer = request => handlers[request.do]?.() ?? { error: 'unknown' }
  const control = await openControl(controlPath(folder), { answer, gone: () => {} })
  onTestFinished(() => Promise.all([traces.close(), control.close()]).then(() => rmSync(folder, { recursive: true })))

  const [texts, problems] = [[], []]
  for await (const { name, content } of localMembers(
    { state: [folder], config: [], log: [], since: 0, traceSecrets },
    problems,
  ))
    if (name.endsWith('.gz')) texts.push(segmentText(content).toString())
  return { texts, problems }
}

test('the traces of a running daemon have every step before its status', async () => {
  expect(await collect()).toEqual({ texts: ['header\nlatest\n', 'header\nlatest\n'], problems: [] })
})

test('traces that are not written within ten seconds are named as incomplete', async () => {
  const after = (ms, fire) => (ms === 10_000 ? realSystem.clock.after(0, fire) : () => {})
  const { problems } = await collect({ ...realSystem.clock, after })
  expect(problems).toEqual([expect.stringContaining('lack the latest steps')])
})

test('a trace with the messages of applications in clear is taken only on request', async () => {
  const machines = [{ name: 'Cpg', module: 'groups/cpg', hash: '0123456789abcdef' }]
  const old = { muster: 'trace', version: 3, node: 1, incarnation: 0, stack: 'Corosync', machines, config: { Cpg: {} } }
  const { clock } = realSystem
  const sent = '{"input":{"kind":"signal","signal":{"kind":"CpgMcast","body":"secret"}}}'
  expect((await collect(clock, JSON.stringify(old))).texts).toHaveLength(2)
  expect(await collect(clock, JSON.stringify(old), sent)).toEqual({
    texts: [],
    problems: [expect.stringContaining('--trace-secrets')],
  })
  expect((await collect(clock, JSON.stringify(old), sent, true)).texts).toHaveLength(2)
  expect((await collect(clock, JSON.stringify({ ...old, masked: true }), sent)).texts).toHaveLength(2)
})
