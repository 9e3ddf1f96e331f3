// Written by `npm run gen` from spec/corosync/cfg.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { alter, append, drop, emptySet, first, has, size, union, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  onlyFor,
  takeStep,
} from '../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type ConfigOutdated,
  ConfigOutdatedShape,
  type ConfigVersionRead,
  ConfigVersionReadShape,
  type VersionCheck,
  VersionCheckShape,
  cmapService,
  cpgService,
} from '../corosync/config-version.ts'
import { $hashes } from '../hashes.ts'
import { type Activate, ActivateShape, type Hold, HoldShape, type Turn, TurnShape } from '../totem/sync.ts'
import {
  type Deliver,
  DeliverShape,
  type Leave,
  LeaveShape,
  type Multicast,
  MulticastShape,
  type Payload,
  type Regular,
  RegularShape,
} from '../totem/types.ts'

/**
 * corosync's cfg service. An operator reloads the configuration on all members, kills a member, or shuts this node down if its clients
 * agree. The *host* is the daemon that runs this machine. It gives each client a unique number, and handles files, keys and its own exit.
 *
 * Messages. Members multicast `ReloadConfig`, `KillNode` and `ShutdownNode`. Only members that run corosync itself send
 * `ActivateCrypto`. The delivery of these messages produces the `…Ordered` signals, which are commands to the host.
 *
 * In a normal shutdown, a client sends `AskShutdown`, and each tracker (a client that asked to be consulted) receives
 * `ShutdownProposed`. When all have agreed, the node multicasts `ShutdownNode`, and emits `ShutdownOrdered` on its delivery.
 *
 * Invariants (corosync/models/cfg): a vetoable shutdown needs the consent of every other tracker (`vetoHolds`, in `CfgShutdown`), a
 * kill hits only its target (`onlyTheTarget`, in `CfgRing`), and answers reach the client that asked (`rightAnswer`, in both).
 */

const file = 'spec/corosync/cfg.mu'
const { delay } = partialOps(file)

/**
 * The modes of corosync_cfg_try_shutdown(3). Trackers can veto a `Vetoable` shutdown, are asked but cannot veto with `Regardless`, and
 * are not asked with `Immediate`.
 */
export type ShutdownMode = 'Vetoable' | 'Regardless' | 'Immediate'

export type CfgCall = 'KillCall' | 'ReloadCall' | 'ShutdownCall' | 'ReplyCall'

export type CfgResult =
  | 'CfgOk'
  | 'NoSuchMember'
  | 'TooManyReloads'
  | 'ReloadRejected'
  | 'Vetoed'
  | 'AlreadyProposed'
  | 'NothingProposed'

/** From a client. Each is answered once, unless the client disconnects first. */
export type AskKill = Rec & {
  readonly kind: 'AskKill'
  readonly client: number
  readonly node: NodeId
  readonly reason: string
}

export type AskReload = Rec & { readonly kind: 'AskReload'; readonly client: number }

export type AskShutdown = Rec & {
  readonly kind: 'AskShutdown'
  readonly client: number
  readonly mode: ShutdownMode
  readonly timeout: number
}

export type ReplyToShutdown = Rec & {
  readonly kind: 'ReplyToShutdown'
  readonly client: number
  readonly agrees: boolean
}

export type CfgAnswered = Rec & {
  readonly kind: 'CfgAnswered'
  readonly client: number
  readonly call: CfgCall
  readonly result: CfgResult
}

/**
 * From a client: start or stop consulting it before a shutdown. `CfgClientGone` reports that it has disconnected.
 */
export type TrackShutdowns = Rec & { readonly kind: 'TrackShutdowns'; readonly client: number }

export type UntrackShutdowns = Rec & { readonly kind: 'UntrackShutdowns'; readonly client: number }

export type CfgClientGone = Rec & { readonly kind: 'CfgClientGone'; readonly client: number }

/** To a tracker. */
export type ShutdownProposed = Rec & {
  readonly kind: 'ShutdownProposed'
  readonly client: number
  readonly mode: ShutdownMode
}

/**
 * To the host: reload the configuration. The host answers with `ReloadEnded` if a local client waits for the result.
 */
