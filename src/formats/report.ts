import type { Diagnostic, Span } from '../core/diagnostic.ts'

/** Collects the diagnostics of one file. */
export interface Report {
  readonly error: (code: string, span: Span, message: string, hint?: string) => void
  readonly warn: (code: string, span: Span, message: string, hint?: string) => void
  /** Whether the limit of findings is reached, after which further ones are dropped. */
  readonly full: () => boolean
  /** Returns the diagnostics sorted by position. Ties stay in the order in which they were reported. */
  readonly all: () => readonly Diagnostic[]
}

const maxFindings = 100

/** Errors of the codes in `lenient` are warnings. */
export function report(file: string, lenient: readonly string[] = []): Report {
  const found: Diagnostic[] = []
  const add =
    (severity: Diagnostic['severity']) =>
    (code: string, span: Span, message: string, hint?: string): void => {
      if (found.length > maxFindings) return
      if (found.length === maxFindings)
        found.push({
          severity: 'error',
          code: 'CF005',
          message: `more than ${maxFindings} findings; no more are shown`,
          file,
          span,
        })
      else found.push({ severity, code, message, file, span, ...(hint !== undefined && { hint }) })
    }
  const [error, warn] = [add('error'), add('warning')]
  return {
    error: (code, ...more) => (lenient.includes(code) ? warn : error)(code, ...more),
    warn,
    full: () => found.length > maxFindings,
    all: () => [...found].sort((a, b) => a.span.start - b.span.start),
  }
}
