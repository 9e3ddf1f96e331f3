/*
 * The rules for the runtime around the reducers. A replay gives what each step asked for, and the observations of the next event give
 * what the process did. The manual has the same list: a test compares them.
 */
import type { Named, Site } from '../../../../src/core/machine.ts'
import type { NodeState, NodeStep } from '../../../../src/core/stack.ts'
import type { OutsideInput } from '../../../../src/trace/events.ts'
import type { Event } from '../../../../src/trace/format.ts'
import type { Observation } from '../../../../src/trace/observations.ts'

export const rules = {
  notEarly: 'A timer does not fire before its shortest delay.',
  notOverdue: 'A timer fires by its longest delay, unless the process is paused.',
  timeLeft: 'A step does not read more remaining time than a timer can have.',
  saved: 'A step that changes durable state saves exactly that state.',
  synced: 'Each write of a save is synced, and so is the folder after a rename.',
  savedFirst: 'The save ends before a message or an agent that depends on it, and its answers come in order.',
  sent: 'The transport gets the messages of each step, in order, and no others.',
  received:
    'A received message was sent. Over an ordered link it arrives once, and in order; to or from a satellite also without a gap.',
  agentCalled: 'An agent runs only for a call of the spec, with its action and its resource or target.',
  agentInput: 'An agent gets the parameters and the plug that the CIB has for it.',
  agentDelay: 'An agent starts after its configured delay.',
  agentResult: 'Each call gets one result, which is the one that its process gave.',
  agentTimeout: 'A call has its configured timeout, does not time out early, and leaves no process beyond it.',
  planned: 'A plan fails only if it fails in the replay too.',
  ticketWritten: "A site's CIB is told what the spec writes of a ticket, with no longer lease.",
  delivered: 'The clients are given the group messages of each step, in order, and no others.',
  asConfigured:
    'The nodes, the timeouts and the settings that decide quorum are those of the recorded corosync.conf or booth.conf.',
  asRead:
    'A signal follows from its reading: the time, the records of the last daemon, the fencing levels and host lists, an exit code or a grant.',
  changeTold:
    'The machines are told when a disk fails, fills up or is slow, when the clock is stepped, and when a connection closes.',
  noError: "The daemon's own code throws no error, even where the node can continue.",
  inTime: 'A goal is met within the deadline that the spec states for it, apart from pauses of the process.',
} as const

export interface Fault {
  readonly rule: keyof typeof rules
  readonly why: string
  /** The statement of the spec that the rule has checked. */
  readonly site?: Site
}

/** A replayed step. */
export interface Taken {
  readonly index: number
  readonly outside: OutsideInput
  readonly before: NodeState
  readonly step: NodeStep
  readonly signals: readonly Named[]
  /** The number of its first effects that may precede its save: see `Header.sendsBefore`. */
  readonly early: number
}

/** The times of the current event, in milliseconds. */
export interface Moment {
  time: number
  previous: number
  /** The time without the observed pauses. */
  awake: number
  /** For so long the machine has been suspended. Timers count that, and the times of the events do not. */
  slept?: number
}

/** How much each rule has checked, and what the models permit. */
export interface Tally {
  timers: number
  saves: number
  sends: number
  agents: number
  /** Messages that their sender's transport did not put on the wire. */
  dropped: number
  pauses: number
  longestPause: number
}

/** The resources and devices with a call that the rules could not check. */
export interface Omissions {
  /** Its parameters were not compared with the CIB. */
  readonly uncompared: Set<string>
  /** It failed without a process. The node may refuse a call, and a trace does not show why. */
  readonly unstarted: Set<string>
}

export const noOmissions = (): Omissions => ({ uncompared: new Set(), unstarted: new Set() })

/** Some of the rules, for one stretch of a trace. A fault is returned once, so checking can go on after it. */
export interface RuleChecker {
  readonly saw?: (observation: Observation) => Fault | undefined
  readonly took: (taken: Taken) => Fault | undefined
  /** Called at an orderly stop, since a node whose timers are lost may take no further step. */
  readonly stopped?: () => Fault | undefined
  /** Describes the calls that are still waiting for a result. */
  readonly open?: () => readonly string[]
}

/** Allows for stalls that are too short to be observed, when a delay begins and when it ends. */
export const lateSlack = 1000

/** For how many milliseconds the process was paused since its previous event. */
export function pausedBefore({ seen = [] }: Event): number {
  return seen.reduce((sum, one) => sum + (one.kind === 'pause' ? one.ms : 0), 0)
}

/** Shorter stalls are not counted. */
const shortestPause = 500

export function countPause(tally: Tally, ms: number): void {
  if (ms < shortestPause) return
  tally.pauses++
  tally.longestPause = Math.max(tally.longestPause, Math.round(ms))
}