export type ReloadOrdered = Rec & {
  readonly kind: 'ReloadOrdered'
  readonly from: NodeId
  readonly client: number | null
}

export type ReloadEnded = Rec & { readonly kind: 'ReloadEnded'; readonly client: number; readonly succeeded: boolean }

/** To the host: encrypt with the key that the last reload read. */
export type KeyChangeOrdered = Rec & { readonly kind: 'KeyChangeOrdered' }

/** To the host: exit at once, without leaving the ring, so that the others treat this node as lost. */
export type KillOrdered = Rec & { readonly kind: 'KillOrdered'; readonly from: NodeId; readonly reason: string }

/** To the host: stop as on SIGTERM. */
export type ShutdownOrdered = Rec & { readonly kind: 'ShutdownOrdered' }

/** To the operator. */
export type ShutdownAnnounced = Rec & { readonly kind: 'ShutdownAnnounced'; readonly node: NodeId }

export type ShutdownVetoed = Rec & {
  readonly kind: 'ShutdownVetoed'
  readonly refused: number
  readonly silent: number
}

/** A shutdown that waits for the replies of the `silent` trackers. */
export type ShutdownProposal = Rec & {
  readonly client: number
  readonly mode: ShutdownMode
  readonly silent: SortedSet<number>
  readonly refused: SortedSet<number>
}

export const ShutdownModeShape: EnumShape = {
  kind: 'enum',
  name: 'ShutdownMode',
  cases: [{ name: 'Vetoable', fields: [] }, { name: 'Regardless', fields: [] }, { name: 'Immediate', fields: [] }],
}

export const CfgCallShape: EnumShape = {
  kind: 'enum',
  name: 'CfgCall',
  cases: [
    { name: 'KillCall', fields: [] },
    { name: 'ReloadCall', fields: [] },
    { name: 'ShutdownCall', fields: [] },
    { name: 'ReplyCall', fields: [] },
  ],
}

export const CfgResultShape: EnumShape = {
  kind: 'enum',
  name: 'CfgResult',
  cases: [
    { name: 'CfgOk', fields: [] },
    { name: 'NoSuchMember', fields: [] },
    { name: 'TooManyReloads', fields: [] },
    { name: 'ReloadRejected', fields: [] },
    { name: 'Vetoed', fields: [] },
    { name: 'AlreadyProposed', fields: [] },
    { name: 'NothingProposed', fields: [] },
  ],
}

export const AskKillShape: RecordShape = {
  kind: 'record',
  name: 'AskKill',
  tag: true,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'reason', shape: { kind: 'text' } },
  ],
}

export const AskReloadShape: RecordShape = {
  kind: 'record',
  name: 'AskReload',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }],
}

export const AskShutdownShape: RecordShape = {
  kind: 'record',
  name: 'AskShutdown',
  tag: true,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'mode', shape: ShutdownModeShape },
    { name: 'timeout', shape: { kind: 'duration' } },
  ],
}

export const ReplyToShutdownShape: RecordShape = {
  kind: 'record',
  name: 'ReplyToShutdown',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }, { name: 'agrees', shape: { kind: 'bool' } }],
}

export const CfgAnsweredShape: RecordShape = {
  kind: 'record',
  name: 'CfgAnswered',
  tag: true,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'call', shape: CfgCallShape },
    { name: 'result', shape: CfgResultShape },
  ],
}

export const TrackShutdownsShape: RecordShape = {
  kind: 'record',
  name: 'TrackShutdowns',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }],
}

export const UntrackShutdownsShape: RecordShape = {
  kind: 'record',
  name: 'UntrackShutdowns',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }],
}

export const CfgClientGoneShape: RecordShape = {
  kind: 'record',
  name: 'CfgClientGone',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }],
}

export const ShutdownProposedShape: RecordShape = {
  kind: 'record',
  name: 'ShutdownProposed',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }, { name: 'mode', shape: ShutdownModeShape }],
}

