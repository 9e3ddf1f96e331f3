import { some } from '../../advise/cib/finding.ts'
import { edgesOf } from '../../advise/cib/graph.ts'
import { shellWord } from '../../core/shell.ts'
import { keepsStopped, statusLine } from '../../formats/cib/text/status-lines.ts'
import { isInfinite, meaningOfInfinity, meaningOfResult, usualCauseOf } from '../meanings/agent-results.ts'
import { plannedStart } from './simulation.ts'
import { about, inactive, ofKind, type Trouble, trouble } from './trouble.ts'
import {
  type Instance,
  isAiling,
  isDevice,
  isInMaintenance,
  isIntended,
  isOnline,
  isPromoted,
  isStopped,
  isUnpromoted,
  pendingOf,
  type View,
} from './view.ts'

// The resources that a status shows as failed or stopped, as far as no failed action tells of them.

export const why = 'cibadmin --query > cib.xml; muster policy cib.xml --why'

const resourceCount = /^\d+ resources? (?:instances? )?configured/i

/** Whether a status that has a DC and its whole list of resources shows no fence device. A clone does not show its agent. */
export function lacksDevice({ coordinator, instances, lines, listsActive, isIdle }: View): boolean {
  const configured = Number.parseInt(lines.find(({ text }) => resourceCount.test(text))?.text ?? '0', 10)
  const shown = instances.reduce((sum, one) => sum + Math.max(1, one.nodes.length), 0)
  const isListed =
    isIdle ||
    (shown > 0 && shown >= configured && !listsActive) ||
    lines.some(({ text }) => /^No resources/i.test(text))
  const mayFence = lines.some(({ text }) => /stonith|fenc|sbd/i.test(text))
  return coordinator !== undefined && isListed && !mayFence
}

const noDevice =
  'No fence device is listed: with stonith-enabled=true, the default, nothing starts without one, which `crm_verify -LV` reports.'

/** Reports the resources that are blocked, failed or banned, in that order. */
export function ailingTroubles(view: View): readonly Trouble[] {
  const recorded = new Set(view.failures.flatMap(({ resource, node }) => [resource, `${resource} ${node}`]))
  const isRecorded = ({ resource, nodes }: Instance) =>
    nodes.length > 0 ? nodes.some(node => recorded.has(`${resource} ${node}`)) : recorded.has(resource)
  const ailing = view.instances.filter(one => isAiling(one) && !isRecorded(one))
  const isBlocked = ({ words }: Instance) => words.includes('blocked')
  const where = ({ nodes }: Instance) => (nodes.length > 0 ? ` on ${some(nodes)}` : '')
  const stops = new Set(
    view.failures.flatMap(({ task, resource, node }) => (task === 'stop' ? `${resource} ${node}` : [])),
  )
  const blocked = view.instances.filter(isBlocked)
  const confirm = 'make sure by hand that it is stopped there, then crm_resource --cleanup'
  const cause = 'Usually its stop has failed and its node is not fenced, so that it may still be active there.'
  const twice = 'It was found active on several nodes, which multiple-active=block leaves to an administrator.'
  const summary = view.lines.find(({ text }) => /\b[1-9]\d* BLOCKED from further action/.test(text))
  return [
    ...blocked
      .filter(one => !stops.has(`${one.resource} ${one.nodes.join()}`))
      .map(one =>
        trouble(
          'error',
          one.at,
          `${one.resource} is blocked${where(one)}: the cluster will not recover it. ${one.nodes.length > 1 && !one.words.includes('FAILED') ? twice : cause}`,
          confirm,
        ),
      ),
    ...(summary && blocked.length === 0
      ? [
          trouble(
            'error',
            summary,
            `At least one resource is blocked: the cluster will not recover it. ${cause}`,
            'crm_mon -1rf names it',
          ),
        ]
      : []),
    ...view.instances.flatMap(one => {
      const meaning = `${one.resource} is no clone, but is shown${where(one)} at once. Unless it is migrating, it was also started outside the cluster, or its probes failed; if it really runs twice, its data is at risk.`
      // A fence device has no data, and starts elsewhere before its lost node is fenced.
      const isDevice = one.agent?.startsWith('stonith')
      return !one.set && !isDevice && one.nodes.length > 1 && !/FAILED|blocked|ORPHANED/.test(one.words)
        ? trouble('open', one.at, meaning, 'see on those nodes whether it runs, and whether systemd starts it at boot')
        : []
    }),
    ...[...edgesOf(ailing.filter(one => !isBlocked(one)).map(one => [one.resource, one] as const)).values()].flatMap(
      ([one, ...same]) => {
        if (!one) return []
        const meaning = `${one.resource} has failed${where({ ...one, nodes: [one, ...same].flatMap(({ nodes }) => nodes) })}. An operation has failed, and the cluster has not recovered it yet.`
        return { ...trouble('error', one.at, meaning, 'crm_mon -1rf lists the failed action'), resource: one.resource }
      },
    ),
    ...view.instances.flatMap(one => {
      const [, result] = /^stopped.*\((not installed|invalid parameter)\)/.exec(one.words.toLowerCase()) ?? []
      const meaning = `The probe of ${one.resource}${where(one)} returned "${result}", so it does not run there.${meaningOfResult('probe', result)}`
      return result
        ? trouble(
            'open',
            one.at,
            meaning,
            `if it is to run there, remove the cause, then crm_resource --cleanup -r ${shellWord(one.resource)}`,
          )
        : []
    }),
    ...ofBans(view),
  ]
}

