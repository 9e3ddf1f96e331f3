// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/actions/probes.ts'
export { orderProbeAfterContainer as afterContainer } from '../../policy/actions/probes.ts'
export { orderProbeBeforeReplicas as apart } from '../../policy/actions/probes.ts'
export { orderAfterContainerProbe as behindProbe } from '../../policy/actions/probes.ts'
export { guestWillStop as ends } from '../../policy/actions/probes.ts'
export { probeBundle as inBundle } from '../../policy/actions/probes.ts'
export { needsNoProbe as known } from '../../policy/actions/probes.ts'
export { probePrimitive as probeIn } from '../../policy/actions/probes.ts'
export { addProbe as probeOne } from '../../policy/actions/probes.ts'
export { nodesAlreadyProbed as settledOn } from '../../policy/actions/probes.ts'
export { discoveryDisabled as spared } from '../../policy/actions/probes.ts'
export { scheduleProbes as withProbes } from '../../policy/actions/probes.ts'