export const ReloadOrderedShape: RecordShape = {
  kind: 'record',
  name: 'ReloadOrdered',
  tag: true,
  fields: [
    { name: 'from', shape: { kind: 'node' } },
    { name: 'client', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const ReloadEndedShape: RecordShape = {
  kind: 'record',
  name: 'ReloadEnded',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }, { name: 'succeeded', shape: { kind: 'bool' } }],
}

export const KeyChangeOrderedShape: RecordShape = { kind: 'record', name: 'KeyChangeOrdered', tag: true, fields: [] }

export const KillOrderedShape: RecordShape = {
  kind: 'record',
  name: 'KillOrdered',
  tag: true,
  fields: [{ name: 'from', shape: { kind: 'node' } }, { name: 'reason', shape: { kind: 'text' } }],
}

export const ShutdownOrderedShape: RecordShape = { kind: 'record', name: 'ShutdownOrdered', tag: true, fields: [] }

export const ShutdownAnnouncedShape: RecordShape = {
  kind: 'record',
  name: 'ShutdownAnnounced',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const ShutdownVetoedShape: RecordShape = {
  kind: 'record',
  name: 'ShutdownVetoed',
  tag: true,
  fields: [{ name: 'refused', shape: { kind: 'int' } }, { name: 'silent', shape: { kind: 'int' } }],
}

export const ShutdownProposalShape: RecordShape = {
  kind: 'record',
  name: 'ShutdownProposal',
  tag: false,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'mode', shape: ShutdownModeShape },
    { name: 'silent', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'refused', shape: { kind: 'set', of: { kind: 'int' } } },
  ],
}

const replies$ = maker<Named>('kind')
const Hold$ = maker<Hold>('kind', 'service')
const ConfigVersion$ = maker<Payload>('kind', 'version', 'reloaded')
const Multicast$ = maker<Multicast>('kind', 'payload')
const KillOrdered$ = maker<KillOrdered>('kind', 'from', 'reason')
const ShutdownAnnounced$ = maker<ShutdownAnnounced>('kind', 'node')
const ShutdownOrdered$ = maker<ShutdownOrdered>('kind')
const ReloadOrdered$ = maker<ReloadOrdered>('kind', 'from', 'client')
const KeyChangeOrdered$ = maker<KeyChangeOrdered>('kind')
const CfgAnswered$ = maker<CfgAnswered>('kind', 'client', 'call', 'result')
const KillNode$ = maker<Payload>('kind', 'node', 'reason')
const ReloadConfig$ = maker<Payload>('kind')
const ShutdownProposed$ = maker<ShutdownProposed>('kind', 'client', 'mode')
const ShutdownProposal$ = maker<ShutdownProposal>('client', 'mode', 'silent', 'refused')
const Leave$ = maker<Leave>('kind')
const ConfigOutdated$ = maker<ConfigOutdated>('kind', 'own', 'newer', 'at')
const ShutdownVetoed$ = maker<ShutdownVetoed>('kind', 'refused', 'silent')
const ShutdownNode$ = maker<Payload>('kind')

/**
 * The limit on this node's undelivered reload requests, which would otherwise accumulate while no ring is installed.
 */
export const mostReloads: number = 16

export interface CfgConfig {
  /** `totem.config_version` at the start, or 0 if the file has none. See `corosync/config-version`. */
  readonly configVersion: number
}

export interface CfgState {
  readonly joined: SortedSet<NodeId>
  readonly trackers: SortedSet<number>
  readonly proposal: ShutdownProposal | null
  /**
   * The requests that this node has multicast and not yet delivered: a shutdown, kills of these nodes, and reloads for these
   * clients.
   */
  readonly departing: boolean
  readonly killing: SortedSet<NodeId>
  readonly reloaders: List<number>
  readonly configVersion: number
  readonly admission: VersionCheck
  readonly armed: SortedSet<Named>
}

type CfgGiven = Given<CfgConfig>
type CfgReading = Reading<CfgConfig, CfgState>
type CfgWork = Work<CfgConfig, CfgState>

const replies: Named = replies$({ kind: 'replies' })

