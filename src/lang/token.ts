import type { Span } from '../core/diagnostic.ts'

export type TokenType = 'word' | 'name' | 'Name' | 'number' | 'float' | 'duration' | 'text' | 'code' | 'op' | 'bad'

export interface Token {
  readonly type: TokenType
  /** As written. */
  readonly text: string
  /** The decoded value: a number (milliseconds for a duration), or the contents of a string or of quoted code. */
  readonly value: string | number
  readonly span: Span
  /** The `///` lines right above. */
  readonly doc: readonly string[]
  /** Whether a blank line separates this token from the previous token or comment. */
  readonly afterBlank: boolean
}
