// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../policy/unpack/migrations.ts'
export { nodeNamed as hostNamed } from '../../policy/unpack/migrations.ts'
export { unpackFailedMigration as leftOver } from '../../policy/unpack/migrations.ts'
export { markMigrationFailed as lost } from '../../policy/unpack/migrations.ts'
export { unpackMigration as migrated } from '../../policy/unpack/migrations.ts'
export { isNewer as newer } from '../../policy/unpack/migrations.ts'
export { markActive as runsOn } from '../../policy/unpack/migrations.ts'
export { isMultiplyActive as severally } from '../../policy/unpack/migrations.ts'
export { applyMultipleActive as tooOften } from '../../policy/unpack/migrations.ts'
