import { expressionsOf, partsOfStmt, within } from './interpret/walk.ts'
import type { TBlock, TExpr, TFn, THandler, TMachine, TRoutine, TStmt, TValue } from './typed.ts'

/** The fields that are definitely assigned. */
type Written = ReadonlySet<string>

/**
 * Liveness analysis: the fields that are dead on entry to a handler, because every path assigns them before it reads them. The result is
 * conservative: it may omit dead fields, but includes no live one.
 */
export function overwrittenBy(machine: TMachine, { body }: THandler): ReadonlySet<string> {
  const liveness = new Liveness()
  const written = liveness.assignedBy(body)
  return new Set(machine.state.map(one => one.name).filter(name => written.has(name) && !liveness.read.has(name)))
}

class Liveness {
  /** The fields that may be read before they are assigned. */
  readonly read = new Set<string>()
  readonly #fns = new Map<TFn, ReadonlySet<string>>()
  readonly #callStack = new Set<TRoutine>()
  /** The assigned fields at each early exit of the current body. */
  #exits: Written[] = []

  /** The fields that are assigned on every path through a body. */
  assignedBy(body: TBlock): Written {
    const outer = this.#exits
    this.#exits = []
    const last = this.#block(body, new Set())
    const all = intersection([last, ...this.#exits])
    this.#exits = outer
    return all
  }

  #block(block: TBlock, before: Written): Written {
    return block.reduce((written, stmt) => this.#stmt(stmt, written), before)
  }

  #stmt(stmt: TStmt, before: Written): Written {
    switch (stmt.kind) {
      case 'let':
        return this.#value(stmt.value, before)
      case 'assign': {
        for (const step of stmt.path) if (step.kind === 'key') this.#reads(step.key, before)
        const { target } = stmt
        if ('field' in target && stmt.path.length > 0) this.#readField(target.field, before)
        const after = this.#value(stmt.value, before)
        return 'field' in target && stmt.path.length === 0 ? new Set([...after, target.field]) : after
      }
      case 'routine':
        return this.#value(stmt.call, before)
      case 'return': {
        const after = stmt.value ? this.#value(stmt.value, before) : before
        this.#exits.push(after)
        return after
      }
      case 'become':
        // A change of phase resets that phase's fields, so no field counts as assigned.
        this.#exits.push(new Set())
        return before
      default: {
        const { exprs, blocks } = partsOfStmt(stmt)
        for (const one of exprs) this.#reads(one, before)
        if (stmt.kind === 'when') this.#exits.push(before)
        const branches = blocks.map(block => this.#block(block, before))
        // A loop may run zero times, and an `if` without `else` may be skipped.
        const isExhaustive = stmt.kind === 'match' || (stmt.kind === 'if' && stmt.otherwise !== undefined)
        return isExhaustive ? intersection(branches) : before
      }
    }
  }

  #value(value: TValue, before: Written): Written {
    if (value.kind !== 'routineCall') {
      this.#reads(value, before)
      return before
    }
    for (const one of value.args) this.#reads(one, before)
    const { routine } = value
    if (this.#callStack.has(routine)) return before
    this.#callStack.add(routine)
    const outer = this.#exits
    this.#exits = []
    const last = this.#block(routine.body, before)
    const after = intersection([last, ...this.#exits])
    this.#exits = outer
    this.#callStack.delete(routine)
    return new Set([...before, ...after])
  }

  #reads(expr: TExpr, before: Written): void {
    for (const one of within(expr))
      if (one.kind === 'field') this.#readField(one.name, before)
      else if (one.kind === 'call') for (const name of this.#readBy(one.fn)) this.#readField(name, before)
  }

  #readField(name: string, before: Written): void {
    if (!before.has(name)) this.read.add(name)
  }

  /** The fields that a function reads, itself or by those that it calls. */
  #readBy(fn: TFn): ReadonlySet<string> {
    const known = this.#fns.get(fn)
    if (known) return known
    const found = new Set<string>()
    const reached = new Set([fn])
    for (const one of reached)
      for (const expr of expressionsOf(one))
        if (expr.kind === 'field') found.add(expr.name)
        else if (expr.kind === 'call') reached.add(expr.fn)
    this.#fns.set(fn, found)
    return found
  }
}

function intersection(branches: readonly Written[]): Written {
  const [first = new Set<string>(), ...others] = branches
  return new Set([...first].filter(name => others.every(one => one.has(name))))
}
