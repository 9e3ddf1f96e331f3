// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/assign/utilization.ts'
export { isBinding as binds } from '../../policy/assign/utilization.ts'
export { colocatedResources as chained } from '../../policy/assign/utilization.ts'
export { hasCapacity as enough } from '../../policy/assign/utilization.ts'
export { totalUtilization as needs } from '../../policy/assign/utilization.ts'
export { addUtilization as plusNeeds } from '../../policy/assign/utilization.ts'
export { runsOnOneNode as whole } from '../../policy/assign/utilization.ts'
export { banInsufficientCapacity as withRoom } from '../../policy/assign/utilization.ts'
