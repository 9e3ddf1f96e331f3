import { readFileSync, readlinkSync } from 'node:fs'
import { uptime } from 'node:os'
import { ask, openControl } from '../control/control.ts'
import { openReaders } from '../control/readers.ts'
import { type Clock, realClock } from '../host/clock.ts'
import { type Files, realFiles } from '../host/files.ts'
import { type RecordFolder, recordsOf } from '../host/memory-folder.ts'
import { segmentFiles } from '../host/segment-files.ts'
import { ownClock, type WitnessClock } from '../host/witness.ts'
import type { KnetOptions } from '../ring/knet/transport.ts'
import type { OpenLinks } from '../ring/tls/links.ts'
import { openUdp, type Transport } from '../ring/udp.ts'

/** A daemon's interface to the operating system. The cluster simulation replaces it. */
export interface System {
  readonly clock: Clock
  /** The milliseconds for which the machine has been suspended since its boot, give or take a constant. */
  readonly suspended: () => number
  readonly files: Files
  /** The memory-backed folder of the daemon that has this state folder. */
  readonly memoryOf: (stateFolder: string) => RecordFolder
  readonly openUdp: typeof openUdp
  readonly openKnet: (options: KnetOptions) => Promise<Transport>
  readonly openLinks: OpenLinks
  readonly openControl: typeof openControl
  readonly openReaders?: typeof openReaders
  /** A request to the control socket of another daemon on this machine. */
  readonly ask: typeof ask
  /** Identifies the current boot of the machine. It is empty if the system provides no such id. */
  readonly bootId: () => string
  /** Without it, the traces are those of the real machine. */
  readonly recording?: RecordingSystem
}

export interface RecordingSystem {
  readonly clock: WitnessClock
  readonly segmentFiles: typeof segmentFiles
  /** Equal for the processes that share a monotonic clock, and empty if that is not known. */
  readonly clockName: () => string
}

/** Most daemons never load TLS. */
const openLinks: OpenLinks = async options => (await import('../ring/tls/mesh.ts')).openMesh(options, realClock)

const openKnet: System['openKnet'] = async options => (await import('../ring/knet/transport.ts')).openKnet(options)

function bootId(): string {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
  } catch {
    return ''
  }
}

function clockName(): string {
  try {
    return bootId() && `${bootId()} ${readlinkSync('/proc/self/ns/time')}`
  } catch {
    return bootId()
  }
}

export const realRecording: RecordingSystem = { clock: ownClock, segmentFiles, clockName }

export const realSystem: System = {
  clock: realClock,
  // The uptime is that of CLOCK_BOOTTIME.
  suspended: () => uptime() * 1000 - realClock.now(),
  files: realFiles,
  memoryOf: stateFolder => recordsOf(stateFolder),
  openUdp,
  openKnet,
  openLinks,
  openControl,
  openReaders,
  ask,
  bootId,
}
