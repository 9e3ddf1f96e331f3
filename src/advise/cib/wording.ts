import { optionsOf } from '../../../gen/policy/unpack/options.ts'
import { isRepair } from '../../../gen/survival/faults.ts'
import type { Goal, NodeObstacle, Outage } from '../../../gen/survival/lacks.ts'
import type { Violation } from '../../../gen/survival/properties.ts'
import { tags } from '../../../gen/tags.ts'
import { knownAgent } from '../../policy/known-agents.ts'
import { agentManaged, isRecorded } from './agent-managed.ts'
import { type Change, cleanUp } from './changes.ts'
import { whyStoppedByDesign } from './designs.ts'
import { barsText, constraintsIn } from './event-text.ts'
import { type CibFinding, namesWithVerb, some } from './finding.ts'
import type { Counterexample } from './search/counterexamples.ts'
import { asksForWatchdog, fencingLevels } from './search/site.ts'
import type { Subject } from './subject.ts'
import type { Remedy } from './trials.ts'

/** The description of a violation. Violations with the same sentence become one finding that lists all their names. */
export interface Wording extends Pick<CibFinding, 'property' | 'severity' | 'lines'> {
  readonly names: readonly string[]
  readonly sentence: (names: readonly string[]) => string
  /** The advice to give if no change of the CIB helps. */
  readonly advice?: string
  /** Set if the configuration intends this outcome, or an agent's attribute decides it. No remedy is then sought. */
  readonly intended?: true
}

/** Describes the violation of a counterexample, with the remedy that was found for it. */
export function wordingOf(counterexample: Counterexample, remedy: Remedy | undefined, subject: Subject): Wording {
  const { violation } = counterexample
  if (violation.kind === 'Stranded') return stranded(violation.lack, counterexample, subject)
  if (violation.kind === 'Unfenceable') return unfenceable(violation, counterexample, subject)
  if (violation.kind === 'FenceRace') return race(counterexample, subject)
  const about = { names: [violation.name], lines: subject.lines(...(remedy?.change.ids ?? []), violation.name) }
  switch (violation.kind) {
    case 'SplitBrain':
    case 'Overlaps':
      return { ...about, ...split(counterexample, subject) }
    case 'Moved':
    case 'Restarted':
      return { ...about, ...disturbed(counterexample, remedy?.checked ? remedy.change : undefined) }
    case 'Doubled':
      return {
        ...about,
        property: 'runsOnce',
        severity: 'error',
        sentence: names => `${namesWithVerb(names, 'is', 'are')} active on several nodes at once.`,
        advice: 'check the data, and disable the service at boot so that only the cluster starts it',
      }
    case 'Restless':
      return {
        ...about,
        property: 'settles',
        severity: 'error',
        sentence: names =>
          `The cluster never reaches a stable state: ${namesWithVerb(names, 'is', 'are')} restarted or moved in every transition.`,
        advice:
          'look for an ordering constraint after a resource that cannot start, and for scores that change with each move',
      }
    case 'Retried':
      return {
        ...about,
        property: 'settles',
        severity: 'warning',
        lines: [...subject.optionLines('start-failure-is-fatal'), ...about.lines],
        sentence: names =>
          `A failing operation of ${some(names)} is retried on the same node indefinitely: no migration-threshold limits it.`,
      }
    case 'Flaps':
      return {
        ...about,
        property: 'settles',
        severity: 'note',
        sentence: names =>
          `After each failure-timeout ${namesWithVerb(names, 'moves', 'move')} back to the node where a start fails, and away again.`,
      }
  }
}

/** Describes a healthy resource that moves or restarts. The cause of a restart is inferred from a checked remedy. */
function disturbed(
  { violation, events, hasMovedBefore }: Counterexample,
  change: Change | undefined,
): Omit<Wording, 'names' | 'lines'> {
  if (violation.kind === 'Moved') {
    const when = !events.slice(-1).some(isRepair)
      ? 'away from a healthy node'
      : hasMovedBefore
        ? 'again after the fault ends (failback): a second interruption'
        : 'when the fault ends, although the fault itself caused no move'
    return {
      property: 'staysPut',
      severity: 'note',
      sentence: names => `${namesWithVerb(names, 'moves', 'move')} ${when}.`,
    }
  }
  const restarts = (names: readonly string[]) => `${namesWithVerb(names, 'restarts', 'restart')} although healthy`
  return change?.sets === 'interleave'
    ? {
        property: 'interleaved',
        severity: 'warning',
        sentence: names =>
          `${restarts(names)}: without interleave, each instance of an ordered clone depends on the instances on all nodes.`,
      }
    : {
        property: 'undisturbed',
        severity: 'note',
        sentence: names =>
          `${restarts(names)}${change ? `, only because of ordering constraint ${change.ids[0]}` : ''}.`,
      }
}

/**
 * Describes a resource that is not running or, with `goal.leads`, not promoted. `followers` are the goals that are unmet only because
 * this one is. `already` means that the violation occurs without any fault.
 */
