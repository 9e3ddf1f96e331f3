import { isUnknown, show } from '../lang/elaborate/types.ts'
import type { Declaration } from './declarations.ts'
import { type Cursor, definitionOf, typesAround } from './definition.ts'
import type { Syntax } from './syntax.ts'

/** Returns Markdown: the declaration with its documentation, or the inferred type. */
export function hoverOf(cursor: Cursor): string | undefined {
  const declaration = definitionOf(cursor)
  const code = declaration && declaration.sort !== 'local' ? headOf(declaration) : inferred(cursor, declaration)
  return code && ['```muster', code, '```', ...(declaration?.node.doc ?? [])].join('\n')
}

function inferred(cursor: Cursor, local: Declaration | undefined): string | undefined {
  const types = typesAround(cursor)
  const [node] = cursor.around
  const typed = node && types.at(node.span)
  const type = local ? types.ofLocal(local.name) : typed && 'type' in typed ? typed.type : undefined
  if (!type || isUnknown(type)) return undefined
  return `${cursor.name.text}${node?.kind === 'call' ? '(…)' : ''}: ${show(type)}`
}

/** A declaration as it is written, without its body. */
function headOf({ source, node, name, sort, owner }: Declaration): string {
  const upTo = (end: number) => source.text.slice(node.span.start, end).replace(/\s*=?\s*$/, '')
  if (!('kind' in node)) return upTo(node.span.end) + (sort === 'case' ? `: ${owner}` : '')
  const syntax = node as Syntax
  if (syntax.kind === 'fn') return upTo(syntax.inout ? syntax.body.span.start : syntax.result.span.end).trimEnd()
  if (syntax.kind === 'routine') return upTo(syntax.body.span.start)
  return upTo('parts' in syntax ? name.span.end : node.span.end)
}
