// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../../totem/sync.ts'
