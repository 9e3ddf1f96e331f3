import { isPlain } from '../core/shape.ts'
import type { Value } from '../core/value.ts'
import type { Slot, TExpr, TPattern } from '../lang/typed.ts'
import type { Body } from './file.ts'
import { quoted } from './names.ts'

/** The tests that the value at `path` must pass to match, outermost first. An irrefutable pattern has none. */
export function testsOf(pattern: TPattern, path: string): string[] {
  switch (pattern.kind) {
    case 'any':
    case 'bind':
      return []
    case 'value':
      return [`${path} === ${literal(pattern.value)}`]
    case 'some':
      return [`${path} !== null`, ...testsOf(pattern.of, path)]
    case 'case': {
      if (isPlain(pattern.shape)) return [`${path} === ${quoted(pattern.name)}`]
      const names = fieldNames(pattern)
      return [
        `${path}.kind === ${quoted(pattern.name)}`,
        ...pattern.fields.flatMap((field, i) => testsOf(field, `${path}.${names[i]}`)),
      ]
    }
  }
}

/**
 * The variables of a pattern, each with its access path. `inner` is set if the path depends on the narrowing of a field, which
 * TypeScript forgets inside closures.
 */
export function bindingsOf(
  pattern: TPattern,
  path: string,
  inner = false,
): { slot: Slot; path: string; inner: boolean }[] {
  switch (pattern.kind) {
    case 'bind':
      return [{ slot: pattern.slot, path, inner }]
    case 'some':
      return bindingsOf(pattern.of, path, inner || path.includes('.'))
    case 'case': {
      const names = fieldNames(pattern)
      const deep = inner || path.includes('.')
      return pattern.fields.flatMap((field, i) => bindingsOf(field, `${path}.${names[i]}`, deep))
    }
    default:
      return []
  }
}

function fieldNames(pattern: TPattern & { kind: 'case' }): readonly string[] {
  return pattern.shape.cases.find(one => one.name === pattern.name)?.fields.map(field => field.name) ?? []
}

/** A number, text, bool, case or `None` as JavaScript. */
export function literal(value: Value): string {
  return typeof value === 'string' ? quoted(value) : String(value)
}

/** Whether no arm has a nested pattern or a `where`. The match is exhaustive, so the last arm then needs no test. */
export function isFlat(arms: readonly { readonly pattern: TPattern; readonly where?: TExpr }[]): boolean {
  const open = (pattern: TPattern) => pattern.kind === 'any' || pattern.kind === 'bind'
  return arms.every(({ pattern, where }) => {
    if (where) return false
    if (pattern.kind === 'some') return open(pattern.of)
    return pattern.kind === 'case' ? pattern.fields.every(open) : true
  })
}

/** The subject's name if it is a local variable, which can be repeated and keeps its narrowing inside closures. */
export function simpleSubject(subject: TExpr, body: Body): string | undefined {
  return subject.kind === 'local' ? body.local(subject.slot) : undefined
}
