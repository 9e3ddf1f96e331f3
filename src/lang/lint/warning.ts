import type { Diagnostic, Span } from '../../core/diagnostic.ts'

export function warning(
  code: string,
  { file, span }: { file: string; span: Span },
  message: string,
  hint?: string,
): Diagnostic {
  return { severity: 'warning', code, message, file: span.file ?? file, span, ...(hint && { hint }) }
}

export function quoted(names: Iterable<string>): string {
  return [...names].map(name => `\`${name}\``).join(', ')
}
