import type { Diagnostic } from '../core/diagnostic.ts'
import type { SerialisedReference } from './elaborate/context.ts'
import { elaborate } from './elaborate/program.ts'
import { isLibrary, linked } from './library.ts'
import type { Parsed } from './parse.ts'
import type { TProgram } from './typed.ts'

// This file is separate from `check.ts` so that callers with cached syntax trees need not load the parser.

export interface Checked {
  /** Present when nothing is an error. */
  readonly program: TProgram | undefined
  readonly diagnostics: readonly Diagnostic[]
}

/** A file of a spec; modules name each other in `use`. */
export interface SpecFile {
  readonly module: string
  readonly file: string
  readonly text: string
}

/** A cache of parse results. A mutated program shares its unchanged files with the original. */
export const parsedFiles = new WeakMap<SpecFile, Parsed>()

/** Checks files that were parsed, all together, as `check` does. */
export function checkParsed(parsed: readonly (SpecFile & Parsed)[]): Checked {
  const broken = parsed.flatMap(one => one.diagnostics)
  if (broken.length > 0) return { program: undefined, diagnostics: sorted(broken) }
  const { program, diagnostics } = elaborated(parsed)
  return { program: diagnostics.some(one => one.severity === 'error') ? undefined : program, diagnostics }
}

/** Links and elaborates the files that parsed. The program is returned even if it has errors. */
export function elaborated(parsed: readonly (SpecFile & Parsed)[]) {
  const references: SerialisedReference[] = []
  const trees = linked(
    parsed.flatMap(({ tree, ...one }) => (tree ? [{ ...one, tree }] : [])),
    references,
  )
  const { program, diagnostics } = elaborate(trees, references)
  return {
    trees,
    program,
    references,
    diagnostics: sorted(diagnostics.filter(one => one.severity === 'error' || !isLibrary(one))),
  }
}

function sorted(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const seen = new Set<string>()
  return [...diagnostics]
    .sort((a, b) =>
      a.file < b.file ? -1 : a.file > b.file ? 1 : a.span.start - b.span.start || (a.code < b.code ? -1 : 1),
    )
    .filter(one => {
      const id = `${one.file} ${one.span.start} ${one.code} ${one.message}`
      return seen.has(id) ? false : seen.add(id)
    })
}
