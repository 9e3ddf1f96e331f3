// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../../cluster/models/whole-nodes.ts'
