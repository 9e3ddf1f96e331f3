import { withDefault } from '../defaults.ts'
import type { Block, Expr, FnDecl, Ident, Param, RoutineDecl, Stmt } from '../tree.ts'
import type { TBlock, TFn } from '../typed.ts'
import { bind, failed, fresh, type MachineScope, report, type Scope } from './context.ts'
import { defaultFor } from './defaults.ts'
import { exprOf } from './expr.ts'
import { resolveType } from './names.ts'
import { refuseRepeatedNames } from './repeats.ts'
import { declaredAs } from './source-names.ts'
import { elaborateBlock } from './stmt.ts'
import { show, unknown } from './types.ts'

/** Elaborates a function's signature. Bodies are checked once all signatures are known, since functions may call each other. */
export function fnSignature(scope: Scope, decl: FnDecl, owner: string | undefined): TFn {
  refuseRepeatedNames(
    scope,
    decl.params.map(one => one.name),
  )
  let inner = fresh(scope)
  const params = decl.params.map((param, i) => {
    const made = bind(inner, slotName(decl, i), resolveType(scope, param.type))
    inner = made.scope
    const slot = declaredAs({ ...made.local, name: param.name.text }, param.name)
    return withDefault(slot, defaultFor(fresh(scope), param, slot.type))
  })
  const body = { expr: failed(decl.span) }
  return {
    module: scope.module.name,
    name: decl.name.text,
    owner,
    doc: decl.doc,
    span: decl.span,
    params,
    result: resolveType(scope, decl.result),
    body,
  }
}

/** The argument of an `inout` parameter has a slot of its own, since the body assigns a variable with the parameter's name. */
function slotName({ inout, params }: FnDecl, at: number): Ident {
  const { name } = params[at] as Param
  return inout && at === 0 ? { span: name.span, text: `${name.text}_in` } : name
}

/** The body of `fn f(inout x: T) { … }` is that of `fn f(x_in: T): T { var x = x_in … return x }`. */
function inoutBody(scope: Scope, body: Block, name: Ident, { slot, type }: TFn['params'][number]): TBlock {
  const { span } = name
  const { scope: inner, local } = bind(scope, name, type, true)
  const last: Stmt[] = body.statements.at(-1)?.kind === 'return' ? [] : [{ kind: 'return', span }]
  return [
    { kind: 'let', slot: local, value: { kind: 'local', slot, type, span }, mutable: true, span },
    ...elaborateBlock({ ...inner, inout: local }, { ...body, statements: [...body.statements, ...last] }),
  ]
}

export function bodyOf(scope: Scope, decl: FnDecl, made: TFn): TFn['body'] {
  let inner: Scope = { ...fresh(scope), result: made.result }
  for (const i of decl.params.keys()) inner = bind(inner, slotName(decl, i), made.params[i]?.type ?? unknown).scope
  if (decl.body.kind === 'extern') {
    const args = made.params.map(one => ({ kind: 'local' as const, slot: one.slot, type: one.type, span: decl.span }))
    const name = `${made.module}.${made.name}`
    return { expr: { kind: 'extern', name, args, type: made.result, span: decl.span } }
  }
  if (decl.body.kind !== 'block')
    return { expr: exprOf(inner, decl.body as Expr, made.result, `\`${decl.name.text}\``) }
  const [first, argument] = [decl.params[0], made.params[0]]
  if (decl.inout && first && argument) return { block: inoutBody(inner, decl.body, first.name, argument) }
  const block = elaborateBlock(inner, decl.body)
  if (block.at(-1)?.kind !== 'return')
    report(
      scope,
      'MU043',
      decl.name.span,
      `\`${decl.name.text}\` may end without returning ${show(made.result)}`,
      'end it with `return …`',
    )
  return { block }
}

/** Rejects direct and indirect recursion of routines, so that every step terminates. */
export function refuseRecursion(scope: Scope, routines: readonly RoutineDecl[], machine: MachineScope): void {
  const calls = new Map(
    routines.map(one => [one.name.text, callsIn(one.body).filter(name => machine.routines.has(name))]),
  )
  for (const routine of routines) {
    const seen = new Set<string>()
    const queue = [...(calls.get(routine.name.text) ?? [])]
    for (let next = queue.pop(); next !== undefined; next = queue.pop()) {
      if (seen.has(next)) continue
      seen.add(next)
      queue.push(...(calls.get(next) ?? []))
    }
    if (seen.has(routine.name.text))
      report(
        scope,
        'MU054',
        routine.name.span,
        `routine \`${routine.name.text}\` calls itself`,
        'routines do not recurse; functions may',
      )
  }
}

function callsIn(block: Block): string[] {
  return block.statements.flatMap(function inside(stmt: Stmt | Block): string[] {
    switch (stmt.kind) {
      case 'block':
        return stmt.statements.flatMap(inside)
      case 'callStmt':
        return [stmt.name.text]
      case 'let':
      case 'var':
      case 'assign':
        return stmt.value.kind === 'call' ? [stmt.value.name.text] : []
      case 'return':
        return stmt.value?.kind === 'call' ? [stmt.value.name.text] : []
      case 'if':
        return [...inside(stmt.then), ...(stmt.otherwise ? inside(stmt.otherwise) : [])]
      case 'for':
      case 'while':
        return inside(stmt.body)
      case 'matchStmt':
        return stmt.arms.flatMap(arm => inside(arm.body))
      default:
        return []
    }
  })
}
