import type { Declared } from '../../core/shape.ts'
import { sourceNameOf } from '../../core/source-names.ts'
import type { Ident } from '../tree.ts'
import type { Scope } from './context.ts'

// Typed fields, variants, variables and timers carry their serialised names. A reference may spell either name.

type Where = Pick<Scope, 'program' | 'module'>

/** Records the source name of a typed declaration, if it has one. */
export function declaredAs<T extends object>(declaration: T, name: Partial<Declared> | undefined): T {
  return name?.source === undefined ? declaration : Object.assign(declaration, { source: name.source })
}

export function isNamed(declaration: Declared, text: string): boolean {
  return declaration.name === text || declaration.source === text
}

/** The declaration that a reference means. */
export function named<T extends Declared>(where: Where, all: readonly T[], name: Ident): T | undefined {
  const found = all.find(one => isNamed(one, name.text))
  if (found) noteReference(where, name, sourceNameOf(found))
  return found
}

function noteReference({ program, module }: Where, name: Ident, source: string): void {
  if (source !== (name.source ?? name.text))
    program.references.push({ file: name.span.file ?? module.file, span: name.span, source })
}

/** The serialised name of a variable, timer or phase of the machine in scope. Any other name is returned as it is. */
export function memberName(scope: Scope, name: Ident): string {
  const members = scope.machine?.members ?? []
  return named(scope, members, name)?.name ?? name.text
}
