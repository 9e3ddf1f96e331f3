import type { TExpr } from '../lang/typed.ts'
import { atom, type Code, calling, prec } from './code.ts'
import { emitExpr } from './expr.ts'
import type { Body } from './file.ts'
import { quoted } from './names.ts'

/** Emits the expressions with which properties read nodes and monitors through `$world`. A view is represented by its node's id. */
export function emitView(expr: TExpr, body: Body): Code {
  const sub = (part: TExpr) => emitExpr(part, body)
  switch (expr.kind) {
    case 'viewId':
      return sub(expr.base)
    case 'viewOf':
      return sub(expr.id)
    case 'viewUp':
    case 'viewPaused':
      return calling(`$world.${expr.kind}`, sub(expr.base).doc)
    case 'viewField':
      // The field access is inlined, so that each site has its own inline cache in the JavaScript engine.
      return {
        doc: [calling('$world.viewState', sub(expr.base).doc, quoted(expr.machine)).doc, `.${expr.name}`],
        precedence: prec.call,
      }
    case 'group':
      return calling(['new ', body.file.use(expr.type.kind === 'set' ? 'SortedSet' : 'List')], nodesOf(expr.group))
    case 'healed':
      return atom('$world.healed')
    case 'connected':
      return calling('$world.connected', sub(expr.a).doc, sub(expr.b).doc)
    case 'monitorField':
      return calling('$world.monitorField', quoted(expr.monitor), quoted(expr.name))
    default:
      throw new TypeError(`${expr.kind} is not generated`)
  }
}

/** The nodes of a group, as an array. */
export function nodesOf(group: string): string {
  return `$world.group(${quoted(group)})`
}
