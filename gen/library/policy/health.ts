// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/constraints/health.ts'
export { applyNodeHealth as withHealth } from '../../policy/constraints/health.ts'
export { healthScore as worth } from '../../policy/constraints/health.ts'