/** Reports the actions that are in progress. A status does not show for how long. */
export function pendingTroubles({ instances }: View): readonly Trouble[] {
  return instances.flatMap(one => {
    const meaning = `${one.resource} is still ${pendingOf(one)?.toLowerCase()} on ${some(one.nodes)}. That is normal until the timeout of the action, and what depends on it waits.`
    const next = 'take the status again; if it stays, read the log of the service on that node'
    return pendingOf(one) && !isAiling(one) ? trouble('open', one.at, meaning, next) : []
  })
}

function ofBans({ bans, instances, failures, isIdle }: View): readonly Trouble[] {
  return bans.slice(0, 1_000).map(({ at, resource, node, count }) => {
    const own = instances.filter(one => one.resource === resource)
    const stopped = isIdle || (own.length > 0 && own.every(one => isStopped(one) && !isIntended(one)))
    const isRecorded = failures.some(one => one.resource === resource)
    const action = isInfinite(count) ? 'start' : 'monitor'
    const usual = !isRecorded && usualCauseOf({ resource, agent: own[0]?.agent, action, result: '', timedOut: false })
    const meaning = `${resource} has reached its migration threshold on ${node}, and may not run there until a cleanup or failure-timeout.${isInfinite(count) ? meaningOfInfinity : ` Its fail count there is ${count}.`}${usual ? ` ${usual.text}` : ''}`
    const next = `remove the cause, then crm_resource --cleanup -r ${shellWord(resource)} -N ${shellWord(node)}`
    return {
      ...trouble(stopped && !isRecorded ? 'error' : 'note', at, meaning, next),
      ...(!isRecorded && { resource }),
      topic: 'threshold',
    }
  })
}

/** The heading is printed only if an action has failed. */
export function ofUnreadFailures({ lines, failures }: View): readonly Trouble[] {
  const index = lines.findIndex(({ text }) => /^Failed (?:Resource )?Actions?:?$/i.test(text))
  const at = lines[index]
  if (!at || failures.length > 0) return []
  const [, resource, task] = /^([\w.:-]+?)_([a-z_]+)_\d+(?: on.{0,80})?$/.exec(lines[index + 1]?.text ?? '') ?? []
  const meaning = `${resource ? `The ${task} of ${resource}` : 'An action'} has failed. Its entry is cut off, or is not understood. A failed start by default keeps a resource off that node until a cleanup.`
  return [trouble('open', at, meaning, 'crm_mon -1rf lists the failed action')]
}

