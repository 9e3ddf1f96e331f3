import type { Difference } from './pair.ts'

interface Accepted {
  /** The name under which src/docs/run/oracle.md gives the reason. */
  readonly name: string
  readonly covers: (difference: Difference) => boolean
}

/** The differences in which Muster's behaviour is intended. Each rule is as narrow as its cause, so that it hides no other fault. */
export const accepted: readonly Accepted[] = [
  {
    name: 'Pacemaker does not settle',
    covers: ({ ours, theirs }) => ours.report !== undefined && theirs.report === undefined,
  },
  {
    name: 'Pacemaker restarts an instance that it renumbers',
    covers: difference =>
      /^(?:node loss|node return|end of standby|end of node attribute|clear|ban|move|crash|failing \w+):/.test(
        difference.kind,
      ) && onlyInClones(difference, /^<clone/, (ours, theirs) => isRestartOf(theirs, ours)),
  },
  {
    name: 'Pacemaker misses a changed parameter after a demotion',
    covers: difference =>
      /^(?:reloadable )?parameter(?: changed back)?:/.test(difference.kind) &&
      onlyInClones(difference, /name="promotable"/, (ours, theirs) =>
        difference.kind.startsWith('reloadable') ? ours === 'reload-agent' && theirs === '' : isRestartOf(ours, theirs),
      ),
  },
  {
    name: 'Pacemaker restarts resources for a reloadable parameter',
    covers: difference =>
      difference.kind.startsWith('reloadable parameter') &&
      difference.converged &&
      [...difference.ours.actions.values()].includes('reload-agent') &&
      differingActions(difference).every(
        ({ ours, theirs }) => ['', 'reload-agent'].includes(ours) && isRestart(theirs),
      ),
  },
  {
    name: 'Pacemaker restarts dependents while it probes again',
    covers: ({ kind, converged, ours, theirs }) =>
      /^(?:refresh|cleanup) of/.test(kind) &&
      converged &&
      ours.actions.size === 0 &&
      [...theirs.actions.values()].every(isRestart),
  },
  {
    name: 'Pacemaker counts one injected failure twice',
    covers: ({ kind, lines, ours, theirs }) =>
      kind === '--fail: fail count' &&
      lines.length === 1 &&
      [...ours.failCounts].some(
        ([key, count]) => key.includes('#asyncmon') && theirs.failCounts.get(key) === `${Number(count) + 1}`,
      ),
  },
  {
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
    name: 'Muster refuses to move a clone that is active on several nodes',
    covers: ({ kind, ours }) =>
      kind === 'move: exit code 1 instead of 0' && ours.exit?.output.includes('is active on several nodes') === true,
  },
  {
    name: 'Pacemaker demotes an instance whose start has failed',
    covers: difference =>
      differingActions(difference).length > 0 &&
      differingActions(difference).every(({ ours, theirs }) => theirs.replace(/(start=\d) demote=7/, '$1') === ours) &&
      difference.lines.every(line => /^actions of|^fail count of \w+#demote_0/.test(line)),
  },
]

interface Actions {
  readonly resource: string
  readonly ours: string
  readonly theirs: string
}

function differingActions({ ours, theirs }: Difference): readonly Actions[] {
  return [...new Set([...ours.actions.keys(), ...theirs.actions.keys()])]
    .map(key => ({
      resource: key.split(' ')[0] ?? '',
      ours: ours.actions.get(key) ?? '',
      theirs: theirs.actions.get(key) ?? '',
    }))
    .filter(one => one.ours !== one.theirs)
}

/** Whether nothing differs but the actions of instances in clones whose XML matches, and those in this way. */
function onlyInClones(
  difference: Difference,
  clones: RegExp,
  holds: (ours: string, theirs: string) => boolean,
): boolean {
  const matching = difference.scenario.resources.filter(xml => clones.test(xml))
  return (
    difference.converged &&
    differingActions(difference).every(
      ({ resource, ours, theirs }) => matching.some(xml => xml.includes(`id="${resource}"`)) && holds(ours, theirs),
    )
  )
}

function isRestart(actions: string): boolean {
  return /^(?:demote )?stop start(?: promote)?$/.test(actions)
}

/** Whether `longer` is `shorter` with one restart added. */
function isRestartOf(longer: string, shorter: string): boolean {
  return longer.includes('stop start') && longer.replace(/ ?stop start/, '').trim() === shorter
}
