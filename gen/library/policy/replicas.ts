// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/unpack/replicas.ts'
export { roleHolder as actor } from '../../policy/unpack/replicas.ts'
export { restrictToBundleNode as onlyThere } from '../../policy/unpack/replicas.ts'
export { containerNode as seat } from '../../policy/unpack/replicas.ts'
export { linkReplicas as withReplicas } from '../../policy/unpack/replicas.ts'
