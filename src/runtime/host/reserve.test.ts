import { execFileSync, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, onTestFinished, test } from 'vitest'
import { Evs } from '../../../gen/totem/evs.ts'
import type { AnyMachine } from '../../core/machine.ts'
import type { NodeState, Stack } from '../../core/stack.ts'
import { usually } from '../../testing/random.ts'
import { type Files, realFiles } from './files.ts'
import { PortError } from './host.ts'
import { openStore, StoreError } from './store.ts'
import { openRotating } from './trace-rotation.ts'

const machineOf = (name: string, kind: string) =>
  ({ ...Evs, name, state: [{ name: 'value', durable: true, shape: { kind } }] }) as unknown as AnyMachine
const stack: Stack = { name: 'Two', machines: [machineOf('Ring', 'int'), machineOf('Cib', 'text')] }
const stateOf = (ring: number, cib: { readonly value: string }) => [{ value: ring }, cib] as unknown as NodeState
const open = (files: Files, folder = '/state') =>
  openStore(folder, stack, 1, { files, reserveBytes: 4096, deferrable: 'Cib' })
const valuesIn = (files: Files, folder?: string) =>
  open(files, folder).kept.state?.map(one => (one as unknown as { value: unknown }).value)
/** A text that does not compress. */
const noise = (seed: number, bytes: number): { value: string } => ({
  value: createHash('shake256', { outputLength: bytes / 2 })
    .update(String(seed))
    .digest('hex'),
})
const [small, large] = [noise(1, 100), noise(2, 100_000)]

/** It is full after `space` more allocations, and its power fails during the call after `calls` whole ones. */
function memoryDisk() {
  let named = new Map<string, { text: string }>()
  let synced = new Map(named)
  const disk = {
    calls: Number.POSITIVE_INFINITY,
    space: Number.POSITIVE_INFINITY,
    file: (name: string) => named.get(name) as { text: string },
  }
  function call(): void {
    if (disk.calls-- <= 0) throw new Error('no power')
  }
  function allocate(): void {
    if (disk.space-- <= 0) throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC' })
  }
  const written = (text: string, whole = disk.calls > 0): string => (whole ? text : text.slice(0, 40))
  const files: Files = {
    makeFolder: () => undefined,
    size: name => named.get(name)?.text.length,
    read: name => disk.file(name).text,
    write: (name, text) => {
      named.set(name, { text: written(text, disk.calls > 0 && disk.space > 0) })
      call()
      allocate()
    },
    append: (name, text) => {
      disk.file(name).text += written(text, disk.calls > 0 && disk.space > 0)
      call()
      allocate()
    },
    overwrite: (name, text) => {
      expect(text.length).toBeLessThanOrEqual(disk.file(name).text.length)
      disk.file(name).text = written(text) + disk.file(name).text.slice(written(text).length)
      call()
    },
    rename: (from, to) => {
      call()
      allocate()
      named.set(to, disk.file(from)).delete(from)
    },
    syncFolder: () => {
      call()
      synced = new Map(named)
    },
  }
  const losePower = (undo: boolean): void => {
    if (undo) named = new Map(synced)
    disk.calls = Number.POSITIVE_INFINITY
  }
  return Object.assign(disk, { files, losePower })
}

