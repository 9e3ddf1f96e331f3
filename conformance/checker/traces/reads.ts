import type { TExpr } from '../../../src/lang/typed.ts'

/** The read set of a property, including the functions that it calls. */
export interface Reads {
  /** The names of the fields, by machine. */
  readonly fields: ReadonlyMap<string, ReadonlySet<string>>
  readonly monitors: boolean
  /** It reads `healed`, `connected`, `inFlight` or `paused`, none of which a trace records. */
  readonly network: boolean
  /** It reads a node's configuration, directly or through a function of a machine. */
  readonly config: boolean
}

const networkForms: ReadonlySet<string> = new Set(['healed', 'connected', 'inFlight', 'viewPaused'])

/** Over-approximates the read set by visiting the whole syntax tree, including function bodies. */
export function readsOf(condition: TExpr): Reads {
  const fields = new Map<string, Set<string>>()
  let monitors = false
  let network = false
  let config = false
  const seen = new Set<object>()

  function visit(part: unknown): void {
    if (typeof part !== 'object' || part === null || seen.has(part)) return
    seen.add(part)
    const node = part as { readonly kind?: string; readonly machine?: string; readonly name?: string }
    if (node.kind === 'viewField' && node.machine !== undefined && node.name !== undefined) {
      const known = fields.get(node.machine) ?? new Set()
      fields.set(node.machine, known.add(node.name))
    }
    if (node.kind === 'monitorField') monitors = true
    if (networkForms.has(node.kind ?? '')) network = true
    if (node.kind === 'viewConfig' || node.kind === 'viewCall') config = true
    for (const [name, inner] of Object.entries(part))
      if (name !== 'type' && name !== 'shape' && name !== 'span') visit(inner)
  }

  visit(condition)
  return { fields, monitors, network, config }
}

/** This prefix restricts a group to the actor: the node that took the last step. */
export const actorPrefix = 'acted '

/**
 * Returns the conditions to recheck after one node's step, given that `condition` held before it. A universal quantifier whose body reads
 * only the bound nodes is restricted to the tuples that contain the actor. Any other condition is returned unchanged.
 */
export function restrictToActor(condition: TExpr): readonly TExpr[] {
  if (condition.kind !== 'quantified' || condition.quantifier === 'exists' || reachesOtherNodes(condition.body))
    return [condition]
  const { ranges } = condition
  if (ranges.some(({ source, slots }) => source.kind !== 'group' || slots.length !== 1)) return [condition]
  return ranges.map((_, i) => ({
    ...condition,
    ranges: ranges.map((range, j) => {
      const { source } = range
      if (i !== j || source.kind !== 'group') return range
      return { ...range, source: { ...source, group: `${actorPrefix}${source.group}` } }
    }),
  }))
}

/** Whether an expression, or a function that it calls, can reach nodes other than those already bound, by one of these forms. */
export function reachesOtherNodes(body: TExpr, forms: readonly string[] = ['group', 'viewOf']): boolean {
  const seen = new Set<object>()
  function reaches(part: unknown): boolean {
    if (typeof part !== 'object' || part === null || seen.has(part)) return false
    seen.add(part)
    const { kind } = part as { readonly kind?: string }
    if (forms.includes(kind ?? '')) return true
    return Object.entries(part).some(([name, inner]) => name !== 'type' && name !== 'shape' && reaches(inner))
  }
  return reaches(body)
}
