import { type Checked, checkParsed, parsedFiles, type SpecFile } from './check-parsed.ts'
import { type Parsed, parse } from './parse.ts'

export type { Checked, SpecFile } from './check-parsed.ts'

/**
 * Parses and checks all files together, and reports everything in one pass, sorted by file and place. A file that does
 * not parse is reported for that alone; what others miss because of it is not.
 */
export function check(files: readonly SpecFile[]): Checked {
  return checkParsed(files.map(file => ({ ...file, ...parsedOf(file) })))
}

export function parsedOf(file: SpecFile): Parsed {
  const known = parsedFiles.get(file) ?? parse(file.text, file.file)
  parsedFiles.set(file, known)
  return known
}
