import { isPlain } from '../../core/shape.ts'
import type { TExpr, Type } from '../../lang/typed.ts'
import {
  apply,
  at,
  atom,
  type Code,
  dot,
  emptyTuple,
  except,
  ifElse,
  infix,
  junction,
  letIn,
  not,
  parenthesise,
  prec,
  quoted,
  record,
  setOf,
  tuple,
} from './code.ts'
import { comprehension, itemsOf, quantified } from './collections.ts'
import { constantName, functionCall } from './functions.ts'
import { inFlight } from './in-flight.ts'
import { Unsupported } from './module.ts'
import { binary, builtin } from './operators.ts'
import { match } from './patterns.ts'
import type { Scope } from './scope.ts'
import { call, valueCode } from './values.ts'

/** Translates an expression. A runtime error in the spec, such as a missing key, becomes an evaluation error in TLC. */
export function expr(of: TExpr, scope: Scope): Code {
  const sub = (part: TExpr) => expr(part, scope)
  switch (of.kind) {
    case 'literal':
      return valueCode(of.type, of.value, scope.module)
    case 'none':
      return emptyTuple
    case 'some':
      return tuple(sub(of.of))
    case 'local':
      return scope.local(of.slot)
    case 'field':
      return dot(stateOf(scope), of.name)
    case 'phase':
      return dot(stateOf(scope), 'phase')
    case 'config':
      return dot(dot(scope.step(), 'config'), of.name)
    case 'self':
      return dot(scope.step(), 'self')
    case 'const':
      return atom(constantName(of.module, of.name, scope.module))
    case 'call':
      return functionCall(of.fn, of.args.map(sub), scope)
    case 'extern':
      if (of.onError !== undefined) throw new Unsupported('`attempt`')
      scope.module.callsExtern = true
      return atom(`Assert(FALSE, "extern fn ${of.name} has no body in TLA+")`)
    case 'builtin':
      return builtin(of, scope)
    case 'armed':
      return infix(timerCode(of.timer, of.args, scope), '\\in', dot(stateOf(scope), 'armed'), prec.compare)
    case 'left':
      throw new Unsupported(`the remaining time of a timer (${of.timer.name})`)
    case 'not':
      return not(sub(of.operand))
    case 'negate':
      return { doc: ['-', parenthesise(sub(of.operand), prec.select)], precedence: prec.negate }
    case 'binary':
      return binary(of, scope)
    case 'if':
      return ifElse(sub(of.condition), sub(of.then), sub(of.otherwise))
    case 'quantified':
      return quantified(of, scope)
    default:
      return compound(of, scope)
  }
}

/** Translates constructors, selectors and pattern matches. */
function compound(of: TExpr, scope: Scope): Code {
  const sub = (part: TExpr) => expr(part, scope)
  const { module } = scope
  switch (of.kind) {
    case 'record':
      return recordCode(of.shape.tag ? of.shape.name : undefined, of.shape.fields, of.fields, scope)
    case 'case': {
      if (isPlain(of.shape)) return atom(quoted(of.name))
      const declared = of.shape.cases.find(one => one.name === of.name)?.fields ?? []
      return recordCode(of.name, declared, of.fields, scope)
    }
    case 'with':
      return except(
        sub(of.base),
        of.fields.map(field => [`.${fieldOf(of.shape, field.name, scope)}`, sub(field.value)] as const),
      )
    case 'get':
      return dot(sub(of.base), fieldOf(of.base.type, of.name, scope))
    case 'index':
      if (of.base.type.kind !== 'list') return at(sub(of.base), sub(of.key))
      return at(sub(of.base), infix(sub(of.key), '+', atom('1'), prec.sum))
    case 'is': {
      const [head, value, inner] = subject(sub(of.subject), scope)
      return head(conjunction(match(of.pattern, value, inner).conditions))
    }
    case 'match':
      return matchExpr(of, scope)
    case 'set':
      return setOf(...of.items.map(sub))
    case 'list':
      return tuple(...of.items.map(sub))
    case 'map': {
      const pairs = of.pairs.map(pair => tuple(sub(pair.key), sub(pair.value)))
      if (pairs.length === 0) return emptyTuple
      if (pairs.length > 1) return call(module, 'MapOf', tuple(...pairs))
      const [pair] = of.pairs as [(typeof of.pairs)[number]]
      return infix(sub(pair.key), ':>', sub(pair.value), prec.pair)
    }
    case 'range':
      return call(module, 'Interval', sub(of.from), sub(of.to))
    case 'setOf':
    case 'listOf':
    case 'mapOf':
      return comprehension(of, scope)
    default:
      return view(of, scope)
  }
}

