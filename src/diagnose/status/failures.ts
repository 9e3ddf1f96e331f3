import { some } from '../../advise/cib/finding.ts'
import { edgesOf } from '../../advise/cib/graph.ts'
import { shellWord } from '../../core/shell.ts'
import { meaningOfResult, usualCauseOf } from '../meanings/agent-results.ts'
import { usualFailureOf } from '../meanings/agent-types.ts'
import type { FailedAction } from './failed-action.ts'
import { outcomeText, verdictOn } from './failed-action.ts'
import { meaningOf, withMeaning } from './messages.ts'
import { type ProblemKind, quotedEnd, type Trouble, trouble } from './trouble.ts'
import { type Instance, isAiling, isIntended, isPromoted, isStopped, isUnmonitored, type View } from './view.ts'

/** A status does not show whether a resource in maintenance still runs. */
const unmonitored = 'It is shown as running, but nothing monitors it during the maintenance.'

const stopped = { effect: 'it is stopped', isStopped: true }
const unmanagedRole = 'The cluster promotes none while it does not manage the resource.'
const mostInstances = 256
/** If the monitors of more resources than this time out on one node, the node is the likely cause. */
const mostAlone = 2

function isSlowMonitor({ task, timedOut }: FailedAction): boolean {
  return task === 'monitor' && timedOut
}

/** Whether it keeps the resource off its node until a cleanup, by default. */
function bars(failure: FailedAction): boolean {
  return failure.task === 'start' || /not installed|invalid param|insufficient priv/i.test(verdictOn(failure))
}

/** Diagnoses the failed actions. Equal failures on several nodes are one problem. */
export function failureTroubles(view: View): readonly Trouble[] {
  const byName = edgesOf(view.instances.map(one => [one.resource, one] as const))
  const barred = barredEverywhere(view)
  const slow = edgesOf(view.failures.filter(isSlowMonitor).map(one => [one.node, one.resource] as const))
  const isPlain = view.nodes.size > 0 && !view.instances.some(one => one.set)
  const bundled = view.instances.some(one => /bundle|container/i.test(one.set?.at.text ?? ''))
  const weighed = gravestFirst(view.failures.slice(0, 1_000)).map(failure => {
    const own = byName.get(failure.resource)?.slice(0, mostInstances) ?? []
    // Members of cloned groups, bundles and connections to remote nodes run under other names.
    const isListed = (own.length > 0 && !bundled) || (isPlain && barred.has(failure.resource))
    const effect = effectOf(failure, own, isListed, view)
    const isHeld =
      effect.isStopped &&
      !own.some(isIntended) &&
      bars(failure) &&
      !barred.has(failure.resource) &&
      !/not configured/i.test(verdictOn(failure)) &&
      view.nodes.size > 0
    return {
      failure,
      own,
      ...effect,
      isOneOfMany: isSlowMonitor(failure) && new Set(slow.get(failure.node)).size > mostAlone,
      ...(isHeld && {
        now: 'It is not started on another node either, as when a constraint forbids that, or it has failed there too.',
      }),
    }
  })
  const kinds = weighed.map(one => {
    const { resource, task, reason } = one.failure
    return [
      `${resource} ${task} ${outcomeText(one.failure)} ${reason} ${one.severity} ${one.effect} ${one.now}`,
      one,
    ] as const
  })
  return [...edgesOf(kinds).values()].flatMap(([first, ...same]) => {
    if (!first) return []
    const { failure, own, ...effect } = first
    const nodes = new Set([failure.node, ...same.map(one => one.failure.node)])
    return failureTrouble(
      failure,
      [...nodes].slice(1),
      own.find(one => one.agent)?.agent ?? (view.nodes.get(failure.resource)?.isRemote ? 'remote' : undefined),
      effect,
    )
  })
}

/** Failures that bar a resource everywhere come first, then failed stops, and then the earliest, from which others often follow. */
function gravestFirst(failures: readonly FailedAction[]): readonly FailedAction[] {
  const rank = (one: FailedAction) => (/not configured/i.test(verdictOn(one)) ? 0 : one.task === 'stop' ? 1 : 2)
  const timeOf = ({ time = '' }: FailedAction) => Date.parse(time) || Number.MAX_VALUE
  return failures.toSorted((a, b) => rank(a) - rank(b) || timeOf(a) - timeOf(b))
}

/** What a status shows of a resource after its failure: `effect` continues the first sentence, and `now` is a further one. */
interface Effect {
  readonly severity: Trouble['severity']
  readonly effect?: string
  readonly now?: string
  readonly kind?: ProblemKind | undefined
  readonly isStopped?: boolean
  readonly isBarred?: boolean
  /** The monitors of several other resources have timed out on that node too. */
  readonly isOneOfMany?: boolean
}

