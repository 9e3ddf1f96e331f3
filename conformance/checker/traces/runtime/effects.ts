/*
 * What becomes of each signal that leaves the machines of a daemon. Its effect is either observed or named as not checked, and a test fails
 * for a signal that is in neither table. The names are the serialised ones.
 */

import { tags } from '../../../../gen/tags.ts'
import type { Stack } from '../../../../src/core/stack.ts'
import type { Header } from '../../../../src/trace/format.ts'
import { trustedSources } from './inputs.ts'
import type { Fault } from './rules.ts'

/** By signal, a rule that checks its effect. */
export const observedSignals: Readonly<Record<string, Fault['rule']>> = {
  AwaitSave: 'savedFirst',
  CheckStored: 'savedFirst',
  Execute: 'agentInput',
  [tags.RunAgent]: 'agentCalled',
  DropCall: 'agentCalled',
  [tags.CallFenceAgent]: 'agentCalled',
  WriteCib: 'ticketWritten',
  CpgDeliver: 'delivered',
  ViewDeliver: 'delivered',
  ReadClock: 'asRead',
  DateEvent: 'asRead',
  [tags.QueryTopology]: 'asRead',
}

const specNames = new Map<string, string>(Object.entries(tags).map(([name, tag]) => [tag, name]))
const reports = 'the log, the status, the metrics and alert agents'

/** By effect, the signals that ask for it. Whatever the runtime answers is replayed as it was recorded. */
// biome-ignore format: one name a line would take 130 lines
export const unobservedSignals: Readonly<Record<string, readonly string[]>> = {
  'answers and membership events for clients': [
    'CpgAnswer', 'CpgConfchg', 'CpgTotemConfchg', 'ViewAnswer', 'ViewEvent', 'ViewDropped', 'ViewLeft', 'QuorumChanged',
    'QuorumReported', 'QuorumForwarded', 'NodeListChanged', 'ExpectedVotesChanged', 'Answered', 'Info', 'NoInfo',
    'VotesReported', 'CfgAnswered', 'ShutdownProposed', 'ShutdownVetoed', tags.RequestAnswered, 'FenceAnswer', 'AttributeUpdated',
    'TicketStopped', 'Declined', 'HandedOver', 'RevokeCompleted', 'MembersUnsettled', 'MembersForced',
    'SatellitesSteered', 'Attached', 'Detached', 'Synchronized', 'MemberCalled', 'MemberAnswered', 'HoldEnded', 'ConsentAnswered',
  ],
  'exits, reloads and changes of peers or keys': [
    tags.ReadyToExit, 'MayExit', 'WritesDone', 'KillOrdered', 'ShutdownOrdered', 'ShutdownAnnounced', 'ShutdownEscalated', 'FencedAlive',
    'Incompatible', 'TurnedAway', 'RingExhausted', 'Departing', 'ReloadOrdered', 'KeyChangeOrdered', tags.PeersChanged,
    'ContactsChanged', 'Leave', 'Hold', 'Release', 'Linked', 'Unlinked', 'ConfigOutdated',
  ],
  'that a start or promotion has waited for its permission': [
    'BeginCall',
  ],
  'that an edit has waited for its turn, and has not relied on a dropped CIB': [
    'EditDecided', 'EpochsDropped',
  ],
  'the watchdog device': [
    'ArmWatchdog', 'FeedWatchdog', 'DisarmWatchdog', 'WatchdogStarved',
  ],
  'the end of a fencing that is no longer wanted': [
    'CallRevoked', 'ConsentAsked', 'SelfFencing',
  ],
  'what the runtime reads or computes for the machines': [
    'CheckSpace', 'CibWanted', 'CompareParameters', 'AbandonPlan', 'Planned', 'PayloadQueued',
    'ReadCib', 'ReadCopy', 'WriteCopy', 'ExchangeEnded', 'SurveyCluster', 'Prepare', tags.ParametersSupplied,
  ],
  'the files beside the state': [
    'SaveCib', 'FirstCib', 'RemoteStarted', 'StateSetAside', 'Superseded', 'Discarded', 'Loaded', 'Reconfigured',
    'ConfirmationDecided', 'ResetUnproven', 'StateMayBeOutdated', 'ActiveSinceBoot', 'HeirsChanged', 'ForgetOrphan', 'RunInherited',
  ],
  "a ticket's handler": [
    'RunHandler', 'KillHandler',
  ],
  [reports]: [
    'GatherEntered', 'DeliveriesStalled', 'Straggling', 'Regular', 'Transitional', tags.ExchangeDecided, 'Deferred', 'NoSpace',
    'NodesCorrected', 'Revised', 'Stale', 'Acknowledged', 'InForce', 'SwitchOnTimedOut', 'LeftSwitchedOff',
    'FencingPostponed', 'GraceExpired', 'ActivationRefused', 'RolesDropped', 'TicketHeldBack', 'PlansDiffer',
    'PlanFailed', 'SatelliteIdTaken', 'SatelliteLost', 'SatelliteLeft', 'Adopted', 'Orphaned',
    'ParentLeft', 'Reached', 'Missed', 'SiteUnavailable', 'HandGrantFound', 'CheckLease', 'ElectorateChanged', 'SeveralOwners',
    'Announced', tags.ApplyRequest, 'FencingWanted', 'FencingFailed', 'FencingOver', 'WriteTicket', 'DrainTicket', 'Published',
    'Deliver', tags.RemoteResult, tags.AttributesChanged, 'FallbackBegun', tags.AmendNodes, tags.RosterChanged, 'LeaseExpired', 'Announce',
    'Proceed', 'VotesCounted', 'PromisesChanged', 'RemoteFound', 'Serving', 'StoppingWithoutCib', 'SearchEnded',
  ],
}

