/** The position and time of a log line. `at` is in milliseconds, by the log's own clock. */
export interface Told {
  readonly file: string
  readonly line: number
  readonly time?: string
  readonly at?: number
}

/** A conclusion, with the log lines that support it. */
export interface Statement {
  readonly text: string
  readonly told: readonly Told[]
}

export function placeOf({ file, line }: Told): string {
  return `${file}:${line}`
}

/** A citation of a trace has this before the name of the node, and the index of the event as its line. */
export const ofTrace = 'trace of '

export function isOfTrace({ told }: { readonly told: Told }): boolean {
  return told.file.startsWith(ofTrace)
}
