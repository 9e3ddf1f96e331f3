export interface NodeOptions {
  readonly config: string
  /** The default is the node of the nodelist that has this machine's address, or else its host name. */
  readonly id?: number
  readonly state?: string
  readonly trace?: string
  /** Bytes. */
  readonly traceLimit?: number
  /** The limit on the trace store in bytes, or 0 for none. */
  readonly record?: number
  readonly traceSecrets?: boolean
  /** Key files, of which the first encrypts outgoing traffic. The default is the configured key, if encryption is enabled. */
  readonly authkey?: readonly string[]
  /** The path of the control socket; the default is in the state folder. */
  readonly control?: string
  readonly seed?: number
  /** Whether votequorum follows votequorum(5) or corosync 3.1 where they differ. */
  readonly promises?: 'manual' | 'corosync31'
  /** `[ADDRESS:]PORT` */
  readonly metrics?: string
  readonly watchdog?: string
  readonly corosyncIpc?: boolean
  /** The configured groups with views. */
  readonly views?: readonly string[]
  /** The node ids that take part in views, separated by commas; the default is all nodes. */
  readonly viewNodes?: string
  readonly earlyViews?: boolean
  /** For a corosync.conf: the CIB to run. */
  readonly cib?: string
  readonly standby?: boolean
  /** For a booth.conf: the command that receives ticket changes. */
  readonly ticketCommand?: string
  /** For a booth.conf: the state folder of the node that receives ticket changes. */
  readonly siteState?: string
  /** For a booth.conf: registry mode, in which a ticket never has two owners. */
  readonly registry?: boolean
  /** For a booth.conf: the member is a resource of its site's cluster. */
  readonly floating?: boolean
  /** For a booth.conf: a site without state waits until all sites have answered. */
  readonly waitForAll?: boolean
  readonly boothProtocol?: boolean
  readonly plaintext?: boolean
  /** For a booth.conf: the folder with the member's certificates. */
  readonly tls?: string
  readonly tlsPort?: number
  /** For a booth.conf: the file with the settings for replication between sites. */
  readonly replication?: string
  /** The file that lists the satellites. */
  readonly satellites?: string
  readonly json?: boolean
}
