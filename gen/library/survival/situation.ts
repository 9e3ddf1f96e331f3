// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../survival/situation.ts'
export { withNodeFlag as flagged } from '../../survival/situation.ts'
export { withoutAttributes as lacking } from '../../survival/situation.ts'
export { ringNodes as onRing } from '../../survival/situation.ts'
export { updateQuorumAndDc as recounted } from '../../survival/situation.ts'
export { booleanValue as said } from '../../survival/situation.ts'
export { stateWithoutFaults as situationOf } from '../../survival/situation.ts'
export { valueOne as yes } from '../../survival/situation.ts'
