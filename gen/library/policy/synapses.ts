// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/graph/synapses.ts'
export { creationOrder as age } from '../../policy/graph/synapses.ts'
export { followsUnmanagedFailure as isAbandoned } from '../../policy/graph/synapses.ts'
export { isInGraph as kept } from '../../policy/graph/synapses.ts'
export { nonBlockingFlags as loose } from '../../policy/graph/synapses.ts'
export { graphResources as parts } from '../../policy/graph/synapses.ts'
export { relationsBefore as tiesBefore } from '../../policy/graph/synapses.ts'
export { isValidRelation as valid } from '../../policy/graph/synapses.ts'
export { isInput as waits } from '../../policy/graph/synapses.ts'
export { waitsTransitively as waitsInTheEnd } from '../../policy/graph/synapses.ts'
export { breakMigrationCycles as withoutDeadlocks } from '../../policy/graph/synapses.ts'
