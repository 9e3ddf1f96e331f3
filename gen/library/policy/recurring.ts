// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/actions/recurring.ts'
export { orderMonitorAfterStop as behindStop } from '../../policy/actions/recurring.ts'
export { cancellationOf as cancelled } from '../../policy/actions/recurring.ts'
export { configuredMonitors as configured } from '../../policy/actions/recurring.ts'
export { cancelBeforeRoleChange as ended } from '../../policy/actions/recurring.ts'
export { scheduleActiveMonitor as whileActive } from '../../policy/actions/recurring.ts'
export { scheduleStoppedMonitors as whileStopped } from '../../policy/actions/recurring.ts'
export { scheduleMonitors as withRecurring } from '../../policy/actions/recurring.ts'
