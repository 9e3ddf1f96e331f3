import { existsSync, statSync } from 'node:fs'
import type { Host } from '../../lab/hosts/host.ts'
import type { Lab } from '../../lab/hosts/lab.ts'

const logFile = 'pacemaker/pacemaker.log'
/** In milliseconds: about the token and consensus timeouts together. */
const noticed = 2.5 * Number(process.env.MUSTER_TOKEN ?? 3000)

interface Controller {
  readonly pid: string
  readonly isDc: boolean
  readonly quorate: boolean
}

/** Follows which hosts are Pacemaker's DC and believe that they have quorum. It reads their logs, which a cut does not hide. */
export class Coordinators {
  /** Each time that there were several without a cut, or for longer than a cut explains. */
  readonly overlaps: string[] = []
  /** The longest time with several, in milliseconds. */
  longest = 0
  readonly #lab: Lab
  readonly #read = new Map<Host, { readonly size: number; readonly controller: Controller }>()
  readonly #timer = setInterval(() => this.#sample(), 50).unref()
  #last = { names: '', count: 0, since: 0 }
  #cut = false

  constructor(lab: Lab) {
    this.#lab = lab
  }

  get now(): readonly Host[] {
    return this.#lab.hosts.filter(host => {
      const { pid, isDc, quorate } = this.#controllerOf(host)
      return isDc && quorate && host.powered && existsSync(host.file(`/proc/${pid}`))
    })
  }

  /**
   * Allows a short overlap while `steps` cut or heal the network. It happens on corosync too: each side notices a cut by its own
   * timers, and a merge gives both DCs quorum until they have held an election.
   */
  async duringCut(steps: () => Promise<void>): Promise<void> {
    this.#cut = true
    await steps()
    this.#cut = false
  }

  close(): void {
    clearInterval(this.#timer)
  }

  #sample(): void {
    const hosts = this.now
    const names = hosts.map(host => host.name).join(' and ')
    const lasted = this.#last.count > 1 ? performance.now() - this.#last.since : 0
    if (lasted > noticed && this.longest <= noticed) this.overlaps.push(`${this.#last.names} for over ${noticed} ms`)
    this.longest = Math.max(this.longest, lasted)
    // A sweep is not atomic: it could see both ends of a handover. A second one cannot.
    if (names === this.#last.names || this.now.length !== hosts.length) return
    this.#last = { names, count: hosts.length, since: performance.now() }
    this.#lab.log(`DC with quorum: ${names || 'none'}`)
    if (hosts.length > 1 && !this.#cut) this.overlaps.push(names)
  }

  #controllerOf(host: Host): Controller {
    const size = statSync(host.disk(`log/${logFile}`), { throwIfNoEntry: false })?.size ?? 0
    const known = this.#read.get(host)
    if (known?.size === size) return known.controller
    const controller = lastController(host.log(logFile))
    this.#read.set(host, { size, controller })
    return controller
  }
}

function lastController(log: string): Controller {
  let last: Controller = { pid: '', isDc: false, quorate: false }
  const events =
    /pacemaker-controld +\[(\d+)\].*(Starting Pacemaker|Taking over DC|DC role released|Quorum acquired|Quorum lost)/g
  for (const [, pid = '', event = ''] of log.matchAll(events))
    if (event.startsWith('Starting')) last = { pid, isDc: false, quorate: false }
    else if (event.startsWith('Quorum')) last = { ...last, quorate: event === 'Quorum acquired' }
    else last = { ...last, isDc: event === 'Taking over DC' }
  return last
}
