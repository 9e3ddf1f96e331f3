import pc from 'picocolors'
import type { Diagnostic } from '../../core/diagnostic.ts'
import { longestFile } from '../../formats/conf-tree.ts'
import { type CorosyncConf, readCorosyncConf } from '../../formats/corosync-conf.ts'
import { verbatimBytesOf } from '../../formats/input/files.ts'
import type { Reader } from '../../formats/totem-crypto.ts'
import { printDiagnostics } from '../../lang/print-diagnostic.ts'
import { checkRunnable } from '../../runtime/control/runnable.ts'

interface ReadConf {
  readonly conf: CorosyncConf | undefined
  readonly diagnostics: readonly Diagnostic[]
  readonly text: string
}

/**
 * Reads a corosync.conf from disk. An unreadable file yields a diagnostic. If `reader` is Muster, the file must also be one that
 * Muster's nodes can run with.
 */
export async function loadCorosyncConf(file: string, reader: Reader = 'corosync'): Promise<ReadConf> {
  try {
    // A character has at most four bytes. A longer file is refused without being read.
    return readConfText(textOf(Buffer.from(verbatimBytesOf(file, 4 * longestFile))), file, reader)
  } catch (error) {
    const span = { start: 0, end: 0, line: 1, column: 1 }
    const message = `the file cannot be read: ${(error as Error).message}`
    return { conf: undefined, diagnostics: [{ severity: 'error', code: 'CF021', message, file, span }], text: '' }
  }
}

/** Like `loadCorosyncConf`, for a text in memory. */
export function readConfText(text: string, file: string, reader: Reader): ReadConf {
  const read = readCorosyncConf(text, file, reader)
  if (reader === 'corosync' || !read.conf) return { ...read, text }
  const more = checkRunnable(read.conf)
  const diagnostics = [...read.diagnostics, ...more].sort((a, b) => a.span.start - b.span.start)
  return { conf: more.some(one => one.severity === 'error') ? undefined : read.conf, diagnostics, text }
}

/** corosync accepts any bytes in comments and values, so a file that is not valid UTF-8 is read as Latin-1. */
function textOf(bytes: Buffer): string {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    return bytes.toString('latin1')
  }
}

/** Renders a file's diagnostics for stderr. */
export function renderDiagnostics(diagnostics: readonly Diagnostic[], file: string, text: string): string {
  return printDiagnostics(diagnostics, new Map([[file, text]]), { colour: pc.isColorSupported && process.stderr.isTTY })
}
