import { isHarmful, resourceOf } from './harm.ts'
import type { Difference } from './pair.ts'
import { parameterChangedBy } from './scenario.ts'

interface Accepted {
  /** The comment above each name says why Muster's behaviour is better. */
  readonly name: string
  readonly covers: (difference: Difference) => boolean
}

/** The name of the rule that accepts a difference. No rule applies if Muster is the more disruptive side. */
export function acceptedAs(difference: Difference): string | undefined {
  return isHarmful(difference) ? undefined : accepted.find(one => one.covers(difference))?.name
}

/** The differences in which Muster's behaviour is intended. Where Pacemaker's log shows the cause, the rule requires that line. */
export const accepted: readonly Accepted[] = [
  {
    // Pacemaker stops and starts instances of a clone endlessly, or stays busy for 90 s. Muster reaches a stable placement.
    name: 'Pacemaker does not settle',
    covers: ({ ours, theirs }) => ours.report !== undefined && theirs.report === undefined,
  },
  {
    // If a probe found a resource active, Pacemaker restarts it instead of reloading it. Pacemaker also records a reload as a
    // start, and so promotes a promoted instance again. In both cases the dependents restart, and may move. Muster only reloads.
    name: 'Pacemaker restarts resources for a reloadable parameter',
    covers: difference => {
      const { kind, scenario, ours } = difference
      const needsNoRestart = (resource: string): boolean =>
        kind.startsWith('reloadable parameter') ||
        !scenario.steps.some(step => step.kind.startsWith('parameter') && parameterChangedBy(step) === resource)
      const reloaded = [...ours.actions].flatMap(([key, all]) => (all === 'reload-agent' ? [resourceOf(key)] : []))
      const isCause = (resource: string): boolean =>
        reloaded.includes(resource) &&
        needsNoRestart(resource) &&
        decided(difference, `(Restart ${resource}\\b.* due to resource definition change|Promote ${resource}\\b)`)
      return (
        reloaded.some(isCause) &&
        countsAlike(difference) &&
        differingActions(difference).length > 0 &&
        differingActions(difference).every(one => isCause(one.resource) || isRestartedDependent(difference, one))
      )
    },
  },
  {
    // After a resource's history is erased, Pacemaker plans to start that resource, and so restarts the healthy resources that are
    // ordered after it. If the resource is unmanaged, Pacemaker also stops or demotes colocated ones for a moment. Muster waits for
    // the probes, and restarts nothing.
    name: 'Pacemaker restarts dependents while it probes again',
    covers: difference =>
      /^(?:refresh|cleanup) of .*: missing (?:stop|demote)$/.test(difference.kind) &&
      countsAlike(difference) &&
      differingActions(difference).every(one => isRestartedDependent(difference, one) || isUndone(difference, one)),
  },
  {
    // An agent deletes its attribute in `stop`, and sets it again in `start`. If Pacemaker plans between the two, it restarts the
    // resources whose rules need that attribute. Muster completes the agent's restart first, and leaves them running.
    name: 'Pacemaker restarts a resource whose attribute is missing for a moment',
    covers: difference =>
      /^parameter.*: missing stop$/.test(difference.kind) &&
      countsAlike(difference) &&
      differingActions(difference).every(
        one => isUndone(difference, one) && needsAttributeOfRestart(difference, one.resource),
      ),
  },
  {
    // If a promoted instance is recovered and its start fails, Pacemaker still has the old result of its monitor, and takes it for
    // promoted. The demotion finds the instance stopped, and counts as another failure. Muster only stops the instance.
    name: 'Pacemaker demotes an instance whose start has failed',
    covers: difference => {
      const all = differingActions(difference)
      const counts = all.map(({ resource, host }) => `fail count of ${resource}#demote_0 on ${host}:`)
      return (
        all.length > 0 &&
        all.every(({ ours, theirs }) => theirs.replace(/(?<=\bstart=\d+) demote=7\b/, '') === ours) &&
        difference.lines.every(line => ['actions of', ...counts].some(start => line.startsWith(start)))
      )
    },
  },
  {
    // With `on-fail=ignore`, Pacemaker counts a failure unless it is the monitor's first result. Muster counts every failure.
    name: 'Pacemaker does not count the first result of an ignored monitor',
    covers: difference =>
      onlyCounts(difference, (key, ours, theirs) => {
        const [, resource = '', host] = /^(\w+)#monitor_\d+ on (\w+)$/.exec(key) ?? []
        return (
          ours === theirs + 1 &&
          difference.ours.placement.get(`${resource} on ${host}`)?.includes('failed') === true &&
          hasOnFail(difference, resource, 'ignore')
        )
      }),
  },
  {
    // Maintenance cancels the monitor, and that erases the success which followed the failure. A resource that has recovered is
    // then shown as failed or stopped. Muster shows its true state.
    name: 'Pacemaker reports an old failure again in maintenance',
    covers: ({ kind, ours, theirs }) =>
      /^(?:resource maintenance|node maintenance|maintenance-mode): reported role$/.test(kind) &&
      [...(theirs.report?.roles.keys() ?? [])].every(key => ours.report?.roles.has(key)) &&
      [...(ours.report?.roles ?? [])].every(([key, role]) => {
        const other = theirs.report?.roles.get(key)
        const isHealthy = ours.placement.get(key)?.includes('failed') === false
        return other === role || (isHealthy && (other === undefined || other === `${role} failed`))
      }),
  },
  {
    // Pacemaker shows a healthy instance as failed. Muster shows its true state.
    name: 'Pacemaker reports an old failure again after a demotion',
    covers: difference =>
      onlyRoles(difference, 'Unpromoted', 'Unpromoted failed', key => {
        const { actions, placement } = difference.theirs
        return actions.get(key) === 'demote' && placement.get(key) === 'started'
      }),
  },
  {
    // The likely cause is that Pacemaker records a reload as a start, so that only the cancelled monitor showed the role. Muster
    // shows the instance as promoted, which it is.
    name: 'Pacemaker reports a reloaded instance as unpromoted in maintenance',
    covers: difference =>
      /maintenance/.test(difference.kind) &&
      onlyRoles(
        difference,
        'Promoted',
        'Unpromoted',
        key =>
          difference.theirs.placement.get(key) === 'promoted' &&
          difference.scenario.steps.some(step => parameterChangedBy(step) === resourceOf(key)),
      ),
  },
  {
    // The fencing erases a failure with `on-fail=stop`, but Pacemaker leaves the resource stopped, probably because it does not
    // plan again. Muster starts the resource at once.
    name: 'Pacemaker keeps a resource stopped after the node of its failure is fenced',
    covers: difference =>
      difference.kind === 'node loss: extra start' &&
      countsAlike(difference) &&
      decided(difference, 'Fence ') &&
      differingActions(difference).every(({ ours, theirs }) => /^start(?: promote)?$/.test(ours) && theirs === '') &&
      differingActions(difference).some(
        ({ resource }) =>
          hasOnFail(difference, resource, 'stop') &&
          ![...difference.theirs.failCounts.keys()].some(key => key.startsWith(`${resource}#`)),
      ),
  },
  {
    // If the resource has stopped, Pacemaker's cleanup clears its fail count but not its history, so `on-fail` applies once the
    // resource is managed again. Muster clears both, probes the resource again, and starts it if it is still stopped.
    name: 'Pacemaker acts on the failure of an unmanaged resource after its cleanup',
    covers: difference =>
      difference.kind === 'manage: missing stop' &&
      difference.scenario.steps.at(-2)?.kind.startsWith('cleanup') === true &&
      countsAlike(difference) &&
      differingActions(difference).some(
        ({ resource, host, ours }) =>
          ours === 'start' &&
          ![...difference.theirs.failCounts.keys()].some(key => key.startsWith(`${resource}#`)) &&
          decided(difference, `Recover ${resource} \\( ${host} `),
      ),
  },
  {
    // `crm_resource --delete-parameter` exits with 105. Muster exits with 0, as Pacemaker 2.1.5 does, so a script can repeat the
    // command.
    name: 'Pacemaker 3 refuses to delete a value that is not set',
    covers: ({ kind, scenario, ours, theirs }) => {
      const step = scenario.steps.at(-1)
      return (
        kind.endsWith(': exit code 0 instead of 105') &&
        step?.do === 'command' &&
        step.words.includes('-d') &&
        ours.exit?.output === '' &&
        ours.actions.size + theirs.actions.size === 0
      )
    },
  },
  {
    // Pacemaker accepts `--move --node` and adds a preference, which can restart instances. Muster's error suggests `--promoted` or
    // a ban instead.
    name: 'Muster refuses to move a clone that is active on several nodes',
    covers: difference => isRefused(difference, /^move: exit code 1 instead of 0/, 'is active on several nodes'),
  },
  {
    // Pacemaker restarts the other instances of a clone, and reports success. Muster names the blocked instance and stops nothing;
    // `--node` restarts another one.
    name: 'Muster refuses to restart a blocked resource',
    covers: difference =>
      isRefused(difference, /^restart: exit code 1 instead of 0/, 'is blocked on') &&
      [...(difference.theirs.report?.roles.values() ?? [])].some(role => role.endsWith('failed')),
  },
  {
    // A blocked dependent prevents the stop on both stacks. Muster reports that, and exits with 1.
    name: 'Pacemaker reports success for a restart that stopped nothing',
    covers: difference =>
      isRefused(difference, /^restart: exit code 1 instead of 0/, 'abandoned before it had stopped') &&
      difference.theirs.actions.size === 0,
  },
  {
    // Pacemaker accepts a change in a minority, where it can be lost when the partitions merge. Muster exits with 106.
    name: 'Muster refuses changes without quorum',
    covers: difference =>
      isRefused(difference, /: exit code 106 instead of 0/, 'has no quorum') && difference.ours.off.length > 1,
  },
]

