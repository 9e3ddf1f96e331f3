import type { NodeId } from '../../../src/core/machine.ts'
import { type LogText, linesOf } from '../../../src/diagnose/lines.ts'
import { type HeardLine, type LogFault, type LogTally, listener } from './listen.ts'

/** The logs of one node, in chronological order. */
export interface NodeLogs {
  readonly node: NodeId
  readonly texts: readonly LogText[]
  /** Whether the logs would show a process start. If not, a restart may lie between any two rings. */
  readonly tellsStarts?: boolean
}

export type LogItem = (HeardLine | LogFault) & { readonly file: string }

/** Reads one log in batches, and translates its lines into signals for the monitor. */
export async function* heardOf(text: LogText, tally: (of: LogTally) => void): AsyncGenerator<LogItem[]> {
  const { file } = text
  const { hear, tally: of } = listener()
  tally(of)
  try {
    for await (const lines of text.lines?.() ?? linesOf(text))
      yield lines
        .map(hear)
        .filter(one => one !== undefined)
        .map(one => ({ ...one, file }))
  } catch (error) {
    yield [{ error: (error as Error).message, line: of.lines + 1, column: 1, file }]
  }
}
