import type { AwaitSave } from '../../../gen/totem/saves.ts'
import { random } from '../../core/random.ts'
import type { Node, NodeStep } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import { recordedLines } from '../../trace/conf-lines.ts'
import type { SaveOrder } from '../../trace/format.ts'
import type { Origin } from '../../trace/record.ts'
import { withCurrentViews } from '../earlier/views.ts'
import { signalDispatcher } from '../groups/listeners.ts'
import { backgroundSaves, type Disk } from '../host/background-saves.ts'
import { createHost, type Host } from '../host/host.ts'
import { type Ports, witnessed } from '../host/ports.ts'
import { openStore, type StoreOptions } from '../host/store.ts'
import type { DiskReports } from './disk-reports.ts'
import type { RecorderPorts } from './recorders.ts'
import type { Service } from './service.ts'
import type { System } from './system.ts'

/** The reserve for a full disk, for a host whose state is a few numbers, and for one that has resources. */
const smallReserveBytes = 16 * 2 ** 10
export const largeReserveBytes = 128 * 2 ** 10

export interface HostOptions extends Pick<Ports, 'send' | 'multicast'>, Omit<StoreOptions, 'files'> {
  /** A daemon with several hosts gives each its own name, folder and trace. */
  readonly name?: string
  readonly folder?: string
  readonly trace?: string
  readonly saves: SaveOrder
  /** Whether a sick disk is also noticed while nothing is saved. */
  readonly probesDisk?: boolean
  /** The text of the corosync.conf from which the node was configured. */
  readonly file?: string | undefined
  /** Why the folder has no state although it was used, as a clause. */
  readonly loss?: string | undefined
}

export interface ServedHost extends Host, Pick<Ports, 'witness'> {
  /** The number of earlier process starts. */
  readonly incarnation: number
  readonly disk: Disk
  /** Adds services that take the signals of this host. */
  readonly serve: (services: readonly Service[]) => void
  /** Stops the host, and closes its services and traces. Its stored state remains. */
  readonly remove: () => Promise<unknown>
}

interface Surroundings {
  readonly folder: string
  readonly seed: number
  readonly system: System
  readonly recorder: RecorderPorts
  readonly origin: Origin
  readonly disks: DiskReports
  readonly serve: ServedHost['serve']
  readonly beforeInput: () => void
  readonly onHalt: (why: Error) => void
}

/** Opens the store of one host of a daemon, and connects the host to it, to its traces and to its services. */
export function openHost(node: Node, options: HostOptions, around: Surroundings): Omit<ServedHost, 'remove'> {
  const { folder = around.folder, send, multicast, saves: order, file, adapt = stored => stored } = options
  const { recorder, origin, disks, beforeInput, onHalt } = around
  const { clock, files } = around.system
  const [{ stack }, { witness }] = [node, recorder]
  const store = openStore(folder, stack, node.self, {
    reserveBytes: smallReserveBytes,
    ...options,
    files,
    adapt: stored => adapt(withCurrentViews(stored)),
  })
  const saves = backgroundSaves(store, {
    stack,
    clock,
    files,
    witness,
    timing: () => disks.timeSave(folder),
    probes: options.probesDisk,
  })
  const { save, isSettled, disk } = saves
  const outputs = witnessed(witness, { save, send, ...(multicast && { multicast }) })
  const sendWhenSaved: Ports['send'] = (to, message) =>
    disk.whenSaved(stored => (stored ? outputs.send(to, message) : witness?.send([to], message, () => undefined)))
  const observers: ((step: NodeStep) => void)[] = []
  const ports: Ports = {
    now: clock.now,
    after: clock.after,
    ...recorder,
    ...(order === 'beforeSends' ? { send: sendWhenSaved } : outputs),
    save,
    isSettled,
    choose: random(around.seed).between,
    observe: step => {
      for (const observe of observers) observe(step)
    },
  }
  const { incarnation, state } = store.kept
  const lost = store.wasDamaged ? 'its state file was damaged' : options.loss
  const host = createHost(node, ports, {
    incarnation,
    changes: true,
    saves: order,
    origin: witness && {
      ...origin,
      ...(store.wasBlank && { blank: true }),
      ...(lost && { lost }),
      ...(file && { file: recordedLines(file) }),
    },
    beforeInput,
    onHalt,
    ...(state && { kept: state }),
  })

  function serve(services: readonly Service[]): void {
    around.serve(services)
    observers.push(signalDispatcher(services.flatMap(({ handlerFor }) => (handlerFor ? [{ handlerFor }] : []))))
    observers.push(...services.flatMap(one => one.observe ?? []))
  }

  around.serve([{ close: saves.close }, { close: disks.watch(folder, disk) }])
  return { ...host, incarnation, disk, witness, serve }
}

/** Answers the signals of `spec/totem/saves.mu`. */
export function saveService({ disk, sendSignal }: ServedHost): Service {
  const answer = ({ owner, number }: AwaitSave): void =>
    disk.whenSaved(stored => sendSignal(rec({ kind: 'SaveEnded', owner, number, stored })), owner)
  return { handlerFor: kind => (kind === 'AwaitSave' ? signal => answer(signal as AwaitSave) : undefined) }
}
