import { tags } from '../../../gen/tags.ts'
import type { TimedFault } from '../fault.ts'

/** The two daemons that a machine may have. */
export type Unit = 'node' | 'booth'

const daemonKinds = ['kill', 'sigterm', 'sigstop', 'state-lost', 'state-stale', 'state-torn'] as const
const machineKinds = ['power-off', 'power-off-in-write', 'disk-full', 'fsync-fails', 'clock-step'] as const
const networkKinds = ['partition', 'one-way-cut', 'packet-loss'] as const
const agentKinds = ['agent-fails', 'agent-slow', 'agent-hangs'] as const
const fencingKinds = ['fencing-fails', 'fencing-slow'] as const
const commands = ['replace', 'standby', 'maintenance', 'cleanup', 'confirm-fenced', 'grant', 'revoke'] as const
export const kinds = [
  ...daemonKinds,
  ...machineKinds,
  ...networkKinds,
  ...agentKinds,
  ...fencingKinds,
  'resource-dies',
  ...commands,
] as const
/** These kinds are drawn separately, for setups with bids or a `before-acquire-handler`. */
export const registryKinds = ['bid', 'release', 'handler-fails', 'handler-hangs'] as const
/** These kinds are drawn separately, for setups with replication: `resource restart` and `resource meta` on the ticket's resource. */
export const replicationKinds = ['restart', 'edit'] as const
export const satelliteKinds = ['move-satellites'] as const
/** These kinds are drawn in episodes. */
export const markKinds = ['attribute', 'conditional-edit'] as const
/** These kinds are drawn separately, for setups with two links, a second corosync.conf, or a quorum device. */
export const ringKinds = ['link-down', 'reload', 'device-unreachable'] as const
/** These kinds are drawn separately, for setups with sbd or DRBD. */
export const storageKinds = ['sbd-fails', 'sbd-stopped', 'replication-cut'] as const
/** These kinds are drawn separately, around other faults. */
export const delayKinds = ['disk-slow', 'disk-hangs', 'disk-read-only', 'plan-slow', 'plan-hangs'] as const
/** These kinds are drawn separately, for random setups of one site. */
export const lifeCycleKinds = [
  'old-export',
  'state-foreign',
  'add-node',
  'remove-node',
  'rename-node',
  'replace-node',
] as const
/** These kinds are drawn separately, for setups with a `troubled` resource. */
export const troubleKinds = ['agent-missing', 'confirm-stopped'] as const
/** These kinds are drawn separately, for tickets with a lease. */
export const memberKinds = ['edit-members', 'late-packets'] as const
/** This kind is drawn separately, around another fault. */
export const planKinds = ['plan-throws'] as const
/** These kinds are drawn separately, for setups with `texts`. Their `amount` is the seed of the command's choices. */
export const textKinds = ['apply', 'apply-and-die', 'hold'] as const
/** A pause stops all processes of a machine. Its `action` says which clocks stand still: see `pauseModes`. */
export const speedKinds = ['pause', 'boot-slow'] as const
/** The `action` of a `resource-edit` is that of `muster resource`, and the end of the fault undoes it. */
export const dailyKinds = ['fence', 'fail', 'resource-edit', 'rollback'] as const
/** A ticket is first granted by hand, and its members are started later. */
export const foundingKinds = ['grant-by-hand', 'members-absent'] as const
/** A node is restarted with corosync in Muster's place, or a replica is too far behind for a promotion score. */
export const circumstanceKinds = ['no-controller', 'replica-lags'] as const
export type Kind = (
  | typeof circumstanceKinds
  | typeof speedKinds
  | typeof dailyKinds
  | typeof foundingKinds
  | typeof textKinds
  | typeof planKinds
  | typeof memberKinds
  | typeof troubleKinds
  | typeof lifeCycleKinds
  | typeof storageKinds
  | typeof delayKinds
  | typeof kinds
  | typeof markKinds
  | typeof ringKinds
  | typeof registryKinds
  | typeof replicationKinds
  | typeof satelliteKinds
)[number]

