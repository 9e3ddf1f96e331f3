import type { SchedulerState } from '../../../gen/policy/state.ts'
import { allPrimitives, resourceAt } from '../lookup.ts'
import { longName } from '../names.ts'
import { unknownName, WrongRequest } from '../wrong-request.ts'
import type { Result } from './results.ts'

/** An operation result to inject on a node. */
export interface OperationSpec extends Result {
  readonly node: string
}

/** Parses `RESOURCE_OPERATION_INTERVAL@NODE=CODE`. Resource names may contain underscores, as `migrate_to` and `migrate_from` do. */
export function readOperationSpec(text: string): OperationSpec {
  const [, resource, operation, interval, node, code] =
    /^([^@]+?)_(migrate_to|migrate_from|[a-z-]+)_(\d{1,10})@([^=]+)=(\d{1,3})$/.exec(text) ?? []
  if (resource === undefined || operation === undefined || node === undefined)
    throw new WrongRequest(`${text} is not RESOURCE_OPERATION_MILLISECONDS@NODE=CODE, as in web_monitor_10000@alpha=7`)
  return { resource, operation, interval: Number(interval), node, code: Number(code) }
}

/** Finds a primitive by name. Anonymous clone instances may be named without their number. */
export function primitiveNamed(work: SchedulerState, name: string): number {
  const names = new Map(
    allPrimitives(work).flatMap(id => {
      const resource = resourceAt(work, id)
      return [longName(resource), ...(resource.unique ? [] : [resource.name])].map(one => [one, id] as const)
    }),
  )
  return names.get(name) ?? unknownName('primitive', name, names.keys())
}