/** The state before `start`. */
function fresh({ config }: CfgGiven): CfgState {
  return {
    joined: emptySet<NodeId>(),
    trackers: emptySet<number>(),
    proposal: null,
    departing: false,
    killing: emptySet<NodeId>(),
    reloaders: List.of<number>(),
    configVersion: config.configVersion,
    admission: 'Unchecked',
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: CfgState): Open<CfgState> {
  return {
    joined: state.joined,
    trackers: state.trackers,
    proposal: state.proposal,
    departing: state.departing,
    killing: state.killing,
    reloaders: state.reloaders,
    configVersion: state.configVersion,
    admission: state.admission,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<CfgWork> {
  return match<string, Reaction<CfgWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Turn', () => (x, { body }) => onTurn(x, body as Turn))
    .with('Activate', () => (x, { body }) => onActivate(x, body as Activate))
    .with('ConfigVersionRead', () => (x, { body }) => onConfigVersionRead(x, body as ConfigVersionRead))
    .with('Deliver', () => onlyFor(
      'payload',
      ['KillNode', 'ShutdownNode', 'ReloadConfig', 'ActivateCrypto', 'ConfigVersion'],
      'of another service',
      (x, { body }) => onDeliver(x, body as Deliver),
    ))
    .with('AskKill', () => (x, { body }) => onAskKill(x, body as AskKill))
    .with('AskReload', () => (x, { body }) => onAskReload(x, body as AskReload))
    .with('ReloadEnded', () => (x, { body }) => onReloadEnded(x, body as ReloadEnded))
    .with('AskShutdown', () => (x, { body }) => onAskShutdown(x, body as AskShutdown))
    .with('TrackShutdowns', () => (x, { body }) => onTrackShutdowns(x, body as TrackShutdowns))
    .with('ReplyToShutdown', () => (x, { body }) => onReplyToShutdown(x, body as ReplyToShutdown))
    .with('UntrackShutdowns', () => (x, { body }) => onUntrackShutdowns(x, body as UntrackShutdowns))
    .with('CfgClientGone', () => (x, { body }) => onCfgClientGone(x, body as CfgClientGone))
    .with('replies', () => x => onReplies(x))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: CfgWork, { members }: Regular): void {
  const { state } = x
  state.joined = x.wrote(10, members)
  if (x.asked(11, state.admission === 'Refused')) {
    x.emit(Hold$({ kind: 'Hold', service: cmapService }))
  }
}

/** spec/corosync/config-version.mu */
function onTurn(x: CfgWork, { service }: Turn): void {
  const { state } = x
  if (!x.asked(12, service === cmapService)) return x.refuse(12) // another service has its turn
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: ConfigVersion$({ kind: 'ConfigVersion', version: state.configVersion, reloaded: false }),
  }))
}

/** spec/corosync/config-version.mu */
function onActivate(x: CfgWork, { service }: Activate): void {
  const { state } = x
  // it is not the first comparison
  if (!x.asked(
    13,
    service === cmapService && state.admission === 'Unchecked' && size(state.joined) > 1,
  )) return x.refuse(13)
  state.admission = x.wrote(14, 'Admitted')
}

/** Members that run corosync show the new version in `runtime.members`. (spec/corosync/config-version.mu) */
function onConfigVersionRead(x: CfgWork, { version }: ConfigVersionRead): void {
  const { state } = x
  if (!x.asked(15, version !== state.configVersion)) return x.refuse(15) // the version is unchanged
  state.configVersion = x.wrote(16, version)
  x.emit(Multicast$({ kind: 'Multicast', payload: ConfigVersion$({ kind: 'ConfigVersion', version, reloaded: true }) }))
}

