import { key } from '../../core/value.ts'
import type { TExpr, TMachine, TModel, TProgram } from '../../lang/typed.ts'

/**
 * Locations, comments and the expected result do not affect a search, and a checkpoint compares the settings by their values. Any other
 * field counts, including one that is added later. A change of the typed tree thus refuses the checkpoints of earlier releases.
 */
const irrelevant: ReadonlySet<string> = new Set([
  'span',
  'file',
  'module',
  'doc',
  'expect',
  'isBase',
  'hasFormerDefaults',
])

/** A machine's `hash` covers its text, but not which declaration each imported name means. Its `tree` does. */
export type MachinesBy = 'hash' | 'tree'

/** A digest of a model's whole tree, with the machines, functions, constants and types that it uses. */
export function fingerprintOf(model: TModel, program: TProgram, machines: MachinesBy = 'hash'): string {
  const seen = new Map<object, number>()
  let [low, high] = [0x811c9dc5, 0x9e3779b9]
  const add = (text: string): void => {
    for (let i = 0; i <= text.length; i++) {
      const code = i < text.length ? text.charCodeAt(i) : -1
      low = Math.imul(low ^ code, 0x01000193)
      high = Math.imul(((high << 13) | (high >>> 19)) ^ code, 0x5bd1e995)
    }
  }
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) add(String(value))
    else if (seen.has(value)) add(`#${seen.get(value)}`)
    else {
      // Only declarations can be recursive, and they have names.
      if ('name' in value) seen.set(value, seen.size)
      add('(')
      for (const part of partsOf(value, program, machines)) visit(part)
      add(')')
    }
  }
  visit(model)
  return [high, low].map(one => (one >>> 0).toString(16).padStart(8, '0')).join('')
}

function partsOf(value: object, { modules }: TProgram, machines: MachinesBy): Iterable<unknown> {
  if (Symbol.iterator in value) return value as Iterable<unknown>
  if ('hash' in value && 'handlers' in value) {
    const { hash, config, requires, state, timers, fns, routines, handlers } = value as TMachine
    return machines === 'hash' ? [hash] : [config, requires, state, timers, fns, routines, handlers]
  }
  const expr = value as TExpr
  if (expr.kind === 'literal') return [key(expr.value)]
  if (expr.kind === 'const') return [modules.get(expr.module)?.consts.find(one => one.name === expr.name)]
  const isQuoted = (name: string, part: unknown): boolean =>
    (name === 'source' || name === 'text') && typeof part === 'string'
  return Object.entries(value)
    .filter(([name, part]) => part !== undefined && !irrelevant.has(name) && !isQuoted(name, part))
    .sort(([a], [b]) => (a < b ? -1 : 1))
}
