import { isRecursive } from '../../lang/interpret/walk.ts'
import type { TExpr, TFn } from '../../lang/typed.ts'
import { apply, atom, type Code } from './code.ts'
import { expr } from './expr.ts'
import type { Module } from './module.ts'
import { Scope } from './scope.ts'
import { functionBody } from './stmt.ts'

/** Translates a call. A machine's function takes the step record as its first argument, for the state and configuration. */
export function functionCall(fn: TFn, args: readonly Code[], scope: Scope): Code {
  const name = functionName(fn, scope.module)
  return apply(name, ...(fn.owner === undefined ? [] : [scope.step()]), ...args)
}

function functionName(fn: TFn, module: Module): string {
  const home = fn.owner ?? prefixOf(fn.module)
  return module.once(fn, `${home}_${fn.name}`, name => {
    let scope = Scope.of(module)
    const params: string[] = []
    if (fn.owner !== undefined) {
      const [w, inner] = scope.name('w')
      params.push(w)
      scope = inner.withStep(atom(w))
    }
    for (const param of fn.params) {
      const [own, inner] = scope.bind(param)
      params.push(own)
      scope = inner
    }
    // TLA+ requires a recursive operator to be declared before it is used.
    if (isRecursive(fn)) module.write(`RECURSIVE ${name}(${params.map(() => '_').join(', ')})`)
    const body = 'expr' in fn.body ? expr(fn.body.expr, scope) : functionBody(fn.body.block, scope)
    module.define(name, params, body, fn.doc)
  })
}

/** The prefix for the names of a spec module: `groups/models/view-filter` gives `view_filter`. */
function prefixOf(module: string): string {
  return (module.split('/').at(-1) ?? '').replaceAll('-', '_')
}

/** Defines a constant of the spec module `home` on first use, and returns its TLA+ name. */
export function constantName(home: string, constant: string, module: Module): string {
  const declared = module.program.modules.get(home)?.consts.find(one => one.name === constant)
  if (!declared) throw new TypeError(`no constant ${constant} in ${home}`)
  return module.once(declared, `${prefixOf(home)}_${constant}`, name => {
    module.define(name, [], expr(declared.value as TExpr, Scope.of(module)), declared.doc)
  })
}
