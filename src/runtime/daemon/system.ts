import { readFileSync } from 'node:fs'
import { ask, openControl } from '../control/control.ts'
import { type Clock, realClock } from '../host/clock.ts'
import { type Files, realFiles } from '../host/files.ts'
import type { KnetOptions } from '../ring/knet/transport.ts'
import type { OpenLinks } from '../ring/tls/links.ts'
import { openUdp, type Transport } from '../ring/udp.ts'

/** A daemon's interface to the operating system. The cluster simulation replaces it. */
export interface System {
  readonly clock: Clock
  readonly files: Files
  readonly openUdp: typeof openUdp
  readonly openKnet: (options: KnetOptions) => Promise<Transport>
  readonly openLinks: OpenLinks
  readonly openControl: typeof openControl
  /** A request to the control socket of another daemon on this machine. */
  readonly ask: typeof ask
  /** Identifies the current boot of the machine. It is empty if the system provides no such id. */
  readonly bootId: () => string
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

export const realSystem: System = {
  clock: realClock,
  files: realFiles,
  openUdp,
  openKnet,
  openLinks,
  openControl,
  ask,
  bootId,
}
