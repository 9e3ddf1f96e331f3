/*
 * Where each signal that enters the machines of a daemon comes from. A test fails for a signal that is in neither table. The names are the
 * serialised ones.
 */
import { tags } from '../../../../gen/tags.ts'
import type { Stack } from '../../../../src/core/stack.ts'
import type { Fault } from './rules.ts'

/** By signal, the rule that derives it again. */
export const derivedSignals: Readonly<Record<string, Fault['rule']>> = {
  SaveEnded: 'savedFirst',
  StoredChecked: 'savedFirst',
  [tags.AgentExited]: 'agentResult',
  CibWritten: 'ticketWritten',
  Reload: 'asConfigured',
  Relisted: 'asConfigured',
  Described: 'asConfigured',
  MemberStarted: 'asConfigured',
  Clock: 'asRead',
  ClockRead: 'asRead',
  EventDated: 'asRead',
  RecordsFound: 'asRead',
  [tags.TopologyResult]: 'asRead',
  HandlerEnded: 'asRead',
  ClusterSurveyed: 'asRead',
  ClockStepped: 'changeTold',
  DiskChanged: 'changeTold',
  Lost: 'changeTold',
}

/** By source, the signals that are replayed as they were recorded. */
// biome-ignore format: one name a line would take 70 lines
export const trustedSignals: Readonly<Record<string, readonly string[]>> = {
  'how the requests of clients, operators and other sites become signals': [
    'CpgJoin', 'CpgLeave', 'CpgMcast', 'CpgMcastFragments', 'CpgFinalize', 'Speak', 'SetExpectedVotes', 'SetNodeVotes', 'SetDeviceVotes',
    'CancelWaitForAll', 'ShutDown', 'RegisterDevice', 'UnregisterDevice', 'RenameDevice', 'PollDevice', 'SetMasterWins', 'GetQuorum',
    'GetInfo', 'ViewJoin', 'ViewLeave', 'ViewFinalize', 'ViewSend', tags.NameWinner, 'AskKill', 'AskReload', 'ReloadEnded', 'AskShutdown',
    'TrackShutdowns', 'ReplyToShutdown', 'UntrackShutdowns', 'CfgClientGone', 'SteerSatellites', 'LeaveParent', tags.ShutDownSatellite,
    'Withdraw', 'MemberIntroduced', 'UnmanageTicket', 'CallMember', 'AnswerCall', 'UpdateAttribute', 'UpdateOfflineAttribute',
    'GrantTicket', 'RevokeTicket', 'ReleaseTicket', 'SetBid', 'SetAttribute', 'ForceMembers', 'PublishWanted', 'OfferArrived',
    'AskConsent', 'ConfirmSiteOff',
  ],
  'the translation of the CIB, whose parameters may be secret': ['SupplyCib', 'Prepared', 'ParametersCompared', 'CopyRead'],
  'the heirs, stops and exit statuses that the previous daemon has recorded': ['HeirsFound', 'TicketStopsFound', 'OrphanEnded'],
  'the config_version of corosync.conf': ['ConfigVersionRead'],
  'the members and satellites that a reload lists': ['SettingsReloaded', 'SatellitesReloaded'],
  "the settings that a floating member keeps in its site's CIB": ['TakeOver', 'AgreementStored', 'PromiseStored'],
  'the time that a site needs to stop, which is computed from its CIB': ['SiteMeasured'],
  'the free space of the disk, which only the traces of releases up to 0.7.0 have': ['SpaceChecked'],
  'the progress of work within the process': [
    'TakeDeliveries', 'PlanDelayed', 'PlanArrived', tags.SettlingRequested, 'WatchdogArmed', 'CibRead', 'CopyWritten', 'CallDue',
  ],
}

/** The sources of the signals that a daemon's stack takes on trust. */
export function trustedSources({ machines }: Stack): string[] {
  const heard = new Set(machines.flatMap(one => one.hears.map(shape => shape.name)))
  return Object.entries(trustedSignals).flatMap(([source, names]) =>
    names.some(name => heard.has(name)) ? source : [],
  )
}