function stranded({ goal, cause, followers }: Outage, { events, scope }: Counterexample, subject: Subject): Wording {
  const already = events.length === 0
  const base = {
    ...({ property: already ? 'allRun' : 'survives', severity: already ? 'error' : 'warning' } as const),
    names: [goal.name],
    lines: subject.lines(goal.name),
  }
  const missing = (names: readonly string[]) =>
    goal.leads ? `No instance of ${some(names)} is promoted` : `${namesWithVerb(names, 'stays', 'stay')} stopped`
  const behind = followers.size === 0 ? '' : ` That also blocks ${some(followers.items.map(goalText))}.`
  const because = (why: string) => (names: readonly string[]) => `${missing(names)}${why}${behind}`
  switch (cause.kind) {
    case 'Disabled':
      return {
        ...base,
        severity: 'warning',
        sentence: names =>
          `${namesWithVerb(names, 'is', 'are')} disabled, and that also stops ${some(followers.items.map(goalText))}.`,
        advice: 'if they do not need it, give them groups of their own or remove the constraint between them',
      }
    case 'Blocked':
      return { ...base, ...blocked(already, subject) }
    case 'Unmanaged':
      return {
        ...base,
        sentence: because(
          `: ${optionsOf(scope.start.cib).maintenance ? 'the cluster is in maintenance mode' : `${subject.top(goal.name)} is unmanaged`}.`,
        ),
      }
    case 'Inquorate':
      return {
        ...base,
        sentence: names => `${namesWithVerb(names, 'does', 'do')} not start: the cluster has no quorum.`,
        advice: 'bring the other nodes back',
      }
    case 'TicketOwned':
      return { ...base, severity: 'note', sentence: because(`: it depends on not owning the ticket ${cause.ticket}.`) }
    case 'Ticketless':
      return { ...base, severity: 'note', sentence: because(`: the ticket ${cause.ticket} is not granted here.`) }
    case tags.NoEligibleNode: {
      const bars = cause.bars.items
      const others = already
        ? subject.input.nodes.filter((one, h) => one.kind === 'cluster' && !bars.some(bar => bar.host === h))
        : []
      const out =
        others.length === 0 || goal.leads
          ? ''
          : ` ${namesWithVerb(
              others.map(one => one.name),
              'is',
              'are',
            )} offline, in standby or in maintenance.`
      const barred = { ...base, lines: subject.lines(...constraintsIn(bars), goal.name) }
      const why = `.${barsText(bars, subject)}${out}`
      const design = already ? undefined : whyStoppedByDesign(goal.name, bars, subject)
      if (design !== undefined)
        return { ...barred, severity: 'note', intended: true, sentence: because(` by design: ${design}${why}`) }
      // Some constraints are created by an agent, or test a node attribute that an agent sets.
      const [managed] = constraintsIn(bars).flatMap(id => agentManaged(id, subject) ?? [])
      if (!managed) return { ...barred, sentence: because(why), advice: adviceFor(goal, bars) }
      const unknown = managed.attribute !== undefined && !isRecorded(managed.attribute, subject)
      const caveat = unknown ? ' The CIB has no value of it, so the outcome may differ.' : ''
      return {
        ...barred,
        ...(unknown && { severity: 'note', intended: true }),
        advice: managed.advice,
        sentence: because(`${why} ${managed.explanation}${caveat}`),
      }
    }
  }
}

function adviceFor({ name }: Goal, bars: readonly NodeObstacle[]): string {
  const has = (kind: NodeObstacle['obstacle']['kind']) => bars.some(one => one.obstacle.kind === kind)
  if (bars.length === 0) return 'make a node available'
  if (has(tags.NoPromotionScore))
    return "check the agent's log for the cause; no location constraint outweighs a score of -INFINITY"
  if (has(tags.StoppedOnFailure)) return `${cleanUp(name).text}; with on-fail=restart the cluster recovers by itself`
  return has('Threshold')
    ? `${cleanUp(name).text}, or set failure-timeout`
    : `allow ${name} and its dependencies on another node`
}

function goalText({ name, leads }: Goal): string {
  return leads ? `the promotion of ${name}` : name
}

function blocked(already: boolean, subject: Subject): Omit<Wording, 'names' | 'lines'> {
  const { fencing } = optionsOf(subject.input.cib)
  const why = fencing ? 'on-fail is block' : 'a failed stop cannot be recovered without fencing'
  return {
    property: 'recovers',
    severity: already ? 'error' : 'note',
    sentence: names => `${namesWithVerb(names, 'stays', 'stay')} blocked after a failure: ${why}.`,
    advice: already
      ? 'stop it manually, then clean up its failure'
      : fencing
        ? 'remove on-fail=block'
        : 'configure fencing',
  }
}

const fencingOptions = ['stonith-enabled', 'fencing-enabled']

function devicesOf({ scope }: Counterexample) {
  return scope.site.fencer.levels.items.flatMap(levels => levels.items.flatMap(level => level.items))
}

