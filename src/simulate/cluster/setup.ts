import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'

/** What is simulated: configuration files, and the hardware behind them. */
export interface Setup {
  readonly sites: readonly SiteSetup[]
  /** With two sites. Each has its member on its first machine, unless that floats, and the arbitrator has a machine of its own. */
  readonly booth?: {
    readonly conf: BoothConf
    /** Resources that depend on the ticket, in any role or only when promoted. */
    readonly dependents: ReadonlyMap<string, 'Started' | 'Promoted'>
    readonly lossPolicy: string
    /** The members are the resource `member` of their sites. */
    readonly floating: boolean
    readonly tls: boolean
    /** Operators bid and release. */
    readonly bids: boolean
    /** The ticket has `mode = manual`. */
    readonly manual: boolean
    /** The owner sends each change of the ticket's resources to the other site. */
    readonly replicated: boolean
  }
  /** Of the first site. */
  readonly satellites?: SatellitesSetup
  /** One line for reports. */
  readonly summary: string
}

export interface SatellitesSetup {
  readonly count: number
  /** Each has a client in a group of about so many, which sends once in so many milliseconds on average. */
  readonly groupSize: number
  readonly speakEvery: number
  readonly preferring: boolean
  /** So many of them, the first, are nodes of the CIB. */
  readonly remotes?: number
  /** Settings of the machine `Parent`. */
  readonly limits?: Readonly<Record<string, number>>
}

export const firstSatellite = 1001
export const satelliteName = (i: number): string => `s${i + 1}`

export interface SiteSetup {
  readonly conf: CorosyncConf
  readonly cib: string
  /** By the `ip` parameter of a fence device. Any other device switches the node that it is asked for. */
  readonly switches: ReadonlyMap<string, PowerSwitch>
}

export interface PowerSwitch {
  /** The machine at each plug. */
  readonly plugs: ReadonlyMap<string, string>
  /** Which power supplies of a machine it switches. With none it reports success and does nothing. */
  readonly supplies: readonly Supply[]
  /** A node that cannot reach it. */
  readonly notFrom?: string
  /** Whether its agent has the action `list`. */
  readonly lists: boolean
}

export type Supply = 'left' | 'right'
export const bothSupplies: readonly Supply[] = ['left', 'right']
export const arbitrator = 'arbitrator'
export const memberResource = 'member'
/** It depends on not owning the ticket. */
export const replica = 'replica'

export function namesIn({ conf }: SiteSetup): string[] {
  return conf.nodes.map(one => one.name ?? one.address)
}

/** Whether these nodes together reach all fence devices. */
export function reachDevices({ switches }: SiteSetup, nodes: readonly { readonly name: string }[]): boolean {
  return nodes.length > 0 && [...switches.values()].every(({ notFrom }) => nodes.some(one => one.name !== notFrom))
}
