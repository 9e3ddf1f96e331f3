// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/unpack/nodes.ts'
export { unpackNode as hostOf } from '../../policy/unpack/nodes.ts'
export { unpackNodes as hostsOf } from '../../policy/unpack/nodes.ts'
export { nodeKindOf as reachOf } from '../../policy/unpack/nodes.ts'
export { unpackNodeState as seen } from '../../policy/unpack/nodes.ts'
export { asUnclean as unclean } from '../../policy/unpack/nodes.ts'
export { stateWithFencing as withFencing } from '../../policy/unpack/nodes.ts'
export { stateWithoutFencing as withoutFencing } from '../../policy/unpack/nodes.ts'
