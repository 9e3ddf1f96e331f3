import type { Span } from '../core/diagnostic.ts'
import type { SourceTree } from '../lang/elaborate/context.ts'
import { bindingTestIn } from '../lang/elaborate/sugar.ts'
import type { Expr, Ident, Pattern, TreeNode } from '../lang/tree.ts'
import { descendants, type Syntax } from './syntax.ts'

/** The declaration of a name. */
export interface Declaration {
  readonly source: SourceTree
  readonly name: Ident
  readonly sort: Sort
  /** The node that declares it, or just the name if no type is written. */
  readonly node: TreeNode & { readonly doc?: readonly string[] }
  /** The range in which the unqualified name is visible. It is absent if the name is reached only through its owner. */
  readonly scope: Scope | undefined
  /** The machine, model, record, case or function that it is part of. */
  readonly owner: string | undefined
}

export type Sort = 'item' | 'function' | 'timer' | 'config' | 'field' | 'case' | 'local' | 'property' | 'group'
type Scope = Pick<Span, 'start' | 'end'>
type Introduced = Pick<Declaration, 'name' | 'sort' | 'node'> & { scope?: Scope | undefined; owner?: string }
type Named = Declaration['node'] & { readonly name?: Ident }

const known = new WeakMap<SourceTree, readonly Declaration[]>()

export function declarationsOf(source: SourceTree): readonly Declaration[] {
  const all =
    known.get(source) ??
    [...descendants(source.tree)].flatMap(([node, around]) => {
      if (!('kind' in node)) return []
      const item = around.at(-2)
      const owner = item && ownerOf(item)
      const parent = around[0]?.span ?? node.span
      return [...declared(node, parent), ...bound(node, parent)].map(one => ({
        source,
        owner,
        scope: undefined,
        ...one,
      }))
    })
  known.set(source, all)
  return all
}

/** The name of a top-level declaration; of a `part of` a machine, that of the machine. */
export function ownerOf(item: Syntax): string | undefined {
  return item.kind === 'part' ? item.machine.text : 'name' in item ? item.name.text : undefined
}

function each(sort: Sort, nodes: readonly Named[], scope?: Scope, owner?: Ident): Introduced[] {
  return nodes.flatMap(node =>
    node.name ? [{ sort, node, name: node.name, scope, ...(owner && { owner: owner.text }) }] : [],
  )
}

function declared(node: Syntax, parent: Scope): Introduced[] {
  switch (node.kind) {
    case 'type':
    case 'opaque':
    case 'const':
    case 'machine':
    case 'monitor':
    case 'stack':
    case 'model':
      return each('item', [node], parent)
    case 'message':
    case 'signal':
      return [...each('item', [node], parent), ...each('field', node.params, undefined, node.name)]
    case 'fn':
    case 'routine':
    case 'timer':
      return [
        ...each(node.kind === 'timer' ? 'timer' : 'function', [node], parent),
        ...each('field', node.params, node.span, node.name),
      ]
    case 'fields':
      return each('field', node.fields)
    case 'cases':
      return node.cases.flatMap(one => [...each('case', [one]), ...each('field', one.fields, undefined, one.name)])
    case 'config':
      return each('config', node.fields)
    case 'state':
    case 'durable':
      return each('field', node.fields, parent)
    case 'phases':
      return node.names.map(name => ({ sort: 'case', name, node, scope: parent }))
    case 'property':
    case 'refines':
    case 'assert':
      return each('property', [node])
    case 'nodes':
      return node.group ? [{ sort: 'group', name: node.group, node, scope: parent }] : []
    default:
      return []
  }
}

/** The local variables that a node binds. Their types are inferred. */
function bound(node: Syntax, parent: Scope): Introduced[] {
  const locals = (names: readonly (Ident | undefined)[], scope: Scope): Introduced[] =>
    names.flatMap(name => (name ? [{ sort: 'local', name, node: name, scope }] : []))
  switch (node.kind) {
    case 'on':
      return locals([node.whole, node.from, node.at, ...node.binds.map(one => one.name)], node.body.span)
    case 'let':
    case 'var':
      return locals([node.name], { start: node.span.end, end: parent.end })
    case 'if':
    case 'ifx':
      return locals(boundBy(node.condition), { start: node.condition.span.start, end: node.then.span.end })
    case 'when':
      return locals(boundBy(node.condition), { start: node.condition.span.start, end: parent.end })
    case 'for':
      return locals(node.names, node.body.span)
    case 'quantified':
      return node.ranges.flatMap(one => locals(one.names, { start: one.span.end, end: node.span.end }))
    case 'property':
      return (node.each ?? []).flatMap(one => locals(one.names, node.span))
    case 'aggregate':
    case 'setOf':
    case 'mapOf':
    case 'listOf':
      return locals(node.gen.names, node.span)
    case 'match':
    case 'matchStmt':
      return node.arms.flatMap(arm => locals(namesIn(arm.pattern), arm.span))
    default:
      return []
  }
}

function boundBy(condition: Expr): Ident[] {
  const test = bindingTestIn(condition)
  return test ? namesIn(test.pattern) : []
}

function namesIn(pattern: Pattern): Ident[] {
  if (pattern.kind === 'bindPattern') return [pattern.name]
  return pattern.kind === 'casePattern' ? pattern.fields.flatMap(namesIn) : []
}
