import { isSecretName, masked } from '../secrets.ts'
import type { Position, Statement } from './lines.ts'

/** A shell word, without its quotation marks. */
export interface Word extends Position {
  readonly text: string
}

export interface Pair extends Position {
  readonly name: string
  readonly value: string
}

/** Aborts the parsing of one statement. Parsing continues with the next. */
export class ParseError extends Error {
  readonly at: Position
  constructor(at: Position, message: string) {
    super(message)
    this.at = at
  }
}

export const identifier = /^[\p{L}\p{N}_][\p{L}\p{N}_.-]{0,255}$/u
export const roles = /^(?:master|slave|promoted|unpromoted|started|stopped)$/i
export const actions = /^(?:start|stop|promote|demote)$/i
export const scores = /^[-+]?(?:\d+|inf|infinity)$/i

/** Splits a line into words, as a shell does. */
export function wordsOf({ text, pieces }: Pick<Statement, 'text' | 'pieces'>): Word[] {
  let piece = 0
  return [...text.matchAll(/(?:[^\s"'\\]+|\\\S|"(?:[^"\\]|\\.)*"|'[^']*'|["'])+/g)].map(({ 0: raw, index }) => {
    while ((pieces[piece + 1]?.offset ?? Infinity) <= index) piece++
    const { line, column, offset } = pieces[piece] as Statement['pieces'][number]
    return { text: unquoted(raw), line, column: column + index - offset }
  })
}

function unquoted(raw: string): string {
  return raw.replace(
    /\\(.)|"((?:[^"\\]|\\.)*)"|'([^']*)'/g,
    (_, escaped?: string, double?: string, single?: string) =>
      escaped ?? single ?? double?.replace(/\\(["\\])/g, '$1') ?? '',
  )
}

/** Splits a text into words that all report the same position. */
export function wordsAt({ line, column }: Position, text: string): Words {
  const words = wordsOf({ text, pieces: [{ line, column, offset: 0 }] })
  return new Words(
    words.map(word => ({ ...word, column })),
    { line, column },
  )
}

/** A cursor that consumes words from left to right. */
export class Words {
  readonly start: Position
  readonly #all: readonly Word[]
  #next = 0

  constructor(all: readonly Word[], start: Position) {
    this.#all = all
    this.start = start
  }

  get more(): boolean {
    return this.#next < this.#all.length
  }

  get position(): Position {
    return this.#all[this.#next] ?? this.#all.at(-1) ?? this.start
  }

  sees(pattern: RegExp | string, ahead = 0): boolean {
    const text = this.#all[this.#next + ahead]?.text
    return text !== undefined && (typeof pattern === 'string' ? text === pattern : pattern.test(text))
  }

  take(pattern: RegExp | string): string | undefined {
    return this.sees(pattern) ? this.#all[this.#next++]?.text : undefined
  }

  need(what: string, pattern: RegExp | string = identifier): string {
    return this.take(pattern) ?? this.fail(what)
  }

  all(pattern: RegExp): string[] {
    const taken: string[] = []
    for (let one = this.take(pattern); one !== undefined; one = this.take(pattern)) taken.push(one)
    return taken
  }

  /** Consumes all `name=value` words that follow. */
  pairs(pattern = /^[^=\s(]+=/): Pair[] {
    const pairs: Pair[] = []
    while (this.sees(pattern)) {
      const { text, line, column } = this.#all[this.#next++] as Word
      const at = text.indexOf('=')
      pairs.push({ name: text.slice(0, at), value: text.slice(at + 1), line, column })
    }
    return pairs
  }

  /** Consumes such pairs as the attributes of an element. crmsh writes some names with a dollar sign. */
  attributes(pattern?: RegExp): Record<string, string> {
    return Object.fromEntries(this.pairs(pattern).map(({ name, value }) => [name.replace(/^\$/, ''), value]))
  }

  end(): void {
    if (this.more) this.fail('the end of the line')
  }

  fail(what: string): never {
    // The word has lost its quotation marks, so everything after the name may be a secret.
    const word = this.#all[this.#next]?.text.replace(/^([^=]*)=.*/s, (all, name) =>
      isSecretName(name) ? `${name}=***` : all,
    )
    const found = word && masked(word).slice(0, 60)
    throw new ParseError(this.position, `expected ${what}${found === undefined ? '' : `, found "${found}"`}`)
  }
}

/** Capitalises a role or kind, as the schema spells them. */
export function capitalised(word: string | undefined): string | undefined {
  return word && word.charAt(0).toUpperCase() + word.slice(1).toLowerCase()
}

export function scoreOf(word: string): string {
  return word
    .replace(/^\+/, '')
    .replace(/^(-?)(?:inf|infinity|mandatory)$/i, '$1INFINITY')
    .replace(/^advisory$/i, '0')
}

/** Looks up a word of the text in a table. It ignores inherited keys such as `constructor`. */
export function entry<T>(table: Readonly<Record<string, T>>, word: string | undefined): T | undefined {
  return word !== undefined && Object.hasOwn(table, word) ? table[word] : undefined
}
