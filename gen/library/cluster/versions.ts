// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../cluster/versions.ts'
