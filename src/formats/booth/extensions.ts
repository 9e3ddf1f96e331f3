/** A key of Muster's own. boothd does not start with a file that has one. */
export interface Extension {
  /** The value is then in `written` of the ticket above it, or of the file. Tickets inherit from `__defaults__`. */
  readonly scope: 'ticket' | 'file'
  readonly accepts: RegExp
  /** Completes "KEY must be". */
  readonly expected: string
}

export const extensions: ReadonlyMap<string, Extension> = new Map<string, Extension>([])