/** Translates the expressions with which properties read the global state. A view of a node is represented by its id. */
function view(of: TExpr, scope: Scope): Code {
  const sub = (part: TExpr) => expr(part, scope)
  switch (of.kind) {
    case 'viewId':
      return sub(of.base)
    case 'viewOf':
      return sub(of.id)
    case 'viewUp':
      return apply('Up', sub(of.base))
    case 'viewPaused':
      return apply('Paused', sub(of.base))
    case 'viewCall': {
      const base = sub(of.base)
      const step = apply('Work', base, configOf(base, of.machine), dot(at(atom('node'), base), of.machine))
      return functionCall(of.fn, [], scope.withStep(step))
    }
    case 'viewConfig':
      return configOf(sub(of.base), of.machine)
    case 'viewField':
      return dot(dot(at(atom('node'), sub(of.base)), of.machine), of.name)
    case 'group':
      return of.type.kind === 'set' ? groupOf(of.group) : itemsOf(of, scope)
    case 'inFlight':
      return inFlight(of.shape, scope.module)
    case 'healed':
      return atom('Healed')
    case 'connected': {
      const [a, b] = [sub(of.a), sub(of.b)]
      return junction('/\\', apply('Reaches', a, b), apply('Reaches', b, a))
    }
    case 'monitorField':
      return dot(dot(atom('monitor'), of.monitor), of.name)
    default:
      throw new Unsupported(`${of.kind} here`)
  }
}

function configOf(node: Code, machine: string): Code {
  return dot(at(atom('Config'), node), machine)
}

/** The ids of a group. */
export function groupOf(name: string): Code {
  return atom(name === 'nodes' ? 'Nodes' : name === 'alive' ? 'Alive' : `Group_${name}`)
}

function matchExpr(of: TExpr & { kind: 'match' }, scope: Scope): Code {
  const [head, value, inner] = subject(expr(of.subject, scope), scope)
  const last = of.arms.length - 1
  const chain = of.arms.reduceRight<Code>((rest, arm, i) => {
    const { conditions, scope: bound } = match(arm.pattern, value, inner)
    const where = arm.where ? [expr(arm.where, bound)] : []
    if (where.length + conditions.length === 0 || (i === last && !arm.where)) return expr(arm.value, bound)
    return ifElse(conjunction([...conditions, ...where]), expr(arm.value, bound), rest)
  }, unmatched)
  return head(chain)
}

/** The fall-through case of a match, which the type checker has shown to be unreachable. */
export const unmatched: Code = apply('Assert', atom('FALSE'), atom('"no arm matches"'))

/** Binds the subject of a match with `LET`, unless it is an access path. Returns the wrapper, the subject and the new scope. */
export function subject(value: Code, scope: Scope): [(body: Code) => Code, Code, Scope] {
  if (value.precedence >= prec.select && isAccessPath(value)) return [body => body, value, scope]
  const [name, inner] = scope.name('of')
  return [body => letIn(name, value.doc, body), atom(name), inner]
}

function isAccessPath(value: Code): boolean {
  const flatten = (doc: unknown): string =>
    typeof doc === 'string' ? doc : Array.isArray(doc) ? doc.map(flatten).join('') : ' '
  return /^[A-Za-z0-9_.[\]]+$/.test(flatten(value.doc))
}

export function conjunction(conditions: readonly Code[]): Code {
  return conditions.length === 0 ? atom('TRUE') : junction('/\\', ...conditions)
}

function stateOf(scope: Scope): Code {
  if (!scope.state) throw new TypeError('there is no state here')
  return scope.state
}

/** The name of a field of a record, message, signal or timer. */
export function fieldOf(type: Type, name: string, scope: Scope): string {
  return scope.module.field(type.kind === 'record' && type.tag ? type.name : '', name)
}

/** A record constructor. A tagged record has its tag in the field `kind`. */
export function recordCode(
  kind: string | undefined,
  declared: readonly { readonly name: string }[],
  fields: readonly TExpr[],
  scope: Scope,
): Code {
  const own = declared.map(
    (field, i) => [scope.module.field(kind ?? '', field.name), expr(fields[i] as TExpr, scope)] as const,
  )
  return record(kind === undefined ? own : [['kind', atom(quoted(kind))], ...own])
}

export function timerCode(
  timer: { readonly name: string; readonly fields: readonly { readonly name: string }[] },
  args: readonly TExpr[],
  scope: Scope,
): Code {
  return recordCode(timer.name, timer.fields, args, scope)
}
