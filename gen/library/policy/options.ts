// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/unpack/options.ts'
export { lacksFenceDevice as unarmed } from '../../policy/unpack/options.ts'
export { usesUnfencing as unfences } from '../../policy/unpack/options.ts'
