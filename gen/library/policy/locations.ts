// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/constraints/locations.ts'
export { applyLocation as applied } from '../../policy/constraints/locations.ts'
export { applyToBundle as onBundle } from '../../policy/constraints/locations.ts'
export { applyToInstances as onInstances } from '../../policy/constraints/locations.ts'
export { discoveryRank as rank } from '../../policy/constraints/locations.ts'
export { applyToResource as speaks } from '../../policy/constraints/locations.ts'
export { unpackLocation as withLocation } from '../../policy/constraints/locations.ts'
export { applyLocations as withLocations } from '../../policy/constraints/locations.ts'
export { applyStickiness as withStickiness } from '../../policy/constraints/locations.ts'
