import type { CodeText } from './code-text.ts'
import { syntaxCodes } from './codes-syntax.ts'
import { meaningCodes } from './elaborate/codes.ts'
import { worldCodes } from './elaborate/codes-world.ts'

/** Every diagnostic of the language by its code: MU001 to MU019 are the parser's, the others the checker's. */
export const codes: Readonly<Record<string, CodeText>> = { ...syntaxCodes, ...meaningCodes, ...worldCodes }