/** Says why resources may be stopped, in a sentence. */
export function causeOfStop(view: View): string {
  const { instances, nodes, coordinator, failures, bans } = view
  const states = [...nodes.values()].map(({ state }) => state)
  if (view.lines.some(({ text }) => text === keepsStopped)) return 'stop-all-resources is set.'
  if (instances.some(({ words }) => words.includes('LOCKED')))
    return 'shutdown-lock holds a resource for its node until that returns.'
  if (states.some(one => one.includes('standby')) && states.every(one => /standby|^offline/.test(one)))
    return 'Every node is in standby or offline.'
  if (coordinator?.quorate === false) return 'The lack of quorum is by default enough to cause this.'
  if (states.some(one => one.includes('unclean'))) return 'The cluster may be waiting for the fencing.'
  const busy = instances.find(pendingOf)
  if (busy) return `The cluster may be waiting for the action of ${busy.resource} that is in progress.`
  const planned = plannedStart(view.lines)
  if (planned) return planned
  const recorded = new Set([...failures, ...bans].map(({ resource }) => resource))
  const running = new Set(
    instances.flatMap(one => (isStopped(one) || (one.set && bans.length > 0) ? [] : one.resource)),
  )
  const listed = new Set(instances.map(one => one.resource))
  const unlisted = [...recorded].filter(resource => !listed.has(resource))
  const failed = instances
    .filter(one => isAiling(one) || (recorded.has(one.resource) && !running.has(one.resource)))
    .flatMap(one => (isDevice(one) ? [] : one.resource))
    .concat(unlisted)
  if (failed.length > 0)
    return `That may follow from the failure of ${some([...new Set(failed)])}, through a group or a constraint.`
  if (ofUnreadFailures(view).length > 0) return 'That may follow from the failed action that Muster could not read.'
  if (instances.every(isStopped) && instances.some(({ agent = '' }) => /fence_(?:scsi|mpath)$/.test(agent)))
    return 'The cluster may be waiting for the unfencing of the nodes.'
  const isFree = (one: Instance) => isStopped(one) && !isIntended(one)
  if (lacksDevice(view) && instances.every(isFree) && failures.length === 0) return noDevice
  const promoted = new Set(instances.filter(isPromoted).map(one => one.set))
  const unpromoted = instances.find(one => one.set && isUnpromoted(one) && !promoted.has(one.set))
  if (unpromoted) return `That may follow from ${unpromoted.set?.name}, which has no promoted instance.`
  if (view.lines.some(({ text }) => /^\S+ (?:revoked|granted \[standby\])/.test(text)))
    return 'That may follow from a ticket that this site does not hold.'
  if (isInMaintenance(view)) return 'The cluster starts nothing while it is in maintenance.'
  const disabled = instances.find(one => isStopped(one) && /disabled|target-role/.test(one.words))
  if (disabled)
    return `That may follow from ${disabled.resource}, which is disabled, or from a constraint that allows no online node.`
  const banned = view.lines.flatMap(({ text }) => /cli-ban-(\S+)-on-/.exec(text)?.[1] ?? [])
  const [moved] = view.lines.flatMap(
    ({ text }) => /move constraints are still in place: '([^']+)'/.exec(text)?.[1] ?? [],
  )
  if (moved && banned.length === 0) return `That may follow from the constraint that a move of ${moved} has left.`
  if (banned.length > 0)
    return `That may follow from the ban of ${some([...new Set(banned)])}, which a move or ban has left.`
  return 'A status does not show the cause, nor the constraints, such as a ban or a colocation, that may be behind it.'
}

const isUnmanaged = (text = ''): boolean => /\([^()]*(?:unmanaged|maintenance)[^()]*\)/.test(text)

/** Reports the resources that are stopped, orphaned or not managed. */
export function idleTroubles(view: View): readonly Trouble[] {
  const { instances, failures, bans } = view
  const recorded = new Set([...failures, ...bans].map(({ resource }) => resource))
  const report = (severity: Trouble['severity'], all: readonly Instance[], lead: string, cause = '', next?: string) => {
    const names = some([...new Set(all.map(one => one.resource))])
    return all[0] ? [trouble(severity, all[0].at, `${lead}: ${names}. ${cause}`.trim(), next)] : []
  }
  const isOnlyMonitorFailed = ({ resource }: Instance) => {
    const own = failures.filter(one => one.resource === resource)
    return own.length > 0 && own.every(({ task }) => task === 'monitor')
  }
  const down = instances.filter(one => !one.set && isStopped(one) && !isIntended(one) && !recorded.has(one.resource))
  // If no fence device is started while other resources run, that has an entry of its own.
  const hasOwnEntry =
    instances.some(one => !isStopped(one)) && instances.filter(isDevice).length === down.filter(isDevice).length
  const stopped = down.filter(one => !(hasOwnEntry && isDevice(one)))
  const next = `${why} ${shellWord(stopped[0]?.resource ?? '')}`
  return [
    ...report('open', stopped, 'Stopped, and not shown as disabled', stopped[0] && causeOfStop(view), next).map(one =>
      ofKind(
        'stopped',
        one,
        stopped.map(({ resource }) => resource),
      ),
    ),
    ...report(
      'open',
      instances.filter(one => one.words.includes('ORPHANED') && !isStopped(one)),
      'Active, but no longer configured',
      'That includes an instance beyond clone-max or clone-node-max. The cluster stops such an orphan, unless it is not managed or its stop fails.',
      'take the status again; if it stays, stop it by hand, then crm_resource --refresh',
    ),
    ...report(
      'note',
      // Old versions of Pacemaker also mark a resource as unmanaged after its stop has failed.
      instances.filter(
        one =>
          (!isAiling(one) || isOnlyMonitorFailed(one)) && (isUnmanaged(one.words) || isUnmanaged(one.set?.at.text)),
      ),
      'Not managed, so neither moved nor recovered',
    ).map(one => about('inactive', ofKind('unmanaged', one))),
    ...report(
      'note',
      instances.filter(one => isStopped(one) && /disabled|target-role/.test(one.words)),
      'Disabled, and therefore stopped',
    ).map(one => about('inactive', ofKind('disabled', one))),
    ...ofHidden(view),
    ...ofSurplus(view),
    ...ofBrief(view),
    ...ofUnreadFailures(view),
  ]
}