interface Actions {
  readonly resource: string
  readonly host: string
  readonly ours: string
  readonly theirs: string
}

function differingActions({ ours, theirs }: Difference): readonly Actions[] {
  return [...new Set([...ours.actions.keys(), ...theirs.actions.keys()])]
    .map(key => ({
      resource: resourceOf(key),
      host: key.split(' ').at(-1) ?? '',
      ours: ours.actions.get(key) ?? '',
      theirs: theirs.actions.get(key) ?? '',
    }))
    .filter(one => one.ours !== one.theirs)
}

/** Whether one of Pacemaker's decisions begins with this regular expression. */
function decided({ theirs }: Difference, pattern: string): boolean {
  return theirs.decisions.some(text => new RegExp(`^${pattern}`).test(text))
}

/** A resource loses its stickiness while it is stopped, so Pacemaker may start it on another node. */
function isRestartedDependent(difference: Difference, { resource, ours }: Actions): boolean {
  return ['', 'reload-agent'].includes(ours) && decided(difference, `Restart ${resource}\\b.* due to required`)
}

/** Whether Pacemaker alone has ended a role, and has then restored it on the same node in a later transition. */
function isUndone(difference: Difference, { resource, host, ours, theirs }: Actions): boolean {
  const restores = { 'stop start': 'Start', 'demote promote': 'Promote' }[theirs]
  return ours === '' && restores !== undefined && decided(difference, `${restores} ${resource}\\b.* ${host} \\)`)
}

