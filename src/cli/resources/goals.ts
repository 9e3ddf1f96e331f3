import type { ResourceStatus, ResourcesStatus } from '../../runtime/resources/status.ts'
import type { Change } from './change.ts'

// What `--wait` expects of the idle cluster after each command.

type Goal = NonNullable<Change['unmet']>

export interface Target {
  readonly resource: string
  /** By name. An id is resolved before. */
  readonly node?: string | undefined
  readonly promoted?: boolean | undefined
}

/** The primitives of a resource. */
export function membersIn({ resources }: ResourcesStatus, id: string): readonly ResourceStatus[] {
  return resources.filter(one => [one.name, one.group, one.clone].includes(id))
}

function placesOf(one: ResourceStatus, promoted: boolean | undefined): readonly string[] {
  return ((promoted ? one.promoted : one.on) ?? []).filter(node => !one.failedOn?.includes(node))
}

function stateText(one: ResourceStatus, promoted?: boolean): string {
  const places = promoted ? (one.promoted ?? []) : one.on
  const role = promoted ? 'promoted' : one.failedOn ? 'FAILED' : 'active'
  const is = places.length > 0 ? `${role} on ${places.join(' ')}` : promoted ? 'not promoted' : 'stopped'
  return `${one.name} is ${is}${one.unmanaged ? ', and unmanaged' : ` (muster policy --why ${one.name})`}`
}

/** `holds` gets where a primitive is, and where it was. Disabled ones are not expected anywhere. */
function placed(
  { resource, promoted }: Target,
  holds: (now: readonly string[], was: readonly string[]) => boolean,
): Goal {
  return (before, after) =>
    membersIn(after, resource).flatMap(one => {
      const was = membersIn(before, one.name).flatMap(old => placesOf(old, promoted))
      return one.disabled || holds(placesOf(one, promoted), was) ? [] : stateText(one, promoted)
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
