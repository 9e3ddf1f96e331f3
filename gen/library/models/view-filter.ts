// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../groups/models/view-filter.ts'
export { Lineages, type LineagesConfig, type LineagesState } from '../../groups/properties.ts'
export { type Member, MemberShape } from '../../groups/properties.ts'
export { type Message, MessageShape } from '../../groups/properties.ts'
export { type Origin, OriginShape } from '../../groups/properties.ts'
export { Outstanding, type OutstandingConfig, type OutstandingState } from '../../groups/properties.ts'
export { SameVerdict, type SameVerdictConfig, type SameVerdictState } from '../../groups/properties.ts'
export { StampOrder, type StampOrderConfig, type StampOrderState } from '../../groups/properties.ts'
export { type Step, StepShape } from '../../groups/properties.ts'
export { Synchrony, type SynchronyConfig, type SynchronyState } from '../../groups/properties.ts'
export { follows } from '../../groups/properties.ts'
export { isLater } from '../../groups/properties.ts'
