import type { TExpr } from '../typed.ts'

/** Rewrites a monitor's property or function for evaluation in a model: reads of its own fields become `monitorField` expressions. */
export function qualifyFields(expr: TExpr, monitor: string): TExpr {
  const kept = ['type', 'targetType', 'result', 'span', 'shape']
  // The monitor's functions are copied too, as functions without an owner; they may call themselves.
  const copies = new Map<object, object>()
  const visit = (part: unknown): unknown => {
    if (part === null || typeof part !== 'object') return part
    if (Array.isArray(part)) return part.map(visit)
    const one = part as TExpr
    if (one.kind === 'literal' || ('owner' in part && part.owner !== monitor)) return part
    if (one.kind === 'field' && 'span' in part) return { ...one, kind: 'monitorField', monitor }
    const known = copies.get(part)
    if (known) return known
    const copy: Record<string, unknown> = {}
    copies.set(part, copy)
    for (const [name, value] of Object.entries(part)) copy[name] = kept.includes(name) ? value : visit(value)
    if ('owner' in copy) copy.owner = undefined
    return copy
  }
  return visit(expr) as TExpr
}
