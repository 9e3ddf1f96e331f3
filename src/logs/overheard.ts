import type { LoggedLine, LogText } from './lines.ts'

export interface Overheard {
  /** The logs, to be read once and in order. The reader may stop early. */
  readonly texts: readonly Required<LogText>[]
  /** Reads the lines that the reader has not consumed. */
  readonly finish: () => Promise<void>
}

/** Wraps logs so that `hear` receives every line that their reader does. The lines are parsed once for both. */
export function overheard(
  logs: readonly Required<LogText>[],
  hear: (line: LoggedLine, file: string) => void,
): Overheard {
  async function* heard(log: Required<LogText>): AsyncGenerator<LoggedLine[]> {
    for await (const lines of log.lines()) {
      for (const line of lines) hear(line, log.file)
      yield lines
    }
  }
  const texts = logs.map(log => {
    const rest = heard(log)
    // The iterator has no `return`, so a reader that stops early does not close the generator.
    return { ...log, lines: () => ({ [Symbol.asyncIterator]: () => ({ next: () => rest.next() }) }) }
  })
  async function finish(): Promise<void> {
    for (const text of texts)
      try {
        for await (const _ of text.lines());
      } catch {
        // The log checker reports the read error.
      }
  }
  return { texts, finish }
}
