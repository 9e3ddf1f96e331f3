import type { JsonPath } from './values.ts'

/** A scan stops at this nesting depth, and reports the offset of an enclosing value. */
const maxDepth = 500

/**
 * Returns the offset of the member or item at `path` in a JSON text, or that of its innermost existing ancestor. `JSON.parse` gives
 * no offsets, so the text is scanned again when an error has to be reported.
 */
export function offsetOf(text: string, path: JsonPath): number {
  const scan = new Scanner(text)
  let offset = scan.skipWhitespace(0)
  for (const step of path) {
    const inner = text[offset] === '{' ? scan.member(offset, String(step)) : scan.item(offset, Number(step))
    if (inner === undefined) return offset
    offset = inner
  }
  return offset
}

/** Returns the offset of the first syntax error in a JSON text, or the text's length if it ends too early. */
export function firstError(text: string): number {
  const scan = new Scanner(text)
  try {
    const end = scan.skipWhitespace(scan.value(scan.skipWhitespace(0), 0))
    return end
  } catch (error) {
    if (error instanceof ScanError) return error.offset
    throw error
  }
}

class ScanError extends Error {
  readonly offset: number
  constructor(offset: number) {
    super('bad JSON')
    this.offset = offset
  }
}

const number = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y
const keyword = /true|false|null/y
const escaped = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y

/** Unless noted otherwise, a method takes the offset at which a construct begins and returns the offset after it. */
class Scanner {
  readonly #text: string
  constructor(text: string) {
    this.#text = text
  }

  skipWhitespace(offset: number): number {
    let at = offset
    while (' \t\r\n'.includes(this.#text[at] ?? 'x')) at++
    return at
  }

  value(offset: number, depth: number): number {
    if (depth > maxDepth) throw new ScanError(offset)
    switch (this.#text[offset]) {
      case '{':
        return this.#members(offset, depth, () => undefined)
      case '[':
        return this.#items(offset, depth, () => undefined)
      case '"':
        return this.#string(offset)
      default:
        return this.#match(number, offset) ?? this.#match(keyword, offset) ?? this.#fail(offset)
    }
  }

  /** Returns the offset of a member's value. `item` does the same for an array. */
  member(offset: number, name: string): number | undefined {
    let found: number | undefined
    this.#find(() =>
      this.#members(offset, 0, (key, at) => {
        if (key === name) found = at
      }),
    )
    return found
  }

  item(offset: number, index: number): number | undefined {
    let found: number | undefined
    this.#find(() =>
      this.#items(offset, 0, (i, at) => {
        if (i === index) found = at
      }),
    )
    return found
  }

  /** Runs a search, and ends it silently if the text is too deep or is not the expected object or array. */
  #find(search: () => void): void {
    try {
      search()
    } catch (error) {
      if (!(error instanceof ScanError)) throw error
    }
  }

  #members(offset: number, depth: number, visit: (name: string, at: number) => void): number {
    this.#expect(offset, '{')
    let at = this.skipWhitespace(offset + 1)
    if (this.#text[at] === '}') return at + 1
    for (;;) {
      const end = this.#string(at)
      const name = JSON.parse(this.#text.slice(at, end)) as string
      at = this.skipWhitespace(this.#expect(this.skipWhitespace(end), ':'))
      visit(name, at)
      at = this.skipWhitespace(this.value(at, depth + 1))
      if (this.#text[at] === '}') return at + 1
      at = this.skipWhitespace(this.#expect(at, ','))
    }
  }

  #items(offset: number, depth: number, visit: (index: number, at: number) => void): number {
    this.#expect(offset, '[')
    let at = this.skipWhitespace(offset + 1)
    if (this.#text[at] === ']') return at + 1
    for (let i = 0; ; i++) {
      visit(i, at)
      at = this.skipWhitespace(this.value(at, depth + 1))
      if (this.#text[at] === ']') return at + 1
      at = this.skipWhitespace(this.#expect(at, ','))
    }
  }

  #string(offset: number): number {
    this.#expect(offset, '"')
    for (let at = offset + 1; ; at++) {
      const char = this.#text[at]
      if (char === '"') return at + 1
      if (char === undefined || char < ' ') throw new ScanError(at)
      if (char === '\\') at = this.#escape(at)
    }
  }

  /** Returns the offset of the last character of an escape sequence. */
  #escape(offset: number): number {
    const end = this.#match(escaped, offset)
    if (end === undefined) throw new ScanError(Math.min(offset + 1, this.#text.length))
    return end - 1
  }

  #expect(offset: number, char: string): number {
    if (this.#text[offset] !== char) throw new ScanError(offset)
    return offset + 1
  }

  #match(pattern: RegExp, offset: number): number | undefined {
    pattern.lastIndex = offset
    return pattern.test(this.#text) ? pattern.lastIndex : undefined
  }

  #fail(offset: number): never {
    throw new ScanError(offset)
  }
}
