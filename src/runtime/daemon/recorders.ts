import { createHash } from 'node:crypto'
import path from 'node:path'
import { observationsVersion } from '../../trace/format.ts'
import type { ClockChange } from '../../trace/observations.ts'
import type { Origin } from '../../trace/record.ts'
import { storeFolder } from '../../trace/segments.ts'
import { awaitWithTimeout } from '../host/clock.ts'
import { realFiles } from '../host/files.ts'
import type { Log } from '../host/log.ts'
import type { Ports } from '../host/ports.ts'
import { openRotating } from '../host/trace-rotation.ts'
import { TraceStore } from '../host/trace-store.ts'
import { Witness } from '../host/witness.ts'
import type { Service } from './service.ts'
import { realRecording, type System } from './system.ts'
import { traceVerdicts } from './trace-verdicts.ts'

export interface RecorderOptions {
  /** A file for the full trace. */
  readonly trace?: string
  /** Records CIBs in that file without hiding their secrets. */
  readonly traceSecrets?: boolean
  /** The limit in bytes on that file and its rotated file together. */
  readonly traceLimit?: number | undefined
  /** The limit in bytes on the trace store. Without it, the daemon has none. */
  readonly storeLimit?: number | undefined
}

export type RecorderPorts = Pick<Ports, 'record' | 'rotate' | 'store' | 'witness' | 'traceTime'>

/** The traces of all hosts of a daemon. Their recordings share the limit of the store equally. */
export interface Recorders extends Service {
  /** The only host of a daemon has no name. */
  readonly open: (
    name: string | undefined,
    trace: string | undefined,
  ) => RecorderPorts & { readonly close: () => Promise<unknown> }
  readonly origin: () => Origin
  /** Those of the open recordings. */
  readonly witnesses: ReadonlySet<Witness>
}

const writeTimeoutMs = 10_000
/** A smaller difference between two clocks may be an error of the readings. */
const leastChangeMs = 100

/** Reads the clocks apart from `watchClock`, whose conclusions the trace is to check. */
function clockChanges({ clock, suspended }: Pick<System, 'clock' | 'suspended'>): () => ClockChange | undefined {
  let [lead, slept] = [clock.wall() - clock.now(), suspended()]
  return () => {
    if (Math.abs(clock.wall() - clock.now() - lead) < leastChangeMs) return undefined
    const [before, wall, asleep, after] = [clock.now(), clock.wall(), suspended(), clock.now()]
    const stepped = Math.round(wall - after - lead)
    if (after - before > leastChangeMs / 2 || Math.abs(stepped) < leastChangeMs) return undefined
    const change: ClockChange = { kind: 'clocks', stepped, suspended: Math.max(0, Math.round(asleep - slept)) }
    lead += stepped
    slept += change.suspended
    return change
  }
}

export function recorders(
  {
    folder,
    log,
    storeLimit,
    traceSecrets,
    traceLimit,
  }: RecorderOptions & { readonly folder: string; readonly log: Log },
  { clock, files, recording, suspended }: System,
): Recorders {
  const { clock: ownClock, segmentFiles, clockName } = recording ?? realRecording
  const traceTime = ownClock.now
  const witnesses = new Set<Witness>()
  let stores: readonly TraceStore[] = []
  const verdicts = traceVerdicts(folder, clock, log, () => stores.find(one => one.suspended)?.suspended)

  const closers = new Set<() => Promise<void>>()

  function openStore(name: string | undefined, total: number): TraceStore {
    const limit = (): number => total / Math.max(1, stores.length)
    const own = path.join(storeFolder(folder), name === undefined ? 'node' : `ticket.${encodeURIComponent(name)}`)
    const store = new TraceStore({ files: segmentFiles(own, limit), clock, traceTime, log, limit })
    stores = [...stores, store]
    if (!recording) verdicts.watch(path.basename(own))
    return store
  }

  /** A pause between the readings of the two clocks would shift the result, so the middle one of three is taken. */
  function origin(): Origin {
    const [, zero = 0] = [1, 2, 3].map(() => Math.round(traceTime() - clock.now())).sort((a, b) => a - b)
    const name = clockName()
    const id = createHash('sha256').update(name).digest('hex').slice(0, 16)
    return { observes: observationsVersion, masked: true, ...(name !== '' && { clock: { id, zero } }) }
  }

  return {
    origin,
    witnesses,
    open: (name, trace) => {
      const suspension = { now: clock.now, log: (text: string) => log('trace', text, 'warning') }
      const file =
        trace === undefined ? undefined : openRotating(trace, traceSecrets ? 'clear' : 'hidden', traceLimit, suspension)
      const store = storeLimit === undefined ? undefined : openStore(name, storeLimit)
      const witness =
        (file || store) && (recording || files === realFiles)
          ? new Witness(ownClock, clockChanges({ clock, suspended }))
          : undefined
      if (witness) witnesses.add(witness)
      const close = async (): Promise<void> => {
        closers.delete(close)
        if (witness) witnesses.delete(witness)
        await Promise.all([file, store, witness].map(one => one?.close()))
        stores = stores.filter(one => one !== store)
      }
      closers.add(close)
      return { record: file?.record, rotate: file?.rotate, store, witness, traceTime, close }
    },
    requests: {
      'traces-wait': async () => {
        const written = Promise.all(stores.map(one => one.written()))
        return { done: (await awaitWithTimeout(clock, writeTimeoutMs, written)) !== undefined }
      },
    },
    status: verdicts.status,
    metrics: verdicts.metrics,
    close: () => Promise.all([verdicts.close, ...closers].map(close => close())),
  }
}