function effectOf(failure: FailedAction, own: readonly Instance[], isListed: boolean, view: View): Effect {
  const { task, node } = failure
  const { nodes, instances } = view
  if (view.isIdle) return { severity: 'error', ...stopped }
  if (instances.length === 0) return { severity: 'open', now: 'This output does not show whether it runs now.' }
  const hosted = instances.filter(one => isAiling(one) && one.nodes.includes(failure.resource))
  if (hosted.length > 0) {
    const now = `Without the connection to that node, what ran there counts as failed: ${some(hosted.map(one => one.resource))}.`
    return { severity: 'error', now }
  }
  // The connection to a guest node is not listed as a resource.
  if (own.length === 0 && nodes.get(failure.resource)?.state.startsWith('online'))
    return { severity: 'note', now: 'That node is online again; the record stays until a cleanup or failure-timeout.' }
  const failed = own.filter(isAiling)
  const ailing = failed.find(one => one.nodes.includes(node)) ?? failed.find(one => !one.set || one.nodes.length === 0)
  if (ailing && ailing.nodes.length > 0 && !ailing.nodes.includes(node))
    return { severity: 'open', now: `It is shown as failed on ${some(ailing.nodes)} now.` }
  if (ailing)
    return {
      severity: 'error',
      effect: `it is ${ailing.words.includes('blocked') ? 'blocked' : 'still shown as failed'}`,
    }
  // A status shows what last ran on an unclean node as started.
  const healthy = own
    .filter(one => !isStopped(one) && !isAiling(one) && !/UNCLEAN|Starting|Stopping/.test(one.words))
    .flatMap(one => one.nodes.filter(name => !nodes.get(name)?.state.includes('unclean')))
  if (
    own.length === 0 &&
    (view.listsActive || bars(failure)) &&
    !instances.some(one => /bundle|group/i.test(one.set?.at.text ?? ''))
  )
    return { severity: isListed ? 'error' : 'open', effect: 'it is not listed as active' }
  const isBanned = view.bans.some(one => one.resource === failure.resource && one.node === node)
  const starting = instances.filter(one => /Starting|Promoting/.test(one.words)).map(one => one.resource)
  // By default a failed monitor leads to a restart, so it need not be why the resource is stopped now.
  if (task === 'monitor' && own.length > 0 && own.every(isStopped) && starting.length > 0 && !isBanned)
    return {
      severity: 'open',
      now: `It is stopped now, but that may be a later event: it may be waiting for ${some(starting)}.`,
    }
  if (healthy.length === 0)
    return {
      severity: isListed ? 'error' : 'open',
      ...(own.length > 0 && own.every(isStopped) && stopped),
    }
  return effectWhileRunning(failure, own, healthy, isBanned, view)
}

/** `healthy` lists the nodes on which the resource runs. */
function effectWhileRunning(
  failure: FailedAction,
  own: readonly Instance[],
  healthy: readonly string[],
  isBanned: boolean,
  view: View,
): Effect {
  const { task, node } = failure
  const { nodes } = view
  const isMeant = own.some(isIntended)
  const mayKeepRoleVacant = task === 'promote' || (task === 'demote' && !healthy.includes(node))
  const isVacant = mayKeepRoleVacant && own.some(one => one.set?.promotable) && !own.some(isPromoted)
  if (isVacant && !own.some(({ words }) => /disabled|target-role/.test(words)))
    return isMeant
      ? { severity: 'open', effect: 'no instance of it is shown as promoted', now: unmanagedRole }
      : { severity: 'error', effect: 'no instance of it is promoted' }
  if (own.some(one => one.words.includes('failure ignored')))
    return { severity: 'open', now: 'on-fail=ignore makes the cluster show it as running, so it may be down.' }
  if (/DEGRADED/i.test(verdictOn(failure)))
    return { severity: 'open', now: 'It runs, but its agent finds it degraded.' }
  const promoted = own.filter(isPromoted).flatMap(one => one.nodes)
  const role = promoted.length > 0 && !promoted.includes(node) ? `, and is promoted on ${some(promoted)}` : ''
  const isUnknown = own.every(one => isUnmonitored(one, view))
  const kind = isUnknown ? 'unmonitored' : undefined
  const runs = `It runs there now${role}; the record stays until a cleanup or failure-timeout.`
  if (healthy.includes(node)) return { severity: 'note', kind, now: isUnknown ? unmonitored : runs }
  const hosts = some([...new Set(healthy)])
  // Without --inactive, crm_mon omits the stopped instances of a clone.
  const isMissing = own.some(one => one.set) && nodes.get(node)?.state.startsWith('online')
  const now = `${failure.resource} runs only on ${hosts} now.`
  if ((bars(failure) || isBanned) && !isMeant && (isMissing || own.some(one => one.nodes.includes(node))))
    return { severity: 'error', kind: 'instance-barred', effect: 'its instance there stays stopped', now }
  if (isMissing && !isMeant && own.some(one => isStopped(one) && one.nodes.includes(node)))
    return { severity: 'open', effect: 'its instance there is stopped', now }
  const doubt = isUnknown ? ` ${unmonitored}` : ''
  const isOn = `It ${isUnknown ? 'was started' : 'runs'} on ${hosts}${isUnknown ? '' : ' now'}`
  if (isBanned && !bars(failure))
    return {
      severity: 'note',
      now: `${isOn}, and has reached its migration threshold on ${node}.${doubt}`,
      kind,
      isBarred: true,
    }
  const ban = bars(failure) ? `, and by default this failure keeps it off ${node} until a cleanup` : ''
  return { severity: 'note', now: `${isOn}${ban}.${doubt}`, kind, isBarred: bars(failure) }
}

