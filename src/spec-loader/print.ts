import pc from 'picocolors'
import type { Diagnostic } from '../core/diagnostic.ts'
import { printDiagnostics } from '../lang/print-diagnostic.ts'

export function print(diagnostics: readonly Diagnostic[], sources: ReadonlyMap<string, string>): string {
  return printDiagnostics(diagnostics, sources, { colour: pc.isColorSupported && process.stderr.isTTY === true })
}
