import { shellWord } from '../../core/shell.ts'
import type { ResourceStatus, ResourcesStatus } from '../../runtime/resources/status/status.ts'
import type { Change } from './change.ts'

// The goals that `--wait` checks in the idle cluster after each command.

type Goal = NonNullable<Change['unmet']>

interface Target {
  readonly resource: string
  /** A node name; ids have been resolved already. */
  readonly node?: string | undefined
  readonly promoted?: boolean | undefined
}

/** The primitives of a resource. */
export function membersIn({ resources }: ResourcesStatus, id: string): readonly ResourceStatus[] {
  return resources.filter(one => [one.name, one.group, one.clone].includes(id))
}

function nodesOf(one: ResourceStatus, promoted: boolean | undefined): readonly string[] {
  return ((promoted ? one.promoted : one.on) ?? []).filter(node => !one.failedOn?.includes(node))
}

function stateText(one: ResourceStatus, promoted?: boolean): string {
  const nodes = promoted ? (one.promoted ?? []) : one.on
  const role = promoted ? 'promoted' : one.failedOn ? 'FAILED' : 'active'
  const is = nodes.length > 0 ? `${role} on ${nodes.join(' ')}` : promoted ? 'not promoted' : 'stopped'
  return `${one.name} is ${is}${one.unmanaged ? ', and unmanaged' : ` (muster policy --why ${shellWord(one.name)})`}`
}

/** `holds` receives the current and the previous nodes of each primitive. Disabled primitives are exempt. */
function placed(
  { resource, promoted }: Target,
  holds: (now: readonly string[], was: readonly string[]) => boolean,
): Goal {
  return (before, after) =>
    membersIn(after, resource).flatMap(one => {
      const was = membersIn(before, one.name).flatMap(old => nodesOf(old, promoted))
      return one.disabled || holds(nodesOf(one, promoted), was) ? [] : stateText(one, promoted)
    })
}

export function moved(target: Target): Goal {
  const { node } = target
  return placed(target, (now, was) => (node === undefined ? now.some(one => !was.includes(one)) : now.includes(node)))
}

export function banned(target: Target): Goal {
  const { node } = target
  return placed(target, (now, was) => !now.some(one => (node === undefined ? was.includes(one) : one === node)))
}

export function started(resource: string): Goal {
  return placed({ resource }, now => now.length > 0)
}

export function stopped(resource: string): Goal {
  return (_, after) => membersIn(after, resource).flatMap(one => (one.on.length > 0 ? stateText(one) : []))
}

export function vacated(node: string): Goal {
  return (_, { resources }) =>
    resources.flatMap(one => (one.on.includes(node) ? `${one.name} is still active on ${node}` : []))
}

/** Warns of enabled resources that no longer run or are promoted anywhere, which a ban or standby is rarely meant to cause. */
export function stranded(before: ResourcesStatus, after: ResourcesStatus): readonly string[] {
  const old = new Map(before.resources.map(one => [one.name, one]))
  return after.resources.flatMap(({ name, on, promoted, disabled }) => {
    const why = `(muster policy --why ${shellWord(name)})`
    if (disabled || !old.get(name)?.on.length) return []
    if (on.length === 0) return `${name} now runs nowhere ${why}`
    return old.get(name)?.promoted && !promoted ? `${name} is now promoted nowhere ${why}` : []
  })
}

/** An agent may set its promotion scores only later, so this is no unmet goal. */
export function unpromoted(resource: string): Goal {
  return (_, after) =>
    membersIn(after, resource).flatMap(one =>
      one.promotable && one.on.length > 0 && !one.promoted ? stateText(one, true) : [],
    )
}
