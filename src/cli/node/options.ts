export interface NodeOptions {
  readonly config: string
  /** Without it: the node of the nodelist whose address this machine has. */
  readonly id?: number
  readonly state?: string
  readonly trace?: string
  /** Bytes. */
  readonly traceLimit?: number
  readonly traceSecrets?: boolean
  /** Files of keys, the first to seal with; without it that of the configuration, if that encrypts. */
  readonly authkey?: readonly string[]
  /** The control socket, when it is not to be in the state folder. */
  readonly control?: string
  readonly seed?: number
  /** Whether votequorum keeps to its manual, or does as corosync 3.1 does where that differs. */
  readonly promises?: 'manual' | 'corosync31'
  /** `[ADDRESS:]PORT` */
  readonly metrics?: string
  readonly watchdog?: string
  readonly corosyncIpc?: boolean
  /** The group with views that the node takes part in. */
  readonly views?: string
  /** Node ids, separated by commas: who takes part in it, when not all nodes do. */
  readonly viewNodes?: string
  /** Of a corosync.conf: the CIB whose resources to run. Of a booth.conf: what tells the CIB; see `node-booth.ts`. */
  readonly cib?: string
  /** Of a booth.conf: whether never to have two owners. */
  readonly registry?: boolean
  /** Of a booth.conf: the member is a resource of its site's cluster. */
  readonly floating?: boolean
  /** Of a booth.conf: the folder of its certificates. */
  readonly tls?: string
  readonly tlsPort?: number
  /** Of a booth.conf: the file that says what is replicated between sites. */
  readonly replication?: string
  /** The file that says which satellites there are. */
  readonly satellites?: string
  readonly json?: boolean
}
