import type { Diagnostic, Span } from '../../core/diagnostic.ts'
import type { Context, NodeId } from '../../core/machine.ts'
import type { Node, Stack } from '../../core/stack.ts'
import { List, mapOf, rec, setOf, type Value } from '../../core/value.ts'
import type { CorosyncConf, QuorumConf } from '../../formats/corosync-conf.ts'
import { groupBytes } from '../../formats/group-name.ts'
import { latin1 } from '../../formats/totem/payload.ts'
import { provideServices } from '../../specs/externs/services.ts'
import { overhead } from '../ring/envelope-bytes.ts'
import { spokenKnet } from '../ring/knet/settings.ts'

/** What a machine is configured with, by the names of its `config` fields; an option that is not there is `null`. */
export type MachineConfig = Readonly<Record<string, Value>>

/** The group with views that a node takes part in (`spec/views.mu`). */
export interface ViewGroup {
  /** 1 to 114 bytes of UTF-8; the same on all nodes that take part. */
  readonly group: string
  /** The nodes that take part, where not all of the ring do: the same on each of them. */
  readonly participants?: readonly NodeId[]
}
/** When a member of a new ring says what it brings: `Speaking` of `spec/votequorum.mu`. */
export type Speaking = 'AtOnce' | 'InTurn' | 'Synchronised'

/** Where corosync 3.1 differs from votequorum(5), which of both a node keeps to: `Promises` of `spec/votequorum.mu`. */
export type Promises = 'Manual' | 'Corosync31'

/**
 * What a corosync.conf says to the machines of `spec/`, by machine: renaming and no more. What follows from the
 * options, and which of them contradict each other, the machines say themselves (`require`). On a real node services have
 * their turns after each ring (`Synchronised`). Without `views` the node has no group with views.
 */
export function machineConfigs(
  conf: CorosyncConf,
  speaking: Speaking = 'Synchronised',
  promises: Promises = 'Manual',
  views?: ViewGroup,
): Readonly<
  Record<'Evs' | 'Totempg' | 'Replicator' | 'Sync' | 'Cpg' | 'Votequorum' | 'Views' | 'ViewFilter', MachineConfig>
> {
  const { totem, quorum, nodes } = conf
  const participants = views?.participants ? setOf(views.participants) : null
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
    Totempg: { wire: true, netmtu: packetSizes(conf)[spokenKnet(conf) ? 'knet' : 'udpu'] },
    Replicator: { comparesDigests: true },
    Sync: { services: setOf([2, 5]) },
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
    Views: { group: views ? latin1(groupBytes(views.group) as Buffer) : null, underWay: 2 ** 20 },
    // Half of a pair may have quorum alone; no process is there before a client comes.
    ViewFilter: { enabled: views !== undefined, participants, present: false, uniqueQuorum: !quorum.twoNode },
  }
}

/** The largest payload of a UDP datagram over IPv4. */
export const largestUdp = 65_507

/** Totem's largest packet. knet cuts it to size itself; it still fits one datagram, should a peer turn out to speak udpu. */
export function packetSizes({ totem, spans }: CorosyncConf): Readonly<Record<'knet' | 'udpu', number>> {
  const sealing = totem.encrypted ? overhead : 0
  const udpu = Math.min(totem.netmtu, largestUdp) - sealing
  return { udpu, knet: spans.has('totem.netmtu') ? udpu : largestUdp - sealing }
}

/** What a corosync.conf says that may change while a node runs: `Settings` of `spec/votequorum.mu`, in their order. */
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

/**
 * One node of a stack with these configurations. A machine takes the fields that it declares; `refused` has its own
 * words for what it does not take.
 */
export function configureNode(
  stack: Stack,
  self: NodeId,
  configs: Readonly<Record<string, MachineConfig>>,
): { readonly node: Node } | { readonly refused: readonly string[] } {
  // What is configured here speaks to the wire.
  provideServices()
  const contexts: Context<unknown>[] = []
  const refused: string[] = []
  for (const machine of stack.machines) {
    const given = configs[machine.name] ?? {}
    const known = machine.config.filter(field => given[field.name] !== undefined)
    const made = machine.configure(self, Object.fromEntries(known.map(field => [field.name, given[field.name]])))
    if ('refused' in made) refused.push(...made.refused)
    else contexts.push({ self, config: made.config })
  }
  return refused.length > 0 ? { refused } : { node: { stack, self, contexts } }
}

/** One node of a corosync.conf. */
export function configureFromConf(
  conf: CorosyncConf,
  stack: Stack,
  self: NodeId,
  promises: Promises = 'Manual',
  views?: ViewGroup,
): { readonly node: Node } | { readonly refused: readonly string[] } {
  const synchronised = stack.machines.some(machine => machine.name === 'Sync')
  return configureNode(stack, self, machineConfigs(conf, synchronised ? 'Synchronised' : 'AtOnce', promises, views))
}

const fileStart: Span = { start: 0, end: 0, line: 1, column: 1 }
const notCounted =
  'without provider: corosync_votequorum corosync counts no votes and treats every partition as quorate; Muster counts them anyway'

/**
 * The options of a file that nothing here makes use of: warnings where they stand, since they change the outcome. A quorum device is
 * explored with whatever its daemon may do. A node that has `served` corosync's libraries stands where corosync stood.
 */
export function leftOut(conf: CorosyncConf, use: 'run' | 'served' | 'explored' = 'run'): Diagnostic[] {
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
  const warned = (code: string, message: string, span: Span): Diagnostic => ({
    ...{ severity: 'warning', code, message, file: conf.file, span },
  })
  const found = options.flatMap(([path, on, message]) => {
    const span = spans.get(path)
    return on && span ? [warned('CF022', message, span)] : []
  })
  if (use === 'explored' || quorum.provider !== undefined) return found
  const place = spans.get('quorum') ?? fileStart
  return [warned('CF020', notCounted, place), ...found]
}
