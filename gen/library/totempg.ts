// Written by `npm run gen` from spec/aliases.txt. Do not edit.

export * from '../totem/totempg.ts'
export { emptyAssembly as begun } from '../totem/totempg.ts'
export { maxMessageBytes as largest } from '../totem/totempg.ts'
export { packetCapacity as room } from '../totem/totempg.ts'