describe('a store on a full disk', () => {
  test('has the old state or the new one wherever the disk fills up and the power fails', async () => {
    const space = fc.constantFrom(0, 0, 0, 1, 2, 3, 4, 1000)
    const change = fc.record({ space, cibBytes: fc.constantFrom(0, 0, 100, 5000, 70_000) })
    const incarnation = fc.record({
      space,
      changes: fc.array(change, { maxLength: 5 }),
      calls: fc.nat(25),
      undo: fc.boolean(),
    })
    await fc.assert(
      fc.property(fc.array(incarnation, { maxLength: 5 }), incarnations => {
        const disk = memoryDisk()
        open(disk.files).save(stateOf(0, small))
        let [ring, rings, cibs] = [0, [0], [small.value]]
        for (const { space, changes, calls, undo } of [
          ...incarnations,
          { space: 0, changes: [], calls: 99, undo: false },
        ]) {
          Object.assign(disk, { calls, space })
          try {
            const store = open(disk.files)
            const [found, foundCib] = store.kept.state as unknown as [{ value: number }, { value: string }]
            expect([rings.includes(found.value), cibs.includes(foundCib.value)]).toEqual([true, true])
            let cib = foundCib
            ;[rings, cibs] = [[found.value], [cib.value]]
            for (const one of changes) {
              disk.space = one.space
              if (one.cibBytes > 0) cib = noise(ring, one.cibBytes)
              const stored = cibs
              ;[rings, cibs] = [
                [...rings, ++ring],
                [...cibs, cib.value],
              ]
              store.save(stateOf(ring, cib))
              ;[rings, cibs] = [[ring], store.disk.isComplete() ? [cib.value] : stored]
            }
          } catch (error) {
            if (!(error instanceof PortError && error.message.endsWith('no power'))) throw error
          }
          disk.losePower(undo)
        }
      }),
      { numRuns: usually(300) },
    )
  })

  test('loses nothing if one copy of the reserve is damaged, and is an error if both are', () => {
    for (const damaged of [[1], [2], [1, 2]]) {
      const disk = memoryDisk()
      const { save } = open(disk.files)
      disk.space = 0
      for (const ring of [1, 2]) save(stateOf(ring, small))
      for (const copy of damaged) disk.file(`/state/kept_1.reserve-${copy}`).text = 'x'.repeat(4096)
      if (damaged.length === 2) expect(() => open(disk.files)).toThrow(StoreError)
      else expect(valuesIn(disk.files)).toEqual([2, small.value])
    }
  })

  test('fails to save if it has no reserve', () => {
    const disk = memoryDisk()
    const { save } = openStore('/state', stack, 1, { files: disk.files })
    disk.space = 0
    expect(() => save(stateOf(1, small))).toThrow(PortError)
  })
})

const canMount = spawnSync('unshare', ['--mount', 'mount', '-t', 'tmpfs', 'tmpfs', tmpdir()]).status === 0

describe.runIf(canMount && process.geteuid?.() === 0).each([
  ['blocks', 2 ** 21],
  ['inodes', 0],
])('a tmpfs without free %s', (_, fillerBytes) => {
  function mounted() {
    const folder = mkdtempSync(path.join(tmpdir(), 'muster-full-'))
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=1m,nr_inodes=16,mode=700', 'tmpfs', folder])
    onTestFinished(() => {
      execFileSync('umount', [folder])
      rmSync(folder, { recursive: true })
    })
    const fillers = Array.from({ length: 16 }, (_, i) => path.join(folder, `filler-${i}`))
    const write = (): void => {
      for (const file of fillers) writeFileSync(file, Buffer.alloc(fillerBytes))
    }
    const free = (): void => {
      for (const file of fillers) rmSync(file, { force: true })
    }
    return { folder, fill: () => expect(write).toThrow(/ENOSPC/), free }
  }

  test('takes small changes, and a large one when there is space again', () => {
    const { folder, fill, free } = mounted()
    open(realFiles, folder).save(stateOf(1, small))
    fill()
    open(realFiles, folder).save(stateOf(2, noise(3, 100)))
    expect(valuesIn(realFiles, folder)).toEqual([2, noise(3, 100).value])

    const { save, disk, checkDisk, kept } = open(realFiles, folder)
    expect([kept.incarnation, disk.isFull()]).toEqual([3, true])
    save(stateOf(3, large))
    expect(checkDisk()).toBe(false)
    expect([disk.isFull(), disk.isComplete()]).toEqual([true, false])
    free()
    expect(checkDisk()).toBe(true)
    save(stateOf(3, large))
    expect([disk.isFull(), disk.isComplete()]).toEqual([false, true])
    expect(valuesIn(realFiles, folder)).toEqual([3, large.value])
  })

  test('suspends a trace, which resumes in a new file', () => {
    const { folder, fill, free } = mounted()
    const [file, logged] = [path.join(folder, 'trace'), [] as string[]]
    let now = 0
    const trace = openRotating(file, 'hidden', 20_000, { now: () => now, log: text => logged.push(text) })
    const step = (line: string): void => {
      now += 10_000
      trace.rotate?.(() => 'header')
      trace.record(line)
    }
    step('first')
    fill()
    for (let i = 0; i < 3; i++) step('x'.repeat(10_000))
    free()
    step('last')
    trace.close()
    expect(readFileSync(file, 'utf8')).toBe('header\nlast\n')
    expect(readFileSync(`${file}.1`, 'utf8')).toMatch(/^first\n/)
    expect(logged).toEqual([expect.stringContaining('suspended'), expect.stringContaining('resumes')])
  })
})
