import type { Span } from '../core/diagnostic.ts'
import type { TMachine } from './typed.ts'

/** `line:column`, as the partial operations take it. Within a `part of` a machine, the file comes first. */
export function positionOf({ file, line, column }: Span): string {
  return `${file === undefined ? '' : `${file}:`}${line}:${column}`
}

/** The index of a handler or `ignore` among the members of its machine, across all its files. */
export function memberIndex(machine: TMachine, { span }: { readonly span: Span }): number {
  return machine.decl.parts.findIndex(part => part.span === span)
}
