// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/graph/probe-orderings.ts'
export { collectProbeOrderings as cautions } from '../../policy/graph/probe-orderings.ts'
export { propagatesRestart as drags } from '../../policy/graph/probe-orderings.ts'
export { restartsCausedBy as restartsBy } from '../../policy/graph/probe-orderings.ts'
export { addProbeOrderings as withCautions } from '../../policy/graph/probe-orderings.ts'
export { blockUnprobedInstances as withoutBlindStarts } from '../../policy/graph/probe-orderings.ts'
