import type { Span } from '../core/diagnostic.ts'

export type TokenType = 'word' | 'name' | 'Name' | 'number' | 'float' | 'duration' | 'text' | 'code' | 'op' | 'bad'

export interface Token {
  readonly type: TokenType
  /** As written. */
  readonly text: string
  /** Decoded: of numbers, floats and durations (in ms) a number, of texts and code what is between the quotes. */
  readonly value: string | number
  readonly span: Span
  /** The `///` lines right above. */
  readonly doc: readonly string[]
  /** A blank line stands between this and what comes before, comments included. */
  readonly afterBlank: boolean
}
