import type { Diagnostic, Span } from '../../core/diagnostic.ts'
import type { Context, NodeId } from '../../core/machine.ts'
import type { Node, Stack } from '../../core/stack.ts'
import { List, mapOf, rec, setOf, type Value } from '../../core/value.ts'
import type { CorosyncConf, QuorumConf } from '../../formats/corosync-conf.ts'
import { groupBytes } from '../../formats/group-name.ts'
import { latin1 } from '../../formats/totem/payload.ts'
import { provideServices } from '../../spec-loader/externs/services.ts'
import { overhead } from '../ring/envelope-bytes.ts'
import { usableKnet } from '../ring/knet/settings.ts'

/** The values of a machine's `config` fields, by name. An unset option is `null`. */
export type MachineConfig = Readonly<Record<string, Value>>

/** The groups with views that a node takes part in (`spec/groups/views.mu`). */
export interface ViewGroups {
  /** The configured groups, each of 1 to 114 bytes of UTF-8. The last is the filter's first group. */
  readonly groups: readonly string[]
  /** The participating nodes, if not all nodes of the ring participate. The list must be the same on each of them. */
  readonly participants?: readonly NodeId[]
  /** A view does not wait for the fencing of a lost member. */
  readonly early?: boolean
}
/** When a member of a new ring multicasts its votes: `Speaking` of `spec/votequorum/votequorum.mu`. */
export type Speaking = 'AtOnce' | 'InTurn' | 'Synchronised'

/** Whether a node follows votequorum(5) or corosync 3.1 where they differ: `Promises` of `spec/votequorum/votequorum.mu`. */
export type Promises = 'Manual' | 'Corosync31'

/**
 * Maps the options of a corosync.conf to the configurations of the machines in `spec/`. The machines themselves derive further values
 * and reject contradictions (`require`). Real nodes synchronise their services after each membership change (`Synchronised`). Without
 * `views`, the node has only the groups with views that applications open.
 */
export function machineConfigs(
  conf: CorosyncConf,
  speaking: Speaking = 'Synchronised',
  promises: Promises = 'Manual',
  views?: ViewGroups,
): Readonly<Record<'Evs' | 'Totempg' | 'Sync' | 'Cfg' | 'Cpg' | 'Votequorum' | 'Views' | 'ViewFilter', MachineConfig>> {
  const { totem, quorum, nodes } = conf
  const participants = views?.participants ? setOf(views.participants) : null
  const groups = (views?.groups ?? []).map(name => latin1(groupBytes(name) as Buffer))
  return {
    Evs: {
      peers: setOf(nodes.map(node => node.id)),
      token: totem.token,
      tokenRetransmit: totem.tokenRetransmit,
      hold: totem.hold,
      join: totem.join,
      consensus: totem.consensus,
      merge: totem.merge,
      seqnoUnchanged: totem.seqnoUnchangedConst,
      maxMessages: totem.maxMessages,
      window: totem.windowSize,
      missCount: totem.missCountConst,
      failToReceive: totem.failRecvConst,
      cancelHoldOnRetransmit: totem.cancelTokenHoldOnRetransmit,
      // corosync delivers in agreed order only.
      safe: false,
      answersStaleJoins: false,
    },
    Totempg: { wire: true, netmtu: packetSize(conf) },
    Sync: { services: setOf([0, 2, 5]) },
    Cfg: { configVersion: totem.configVersion ?? 0 },
    // Four times the largest message, as corosync queues (MESSAGE_QUEUE_MAX).
    Cpg: { enabled: true, underWay: 4 * 2 ** 20 },
    Votequorum: {
      speaking,
      steadyDevice: false,
      ...settingsOf(conf),
      ownVotes: quorum.votes,
      waitForAll: quorum.waitForAll ?? null,
      tieBreaker: tieBreaker(quorum),
      lastManStanding: quorum.lastManStanding,
      window: quorum.lastManStandingWindow,
      allowDownscale: quorum.allowDownscale,
      expectedVotesTracking: quorum.expectedVotesTracking,
      promises,
    },
    Views: {
      group: groups.at(-1) ?? null,
      further: setOf(groups.slice(0, -1)),
      listed: participants ?? setOf([]),
      underWay: 2 ** 20,
    },
    // With two_node, both halves may be quorate at once. No process is present until a client joins.
    ViewFilter: {
      enabled: groups.length > 0,
      firstName: groups.at(-1) ?? '',
      participants,
      present: false,
      uniqueQuorum: !quorum.twoNode,
      awaitsFencing: views?.early !== true,
    },
  }
}

/** The largest payload of a UDP datagram over IPv4. */
export const largestUdp = 65_507

