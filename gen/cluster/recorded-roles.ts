// Written by `npm run gen` from spec/cluster/recorded-roles.mu. Do not edit.

import { among } from '../../src/core/ops.ts'
import type { EnumShape } from '../../src/core/shape.ts'
import { setOf } from '../../src/core/value.ts'
import {
  effectiveExitCode,
  exitNotRunning,
  exitOk,
  exitPromoted,
  statusDone,
  taskDemote,
  taskMigrateFrom,
  taskMonitor,
  taskPromote,
  taskReloadAgent,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'

/**
 * Reads the role of an instance from the result of its agent. Every reader of traces uses this: the monitors of `muster conform`, its
 * check across sites, and the history of an incident. No daemon decides by it.
 */

/** `StillActive`: the instance works in the role that it had before. */
export type RecordedRole = 'NotShown' | 'Inactive' | 'StillActive' | 'Unpromoted' | 'Promoted'

export const RecordedRoleShape: EnumShape = {
  kind: 'enum',
  name: 'RecordedRole',
  cases: [
    { name: 'NotShown', fields: [] },
    { name: 'Inactive', fields: [] },
    { name: 'StillActive', fields: [] },
    { name: 'Unpromoted', fields: [] },
    { name: 'Promoted', fields: [] },
  ],
}

/** The action that agents before OCF 1.1 have in place of `reload-agent`. */
export const reload: string = 'reload'

/** A degraded instance has its role like a healthy one. A failure shows no role. */
export function roleAfter(task: string, status: number, given2: number): RecordedRole {
  const code = effectiveExitCode(given2)
  const isReload = among<string>(task, reload, taskReloadAgent)
  const setsRole = among<string>(task, taskStart, taskPromote, taskDemote, taskMigrateFrom, taskMonitor)
  if (status !== statusDone || !(setsRole || isReload || task === taskStop)) {
    return 'NotShown'
  }
  if (code === exitNotRunning || task === taskStop && code === exitOk) {
    return 'Inactive'
  }
  if (task === taskStop || !among<number>(code, exitOk, exitPromoted)) {
    return 'NotShown'
  }
  if (code === exitPromoted || task === taskPromote) {
    return 'Promoted'
  }
  return isReload ? 'StillActive' : 'Unpromoted'
}

export function isActiveRole(role: RecordedRole): boolean {
  return role !== 'NotShown' && role !== 'Inactive'
}