function onDeliver(x: CfgWork, { payload, from: peer }: Deliver): void {
  const { self, state } = x
  matched: {
    if (payload.kind === 'KillNode') {
      const { node, reason } = payload
      if (x.asked(17, peer === self)) {
        state.killing = x.wrote(18, without(state.killing, setOf<NodeId>([node])))
      }
      if (x.asked(19, node === self)) {
        x.emit(KillOrdered$({ kind: 'KillOrdered', from: peer, reason }))
      }
      break matched
    }
    if (payload.kind === 'ShutdownNode') {
      x.emit(ShutdownAnnounced$({ kind: 'ShutdownAnnounced', node: peer }))
      if (x.asked(20, peer === self)) {
        x.emit(ShutdownOrdered$({ kind: 'ShutdownOrdered' }))
      }
      break matched
    }
    if (payload.kind === 'ReloadConfig') {
      x.emit(ReloadOrdered$({
        kind: 'ReloadOrdered',
        from: peer,
        client: peer === self ? first(state.reloaders) : null,
      }))
      if (x.asked(21, peer === self)) {
        state.reloaders = x.wrote(22, drop(state.reloaders, 1))
      }
      break matched
    }
    if (payload.kind === 'ActivateCrypto') {
      x.emit(KeyChangeOrdered$({ kind: 'KeyChangeOrdered' }))
      break matched
    }
    if (payload.kind === 'ConfigVersion') {
      const { version, reloaded } = payload
      if (x.asked(23, !reloaded)) {
        compareVersion(x, peer, version)
        break matched
      }
    }
    {
      x.ignore('of another service')
      break matched
    }
  }
}

function onAskKill(x: CfgWork, { client, node, reason }: AskKill): void {
  const { state } = x
  x.emit(CfgAnswered$({
    kind: 'CfgAnswered',
    client,
    call: 'KillCall',
    result: has(state.joined, node) ? 'CfgOk' : 'NoSuchMember',
  }))
  // the node is not a member, and the kill would hit it when it joins
  if (!x.asked(24, has(state.joined, node))) return x.refuse(24)
  if (!x.asked(25, !has(state.killing, node))) return x.refuse(25) // its kill is under way
  state.killing = x.wrote(26, union(state.killing, setOf<NodeId>([node])))
  x.emit(Multicast$({ kind: 'Multicast', payload: KillNode$({ kind: 'KillNode', node, reason }) }))
}

function onAskReload(x: CfgWork, { client }: AskReload): void {
  const { state } = x
  if (x.asked(27, size(state.reloaders) < mostReloads)) {
    state.reloaders = x.wrote(28, append(state.reloaders, client))
    x.emit(Multicast$({ kind: 'Multicast', payload: ReloadConfig$({ kind: 'ReloadConfig' }) }))
  } else {
    x.emit(CfgAnswered$({ kind: 'CfgAnswered', client, call: 'ReloadCall', result: 'TooManyReloads' }))
  }
}

function onReloadEnded(x: CfgWork, { client, succeeded }: ReloadEnded): void {
  x.emit(CfgAnswered$({
    kind: 'CfgAnswered',
    client,
    call: 'ReloadCall',
    result: succeeded ? 'CfgOk' : 'ReloadRejected',
  }))
}

function onAskShutdown(x: CfgWork, { client, mode, timeout }: AskShutdown): void {
  const { state } = x
  if (x.asked(29, mode === 'Immediate')) {
    depart(x, client)
  } else if (x.asked(30, state.proposal !== null)) {
    x.emit(CfgAnswered$({ kind: 'CfgAnswered', client, call: 'ShutdownCall', result: 'AlreadyProposed' }))
  } else {
    const asked = without(state.trackers, setOf<number>([client]))
    for (const tracker of asked.items) {
      x.emit(ShutdownProposed$({ kind: 'ShutdownProposed', client: tracker, mode }))
    }
    x.arm(replies, delay(timeout, '132:7'))
    review(x, ShutdownProposal$({ client, mode, silent: asked, refused: emptySet<number>() }))
  }
}

function onTrackShutdowns(x: CfgWork, { client }: TrackShutdowns): void {
  const { state } = x
  if (!x.asked(31, !has(state.trackers, client))) return x.refuse(31) // it tracks already
  state.trackers = x.wrote(32, union(state.trackers, setOf<number>([client])))
  if (!x.asked(33, state.proposal !== null)) return x.refuse(33) // no other client has proposed a shutdown
  const open = state.proposal
  if (open !== null) {
    if (!x.asked(34, open.client !== client)) return x.refuse(34) // no other client has proposed a shutdown
    state.proposal = x.wrote(35, alter(open, { silent: union(open.silent, setOf<number>([client])) }))
    x.emit(ShutdownProposed$({ kind: 'ShutdownProposed', client, mode: open.mode }))
  } else {}
}

