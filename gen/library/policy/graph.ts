// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/scheduler.ts'
export { resolveEntry as named } from '../../policy/constraints/configured.ts'
export { applyConstraints as withConstraints } from '../../policy/constraints/configured.ts'
export { unpackConfiguration as found } from '../../policy/scheduler.ts'
export { applyThresholdsAndDiscovery as withLimits } from '../../policy/scheduler.ts'
