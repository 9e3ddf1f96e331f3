// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/watchdog.ts'
export { noWatchdogSettings as noTerms } from '../../cluster/watchdog.ts'
export { watchdogSettingsOf as termsOf } from '../../cluster/watchdog.ts'