/** Unlike in corosync, only a tracker's first reply counts: a second one cannot stand in for another tracker's. */
function onReplyToShutdown(x: CfgWork, { client, agrees }: ReplyToShutdown): void {
  const { state } = x
  x.emit(CfgAnswered$({
    kind: 'CfgAnswered',
    client,
    call: 'ReplyCall',
    result: state.proposal === null ? 'NothingProposed' : 'CfgOk',
  }))
  if (!x.asked(36, state.proposal !== null)) return x.refuse(36) // it was not asked, or has replied
  const open = state.proposal
  if (open !== null) {
    if (!x.asked(37, has(open.silent, client))) return x.refuse(37) // it was not asked, or has replied
    const refused = agrees ? open.refused : union(open.refused, setOf<number>([client]))
    review(x, alter(open, { silent: without(open.silent, setOf<number>([client])), refused }))
  } else {}
}

function onUntrackShutdowns(x: CfgWork, { client }: UntrackShutdowns): void {
  untrack(x, client)
}

function onCfgClientGone(x: CfgWork, { client }: CfgClientGone): void {
  const { state } = x
  const open = state.proposal
  matched: {
    if (open !== null) {
      if (x.asked(38, open.client === client)) {
        withdraw(x)
        break matched
      }
    }
    {
      x.ignore('it has proposed nothing')
      break matched
    }
  }
  untrack(x, client)
}

/** A tracker that does not reply in time counts as a veto. */
function onReplies(x: CfgWork): void {
  const { state } = x
  if (!x.asked(39, state.proposal !== null)) return x.refuse(39) // it is cancelled with the proposal
  const open = state.proposal
  if (open !== null) {
    decide(x, open)
  } else {}
}

/** spec/corosync/config-version.mu */
function compareVersion(x: CfgWork, peer: NodeId, version: number): void {
  const { state } = x
  // this node may stay
  if (!x.asked(0, state.admission === 'Unchecked' && state.configVersion !== 0 && version > state.configVersion)) return
  state.admission = x.wrote(1, 'Refused')
  x.emit(Hold$({ kind: 'Hold', service: cpgService }))
  x.emit(Leave$({ kind: 'Leave' }))
  x.emit(ConfigOutdated$({ kind: 'ConfigOutdated', own: state.configVersion, newer: version, at: peer }))
}

/** A client that stops tracking has no objection, even if it had refused. */
function untrack(x: CfgWork, client: number): void {
  const { state } = x
  state.trackers = x.wrote(2, without(state.trackers, setOf<number>([client])))
  if (!x.asked(3, state.proposal !== null)) return // no decision is pending
  const open = state.proposal
  if (open !== null) {
    review(
      x,
      alter(open, {
        silent: without(open.silent, setOf<number>([client])),
        refused: without(open.refused, setOf<number>([client])),
      }),
    )
  } else {}
}

/** Stores the proposal, and decides it once every tracker has replied. */
function review(x: CfgWork, open: ShutdownProposal): void {
  const { state } = x
  state.proposal = x.wrote(4, open)
  if (x.asked(5, size(open.silent) === 0)) {
    decide(x, open)
  }
}

function decide(x: CfgWork, open: ShutdownProposal): void {
  withdraw(x)
  if (x.asked(6, open.mode === 'Regardless' || size(union(open.refused, open.silent)) === 0)) {
    depart(x, open.client)
  } else {
    x.emit(ShutdownVetoed$({ kind: 'ShutdownVetoed', refused: size(open.refused), silent: size(open.silent) }))
    x.emit(CfgAnswered$({ kind: 'CfgAnswered', client: open.client, call: 'ShutdownCall', result: 'Vetoed' }))
  }
}

function withdraw(x: CfgWork): void {
  const { state } = x
  state.proposal = x.wrote(7, null)
  x.cancel(replies)
}

/**
 * Multicasts `ShutdownNode`. The node stops only when that message is delivered, so that the other members can log why it leaves.
 */