/** The size of Totem's largest packet. knet fragments packets itself, so only an explicit `netmtu` limits them there. */
function packetSize(conf: CorosyncConf): number {
  const { netmtu, encrypted } = conf.totem
  const limited = Math.min(netmtu, largestUdp)
  if (usableKnet(conf)) return conf.spans.has('totem.netmtu') ? limited : largestUdp
  return encrypted ? limited - overhead : limited
}

/** The quorum options that a reload may change: the fields of `Settings` in `spec/votequorum/votequorum.mu`, in their order. */
export function settingsOf({ quorum, nodes }: CorosyncConf): MachineConfig {
  return {
    votes: mapOf(nodes.map(node => [node.id, node.votes] as const)),
    expectedVotes: quorum.expectedVotes ?? null,
    twoNode: quorum.twoNode,
    device: device(quorum),
  }
}

function device({ device }: QuorumConf): Value {
  if (!device) return null
  return rec({ votes: device.votes ?? null, timeout: device.timeout, syncTimeout: device.syncTimeout })
}

function tieBreaker({ autoTieBreaker, autoTieBreakerNode: chosen }: QuorumConf): Value {
  if (!autoTieBreaker) return rec({ kind: 'Off' })
  if (chosen === 'lowest') return rec({ kind: 'Lowest' })
  if (chosen === 'highest') return rec({ kind: 'Highest' })
  return rec({ kind: 'Listed', _1: new List(chosen) })
}

/** Configures one node of a stack. Each machine takes only the fields that it declares. `refused` lists the machines' objections. */
export function configureNode(
  stack: Stack,
  self: NodeId,
  configs: Readonly<Record<string, MachineConfig>>,
): { readonly node: Node } | { readonly refused: readonly string[] } {
  // These nodes use the real wire formats, which need the services' extern functions.
  provideServices()
  const contexts: Context<unknown>[] = []
  const refused: string[] = []
  // Views and satellites wait for the authority that this machine reports.
  const hasCib = stack.machines.some(machine => machine.name === 'Replicator')
  for (const machine of stack.machines) {
    const given: MachineConfig = { hasCib, ...configs[machine.name] }
    const known = machine.config.filter(field => given[field.name] !== undefined)
    const made = machine.configure(self, Object.fromEntries(known.map(field => [field.name, given[field.name]])))
    if ('refused' in made) refused.push(...made.refused)
    else contexts.push({ self, config: made.config })
  }
  return refused.length > 0 ? { refused } : { node: { stack, self, contexts } }
}

/** Configures one node from a corosync.conf. */
export function configureFromConf(
  conf: CorosyncConf,
  stack: Stack,
  self: NodeId,
  promises: Promises = 'Manual',
  views?: ViewGroups,
): { readonly node: Node } | { readonly refused: readonly string[] } {
  const synchronised = stack.machines.some(machine => machine.name === 'Sync')
  return configureNode(stack, self, machineConfigs(conf, synchronised ? 'Synchronised' : 'AtOnce', promises, views))
}

const fileStart: Span = { start: 0, end: 0, line: 1, column: 1 }
const notCounted =
  'without provider: corosync_votequorum corosync counts no votes and treats every partition as quorate; Muster counts them anyway'

/**
 * Returns a warning for each option that Muster ignores. `use` is `served` if the node replaces corosync for its client libraries, and
 * `explored` for the model checker, which covers every behaviour of a quorum device.
 */
export function ignoredOptions(conf: CorosyncConf, use: 'run' | 'served' | 'explored' = 'run'): Diagnostic[] {
  const { quorum, totem, spans } = conf
  const options: readonly (readonly [path: string, on: boolean, message: string])[] = [
    [
      'quorum.device.model',
      quorum.device !== undefined && use === 'run',
      "the device's votes are expected, but corosync-qdevice can cast them only with --corosync-ipc",
    ],
    [
      'logging.logfile',
      conf.logging.logfile !== undefined && use === 'served',
      'Muster logs to stderr, not to this file',
    ],
    [
      'totem.heartbeat_failures_allowed',
      totem.heartbeatFailuresAllowed > 0,
      'Muster does not support heartbeat_failures_allowed; it is ignored',
    ],
  ]
  const warning = (code: string, message: string, span: Span): Diagnostic => ({
    severity: 'warning',
    code,
    message,
    file: conf.file,
    span,
  })
  const found = options.flatMap(([path, on, message]) => {
    const span = spans.get(path)
    return on && span ? [warning('CF022', message, span)] : []
  })
  if (use === 'explored' || quorum.provider !== undefined) return found
  const quorumSpan = spans.get('quorum') ?? fileStart
  return [warning('CF020', notCounted, quorumSpan), ...found]
}
