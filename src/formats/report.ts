import type { Diagnostic, Span } from '../core/diagnostic.ts'

/** Collects what is wrong with one file. */
export interface Report {
  readonly error: (code: string, span: Span, message: string, hint?: string) => void
  readonly warn: (code: string, span: Span, message: string, hint?: string) => void
  /** So much is wrong that nothing more is taken: a file of a megabyte must not make a million findings. */
  readonly full: () => boolean
  /** By position, and without an order of their own where they begin together. */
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
