import path from 'node:path'
import type { RecordingSystem, System } from '../../runtime/daemon/system.ts'
import { type Clock, every } from '../../runtime/host/clock.ts'
import { changeNow } from '../../runtime/host/file-work.ts'
import type { FileChange, Files } from '../../runtime/host/files.ts'
import type { SegmentFiles } from '../../runtime/host/segment-files.ts'
import { fileCallWitness, witnessFileCall } from '../../runtime/host/witness.ts'
import type { FileCall } from '../../trace/observations.ts'
import { changeInPool } from './hosts/delays.ts'
import { failure } from './hosts/disk.ts'
import { faultOn, type Machine, type Process, type World } from './world.ts'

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
      segmentFiles: folder => segmentsOf(world, process, clock, storeOf(machine, path.basename(folder))),
      clockName: () => `${machine.index} ${machine.bootedAt}`,
    }
    return { storeLimit, system: { ...system, recording, files: witnessed(system.files) } }
  }
  return stores
}

/** A process that ends loses what it has not flushed. */
function segmentsOf(world: World, process: Process, clock: Clock, { segments }: Store): SegmentFiles {
  let pending = ''
  const write = (sync: boolean, then?: () => void): Promise<void> =>
    changeInPool(world, process, clock, sync ? 'synced' : 'cached', () => {
      if (faultOn(world, process.machine, 'disk-full')) throw failure('ENOSPC', 'no space left on device')
      const last = segments.at(-1)
      if (last) last.text += pending
      pending = ''
      then?.()
    })
  return {
    begin: time => write(false, () => segments.push({ time, text: '' })),
    compress: async text => {
      pending += text
    },
    flush: sync => write(sync).then(() => 0),
    end: () => write(true),
    abandon: async () => {
      pending = ''
    },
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
