// Written by `npm run gen` from spec/cluster/remote-messages.mu. Do not edit.

import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import type { Rec, SortedMap, SortedSet } from '../../src/core/value.ts'
import { type CleanupRequest, CleanupRequestShape } from '../cluster/cleanup.ts'
import {
  type AgentResult,
  AgentResultShape,
  type Job,
  JobShape,
  type NodeHistory,
  NodeHistoryShape,
} from '../cluster/outcomes.ts'
import { type RecoveryHint, RecoveryHintShape } from '../cluster/recovery.ts'
import { type Revision, RevisionShape } from '../cluster/revisions.ts'
import { type Ring, RingShape } from '../totem/types.ts'

/**
 * The messages between a parent (`cluster/remote-nodes`) and a satellite that runs resources (`cluster/remote-executor`).
 */

/**
 * Identifies a session with a satellite, over one connection and on one ring. Serial numbers are assigned in the ring's total order,
 * so a later session has a higher one.
 */
export type RemoteSession = Rec & { readonly ring: Ring; readonly serial: number }

/** A command from the controller to a satellite. */
export type Directive =
  | Rec & { readonly kind: 'BeginJob'; readonly job: Job; readonly action: number; readonly fatal: boolean }
  | Rec & { readonly kind: 'CancelJob'; readonly job: Job }
  | Rec & { readonly kind: 'ForgiveFailures'; readonly name: string }
  | Rec & { readonly kind: 'ForgetHistory'; readonly name: string }
  | Rec & { readonly kind: 'ApplyCleanup'; readonly cleanup: CleanupRequest; readonly names: SortedSet<string> | null }
  | Rec & { readonly kind: 'MarkUnfenced' }
  | Rec & { readonly kind: 'Dismiss' }

/**
 * A report from a satellite. The first of each session is `WholeState`; results and a shutdown request may follow.
 */
export type RemoteReport =
  | Rec & { readonly kind: 'WholeState'; readonly own: NodeHistory }
  | Rec & { readonly kind: 'JobResult'; readonly job: Job; readonly ending: AgentResult }
  | Rec & { readonly kind: 'ShutdownWanted' }

/**
 * To a satellite: starts a session, and asks for its state. `defined` gives the revision at which each resource's parameters last
 * changed.
 */
export type RequestState = Rec & {
  readonly kind: 'Enquire'
  /** session */ readonly tenure: RemoteSession
  readonly defined: SortedMap<string, Revision>
}

/**
 * To a satellite: a command. `notice` is the recovery hint for a stop. `call` holds the agent's parameters, which the runtime
 * encrypts so that traces reveal no secrets.
 */
export type RemoteCommand = Rec & {
  readonly kind: 'Direct'
  /** session */ readonly tenure: RemoteSession
  readonly directive: Directive
  readonly notice: RecoveryHint | null
  readonly call: string
}

/** To the parent: a report. */
export type SendReport = Rec & {
  readonly kind: 'Render'
  /** session */ readonly tenure: RemoteSession
  /** report */ readonly account: RemoteReport
}

/**
 * To the parent, before a `WholeState` and at each change: the stops that have announced a restart to an agent that asks for settling
 * stops (see `cluster/recovery`). `SettleStop` orders one.
 */
export type RestartsPromised = Rec & {
  readonly kind: 'RestartsPromised'
  readonly session: RemoteSession
  readonly stops: SortedSet<Job>
}

export type SettleStop = Rec & {
  readonly kind: 'SettleStop'
  readonly session: RemoteSession
  readonly job: Job
  readonly notice: RecoveryHint
}

export const RemoteSessionShape: RecordShape = {
  kind: 'record',
  name: 'Tenure',
  source: 'RemoteSession',
  tag: false,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'serial', shape: { kind: 'int' } }],
}

export const DirectiveShape: EnumShape = {
  kind: 'enum',
  name: 'Directive',
  cases: [
    {
      name: 'BeginJob',
      fields: [
        { name: 'job', shape: JobShape },
        { name: 'action', shape: { kind: 'int' } },
        { name: 'fatal', shape: { kind: 'bool' } },
      ],
    },
    { name: 'CancelJob', fields: [{ name: 'job', shape: JobShape }] },
    { name: 'ForgiveFailures', source: 'ResetFailCounts', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'ForgetHistory', source: 'DropHistory', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    {
      name: 'ApplyCleanup',
      fields: [
        { name: 'cleanup', shape: CleanupRequestShape },
        { name: 'names', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'text' } } } },
      ],
    },
    { name: 'MarkUnfenced', fields: [] },
    { name: 'Dismiss', fields: [] },
  ],
}

export const RemoteReportShape: EnumShape = {
  kind: 'enum',
  name: 'Account',
  source: 'RemoteReport',
  cases: [
    { name: 'WholeState', fields: [{ name: 'own', shape: NodeHistoryShape }] },
    { name: 'JobResult', fields: [{ name: 'job', shape: JobShape }, { name: 'ending', shape: AgentResultShape }] },
    { name: 'ShutdownWanted', fields: [] },
  ],
}

export const RequestStateShape: RecordShape = {
  kind: 'record',
  name: 'Enquire',
  source: 'RequestState',
  tag: true,
  fields: [
    { name: 'tenure', source: 'session', shape: RemoteSessionShape },
    { name: 'defined', shape: { kind: 'map', key: { kind: 'text' }, of: RevisionShape } },
  ],
}

export const RemoteCommandShape: RecordShape = {
  kind: 'record',
  name: 'Direct',
  source: 'RemoteCommand',
  tag: true,
  fields: [
    { name: 'tenure', source: 'session', shape: RemoteSessionShape },
    { name: 'directive', shape: DirectiveShape },
    { name: 'notice', shape: { kind: 'option', of: RecoveryHintShape } },
    { name: 'call', shape: { kind: 'text' } },
  ],
}

export const SendReportShape: RecordShape = {
  kind: 'record',
  name: 'Render',
  source: 'SendReport',
  tag: true,
  fields: [
    { name: 'tenure', source: 'session', shape: RemoteSessionShape },
    { name: 'account', source: 'report', shape: RemoteReportShape },
  ],
}

export const RestartsPromisedShape: RecordShape = {
  kind: 'record',
  name: 'RestartsPromised',
  tag: true,
  fields: [{ name: 'session', shape: RemoteSessionShape }, { name: 'stops', shape: { kind: 'set', of: JobShape } }],
}

export const SettleStopShape: RecordShape = {
  kind: 'record',
  name: 'SettleStop',
  tag: true,
  fields: [
    { name: 'session', shape: RemoteSessionShape },
    { name: 'job', shape: JobShape },
    { name: 'notice', shape: RecoveryHintShape },
  ],
}
