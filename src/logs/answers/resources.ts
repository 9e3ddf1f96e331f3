import { meaningOfResult } from '../../formats/agent-results.ts'
import { millisecondsOf } from '../../formats/log-times.ts'
import { listed } from '../../report/check-text.ts'
import { type Entry, type EntryKind, sameHost } from '../timeline/entry.ts'
import { say, sayThreshold } from '../timeline/say.ts'
import { lastOf, ofKind, type Run, runsOf, within } from '../timeline/timeline.ts'
import {
  type DatedAnswer,
  dated,
  type Evidence,
  hostTrouble,
  links,
  minute,
  outage,
  sayStarted,
  sentence,
} from './answer.ts'
import { commandsFor } from './commands.ts'

export const failures: readonly EntryKind[] = ['operation-timeout', 'operation-failed', 'failure-on-record']

/** Selects the most informative of the lines in which several daemons report one failure. */
export function bestOf(some: readonly Entry[]): Entry | undefined {
  const all = some.filter(({ kind }) => kind === 'operation-failed')
  const [failed] = all.sort((a, b) => (b.reason?.length ?? 0) - (a.reason?.length ?? 0))
  // The DC learns the exit reason only from the record.
  const fuller = some.find(
    ({ kind, at, reason = '' }) =>
      kind === 'failure-on-record' &&
      failed &&
      Math.abs(at - failed.at) < 5_000 &&
      reason.length > (failed.reason?.length ?? 0) + 2,
  )
  return some.find(({ span }) => span !== undefined) ?? ofKind(some, 'operation-timeout') ?? fuller ?? failed ?? some[0]
}

/** Finds the agent's message about a failed operation. Proxmox names the guest by its number only. */
export function agentOn({ timeline }: Evidence, failed: Entry, from: number): Entry | undefined {
  const { resource, node, at, action } = failed
  const all = within(timeline, { kinds: ['agent-error', 'agent-output', 'fence-agent-error'], from, until: at + 1000 })
  const own = all.filter(
    one =>
      (sameHost(one.node, node) || sameHost(one.host, failed.host)) &&
      (one.action === undefined || one.action === action) &&
      (one.resource === resource || (one.name !== undefined && resource?.endsWith(`:${one.name}`))),
  )
  const isDevice = /fenc|stonith/i.test(resource ?? '')
  return (
    own.findLast(({ kind }) => kind === 'agent-error') ??
    own[0] ??
    (isDevice ? all.findLast(one => one.kind === 'fence-agent-error' && sameHost(one.host, node)) : undefined)
  )
}

/** A sentence that quotes the agent's message, unless the operation's result contains it already. */
export function sayAgent(agent: Entry | undefined, failed: Entry): string {
  return agent?.reason && !failed.reason?.includes(agent.reason)
    ? ` The agent said: "${agent.reason.replace(/\.$/, '')}".`
    : ''
}

/** Whether the scheduler only repeats a recorded failure that is more than five minutes old. */
function isOld({ kind, when, told }: Entry): boolean {
  if (kind !== 'failure-on-record' || when === undefined || told.at === undefined) return false
  const [day] = /\w{3} +\d+ \d\d:\d\d:\d\d/.exec(when) ?? []
  const then = day === undefined ? undefined : millisecondsOf(day)
  return then !== undefined && Math.abs(new Date(told.at).setUTCFullYear(2024) - then) > 5 * minute
}

/** Explains the failed operations that led to no fencing, and the recovery of their resources. */
export function resourceAnswers(evidence: Evidence): DatedAnswer[] {
  const seen = new Set<string>()
  const fresh = evidence.timeline.filter(one => {
    if (!failures.includes(one.kind)) return false
    const key = `${one.resource} ${one.action} ${one.node}`
    const recalled = one.kind === 'failure-on-record' && one.when === undefined && seen.has(key)
    seen.add(key)
    return !recalled && !evidence.used.has(one)
  })
  const runs = runsOf(
    fresh,
    ({ resource = '' }) => resource,
    (_, __, pause) => pause > 5 * minute,
  )
  return runs.map(run => failureAnswer(run, evidence))
}