/** `alsoOn` lists the other nodes with the same failure. */
function failureTrouble(
  failure: FailedAction,
  alsoOn: readonly string[],
  agent: string | undefined,
  { severity, kind, effect, now, isBarred, isOneOfMany }: Effect,
): Trouble {
  const { at, resource, task, node, status, timedOut, result, reason, time } = failure
  const also = alsoOn.length > 0 ? ` (and failed on ${some(alsoOn)} too)` : ''
  const quoted = reason?.replace(/\.$/, '')
  const what = `The ${task} of ${resource} on ${node} ${outcomeText(failure)}${time ? ` at ${time}` : ''}${also}${effect ? `, and ${effect}` : ''}${quoted ? quotedEnd(quoted) : '.'}`
  const isPast = severity === 'note'
  const usual = reason ? undefined : usualCauseOf({ resource, agent, action: task, result, timedOut })
  const cleanup = `crm_resource --cleanup -r ${shellWord(resource)}${also ? '' : ` -N ${shellWord(node)}`}`
  const hint = reason && !meaningOf(reason) && usualFailureOf(agent ?? '', task, false)?.advice
  const next = reason
    ? `${hint ? `${hint} Remove` : 'remove'} that cause, and run ${cleanup}`
    : `${usual?.advice ? `${usual.advice} The agent's output is` : 'find the cause'} in the log of ${node} (muster explain LOG). Remove the cause, then run ${cleanup}`
  // The executor gives that reason if it cannot find the agent itself.
  const said = status === 'Not installed' && reason?.startsWith('No such file') ? undefined : reason
  const found = withMeaning(trouble(severity, at, what, next), said, `run ${cleanup}`)
  // A result that blames the parameters adds to a reason that Muster does not know.
  const isTold = said && (found.explanation || !/invalid param|not configured|privileges/i.test(result ?? ''))
  const meaning = isTold || timedOut ? '' : meaningOfResult(task, result, agent).trim()
  const more = [
    meaning,
    isOneOfMany
      ? `The monitors of several resources have timed out on ${node}, which points to that node: usually it was overloaded, short of memory or stalled by its storage.`
      : usual?.text,
    usual &&
      also &&
      !isPast &&
      'The same failure on several nodes points to its parameters or its service, not to a node.',
    !isPast &&
      task === 'stop' &&
      'After a failed stop the node is by default fenced, or without fencing the resource is blocked.',
    now,
  ]
  return {
    ...found,
    ...(kind && { kind }),
    ...(quoted && { quoted }),
    resource,
    ...(time && { time }),
    meaning: [found.meaning, ...more].filter(Boolean).join(' '),
    ...(isBarred && { topic: 'barred' }),
  }
}

/** The resources that their failures keep off every node that the status shows to be online, or names at all. */
function barredEverywhere({ nodes, instances, failures, bans }: View): ReadonlySet<string> {
  const barred = [...failures.filter(bars), ...bans]
  const online = [...nodes].flatMap(([name, { state }]) => (state.startsWith('online') ? name : []))
  const all = nodes.size > 0 ? online : [...instances.flatMap(one => one.nodes), ...barred.map(one => one.node)]
  const hosts = new Set(all)
  const byResource = edgesOf(barred.flatMap(one => (hosts.has(one.node) ? [[one.resource, one.node] as const] : [])))
  return new Set([...byResource].flatMap(([name, off]) => (new Set(off).size === hosts.size ? name : [])))
}
