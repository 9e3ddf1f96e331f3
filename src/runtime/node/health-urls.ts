import type { ControllerState } from '../../../gen/cluster/controller.ts'
import type { Status } from '../control/event-log.ts'
import type { Health } from '../control/metrics-server.ts'
import type { ResourcesStatus } from '../resources/status/status.ts'
import { ownRoleOf } from '../resources/status/status-resources.ts'

export interface HealthSources {
  readonly status: () => Status
  /** Both are absent on a node without a CIB. */
  readonly resources: () => ResourcesStatus | undefined
  readonly controller: ControllerState | undefined
}

/** Answers `/health`, and `/health/resource/NAME[/promoted|/unpromoted]`. Returns `undefined` for any other path or resource. */
export function healthAt(path: string, { status, resources, controller }: HealthSources): Health | undefined {
  if (path === '/health') {
    const { problems, quorate } = status()
    const kinds = problems?.map(one => one.kind) ?? (quorate ? [] : ['quorum'])
    return { healthy: kinds.length === 0, problems: [...new Set(kinds)] }
  }
  const [, name, wanted] = /^\/health\/resource\/([^/]+)(?:\/(promoted|unpromoted))?$/.exec(path) ?? []
  const shown = resources()
  const members = shown?.resources.filter(one =>
    [one.name, one.group, one.clone].some(id => id && encodeURIComponent(id) === name),
  )
  if (!shown || !controller || !members?.length) return undefined
  const roles = members.map(one => ownRoleOf(controller, one.name))
  const role = roles.includes('none') ? 'none' : roles.includes('unpromoted') ? 'unpromoted' : 'promoted'
  // Another partition may take the resource over.
  const isEntitled = shown.quorate || !shown.problems.some(one => one.kind === 'quorum' || one.kind === 'authority')
  return { healthy: isEntitled && role !== 'none' && role === (wanted ?? role), role }
}
