// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/migration.ts'
export { withMigrationRoute as routed } from '../../cluster/migration.ts'