function failureAnswer(run: Run, evidence: Evidence): DatedAnswer {
  const [{ resource, node, at }] = run
  const end = lastOf(run).at
  const near = (kind: EntryKind, from: number, until: number) =>
    within(evidence.timeline, { kinds: [kind], from, until })
  const keyOf = (one: Entry) => `${one.action} ${one.node}`
  const failed = [...new Set(run.map(keyOf))].flatMap(key => bestOf(run.filter(one => keyOf(one) === key)) ?? [])
  // A clone is banned under its own name, which usually contains that of its primitive.
  const bans = near('banned', at, end + minute).filter(
    one => one.resource?.includes(resource ?? '') && run.some(({ node: where }) => sameHost(where, one.node)),
  )
  const told = new Set(
    [...evidence.used].flatMap(one => (one.kind === 'planned' && one.resource !== resource ? say(one) : [])),
  )
  const plans = near('planned', at, end + 5_000).filter(one => !told.has(say(one)))
  const mine = (one: Entry) => one.resource === resource
  const results = near('operation-done', at, end + 10 * minute).filter(mine)
  // A restart between two failures is no recovery.
  const undone = (start: Entry, i: number) =>
    results.slice(i).some(one => one.action === 'stop' && one.at <= end + 5_000 && sameHost(one.node, start.node))
  const after = results.filter(
    (one, i) => one.at >= end - 1000 && (one.action === 'start' || one.action === 'promote') && !undone(one, i),
  )
  const started = after.slice(0, after[1]?.action === 'promote' ? 2 : 1)
  const [main = run[0]] = failed
  const agent = agentOn(evidence, main, at - 2 * minute)
  for (const one of [...near('agent-error', at - 2 * minute, end), ...near('agent-output', at - 2 * minute, end)])
    if (mine(one)) evidence.used.add(one)
  const output = near('agent-output', at - 2 * minute, end).find(one => mine(one) && one.action === main.action)
  const bar = near('barred', at, end + minute).find(one => one.resource?.includes(resource ?? ''))
  const stuck = near('given-up', at, end + 5 * minute).find(mine)
  const stops = failed.some(({ action }) => action === 'stop') && !main.program.startsWith('pve-')
  const banned = [...new Set(bans.map(one => one.node))]
  const [ban] = bans
  const plan = plans.findLast(mine)
  const next = bar ?? stuck ?? (started.length === 0 && !stops ? plan : undefined)
  const consequence =
    (stops && started.length === 0
      ? ' After a failed stop the cluster fences the node, or without fencing blocks the resource.'
      : '') +
    (ban
      ? ` ${sayThreshold(ban)} and may not run on ${listed(banned)} until the failures are cleaned up.`
      : next
        ? ` ${sentence(say(next))}`
        : '')
  const old = run.every(isOld)
  const onlyRecalled = run.every(({ kind, when }) => kind === 'failure-on-record' && when === undefined)
  const until = started.at(-1)?.at ?? end + minute
  const recalled = (old || (onlyRecalled && !ban)) && !plan
  const repeats = recalled
    ? ` The scheduler repeats this at each decision until a cleanup, so it ${old ? 'is' : 'may be'} no new failure.`
    : ''
  const cause =
    sayAgent(agent, main) ||
    (new Set(failed.map(one => one.action)).size > 1 ? '' : meaningOfResult(main.action, main.reason ?? main.value))
  return {
    kind: 'resource',
    ...dated(run[0]),
    minor: recalled && !ban && !bar,
    text: sentence(failed.slice(0, 3).map(say).join(', and ')) + cause + consequence + repeats + sayStarted(started),
    chain: [
      ...links(evidence, 'context', hostTrouble(evidence, node, at)),
      ...links(evidence, 'trigger', [output, agent, ...failed]),
      ...links(evidence, 'decision', [...bans, bar, stuck, ...(plan ? plans : [])]),
      ...links(evidence, 'recovery', [...results.filter(one => one.at <= until && !started.includes(one)), ...started]),
      ...(old ? [] : outage(run[0], started)),
    ],
    unknown: [
      ...(agent
        ? []
        : [
            `Why the ${run[0].action} ${ofKind(run, 'operation-timeout') ? 'was slow' : 'failed'}: see the log of ${resource} itself and the system log of ${node}.`,
          ]),
      ...(onlyRecalled ? [`When it failed, since the scheduler repeats old failures: see the log of ${node}.`] : []),
      ...(started.length > 0
        ? []
        : [`Whether ${resource} runs again: see ${commandsFor(run[0], evidence).failures}, or the other nodes' logs.`]),
    ],
  }
}
