import { readFileSync } from 'node:fs'
import { ask, openControl } from '../control/control.ts'
import { type Clock, realClock } from '../host/clock.ts'
import { type Files, realFiles } from '../host/files.ts'
import type { OpenLinks } from '../ring/tls/links.ts'
import { openUdp } from '../ring/udp.ts'

/** What a daemon asks of its operating system. The simulation has another, and changes nothing else. */
export interface System {
  readonly clock: Clock
  readonly files: Files
  readonly openUdp: typeof openUdp
  readonly openLinks: OpenLinks
  readonly openControl: typeof openControl
  /** A request to the control socket of another daemon on this machine. */
  readonly ask: typeof ask
  /** Changes at each boot of the machine. It is empty where the system does not say. */
  readonly bootId: () => string
}

/** Most daemons never load TLS. */
const openLinks: OpenLinks = async options => (await import('../ring/tls/mesh.ts')).openMesh(options, realClock)

function bootId(): string {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
  } catch {
    return ''
  }
}

export const realSystem: System = { clock: realClock, files: realFiles, openUdp, openLinks, openControl, ask, bootId }
