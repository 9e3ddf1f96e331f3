// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../cluster/controller.ts'
export {
  type SatellitesSupported,
  type AllKnowSatellites,
  SatellitesSupportedShape,
  AllKnowSatellitesShape,
} from '../cluster/messages.ts'
export { type Announce, AnnounceShape } from '../cluster/messages.ts'
export { type Announced, AnnouncedShape } from '../cluster/messages.ts'
export { type RequestAnswered, type Answer, RequestAnsweredShape, AnswerShape } from '../cluster/messages.ts'
export { type SubmitRequest, type Ask, SubmitRequestShape, AskShape } from '../cluster/messages.ts'
export {
  type AttributesChanged,
  type AttributesAre,
  AttributesChangedShape,
  AttributesAreShape,
} from '../cluster/messages.ts'
export { type CancelRecurring, CancelRecurringShape } from '../cluster/messages.ts'
export { type ControllerMessage, type CibWord, ControllerMessageShape, CibWordShape } from '../cluster/messages.ts'
export { type Clock, ClockShape } from '../cluster/messages.ts'
export { type Cluster, ClusterShape } from '../cluster/messages.ts'
export { type CompareParameters, CompareParametersShape } from '../cluster/messages.ts'
export { type Configuration, ConfigurationShape } from '../cluster/messages.ts'
export { type Departing, DepartingShape } from '../cluster/messages.ts'
export { type CommandSatellite, type Directed, CommandSatelliteShape, DirectedShape } from '../cluster/messages.ts'
export { type Drain, DrainShape } from '../cluster/messages.ts'
export { type AgentExited, type Ended, AgentExitedShape, EndedShape } from '../cluster/messages.ts'
export { type Execute, ExecuteShape } from '../cluster/messages.ts'
export {
  type SatellitesExpected,
  type Expecting,
  SatellitesExpectedShape,
  ExpectingShape,
} from '../cluster/messages.ts'
export { type FencedAlive, FencedAliveShape } from '../cluster/messages.ts'
export { type FencingNeeded, FencingNeededShape } from '../cluster/messages.ts'
export { type FencingOrdered, FencingOrderedShape } from '../cluster/messages.ts'
export { type Finished, FinishedShape } from '../cluster/messages.ts'
export { type FirstCib, FirstCibShape } from '../cluster/messages.ts'
export { type Grant, GrantShape } from '../cluster/messages.ts'
export { type Inherited, InheritedShape } from '../cluster/messages.ts'
export { type Loaded, LoadedShape } from '../cluster/messages.ts'
export { type ApplyRequest, type Obey, ApplyRequestShape, ObeyShape } from '../cluster/messages.ts'
export { type ClusterRequest, type Order, ClusterRequestShape, OrderShape } from '../cluster/messages.ts'
export { type ParametersCompared, ParametersComparedShape } from '../cluster/messages.ts'
export { type SequenceNumber, type Place, SequenceNumberShape, PlaceShape } from '../cluster/messages.ts'
export { type Planned, PlannedShape } from '../cluster/messages.ts'
export { type Proceed, ProceedShape } from '../cluster/messages.ts'
export { type Reconfigured, ReconfiguredShape } from '../cluster/messages.ts'
export { type RemoteFound, RemoteFoundShape } from '../cluster/messages.ts'
export { type RemoteLost, RemoteLostShape } from '../cluster/messages.ts'
export { type RemoteResult, type RemoteRan, RemoteResultShape, RemoteRanShape } from '../cluster/messages.ts'
export {
  type RemoteShutdownRequested,
  type RemoteRetires,
  RemoteShutdownRequestedShape,
  RemoteRetiresShape,
} from '../cluster/messages.ts'
export { type RemotesSeen, RemotesSeenShape } from '../cluster/messages.ts'
export { type RemotesSettled, RemotesSettledShape } from '../cluster/messages.ts'
export { type Replica, ReplicaShape } from '../cluster/messages.ts'
export { type MemberStatus, type Report, MemberStatusShape, ReportShape } from '../cluster/messages.ts'
export { type RunAgent, type Run, RunAgentShape, RunShape } from '../cluster/messages.ts'
export { type Serving, ServingShape } from '../cluster/messages.ts'
export { type SettlingRequested, type Settles, SettlingRequestedShape, SettlesShape } from '../cluster/messages.ts'
export { type ShutdownEscalated, ShutdownEscalatedShape } from '../cluster/messages.ts'
export { type Synchronized, SynchronizedShape } from '../cluster/messages.ts'
export { type TicketStopped, TicketStoppedShape } from '../cluster/messages.ts'
export { type TicketsChanged, type TicketsAre, TicketsChangedShape, TicketsAreShape } from '../cluster/messages.ts'
export { type Withdraw, WithdrawShape } from '../cluster/messages.ts'
export { withTransientAttributes as attributed } from '../cluster/messages.ts'
export { precedes as earlier } from '../cluster/messages.ts'
export { shutdownBarrierId as farewell } from '../cluster/messages.ts'
export { booleanValue as flag } from '../cluster/messages.ts'
export { ringNodesOf } from '../cluster/messages.ts'
export { satellitesOf } from '../cluster/messages.ts'
