import type { TExpr, TGenerator, TRange } from '../../lang/typed.ts'
import {
  apply,
  at,
  atom,
  type Code,
  infix,
  junction,
  lambda,
  mapping,
  not,
  parenthesise,
  prec,
  quantify,
  setFilter,
  setMap,
  tuple,
} from './code.ts'
import { expr, groupOf } from './expr.ts'
import { ascending, before } from './order.ts'
import type { Scope } from './scope.ts'
import { call } from './values.ts'

type Slots = TRange['slots']

/** The iteration domain as a set: the items of a set or list, or the keys of a map. */
export function itemSet(source: TExpr, scope: Scope): Code {
  if (source.kind === 'group') return groupOf(source.group)
  const of = expr(source, scope)
  if (source.type.kind === 'map') return { doc: ['DOMAIN ', parenthesise(of, prec.select)], precedence: prec.set }
  return source.type.kind === 'list' ? call(scope.module, 'ItemsOf', of) : of
}

/** The iteration domain as a sequence. Sets and the keys of maps are sorted in ascending order. */
export function itemsOf(source: TExpr, scope: Scope): Code {
  const { type } = source
  if (source.kind === 'group') return apply(scope.module.use('Ascending'), groupOf(source.group))
  if (type.kind === 'list') return expr(source, scope)
  const of = type.kind === 'map' ? type.key : type.kind === 'set' ? type.of : ({ kind: 'node' } as const)
  return ascending(of, itemSet(source, scope), scope.module)
}

/** Binds the variables of one iteration. For a map, the first slot is the key and the second stands for `map[key]`. */
export function bindItem(slots: Slots, source: TExpr, scope: Scope): [string, Scope] {
  const [first, second] = slots
  if (!first) return scope.name('each')
  const [name, inner] = scope.bind(first)
  if (!second) return [name, inner]
  return [name, inner.substitute(second.slot, at(expr(source, scope), atom(name)))]
}

export function quantified(of: TExpr & { kind: 'quantified' }, scope: Scope): Code {
  const symbol = of.quantifier === 'forall' ? '\\A' : '\\E'
  const nest = (ranges: readonly TRange[], inside: Scope): Code => {
    const [range, ...rest] = ranges
    if (!range) return expr(of.body, inside)
    const [name, inner] = bindItem(range.slots, range.source, inside)
    return quantify(symbol, name, itemSet(range.source, inside), nest(rest, inner))
  }
  const formula = nest(of.ranges, scope)
  return of.quantifier === 'no' ? not(formula) : formula
}

/** Translates a set, list or map comprehension. */
export function comprehension(of: TExpr & { kind: 'setOf' | 'listOf' | 'mapOf' }, scope: Scope): Code {
  switch (of.kind) {
    case 'setOf': {
      const source = filteredSet(of.gen, scope)
      const [name, inner] = bindItem(of.gen.slots, of.gen.source, scope)
      const item = expr(of.item, inner)
      return item.doc === name ? source : setMap(item, name, source)
    }
    case 'listOf': {
      const [name, inner] = bindItem(of.gen.slots, of.gen.source, scope)
      const item = expr(of.item, inner)
      const kept = filteredList(of.gen, scope)
      return item.doc === name ? kept : apply(scope.module.use('Each'), kept, lambda([name], item))
    }
    case 'mapOf': {
      const [name, inner] = bindItem(of.gen.slots, of.gen.source, scope)
      const [key, value] = [expr(of.key, inner), expr(of.value, inner)]
      // If the key is the bound variable, this is a function constructor. Otherwise keys may repeat, and the last pair wins.
      if (key.doc === name) return mapping(name, filteredSet(of.gen, scope), value)
      const pairs = apply(scope.module.use('Each'), filteredList(of.gen, scope), lambda([name], tuple(key, value)))
      return call(scope.module, 'MapOf', pairs)
    }
  }
}

function filteredSet(gen: TGenerator, scope: Scope): Code {
  const source = itemSet(gen.source, scope)
  if (!gen.where) return source
  const [name, inner] = bindItem(gen.slots, gen.source, scope)
  return setFilter(name, source, expr(gen.where, inner))
}

/** Filters the items by `where`, then sorts them by the `by` keys. */
function filteredList(gen: TGenerator, scope: Scope): Code {
  let list = itemsOf(gen.source, scope)
  if (gen.where) {
    const [name, inner] = bindItem(gen.slots, gen.source, scope)
    list = apply('SelectSeq', list, lambda([name], expr(gen.where, inner)))
  }
  if (gen.by.length === 0) return list
  return apply(scope.module.use('SortedBy'), list, keyComparator(gen, scope))
}

/** A `LAMBDA` that compares two items lexicographically by their sort keys. */
function keyComparator(gen: TGenerator, scope: Scope): Code {
  const [a, first] = bindItem(gen.slots, gen.source, scope)
  const [b, second] = bindItem(gen.slots, gen.source, scope.name(a)[1])
  const body = gen.by.reduceRight<Code | undefined>((rest, by) => {
    const [x, y] = [expr(by, first), expr(by, second)]
    const own = apply(before(by.type, scope.module), x, y)
    if (!rest) return own
    return junction('\\/', own, junction('/\\', infix(x, '=', y, prec.compare), rest))
  }, undefined)
  return lambda([a, b], body ?? atom('FALSE'))
}
