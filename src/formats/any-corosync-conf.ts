import type { Diagnostic, Span } from '../core/diagnostic.ts'
import { type ConfSection, parseConf } from './conf-tree.ts'
import { fromCorosync2 } from './corosync-2.ts'
import { type CorosyncConf, readCorosyncConf } from './corosync-conf.ts'
import { report } from './report.ts'

export interface AnyCorosyncConf extends CorosyncConf {
  /** Present if only corosync 2 accepts the file, with any assumption that was needed to read it. */
  readonly corosync2?: { readonly assumption?: string }
}

interface Read {
  readonly conf: AnyCorosyncConf | undefined
  readonly diagnostics: readonly Diagnostic[]
}

/** Reads a file as corosync 3.1 does, or else as corosync 2 does. In that case corosync 3's errors become warnings. */
export function readAnyCorosyncConf(text: string, file: string): Read {
  const current = readCorosyncConf(text, file)
  if (current.conf) return current
  const syntax = report(file)
  const old = fromCorosync2(parseConf(text, syntax))
  if (!old || syntax.all().some(one => one.severity === 'error')) return current
  const lines = linesOf(old.root)
  const { conf, diagnostics } = readCorosyncConf(lines.map(([line]) => line).join('\n'), file)
  if (!conf) return current
  const original = (span: Span) => lines[span.line - 1]?.[1] ?? span
  const refusals = current.diagnostics
    .filter(one => one.severity === 'error')
    .map((one): Diagnostic => ({ ...one, severity: 'warning', message: `for corosync 3: ${one.message}` }))
  const spans = new Map([...conf.spans].map(([path, span]) => [path, original(span)]))
  return {
    conf: { ...conf, spans, corosync2: old.assumption === undefined ? {} : { assumption: old.assumption } },
    diagnostics: [...refusals, ...diagnostics.map(one => ({ ...one, span: original(one.span) }))],
  }
}

/** Prints a section's content as lines, each with its span in the original file. */
function linesOf({ keys, sections }: ConfSection): readonly (readonly [string, Span])[] {
  return [
    ...keys.map(one => [`${one.name}:${one.value}`, one.valueSpan] as const),
    ...sections.flatMap(one => [
      [`${one.name} {`, one.nameSpan] as const,
      ...linesOf(one),
      ['}', one.nameSpan] as const,
    ]),
  ]
}