/** Whether Pacemaker has restarted a resource whose attribute a rule requires, and has stopped this one for lack of a node. */
function needsAttributeOfRestart(difference: Difference, resource: string): boolean {
  const writers = [...difference.scenario.constraints.join().matchAll(/attribute="up-(\w+)"/g)]
  return (
    writers.some(([, writer]) => decided(difference, `Restart ${writer}\\b.* due to resource definition change`)) &&
    decided(difference, `Stop ${resource}\\b.* due to node availability`)
  )
}

function countsAlike({ lines }: Difference): boolean {
  return !lines.some(line => /^(?:fail count|exit code|power) of/.test(line))
}

/** Whether nothing differs but fail counts, and those in this way. */
function onlyCounts(
  { lines, ours, theirs }: Difference,
  holds: (key: string, ours: number, theirs: number) => boolean,
): boolean {
  return lines.every(line => {
    const key = /^fail count of ([^:]+):/.exec(line)?.[1]
    return (
      key !== undefined && holds(key, Number(ours.failCounts.get(key) ?? 0), Number(theirs.failCounts.get(key) ?? 0))
    )
  })
}

/** Whether nothing differs but these reported roles, and only of such instances. */
function onlyRoles({ lines }: Difference, ours: string, theirs: string, holds: (key: string) => boolean): boolean {
  return lines.every(line => {
    const key = new RegExp(`^reported role of ([^:]+): Muster ${ours}; Pacemaker ${theirs}$`).exec(line)?.[1]
    return key !== undefined && holds(key)
  })
}

function hasOnFail({ scenario }: Difference, resource: string, policy: string): boolean {
  return scenario.resources.some(xml => new RegExp(`<op id="${resource}-[^>]* on-fail="${policy}"`).test(xml))
}

function isRefused({ kind, ours }: Difference, kinds: RegExp, message: string): boolean {
  return kinds.test(kind) && ours.actions.size === 0 && ours.exit?.output.includes(message) === true
}