/** The daemon signals and resource actions that can trigger a fault. A random time would rarely fall in the milliseconds after such a signal. */
export const triggers = {
  Regular: 'new ring',
  Serving: 'first transition of a ring',
  Execute: 'resource action',
  [tags.CallFenceAgent]: 'call of a fence device',
  [tags.FenceAgentResult]: 'answer of a fence device',
  Revised: 'stored change',
  WriteTicket: 'write of a ticket',
  probe: 'probe',
  start: 'start',
  stop: 'stop',
  promote: 'promotion',
  demote: 'demotion',
  migrate_to: 'migration',
  migrate_from: 'arrival of a migration',
} as const
export type Trigger = keyof typeof triggers

/** A fault or an operator's command. Each includes its own end, so that any subset of a schedule is a schedule. */
export interface Fault extends TimedFault<Kind> {
  /** Names of machines. A one-way cut is from the first to the second. */
  readonly on: readonly string[]
  /** The duration, or the downtime of a daemon or machine. If it is absent, the fault lasts until the repair phase of the run. */
  readonly ms?: number
  /** The fault begins at the first such signal after `at`, or after a timeout if none is emitted. */
  readonly when?: Trigger
  /** Replaces `on`, if possible: with the node that emits the trigger, another node of its site, one that runs `subject`, or its promoted one. */
  readonly aim?: 'emitter' | 'peer' | 'holder' | 'primary'
  readonly unit?: Unit
  /** A resource, a ticket, or the node of an attribute or of a dead fence device. An agent fault without one affects all resources. */
  readonly subject?: string
  /** The action of an agent, the edit of a CIB, the scope of maintenance or of a cleanup, or `failback`. */
  readonly action?: string
  /** The percentage of lost packets, the seconds of a clock step, an fsync, a plan, a boot, a stale state or dampening, a link, or a bid. */
  readonly amount?: number
  /** A slow start or promotion changes nothing until it ends, so a probe meanwhile finds the former role. */
  readonly late?: boolean
}

const harmless: readonly Kind[] = [
  'old-export',
  'resource-edit',
  'agent-slow',
  'fencing-slow',
  'boot-slow',
  'link-down',
  'reload',
]

const among = (some: readonly Kind[], kind: Kind): boolean => some.includes(kind)
export const isDaemonFault = ({ kind }: Fault): boolean => among(daemonKinds, kind)
export const isAgentFault = ({ kind }: Fault): boolean => among([...agentKinds, 'agent-missing'], kind)
/** The kinds that make a disk slow, or keep it from taking writes. */
export const diskKinds: readonly Kind[] = ['disk-full', 'fsync-fails', 'disk-slow', 'disk-hangs', 'disk-read-only']
export const isFencingFault = ({ kind }: Fault): boolean => among(fencingKinds, kind)
/** Whether the cluster must do what a dry run said, although this is in effect. */
export const isHarmless = ({ kind }: Fault): boolean => among([...commands, ...textKinds, ...harmless], kind)

const aims = { emitter: 'that node', peer: 'another node', primary: 'the promoted node', holder: 'its node' }

/** `agent-slow stop web on a1 a2 for 12.5s` */
export function faultText({ kind, on, ms, unit, subject, action, amount, when, aim, late }: Fault): string {
  const size = among(['bid', 'link-down', ...textKinds], kind)
    ? String(amount)
    : amount && `${amount}${kind === 'packet-loss' ? '%' : 's'}`
  const nodes = aim ? `${aims[aim]} (or else ${on.join(' ')})` : on.join(' ')
  const target =
    kind === 'one-way-cut' ? `from ${on.join(' to ')}` : `${kind === 'partition' ? 'around' : 'on'} ${nodes}`
  const length = ms === undefined ? 'until repaired' : ms > 0 && `for ${ms / 1000}s`
  return [
    kind,
    unit,
    action,
    subject,
    size,
    target,
    length,
    late && 'with a late effect',
    when && `at the next ${triggers[when]}`,
  ]
    .filter(Boolean)
    .join(' ')
}
