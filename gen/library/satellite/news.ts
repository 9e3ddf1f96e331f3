// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../satellite/event-log.ts'
export { isRelayed as carried } from '../../satellite/event-log.ts'
export { processesOf as ownIn } from '../../satellite/event-log.ts'
export { withProcesses as withOwn } from '../../satellite/event-log.ts'
