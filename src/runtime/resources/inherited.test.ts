import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Inherited } from '../../../gen/cluster/messages.ts'
import type { Operation } from './agents/operation.ts'
import type { ResourceContext } from './context.ts'
import { inheritance } from './inherited.ts'
import { cib, clusterIn, job, meta, trial } from './testing/cib.ts'
import { promptWriter } from './testing/writer.ts'

const withAddress = (ip: string) => clusterIn(cib(trial('web', meta({ ip }, 'instance_attributes'))))
const [first, second] = [withAddress('1'), withAddress('2')]
const call = { resource: 'web', parameters: new Map([['ip', '1']]), meta: new Map() } as unknown as Operation
const probe = job('web', 'monitor', { expected: 7 })

function daemon(disk: { text?: string }, cluster = first) {
  const inputs: Inherited[] = []
  const files = {
    size: () => disk.text?.length,
    read: () => disk.text,
    rename: () => {},
    syncFolder: () => {},
    write: (_: string, text: string) => Object.assign(disk, { text }),
  }
  const made = inheritance('state', {
    cluster: () => cluster,
    here: () => 0,
    log: () => {},
    writer: promptWriter(files),
    sendSignal: (signal: Inherited) => inputs.push(signal),
    system: { files, bootId: () => 'boot', clock: { after: () => () => {} } },
  } as unknown as ResourceContext)
  made.announce()
  return { ...made, probes: inputs.flatMap(one => [...one.probes]) }
}

test('the next daemon probes a resource with the parameters of its start, until it was stopped', () => {
  const disk = {}
  const old = daemon(disk)
  old.note(job('web', 'start'), call)
  old.close()
  expect(daemon(disk).probes).toEqual([[probe, false]])
  const next = daemon(disk, second)
  expect(next.probes).toEqual([[probe, true]])
  expect(next.probeOf(probe)?.parameters.get('ip')).toBe('1')
  next.note(job('web', 'stop'), call, { status: 0, code: 0 })
  next.close()
  expect(daemon(disk).probes).toEqual([])
})

test('a damaged file counts as empty', () => {
  fc.assert(fc.property(fc.oneof(fc.string(), fc.json()), text => daemon({ text }).probes.length === 0))
})
