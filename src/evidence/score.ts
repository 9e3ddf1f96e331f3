import type { Span } from '../core/diagnostic.ts'
import { parsedOf } from '../lang/check.ts'
import { statementsIn } from '../lang/interpret/walk.ts'
import { lex } from '../lang/lexer.ts'
import { closure, type Source } from '../spec-loader/load.ts'
import { digestOf, type Observed } from './baseline.ts'
import type { Draw, DrawnMutant } from './ledger.ts'
import type { Subject } from './subjects.ts'

/** The result of a recorded draw. It is `current` while the code is unchanged, and whatever has killed a mutant is still checked. */
export interface Score extends Readonly<Record<'seed' | 'killed' | 'of' | 'equivalent', number>> {
  readonly current: boolean
  /** The kills by searches and walks, and the mutants in code that no check runs. A draw of 0.5.0 has neither. */
  readonly byProperties?: number
  readonly notReached?: number
  readonly maxSeconds?: number
}

interface Place {
  readonly file: string
  readonly span: Span
}

export function textAt({ file, span }: Place, sources: readonly Source[]): string {
  return sources.find(one => one.file === file)?.text.slice(span.start, span.end) ?? ''
}

/** Changes with the subject's machines and functions, and the constants and types that they name, but not with comments or layout. */
export function codeDigest({ machines, functions }: Subject, sources: readonly Source[]): string {
  const places: Place[] = [
    ...machines.flatMap(one => [one, ...one.included]),
    ...functions.map(({ module, span }) => ({ file: sources.find(one => one.module === module)?.file ?? '', span })),
  ]
  const homes = sources.filter(({ file }) => places.some(one => one.file === file))
  let unnamed = closure(sources, homes).flatMap(source =>
    (parsedOf(source).tree?.items ?? []).flatMap(one =>
      one.kind === 'const' || one.kind === 'type' ? [{ name: one.name.text, file: source.file, span: one.span }] : [],
    ),
  )
  const texts: string[] = []
  // The loop also visits the places that it adds.
  for (const place of places) {
    const words = lex(textAt(place, sources), '').tokens.map(token => token.text)
    const named = new Set(words)
    texts.push(words.join(' '))
    places.push(...unnamed.filter(one => named.has(one.name)))
    unnamed = unnamed.filter(one => !named.has(one.name))
  }
  return digestOf(texts.sort())
}

export function scoreOf(
  { seed, code, mutants, propertiesFirst, maxSeconds }: Draw,
  digest: string,
  all: readonly Observed[],
): Score {
  const killed = mutants.filter(one => one.fate === 'killed')
  const equivalent = mutants.filter(one => one.fate !== 'killed' && one.equivalent).length
  const current = code === digest && killed.every(mutant => all.some(one => hasKilled(one, mutant)))
  // Only the name of a scenario is in quotes.
  const byProperties = killed.filter(one => !one.by?.startsWith('"')).length
  const notReached = mutants.filter(one => one.fate === 'not reached' && !one.equivalent).length
  return {
    seed,
    killed: killed.length,
    of: mutants.length - equivalent,
    equivalent,
    current,
    ...(propertiesFirst && { byProperties, notReached }),
    ...(maxSeconds && { maxSeconds }),
  }
}

/** Whether this is the check that killed a mutant, and still has the property by which it did. */
function hasKilled({ check: { name, model } }: Observed, { by = '' }: DrawnMutant): boolean {
  if (!by.startsWith(`${name}: `)) return false
  const reason = by.slice(name.length + 2)
  if (reason.includes(' ') || ['breach', 'unhandled', 'refused', 'deadlock'].includes(reason)) return true
  const bodies = model.monitors.flatMap(one => [...one.handlers, ...one.routines])
  const assertions = bodies.flatMap(({ body }) => [...statementsIn(body)]).filter(one => one.kind === 'assert')
  return [...model.properties, ...assertions].some(one => one.name === reason)
}

/** Keeps the reasons that were written by hand for the mutants that are drawn again from the same code. */
export function withReasons(draw: Draw, earlier: Draw | undefined): Draw {
  if (earlier?.code !== draw.code) return draw
  const mutants = draw.mutants.map(mutant => {
    const { equivalent, why } =
      earlier.mutants.find(one => one.name === mutant.name && one.change === mutant.change) ?? {}
    return { ...mutant, ...(equivalent !== undefined && { equivalent }), ...(why !== undefined && { why }) }
  })
  return { ...draw, mutants }
}