/** Describes a resource that runs on both sides of a partition. A device that is not `real` reports success and does nothing. */
function split(counterexample: Counterexample, subject: Subject): Omit<Wording, 'names'> {
  const { fencing, policy } = optionsOf(subject.input.cib)
  const fakes = devicesOf(counterexample).flatMap(one => (one.real || !fencing ? [] : one.name))
  const cause = !fencing
    ? 'fencing is disabled'
    : fakes.length > 0
      ? `${namesWithVerb(fakes, 'is', 'are')} not real fencing`
      : 'the start does not wait for fencing'
  const ignored = policy === 'Ignore'
  const why = ignored ? `${cause}, and no-quorum-policy is ignore` : cause
  const lasting = counterexample.violation.kind === 'SplitBrain'
  // The containers and addresses of a bundle are not configured resources, and have no roles.
  const roles = (names: readonly string[]) =>
    some(names.map(name => (subject.isCloned(name) && subject.resources.has(name) ? `${name} (promoted)` : name)))
  return {
    property: 'runsOnce',
    severity: lasting ? 'error' : 'warning',
    lines: [
      ...subject.lines(...fakes),
      ...subject.optionLines(...fencingOptions, ...(ignored ? ['no-quorum-policy'] : [])),
    ],
    sentence: names =>
      lasting
        ? `In a network partition both sides run ${roles(names)} (split brain): ${why}.`
        : `A partitioned node may still run ${roles(names)} when the others take over: ${why}.`,
    advice: `configure a power or storage fence device${ignored ? '; do not ignore quorum (for two nodes, set two_node in corosync.conf)' : ''}`,
  }
}

export const watchdogInPair = {
  why: "watchdog fencing does not work with two_node. Under Pacemaker, sbd without a disk resets a node that loses its peer, so both go down. Muster's nodes refuse to start with a watchdog and two_node",
  remedy:
    'add a third node, or fence through a shared disk or a power device; under Pacemaker a quorum device (qdevice) also helps',
} as const

/** Describes a node that cannot be fenced or, with `on`, unfenced. `silent` names the unresponsive devices. */
function unfenceable(
  { host, on, silent }: Extract<Violation, { kind: 'Unfenceable' }>,
  { scope, events }: Counterexample,
  subject: Subject,
): Wording {
  const node = subject.node(host)
  const own = scope.site.fencer.levels.at(host)?.items.flatMap(level => level.items.map(one => one.name)) ?? []
  const levels = fencingLevels(subject.document).filter(one => one.attributes.target === node)
  const worded = (why: string, advice: string): Wording => ({
    property: 'fenced',
    severity: 'error',
    names: [node],
    advice,
    lines: [...levels.map(one => one.line), ...subject.lines(...(own.length > 0 ? own : scope.devices))],
    sentence: names =>
      on
        ? `Nothing starts on ${some(names)} before it is unfenced, and unfencing fails: ${why}.`
        : `${some(names)} cannot be fenced, which blocks all recovery: ${why}.`,
  })
  if (events.some(one => one.kind === 'DeviceSilent'))
    return {
      ...worded(
        'no other device takes over',
        'add a second fencing level with another device, or watchdog fencing with sbd',
      ),
      property: 'fencedTwoWays',
      severity: 'note',
    }
  const dead = own.filter(name => silent.has(name))
  if (dead.length > 0)
    return worded(`${some(dead)} failed to start on every node`, 'test the device manually, then clean up its failures')
  if (own.length > 0 && !on && events.at(-1)?.kind === 'TicketLost')
    return {
      ...worded('', 'give each node a fence device that it may use itself, or set loss-policy=stop'),
      sentence: names =>
        `No node is left that can fence ${some(names)} for the lost ticket: Muster then stops its resources, but Pacemaker leaves them running.`,
    }
  if (own.length > 0)
    return worded(
      `${namesWithVerb(own, 'is', 'are')} disabled, or banned from the remaining nodes`,
      'enable the device, and allow it on the other nodes',
    )
  if (!on && !scope.site.fencer.watchdog && asksForWatchdog(subject.input))
    return worded(watchdogInPair.why, watchdogInPair.remedy)
  const devices = subject.input.resources.flatMap(({ entry }) => (entry.class === 'stonith' ? entry : []))
  const limited = devices.filter(({ type }) => knownAgent(type).only)
  if (limited[0] && limited.length === devices.length)
    return worded(
      `${limited[0].name} cannot fence alone, since it succeeds only ${knownAgent(limited[0].type).only}`,
      'add a power or storage fence device, in a fencing level of its own',
    )
  if (levels.length > 0)
    return worded(
      'each fencing level has a device that cannot fence it',
      'correct the levels, or the pcmk_host_list of their devices',
    )
  return worded('no fence device targets it', 'add a fence device with the node in its pcmk_host_list or pcmk_host_map')
}

function race(counterexample: Counterexample, subject: Subject): Wording {
  const names = devicesOf(counterexample).map(one => one.name)
  return {
    property: 'noFenceRace',
    severity: 'warning',
    names,
    lines: subject.lines(...names),
    sentence: () =>
      'Fence race: in a partition both nodes fence each other after the same delay, and both may go down.',
    advice: 'set pcmk_delay_base for one of the nodes, or pcmk_delay_max, or priority-fencing-delay',
  }
}
