import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { printStatus } from '../report/status-text.ts'
import { configureNode } from '../runtime/control/configure.ts'
import { controlPath, openControl } from '../runtime/control/control.ts'
import type { Status } from '../runtime/control/event-log.ts'
import { authkey } from '../runtime/ring/authkey.ts'
import { satelliteConfig, startSatellite } from '../runtime/satellites/satellite-live.ts'
import { parentMachine, remoteStack, satelliteStack } from '../spec-loader/stacks.ts'
import { drain } from './satellites.ts'

function stateFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-satellite-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** Starts a satellite on this folder, and stops it again. */
async function statusOfRun(folder: string, resources: boolean): Promise<Status> {
  const made = configureNode(await (resources ? remoteStack : satelliteStack)(), 101, satelliteConfig)
  if ('refused' in made) throw new Error(made.refused.join('; '))
  const satellites = new Map([[101, { id: 101, address: '127.0.0.1', port: 0, parents: [], line: 1 }]])
  const live = await startSatellite({
    node: made.node,
    parent: await parentMachine(resources),
    folder,
    seed: 1,
    log: () => undefined,
    listing: {
      file: { file: 'list', key: 'key', ring: [], satellites, capacities: new Map() },
      key: authkey(new Uint8Array(32).fill(1)),
    },
  })
  const status = live.status() as Status
  // The second stop does not wait for a parent.
  live.stop()
  live.stop()
  await live.ended
  return status
}

test('a satellite keeps its state when --resources is added or removed', async () => {
  const folder = stateFolder()
  for (const [incarnation, resources] of [false, true, false, true].entries())
    expect(await statusOfRun(folder, resources)).toMatchObject({ incarnation })
})

test("a satellite's status has its uptime and parent, and no votes", async () => {
  const alone = await statusOfRun(stateFolder(), false)
  expect(printStatus(alone)).toMatch(/^satellite +101 \(up \d+\.\d s, process start 1\)\nparent +none\nquorate +no\n$/)
  const held = { ...alone, parent: 2, ring: '1.d', members: [1, 2], quorate: true, counters: { 'parents met': 1 } }
  expect(printStatus(held)).toMatch(
    /\nparent +node 2\nring +1\.d\nmembers +1 2\nquorate +yes\nconnections: parents met +1\n$/,
  )
})

test.each([
  [true, 'muster satellite: refused. It adopts satellites only as a last resort until: muster satellite undrain op1\n'],
  [false, 'muster satellite: refused\n'],
])('a refused drain says whether the parent stays drained: %s', async (drained, expected) => {
  const state = stateFolder()
  const report = {
    active: true,
    satellites: [],
    parents: [{ node: 1, name: 'op1', member: true, drained, satellites: 1 }],
  }
  const control = await openControl(controlPath(state), {
    answer: request => (request.do === 'satellites' ? report : { error: 'refused' }),
    gone: () => undefined,
  })
  onTestFinished(control.close)
  const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => written.mockRestore())
  expect(await drain({ state }, 'op1')).toBe(1)
  expect(written).toHaveBeenCalledWith(expected)
})
