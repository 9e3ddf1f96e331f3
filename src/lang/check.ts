import { type Checked, checkParsed, parsedFiles, type SpecFile } from './check-parsed.ts'
import { type Parsed, parse } from './parse.ts'

export type { Checked, SpecFile } from './check-parsed.ts'

/**
 * The front end of the spec language: `lexer` and `parse` (with `grammar.ne`) build the syntax tree (`tree`), `library` links the
 * modules, `elaborate/` resolves names and types into the typed tree (`typed`), and `lint/` adds warnings. `interpret/` and the static
 * analyses work on the typed tree; `format` prints the syntax tree.
 *
 * This function parses and checks all files together, and sorts the diagnostics by file and position. If any file has a syntax error,
 * only syntax errors are reported.
 */
export function check(files: readonly SpecFile[]): Checked {
  return checkParsed(files.map(file => ({ ...file, ...parsedOf(file) })))
}

export function parsedOf(file: SpecFile): Parsed {
  const known = parsedFiles.get(file) ?? parse(file.text, file.file)
  parsedFiles.set(file, known)
  return known
}