/** Without `--inactive`, crm_mon omits stopped resources. If a line stands for several resources, they cannot be counted. */
function ofHidden(view: View): readonly Trouble[] {
  const { lines, instances, coordinator, failures } = view
  const at = lines.find(one => resourceCount.test(one.text))
  if (!at || !(view.listsActive || view.isIdle)) return []
  if (lines.some(one => /\): ?Active /i.test(one.text))) return []
  if (lines.some(one => statusLine.bundle(one.text)))
    return [
      inactive(
        at,
        'Resources that do not run are missing from this output, which lists only active ones.',
        'crm_mon -1rfA',
      ),
    ]
  // The connection to a guest node counts as a resource, and is not listed.
  const listed = new Set(instances.map(({ resource }) => resource))
  const guests = [...view.nodes].filter(([name, { isRemote }]) => isRemote && isOnline(view, name) && !listed.has(name))
  const shown = instances.reduce(
    (sum, one) => sum + (isStopped(one) && !isIntended(one) ? 0 : Math.max(1, one.nodes.length)),
    guests.length,
  )
  // A disabled resource that has not stopped yet is among those shown.
  const disabled =
    Number(/(\d+) DISABLED/.exec(at.text)?.[1] ?? 0) - instances.filter(one => one.words.includes('disabled')).length
  const hidden = Number.parseInt(at.text, 10) - shown - Math.max(0, disabled)
  const mayNeedDevice = shown + failures.length === 0 && coordinator?.quorate && lacksDevice(view)
  const hasSets = instances.some(one => one.set)
  const what = view.isIdle
    ? 'None of the configured resources runs.'
    : `Up to ${hidden} of the configured resource instances do not run: this output lists only active ones.`
  const meaning = `${what} ${mayNeedDevice ? noDevice : hasSets ? 'The members of a cloned group may be among them.' : causeOfStop(view)}`
  return hidden > 0 && !(view.isIdle && failures.length > 0)
    ? [trouble(hasSets ? 'note' : 'open', at, meaning, 'crm_mon -1rfA')]
    : []
}

/** `crm_mon --group-by-node` shows a primitive on two nodes like a clone. Only the number of configured instances tells them apart. */
function ofSurplus({ lines, instances }: View): readonly Trouble[] {
  const at = lines.find(({ text }) => resourceCount.test(text))
  if (!at || instances.some(({ words }) => words.includes('ORPHANED'))) return []
  const byNode = instances.filter(({ set, nodes: [node], words }) => !set && node && !words.split(' ').includes(node))
  const configured = Number.parseInt(at.text, 10)
  const repeated = [...edgesOf(byNode.map(one => [one.resource, one.nodes.join()] as const))].flatMap(
    ([resource, nodes]) => (new Set(nodes).size > 1 ? resource : []),
  )
  const shown = new Set(byNode.map(one => one.at)).size + instances.filter(one => one.nodes.length === 0).length
  if (repeated.length === 0 || shown <= configured) return []
  const meaning = `${shown} resource instances are shown, but the configuration has ${configured}. Unless it is migrating, a resource that is no clone runs twice. On several nodes: ${some(repeated)}.`
  return [trouble('open', at, meaning, 'crm_mon -1rf')]
}

/** `crm_mon --brief` counts the active resources of each agent on each node, and names none. */
function ofBrief({ lines }: View): readonly Trouble[] {
  const at = lines.find(({ text }) => /^\d+(?:\/\d+)? \(\S+\): ?Active\b/.test(text))
  return at
    ? [
        trouble(
          'open',
          at,
          'This output does not name the resources. With --brief, crm_mon only counts them.',
          'crm_mon -1rf',
        ),
      ]
    : []
}
