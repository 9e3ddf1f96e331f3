// Written by `npm run gen` from spec/policy/ocf.mu. Do not edit.

import { has } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, maker, mapOf } from '../../src/core/value.ts'
import { promoted, started, stopped, unknown_ } from '../policy/state.ts'

/**
 * The tasks, execution statuses and exit codes of resource operations, and the role that each exit code shows. The values are those of
 * the OCF resource agent API and of Pacemaker's status section. The roles are in `policy/state`.
 */

const file = 'spec/policy/ocf.mu'
const { valueAt } = partialOps(file)

export type InstanceHealth = 'Healthy' | 'Degraded' | 'Broken'

export type MonitorFinding = Rec & { readonly role: number; readonly health: InstanceHealth }

export const InstanceHealthShape: EnumShape = {
  kind: 'enum',
  name: 'InstanceHealth',
  cases: [{ name: 'Healthy', fields: [] }, { name: 'Degraded', fields: [] }, { name: 'Broken', fields: [] }],
}

export const MonitorFindingShape: RecordShape = {
  kind: 'record',
  name: 'MonitorFinding',
  tag: false,
  fields: [{ name: 'role', shape: { kind: 'int' } }, { name: 'health', shape: InstanceHealthShape }],
}

const MonitorFinding$ = maker<MonitorFinding>('role', 'health')

export const taskStart: string = 'start'

export const taskStop: string = 'stop'

export const taskMonitor: string = 'monitor'

export const taskPromote: string = 'promote'

export const taskDemote: string = 'demote'

export const taskMigrateTo: string = 'migrate_to'

export const taskMigrateFrom: string = 'migrate_from'

export const taskNotify: string = 'notify'

export const taskReloadAgent: string = 'reload-agent'

/** These three call no agent. `Job` in `cluster/outcomes` describes them. */
export const taskAsyncmon: string = 'asyncmon'

export const taskCompare: string = 'compare'

export const taskExpect: string = 'expect'

/** A repeated stop that is not recorded (see `cluster/executor`). */
export const taskSettle: string = 'settle'

export const statusUnknown: number = -2

export const statusPending: number = -1

export const statusDone: number = 0

export const statusCancelled: number = 1

export const statusTimedOut: number = 2

export const statusNotSupported: number = 3

export const statusError: number = 4

export const statusHardError: number = 5

export const statusFatalError: number = 6

export const statusNotInstalled: number = 7

export const statusNotConnected: number = 8

export const statusNoFenceDevice: number = 10

export const statusNoSecrets: number = 11

export const exitUnknown: number = -1

export const exitOk: number = 0

export const exitError: number = 1

export const exitInvalidParameter: number = 2

export const exitUnimplemented: number = 3

export const exitNoPermission: number = 4

export const exitNotInstalled: number = 5

export const exitNotConfigured: number = 6

export const exitNotRunning: number = 7

export const exitPromoted: number = 8

export const exitFailedPromoted: number = 9

export const exitDegraded: number = 190

export const exitDegradedPromoted: number = 191

/** The meaning of a monitor's exit code. Any other code leaves the role open. */
export const monitorFindings: SortedMap<number, MonitorFinding> = mapOf<number, MonitorFinding>(
  [
    [exitNotRunning, MonitorFinding$({ role: stopped, health: 'Healthy' })],
    [exitOk, MonitorFinding$({ role: started, health: 'Healthy' })],
    [exitDegraded, MonitorFinding$({ role: started, health: 'Degraded' })],
    [exitPromoted, MonitorFinding$({ role: promoted, health: 'Healthy' })],
    [exitDegradedPromoted, MonitorFinding$({ role: promoted, health: 'Degraded' })],
    [exitFailedPromoted, MonitorFinding$({ role: promoted, health: 'Broken' })],
  ],
)

/** The role that a monitor's exit code shows, or `unknown`. */
export function roleShownBy(code: number): number {
  return has(monitorFindings, code) ? valueAt(monitorFindings, code, '74:66').role : unknown_
}

/** Whether a monitor has found the instance started or promoted, possibly degraded. */
export function showsWorking(code: number): boolean {
  return roleShownBy(code) > stopped && valueAt(monitorFindings, code, '77:68').health !== 'Broken'
}

/** Whether a monitor has found the instance started or promoted, and not degraded. */
export function showsHealthy(code: number): boolean {
  return roleShownBy(code) > stopped && valueAt(monitorFindings, code, '80:68').health === 'Healthy'
}

/** Maps the degraded exit codes to the corresponding successes. */
export function effectiveExitCode(code: number): number {
  return code === exitDegraded ? exitOk : code === exitDegradedPromoted ? exitPromoted : code
}
