import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import type { RecordingSystem, System } from '../../../src/runtime/daemon/system.ts'
import { every } from '../../../src/runtime/host/clock.ts'
import { changeNow } from '../../../src/runtime/host/file-work.ts'
import type { FileChange, Files } from '../../../src/runtime/host/files.ts'
import type { SegmentFiles } from '../../../src/runtime/host/segment-files.ts'
import { fileCallWitness, witnessFileCall } from '../../../src/runtime/host/witness.ts'
import type { Machine, Process, World } from '../../../src/simulate/cluster/world.ts'
import type { FileCall } from '../../../src/trace/observations.ts'
import { segmentName } from '../../../src/trace/segments.ts'

/** The segments of one recording on one machine. */
export interface Store {
  readonly machine: Machine
  /** `node`, or that of a ticket. */
  readonly name: string
  readonly segments: { readonly time: number; text: string }[]
}

const storeLimit = 2 ** 30

/** Has every daemon of a simulated run record itself, with the production recorder and witness. */
export function recordDaemons(world: World): Store[] {
  const stores: Store[] = []

  function storeOf(machine: Machine, name: string): Store {
    const store = stores.find(one => one.machine === machine && one.name === name) ?? { machine, name, segments: [] }
    if (!stores.includes(store)) stores.push(store)
    return store
  }

  world.equip = (process, system: System) => {
    const { machine } = process
    const { clock } = system
    const origin = clock.wall() - clock.now()
    const recording: RecordingSystem = {
      clock: { now: () => origin + clock.now(), every: (ms, tick) => every(clock, ms, tick) },
      segmentFiles: folder => segmentsOf(storeOf(machine, path.basename(folder)), process),
      clockName: () => `${machine.index} ${machine.bootedAt}`,
    }
    return { storeLimit, system: { ...system, recording, files: witnessed(system.files) } }
  }
  return stores
}

/** Writes a store below a folder of its machine, and returns its files. */
export function writeStore({ machine, name, segments }: Store, folder: string): string[] {
  const own = path.join(folder, machine.name, 'traces', name)
  mkdirSync(own, { recursive: true })
  return segments.map(({ time, text }, i) => {
    const file = path.join(own, segmentName({ number: i + 1, time }))
    writeFileSync(file, gzipSync(text, { level: 1 }))
    return file
  })
}

/** A process that ends loses what it has not flushed. */
function segmentsOf({ segments }: Store, process: Process): SegmentFiles {
  let pending = ''
  const flush = async (): Promise<number> => {
    const last = segments.at(-1)
    if (last && process.alive) last.text += pending
    pending = ''
    return 0
  }
  return {
    begin: time => flush().then(() => void (process.alive && segments.push({ time, text: '' }))),
    compress: async text => {
      pending += text
    },
    flush,
    end: async () => void (await flush()),
    abandon: async () => undefined,
  }
}

/** The system calls for which each call of the simulated disk stands. */
const systemCalls: Readonly<Record<FileChange[0], readonly FileCall[]>> = {
  write: ['write', 'sync'],
  append: ['write', 'sync'],
  overwrite: ['overwrite', 'sync'],
  rename: ['rename'],
  syncFolder: ['syncFolder'],
  remove: [],
}

function witnessed(files: Files): Files {
  const blocking = (...change: FileChange): void => {
    changeNow(files, change)
    for (const call of systemCalls[change[0]]) witnessFileCall(call)
  }
  return {
    ...files,
    write: (file, text) => blocking('write', file, text),
    append: (file, text) => blocking('append', file, text),
    overwrite: (file, text) => blocking('overwrite', file, text),
    rename: (from, to) => blocking('rename', from, to),
    syncFolder: folder => blocking('syncFolder', folder),
    inBackground: async change => {
      const note = fileCallWitness()
      await files.inBackground?.(change)
      for (const call of systemCalls[change[0]]) note(call)
    },
  }
}
