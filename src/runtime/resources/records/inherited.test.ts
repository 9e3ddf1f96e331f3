import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { random } from '../../../core/random.ts'
import { createDisk } from '../../../simulate/cluster/hosts/disk.ts'
import type { Operation } from '../agents/operation.ts'
import { cib, clusterIn, job, meta, trial } from '../testing/cib.ts'
import { emptyMemory, recordsContext } from '../testing/records.ts'
import { inheritance } from './inherited.ts'
import { openRecords } from './records.ts'

const withAddress = (ip: string) => clusterIn(cib(trial('web', meta({ ip }, 'instance_attributes'))))
const [first, second] = [withAddress('1'), withAddress('2')]
const call = { resource: 'web', parameters: new Map([['ip', '1']]), meta: new Map() } as unknown as Operation
const emptyDisk = (full = () => false) => createDisk(random(1), () => 0, { full, fsyncFails: () => false })
const probe = job('web', 'monitor', { expected: 7 })

function daemon(files, cluster = first, memory = emptyMemory(), starts = 0) {
  const inputs = []
  const context = {
    ...recordsContext(files, memory),
    cluster: () => cluster,
    here: () => 0,
    sendSignal: one => inputs.push(one),
  }
  const made = inheritance(openRecords('/state', context), starts, context)
  made.announce()
  return { ...made, found: inputs[0], probes: inputs[0].active.items.map(one => [one.probe, one.changed]) }
}

test('the next daemon probes a resource with the parameters of its start, until it was stopped', () => {
  const disk = emptyDisk()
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

test('a start is found although the disk has taken nothing, and the disk gets it later', async () => {
  let isFull = true
  const [disk, memory] = [emptyDisk(() => isFull), emptyMemory()]
  daemon(disk, first, memory).note(job('web', 'start'), call)
  isFull = false
  const next = daemon(disk, second, memory)
  expect([next.probes, next.found.lastStart]).toEqual([[[probe, true]], 'ThisBoot'])
  await next.close(true)
  expect(daemon(disk).probes).toEqual([[probe, false]])
})

test('an orderly end counts for the next daemon alone, and leaves nothing in memory', async () => {
  const [disk, memory] = [emptyDisk(), emptyMemory()]
  await daemon(disk, first, memory, 4).close(true)
  expect(memory.names()).toEqual([])
  expect([daemon(disk).found.finishedStart, daemon(disk).found.finishedStart]).toEqual([5, 0])
  await daemon(disk, first, memory, 6).close(false)
  expect(daemon(disk).found.finishedStart).toBe(0)
})

test('a damaged record counts as empty', async () => {
  const names = ['active-resources.json', 'active-0', 'remembered-instances.json', 'last-boot', 'finished-start']
  const isEmpty = (name, text, inMemory) => {
    const [disk, memory] = [emptyDisk(), emptyMemory()]
    if (inMemory) memory.write(name, text)
    else disk.write(`/state/${name}`, text)
    const { probes, found } = daemon(disk, first, memory)
    return probes.length === 0 && found.remembered.size === 0
  }
  await fc.assert(fc.property(fc.constantFrom(...names), fc.oneof(fc.string(), fc.json()), fc.boolean(), isEmpty))
})
