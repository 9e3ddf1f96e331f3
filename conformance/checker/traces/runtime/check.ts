import type { Job } from '../../../../gen/cluster/outcomes.ts'
import type { VotequorumConfig } from '../../../../gen/votequorum/votequorum.ts'
import type { List, SortedMap, Value } from '../../../../src/core/value.ts'
import type { Event, Header } from '../../../../src/trace/format.ts'
import type { Opened } from '../incarnation.ts'
import { configOf } from '../machine-config.ts'
import { agentRules } from './agents.ts'
import { boothSettingRules } from './booth-settings.ts'
import { changeRules } from './changes.ts'
import { configuredCallRules } from './configured-calls.ts'
import { deliveryRules } from './deliveries.ts'
import { fenceRules } from './fence-agents.ts'
import { nodeSettingRules } from './node-settings.ts'
import { outputRules } from './outputs.ts'
import { planRules } from './plans.ts'
import { readingRules } from './readings.ts'
import {
  countPause,
  type Fault,
  type Moment,
  noOmissions,
  type Omissions,
  type RuleChecker,
  type Taken,
  type Tally,
} from './rules.ts'
import { settingRules } from './settings.ts'
import { ticketRules } from './tickets.ts'
import { timerRules } from './timers.ts'

/** Applies the rules of `rules.ts` to one stretch of a trace. */
export interface RuntimeChecker {
  readonly check: (event: Event, taken: Taken | undefined) => Fault | undefined
  /** Describes the calls that are still waiting for a result. */
  readonly open: () => readonly string[]
}

/** Whether a simulation of a model recorded it. Its time counts from 0, and its nodes' clocks may have any rate. */
export function isSimulated({ observed, model }: Header, time: number): boolean {
  return !observed && model !== undefined && time < 1e11
}

export function runtimeChecker(
  opened: Opened,
  time: number,
  tally: Tally,
  omissions: Omissions = noOmissions(),
  more: (now: Readonly<Moment>) => readonly RuleChecker[] = () => [],
): RuntimeChecker {
  const now: Moment = { time, previous: time, awake: time }
  const checkers = isSimulated(opened.header, time) ? [] : [...checkersOf(opened, now, tally, omissions), ...more(now)]
  let paused = 0
  return {
    check: ({ time, input, seen = [] }, taken) => {
      let fault: Fault | undefined
      for (const one of seen) {
        if (one.kind === 'clocks') now.slept = (now.slept ?? 0) + one.suspended
        if (one.kind !== 'pause') continue
        paused += one.ms
        countPause(tally, one.ms)
      }
      now.previous = now.time
      now.time = time
      now.awake = time - paused
      for (const checker of checkers) {
        for (const one of seen) fault = firstOf(fault, checker.saw?.(one))
        if (taken) fault = firstOf(fault, checker.took(taken))
        if (input.kind === 'stop' && input.error === undefined) fault = firstOf(fault, checker.stopped?.())
      }
      return fault
    },
    open: () => checkers.flatMap(one => one.open?.() ?? []),
  }
}

const errorRule: RuleChecker = {
  saw: one =>
    one.kind === 'error' ? { rule: 'noError', why: `the node has logged ${JSON.stringify(one.error)}` } : undefined,
  took: () => undefined,
}

const firstOf = (one: Fault | undefined, other: Fault | undefined): Fault | undefined => one ?? other

function checkersOf(
  { header, node, snapshot }: Opened,
  now: Moment,
  tally: Tally,
  omissions: Omissions,
): RuleChecker[] {
  const { stack } = node
  const has = (name: string): boolean => header.observes !== undefined && stack.machines.some(one => one.name === name)
  if (!header.observed) return [timerRules(stack, false, now, tally)]
  const isDaemon = header.model === undefined
  const hasReadings = (header.observes ?? 0) >= 3
  const ofHost = [
    errorRule,
    outputRules(stack, header, now, tally),
    timerRules(stack, true, now, tally),
    ...(has('Votequorum') ? [settingRules(header, configOf(node, 'Votequorum') as VotequorumConfig)] : []),
    ...(hasReadings
      ? [readingRules(header), changeRules(stack, header, now), nodeSettingRules(header, node), boothSettingRules(node)]
      : []),
    ...(has('Cpg') ? [deliveryRules()] : []),
    ...(has('TicketWriter') ? [ticketRules(has('ManualTicket'))] : []),
  ]
  if (!isDaemon || !stack.machines.some(one => one.name === 'Executor')) return ofHost
  const valuesOf = (machine: string, field: string): readonly unknown[] => {
    const state = snapshot?.[stack.machines.findIndex(one => one.name === machine)] ?? {}
    return (Reflect.get(state, field) as SortedMap<Value, Value> | undefined)?.values ?? []
  }
  const running = valuesOf('Executor', 'running').flatMap(jobs => (jobs as List<Job>).items)
  return [
    planRules(),
    ...ofHost,
    agentRules(running, now, tally),
    fenceRules(valuesOf('Fencer', 'attempts').length > 0, tally),
    ...(has('Executor') ? [configuredCallRules(now, omissions)] : []),
  ]
}
