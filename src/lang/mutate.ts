import type { Diagnostic } from '../core/diagnostic.ts'
import { type Checked, check, parsedOf, type SpecFile } from './check.ts'
import { functionsOf } from './interpret/walk.ts'
import { lex } from './lexer.ts'
import { isLibrary, libraryModules } from './library.ts'
import type { Token } from './token.ts'
import type { TMutant } from './typed.ts'

/** Applies a mutant's changes and checks the result. A change that cannot be applied is reported as a diagnostic. */
export function mutated(
  files: readonly { readonly module: string; readonly file: string; readonly text: string }[],
  mutant: TMutant,
): Checked {
  const regions = regionsOf(files, mutant)
  const made = cutsOf(files, mutant)
  if ('misfits' in made) {
    const diagnostics = made.misfits.map(({ index, count }): Diagnostic => {
      const change = mutant.decl.changes[index] as TMutant['decl']['changes'][number]
      const message =
        count === 1
          ? `\`${change.from}\` overlaps another change of this mutant`
          : `\`${change.from}\` occurs ${count} times in machine ${mutant.machine.name}; it must occur exactly once`
      return { severity: 'error', code: 'MU057', message, file: mutant.file, span: change.span }
    })
    return { program: undefined, diagnostics }
  }
  return check(
    files.map(file => {
      const cuts = made.cuts.filter(cut => cut.file === file.file)
      if (cuts.length === 0) return file
      const own = files.filter(one => regions.some(region => region.file === one.file))
      const siblings = own.includes(file) ? own.filter(one => one !== file) : []
      return { ...file, text: withCuts(file.text, [...cuts, ...importsFor(cuts, file, siblings)]) }
    }),
  )
}

/** Whether a change of a mutant cannot be made. This is much faster than checking the mutated program. */
export function isStale(files: readonly SpecFile[], mutant: TMutant): boolean {
  return 'misfits' in cutsOf(files, mutant)
}

/** The files that a mutant changes. */
export function filesChangedBy(files: readonly SpecFile[], mutant: TMutant): ReadonlySet<string> {
  const made = cutsOf(files, mutant)
  return new Set('cuts' in made ? made.cuts.map(cut => cut.file) : [])
}

function cutsOf(files: readonly SpecFile[], mutant: TMutant): ReturnType<typeof cutsFor> {
  const called = (): Region[] =>
    [...functionsOf(mutant.machine)].flatMap(({ module, span }) =>
      files.filter(one => one.module === module).map(({ file, text }) => ({ file, text, span })),
    )
  return cutsFor(regionsOf(files, mutant), mutant.decl.changes, called)
}

function regionsOf(files: readonly SpecFile[], mutant: TMutant): Region[] {
  return [mutant.machine, ...mutant.machine.included].map(({ file, span }): Region => {
    const text = files.find(one => one.file === file)?.text
    if (text === undefined) throw new Error(`${file} is not among the files`)
    return { file, text, span }
  })
}

/** The new text may use the names of all files of the machine. Adds the `use` lines that the changed file lacks, without a new line. */
function importsFor(cuts: readonly Cut[], target: SpecFile, siblings: readonly SpecFile[]): Cut[] {
  if (siblings.length === 0) return []
  const words = new Set(cuts.flatMap(cut => lex(cut.to, '').tokens.map(token => token.text)))
  const known = new Map(namesIn(target))
  const missing = new Map(siblings.flatMap(namesIn).filter(([name]) => words.has(name) && !known.has(name)))
  const start = lex(target.text, '').tokens[0]?.span.start ?? 0
  return [
    {
      file: target.file,
      start,
      end: start,
      to: [...missing].map(([name, module]) => `use ${module}: ${name} `).join(''),
    },
  ]
}

/** The names that a file declares or imports, each with the path by which its neighbours can use it. */
function namesIn(file: SpecFile): [name: string, module: string][] {
  const { uses = [], items = [] } = parsedOf(file).tree ?? {}
  const own = file.module.slice(isLibrary(file) ? libraryModules.length : 0)
  return [
    ...uses.flatMap(use => use.names.map((name): [string, string] => [name.text, use.module.text])),
    ...items.flatMap((item): [string, string][] =>
      'name' in item && item.kind !== 'mutant' ? [[item.name.text, own]] : [],
    ),
  ]
}

/** A change that cannot be applied, because its tokens do not occur exactly once or overlap another change. */
export interface FailedChange {
  readonly index: number
  /** How often its tokens occur; 1 when it overlaps an earlier change. */
  readonly count: number
}

/** The declaration of a machine, of one of its parts, or of a function. */
interface Region {
  readonly file: string
  readonly text: string
  readonly span: { readonly start: number; readonly end: number }
}

interface Change {
  readonly from: string
  readonly to: string
}

interface Cut {
  readonly file: string
  readonly start: number
  readonly end: number
  readonly to: string
}

/**
 * Each `from` is a run of tokens that occurs exactly once in the machine and its parts, or else in the functions that it has `called`.
 * Layout and comments do not count. All are looked up in the text as it is.
 */
export function cutsFor(
  regions: readonly Region[],
  changes: readonly Change[],
  called: () => readonly Region[] = () => [],
): { readonly cuts: readonly Cut[] } | { readonly misfits: readonly FailedChange[] } {
  const cuts: Cut[] = []
  const misfits: FailedChange[] = []
  for (const [index, change] of changes.entries()) {
    const own = placesOf(change, regions)
    const places = own.length > 0 ? own : placesOf(change, called())
    const [place] = places
    const overlaps = cuts.some(cut => cut.file === place?.file && cut.start < place.end && place.start < cut.end)
    if (places.length !== 1 || !place || overlaps) misfits.push({ index, count: places.length })
    else cuts.push(place)
  }
  return misfits.length > 0 ? { misfits } : { cuts }
}

function placesOf(change: Change, regions: readonly Region[]): Cut[] {
  const wanted = lex(change.from, '').tokens
  return regions.flatMap(({ file, text, span: { start, end } }) => {
    const own = text.slice(start, end)
    if (!wanted.every(one => own.includes(one.text))) return []
    const tokens = tokensOf(file, text).filter(({ span }) => span.start >= start && span.end <= end)
    return tokens.flatMap((first, at): Cut[] => {
      const last = tokens[at + wanted.length - 1]
      const matches = wanted.length > 0 && wanted.every((one, i) => tokens[at + i]?.text === one.text)
      // The spaces keep the replacement from merging with adjacent tokens.
      return last && matches ? [{ file, start: first.span.start, end: last.span.end, to: ` ${change.to} ` }] : []
    })
  })
}

const lastLexed = new Map<string, { readonly text: string; readonly tokens: readonly Token[] }>()

/** All mutants of a machine search the same files, so the tokens of each file's latest text are cached. */
function tokensOf(file: string, text: string): readonly Token[] {
  const known = lastLexed.get(file)
  if (known?.text === text) return known.tokens
  const { tokens } = lex(text, '')
  lastLexed.set(file, { text, tokens })
  return tokens
}

export function withCuts(text: string, cuts: readonly Cut[]): string {
  return cuts
    .toSorted((a, b) => b.start - a.start)
    .reduce((now, { start, end, to }) => now.slice(0, start) + to + now.slice(end), text)
}