function depart(x: CfgWork, client: number): void {
  const { state } = x
  x.emit(CfgAnswered$({ kind: 'CfgAnswered', client, call: 'ShutdownCall', result: 'CfgOk' }))
  if (!x.asked(8, !state.departing)) return // it is announced already
  state.departing = x.wrote(9, true)
  x.emit(Multicast$({ kind: 'Multicast', payload: ShutdownNode$({ kind: 'ShutdownNode' }) }))
}

const settings: Settings<CfgConfig> = {
  fields: [
    { name: 'configVersion', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    configVersion: () => 0,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file: 'spec/corosync/config-version.mu', line: 37, column: 10, text: 'admission == Unchecked and configVersion != 0 and version > configVersion', reason: 'this node may stay' },
  /* 1 */ { kind: 'assign', file: 'spec/corosync/config-version.mu', line: 38, column: 5, text: 'admission := Refused', field: 'admission' },
  /* 2 */ { kind: 'assign', file, line: 164, column: 5, text: 'trackers := trackers - { client }', field: 'trackers' },
  /* 3 */ { kind: 'when', file, line: 165, column: 10, text: 'proposal is Some(open)', reason: 'no decision is pending' },
  /* 4 */ { kind: 'assign', file, line: 177, column: 5, text: 'proposal := Some(open)', field: 'proposal' },
  /* 5 */ { kind: 'if', file, line: 178, column: 8, text: 'open.silent == {}' },
  /* 6 */ { kind: 'if', file, line: 183, column: 8, text: 'open.mode == Regardless or open.refused + open.silent == {}' },
  /* 7 */ { kind: 'assign', file, line: 192, column: 5, text: 'proposal := None', field: 'proposal' },
  /* 8 */ { kind: 'when', file, line: 199, column: 10, text: 'not departing', reason: 'it is announced already' },
  /* 9 */ { kind: 'assign', file, line: 200, column: 5, text: 'departing := true', field: 'departing' },
  /* 10 */ { kind: 'assign', file, line: 75, column: 5, text: 'joined := members', field: 'joined' },
  /* 11 */ { kind: 'if', file, line: 76, column: 8, text: 'admission == Refused' },
  /* 12 */ { kind: 'when', file: 'spec/corosync/config-version.mu', line: 32, column: 10, text: 'service == cmapService', reason: 'another service has its turn' },
  /* 13 */ { kind: 'when', file: 'spec/corosync/config-version.mu', line: 46, column: 10, text: 'service == cmapService and admission == Unchecked and size(joined) > 1', reason: 'it is not the first comparison' },
  /* 14 */ { kind: 'assign', file: 'spec/corosync/config-version.mu', line: 47, column: 5, text: 'admission := Admitted', field: 'admission' },
  /* 15 */ { kind: 'when', file: 'spec/corosync/config-version.mu', line: 52, column: 10, text: 'version != configVersion', reason: 'the version is unchanged' },
  /* 16 */ { kind: 'assign', file: 'spec/corosync/config-version.mu', line: 53, column: 5, text: 'configVersion := version', field: 'configVersion' },
  /* 17 */ { kind: 'if', file, line: 84, column: 12, text: 'peer == self' },
  /* 18 */ { kind: 'assign', file, line: 84, column: 27, text: 'killing := killing - { node }', field: 'killing' },
  /* 19 */ { kind: 'if', file, line: 85, column: 12, text: 'node == self' },
  /* 20 */ { kind: 'if', file, line: 89, column: 12, text: 'peer == self' },
  /* 21 */ { kind: 'if', file, line: 94, column: 12, text: 'peer == self' },
  /* 22 */ { kind: 'assign', file, line: 94, column: 27, text: 'reloaders := drop(reloaders, 1)', field: 'reloaders' },
  /* 23 */ { kind: 'where', file, line: 97, column: 46, text: 'not reloaded' },
  /* 24 */ { kind: 'when', file, line: 104, column: 10, text: 'node in joined', reason: 'the node is not a member, and the kill would hit it when it joins' },
  /* 25 */ { kind: 'when', file, line: 105, column: 10, text: 'node not in killing', reason: 'its kill is under way' },
  /* 26 */ { kind: 'assign', file, line: 106, column: 5, text: 'killing := killing + { node }', field: 'killing' },
  /* 27 */ { kind: 'if', file, line: 111, column: 8, text: 'size(reloaders) < mostReloads' },
  /* 28 */ { kind: 'assign', file, line: 112, column: 7, text: 'reloaders := append(reloaders, client)', field: 'reloaders' },
  /* 29 */ { kind: 'if', file, line: 125, column: 8, text: 'mode == Immediate' },
  /* 30 */ { kind: 'if', file, line: 127, column: 15, text: 'proposal != None' },
  /* 31 */ { kind: 'when', file, line: 138, column: 10, text: 'client not in trackers', reason: 'it tracks already' },
  /* 32 */ { kind: 'assign', file, line: 139, column: 5, text: 'trackers := trackers + { client }', field: 'trackers' },
  /* 33 */ { kind: 'when', file, line: 140, column: 10, text: 'proposal is Some(open) and open.client != client', reason: 'no other client has proposed a shutdown' },
  /* 34 */ { kind: 'when', file, line: 140, column: 37, text: 'open.client != client', reason: 'no other client has proposed a shutdown' },
  /* 35 */ { kind: 'assign', file, line: 141, column: 5, text: 'proposal := Some(open with { silent: open.silent + { client } })', field: 'proposal' },
  /* 36 */ { kind: 'when', file, line: 148, column: 10, text: 'proposal is Some(open) and client in open.silent', reason: 'it was not asked, or has replied' },
  /* 37 */ { kind: 'when', file, line: 148, column: 37, text: 'client in open.silent', reason: 'it was not asked, or has replied' },
  /* 38 */ { kind: 'where', file, line: 156, column: 24, text: 'open.client == client' },
  /* 39 */ { kind: 'when', file, line: 171, column: 10, text: 'proposal is Some(open)', reason: 'it is cancelled with the proposal' },
]

const rules: Rules<CfgConfig, CfgState> = {
  state: [
    { name: 'joined', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'trackers', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    { name: 'proposal', shape: { kind: 'option', of: ShutdownProposalShape }, durable: false },
    { name: 'departing', shape: { kind: 'bool' }, durable: false },
    { name: 'killing', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'reloaders', shape: { kind: 'list', of: { kind: 'int' } }, durable: false },
    { name: 'configVersion', shape: { kind: 'int' }, durable: false },
    { name: 'admission', shape: VersionCheckShape, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<CfgState, Open<CfgState>>(before, write),
}

export const Cfg: Machine<CfgConfig, CfgState, {
  hears: Regular
    | Turn
    | Activate
    | ConfigVersionRead
    | Deliver
    | AskKill
    | AskReload
    | ReloadEnded
    | AskShutdown
    | TrackShutdowns
    | ReplyToShutdown
    | UntrackShutdowns
    | CfgClientGone,
  emits: Hold
    | Leave
    | ConfigOutdated
    | ShutdownVetoed
    | CfgAnswered
    | Multicast
    | KillOrdered
    | ShutdownAnnounced
    | ShutdownOrdered
    | ReloadOrdered
    | KeyChangeOrdered
    | ShutdownProposed,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Cfg',
  module: 'corosync/cfg',
  hash: $hashes['corosync/cfg.Cfg'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'replies', tag: true, fields: [] }],
  receives: [],
  hears: [
    RegularShape,
    TurnShape,
    ActivateShape,
    ConfigVersionReadShape,
    DeliverShape,
    AskKillShape,
    AskReloadShape,
    ReloadEndedShape,
    AskShutdownShape,
    TrackShutdownsShape,
    ReplyToShutdownShape,
    UntrackShutdownsShape,
    CfgClientGoneShape,
  ],
  sends: [],
  emits: [
    HoldShape,
    LeaveShape,
    ConfigOutdatedShape,
    ShutdownVetoedShape,
    CfgAnsweredShape,
    MulticastShape,
    KillOrderedShape,
    ShutdownAnnouncedShape,
    ShutdownOrderedShape,
    ReloadOrderedShape,
    KeyChangeOrderedShape,
    ShutdownProposedShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
