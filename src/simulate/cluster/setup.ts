import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'

/** The simulated system: its configuration files and its hardware. */
export interface Setup {
  readonly sites: readonly SiteSetup[]
  /** Present with two sites. A site's member runs on its first machine, unless it floats. The arbitrator has its own machine. */
  readonly booth?: {
    readonly conf: BoothConf
    /** Resources that depend on a ticket, in any role or only when promoted. */
    readonly dependents: Dependents
    /** The ticket of each dependent that does not need `mainTicket`. */
    readonly otherTickets?: ReadonlyMap<string, string>
    /** Other resources are ordered after a dependent, so its stop may wait for theirs. */
    readonly ordered?: boolean
    readonly lossPolicy: string
    /** Each site runs its booth member as the cluster resource `member`. */
    readonly floating: boolean
    readonly tls: boolean
    /** The schedule includes `bid` and `release` commands. */
    readonly bids: boolean
    /** The ticket has `mode = manual`. */
    readonly manual: boolean
    /** The owner sends each change of the ticket's resources to the other site. */
    readonly replicated: boolean
    /** There are spare arbitrators, and the schedule edits booth.conf. */
    readonly changes?: boolean
    /** The members hear from their clusters how long a stop takes. Otherwise they hear 0, so no margin hides an error in a lease. */
    readonly measures?: boolean
    /** Only the first site has the times of `conf`. The other members have a shorter lease, and no `acquire-after`. */
    readonly unequal?: boolean
  }
  /** The satellites attach to the first site. */
  readonly satellites?: SatellitesSetup
  /** Resource agents die with their daemon, and their services may complete the action later. */
  readonly agentsDie?: boolean
  /** The milliseconds that a daemon may need to prepare a change of the CIB. */
  readonly longestPreparation?: number
  /** The schedule is an ordinary day: many commands, and few faults or none. */
  readonly ordinaryDay?: boolean
  /** Machines that are not in the first nodelist. The schedule adds them, or puts them in the place of others. */
  readonly spares?: readonly Spare[]
  /** A primitive with drawn `on-fail` policies, of which several operations fail. It may need the operator to recover. */
  readonly troubled?: string
  /** Two operators keep further resources in a text, and apply random edits of it. */
  readonly texts?: boolean
  /** An agent on each node writes a permanent attribute again and again, with a pause of this many milliseconds. */
  readonly writersPause?: number
  /** The agents of all promotable clones set promotion scores, from their start on. A drawn CIB has a parameter for that. */
  readonly agentsScore?: boolean
  /** Arbitrary starts and promotions are proposed beside the scheduler's, and only the gate's guarantees are checked. */
  readonly proposals?: boolean
  /** One line for reports. */
  readonly summary: string
}

export type Dependents = ReadonlyMap<string, 'Started' | 'Promoted'>

export interface Spare {
  readonly name: string
  readonly nodeid: number
}

export interface SatellitesSetup {
  readonly count: number
  /** Each satellite has a CPG client in a group of about `groupSize`, which sends every `speakEvery` ms on average. */
  readonly groupSize: number
  readonly speakEvery: number
  readonly preferring: boolean
  /** The first `remotes` satellites are also nodes in the CIB. */
  readonly remotes?: number
  /** Settings of the machine `Parent`. */
  readonly limits?: Readonly<Record<string, number>>
}

export const firstSatellite = 1001
export const satelliteName = (i: number): string => `s${i + 1}`

export interface SiteSetup {
  readonly conf: CorosyncConf
  /** Each reload alternates between `conf` and this one. */
  readonly otherConf?: CorosyncConf
  readonly cib: string
  /** Keyed by the `ip` parameter of a fence device. A device without an entry switches the node that the request names. */
  readonly switches: ReadonlyMap<string, PowerSwitch>
  /** Each machine runs sbd, with a disk that all share. */
  readonly hasSbd?: boolean
  /** The promotable clone of `drbdResource` replicates its data between the first two machines. */
  readonly hasDrbd?: boolean
}

export interface PowerSwitch {
  /** The machine at each plug. */
  readonly plugs: ReadonlyMap<string, string>
  /** The power supplies that it switches on each machine. If there are none, it reports success and does nothing. */
  readonly supplies: readonly Supply[]
  /** A node that cannot reach it. */
  readonly notFrom?: string
  /** Whether its agent has the action `list`. */
  readonly lists: boolean
  /** Its `list` always fails. */
  readonly listFails?: boolean
  /** A storage switch has one of each machine's two paths. */
  readonly path?: Supply
}

export type Supply = 'left' | 'right'
export const bothSupplies: readonly Supply[] = ['left', 'right']
export const arbitrator = 'arbitrator'
export const spareArbitrators: readonly string[] = ['arbitrator2', 'arbitrator3']
export const drbdResource = 'db'
export const memberResource = 'member'
/** The resource that may run only at a site that does not own the ticket. */
export const replica = 'replica'

/** The first ticket of each booth.conf. Bids, handlers and the changes of members concern this one. */
export const mainTicket = 'shop'

export function ticketOf({ booth }: Setup, resource: string): string {
  return booth?.otherTickets?.get(resource) ?? mainTicket
}

export function dependentsOf(setup: Setup, ticket: string): Dependents {
  return new Map([...(setup.booth?.dependents ?? [])].filter(([name]) => ticketOf(setup, name) === ticket))
}

export function namesIn({ conf }: SiteSetup): string[] {
  return conf.nodes.map(one => one.name ?? one.address)
}

/** The time after which the ring has noticed the loss of a node. */
export function membershipTime({ conf, otherConf = conf }: SiteSetup): number {
  return Math.max(...[conf, otherConf].map(({ totem }) => totem.token + totem.consensus))
}

/** Whether each fence device is reachable from at least one of these nodes. */
export function reachDevices({ switches }: SiteSetup, nodes: readonly { readonly name: string }[]): boolean {
  return nodes.length > 0 && [...switches.values()].every(({ notFrom }) => nodes.some(one => one.name !== notFrom))
}
