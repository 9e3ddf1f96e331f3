// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/executor.ts'
export { jobsOfInstance as beside } from '../../cluster/executor.ts'
export { withJobs as replaced } from '../../cluster/executor.ts'
export { instanceOfJob as subject } from '../../cluster/executor.ts'