/** By machine, the parts of its observed effects and of its settings that no rule covers. */
const limits: Readonly<Record<string, string>> = {
  Votequorum: 'the settings of corosync.conf other than nodes, quorum, token and consensus',
  Cpg: "the bytes of group messages, their way from the control socket to a client, and corosync's libraries",
  Controller: 'the content of states over 64 KiB',
  Executor:
    'the files that run as agents, their meta-attributes, parameters that rules or operations set, and the timeouts of probes and migrations',
  TicketWriter: "a ticket's prerequisites, and what a cluster makes of its write",
}

/** The signals of a daemon's stack whose effects its trace does not show, by effect. */
export function uncheckedSignals({ machines }: Stack): [effect: string, signals: string[]][] {
  const emitted = new Set(machines.flatMap(one => one.emits.map(shape => shape.name)))
  return Object.entries(unobservedSignals)
    .map(([effect, list]): [string, string[]] => [effect, list.filter(name => emitted.has(name))])
    .filter(([, signals]) => signals.length > 0)
}

/** The lines of a report for these effects. The many signals that are only reported are counted, and the JSON has their names. */
export function effectLines(unchecked: Iterable<readonly [string, readonly string[]]>): string[] {
  return [...unchecked].map(
    ([effect, signals]) =>
      `${effect} (${effect === reports ? `${signals.length} signals` : signals.map(name => specNames.get(name) ?? name).join(', ')})`,
  )
}

/** What no trace of this stack shows. */
export function limitsOf(stack: Stack): string[] {
  const own = Object.entries(limits).flatMap(([machine, limit]) => (has(stack, machine) ? [limit] : []))
  return [...trustedSources(stack), ...own]
}

/** What this trace lacks, and others have. */
export function lacksOf({ observes, file }: Header, stack: Stack): string[] {
  if (observes === undefined)
    return [
      "the parameters, delays and timeouts of agents, the writing of tickets, deliveries and settings, which this release's traces lack",
    ]
  return [
    ...(observes < 3
      ? ["what the runtime has read from clocks, files, links and the CIB, which this release's traces lack"]
      : []),
    ...(has(stack, 'Votequorum') && !file ? ['the settings that decide quorum, since no file is recorded'] : []),
  ]
}

const has = ({ machines }: Stack, name: string): boolean => machines.some(one => one.name === name)
