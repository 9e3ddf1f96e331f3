// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/constraints/containers.ts'
export { colocateWithContainer as beside } from '../../policy/constraints/containers.ts'
export { addContainerConstraints as insideOf } from '../../policy/constraints/containers.ts'
export { restrictToGuestNode as onNodeOf } from '../../policy/constraints/containers.ts'
