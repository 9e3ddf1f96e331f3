/*
 * The XML reader. It needs a parser that refuses what is not well-formed, and that takes its input in parts, so that the limits
 * apply while it reads, and the operation histories of a file over 1 MB can bypass it. saxes is no longer maintained, but no other
 * parser fits: sax accepts control characters, @rgrove/parse-xml takes only a whole text, and libxml2-wasm and @xmldom/xmldom are
 * several times slower.
 */

import { SaxesParser } from 'saxes'
import type { Diagnostic } from '../../core/diagnostic.ts'
import type { Element } from './element.ts'

import { PlainHistories, positionsIn } from './plain-histories.ts'

export type { Element }

/** These limits exceed any real cluster. Larger input is refused while it is read. */
export const limits = { characters: 256 * 1024 * 1024, depth: 64, attributes: 256, elements: 1_500_000 }

/** Limits on the input of the XML parser, which needs up to 40 bytes per character: between two tags, and in total. */
const parserLimits = { stretch: 2 * 1024 * 1024, attributes: 8_000_000, besideHistories: 1_500_000 }
const chunkLength = 65_536

/** For a text shorter than this, the parser is faster than compiling the patterns for histories. */
const minSkimLength = 1_000_000

/** Histories that are known to be well-formed, and are converted to elements on first access. */
const unread = new WeakMap<Element, { readonly text: string; readonly read: () => Iterable<Element> }>()

/** Stops the parser at the first error, since later errors are mostly its consequences. */
class Refusal extends Error {
  readonly code: string
  constructor(code: string, message: string) {
    super(message)
    this.code = code
  }
}

/** Reads well-formed XML without a document type. Never throws; `root` is absent when there is an error. */
export function readXml(text: string, file: string, skim = text.length >= minSkimLength): ReadXml {
  return readWith(new Reader(text), file, skim)
}

/** Like `readXml`, but keeps comments and text (see `verbatim.ts`). Comments outside the root are moved into it. */
export function readVerbatim(text: string, file: string): ReadXml {
  return readWith(new Reader(text, true), file, text.length >= minSkimLength)
}

interface ReadXml {
  readonly root: Element | undefined
  readonly diagnostics: readonly Diagnostic[]
}

function readWith(reader: Reader, file: string, skim: boolean): ReadXml {
  try {
    return { root: reader.read(skim), diagnostics: [] }
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    const { code, message } = error
    return { root: undefined, diagnostics: [{ severity: 'error', code, message, file, span: reader.span }] }
  }
}

/** Builds the tree from the parser's events, within the limits. */
class Reader {
  readonly #text: string
  readonly #parser = new SaxesParser({ position: true, xmlns: false })
  readonly #histories: PlainHistories
  readonly #top: Element[] = []
  readonly #prolog: Element[] = []
  readonly #open: Element[] = []
  readonly #parsed = { stretch: 0, elements: 0, attributes: 0, ofThisTag: 0, besideHistories: 0 }
  /** The current offset, and the number of characters before it that bypassed the parser. */
  #at = 0
  #skimmed = 0

  constructor(text: string, verbatim = false) {
    this.#text = text
    this.#histories = new PlainHistories(text)
    this.#parser.on('error', error => {
      throw new Refusal('CB001', error.message.replace(/^\d+:\d+: /, ''))
    })
    this.#parser.on('doctype', () => {
      throw new Refusal('CB002', 'a CIB must not have a document type or entity definitions')
    })
    this.#parser.on('opentagstart', ({ name }) => this.#beginTag(name))
    this.#parser.on('attribute', ({ name, value }) => this.#attribute(name, value))
    this.#parser.on('opentag', ({ name, attributes }) => this.#endTag(name, attributes))
    this.#parser.on('closetag', () => void this.#open.pop())
    if (!verbatim) return
    this.#parser.on('comment', found => this.#keep('#comment', found))
    for (const event of ['text', 'cdata'] as const)
      this.#parser.on(event, found => /\S/.test(found) && this.#keep('#text', found))
  }

  #keep(name: string, text: string): void {
    this.#parsed.elements++
    this.#checkCount()
    const { line, column } = this.#parser
    const parent = this.#open.at(-1) ?? this.#top[0]
    ;(parent?.children ?? this.#prolog).push({ name, attributes: { text }, children: [], line, column })
  }

  get span(): Diagnostic['span'] {
    const { position, line, column } = this.#parser
    const start = Math.min(position + this.#skimmed, this.#text.length)
    return { start, end: start, line, column: column + 1 }
  }

  read(skim: boolean): Element | undefined {
    if (this.#text.length > limits.characters)
      throw new Refusal('CB003', `the file is larger than ${limits.characters / 1024 / 1024} MiB`)
    for (const { 0: tag, index } of skim ? this.#text.matchAll(/<lrm_resources>/g) : []) {
      this.#parseUpTo(index)
      const depth = this.#open.length
      this.#parseUpTo(index + tag.length)
      // The depth does not change if the tag is inside a comment.
      if (this.#open.length > depth && this.#open.length + 2 <= limits.depth) this.#skim()
    }
    this.#parseUpTo(this.#text.length)
    this.#parser.close()
    return this.#top[0]
  }

  #parseUpTo(end: number): void {
    const parsed = this.#parsed
    while (this.#at < end) {
      const part = this.#text.slice(this.#at, Math.min(end, this.#at + chunkLength))
      this.#at += part.length
      parsed.stretch += part.length
      this.#parser.write(part)
      if (parsed.stretch > parserLimits.stretch)
        throw new Refusal('CB003', `a tag, comment or text is longer than ${parserLimits.stretch} characters`)
      if (parsed.attributes > parserLimits.attributes || parsed.besideHistories > parserLimits.besideHistories)
        throw new Refusal('CB003', 'the file exceeds the limit on elements and attributes')
    }
  }

  #skim(): void {
    const [from, end] = [this.#at, this.#histories.end(this.#at)]
    this.#checkCount()
    if (end === from) return
    const start = { line: this.#parser.line, column: this.#parser.column + 1 }
    defer(this.#open.at(-1) as Element, this.#text.slice(from, end), () => this.#histories.read(from, end, start))
    const { line, column } = positionsIn(this.#text, from, end, start)(end)
    Object.assign(this.#parser, { line, column: column - 1 })
    this.#skimmed += end - from
    this.#at = end
  }

  #beginTag(name: string): void {
    this.#parsed.ofThisTag = 0
    this.#parsed.elements++
    this.#checkCount()
    if (this.#open.length >= limits.depth) throw new Refusal('CB003', `elements are nested deeper than ${limits.depth}`)
    const column = Math.max(1, this.#parser.column - name.length - 1)
    const children = this.#open.length === 0 ? this.#prolog : []
    const element: Element = { name, attributes: {}, children, line: this.#parser.line, column }
    ;(this.#open.at(-1)?.children ?? this.#top).push(element)
    this.#open.push(element)
  }

  #attribute(name: string, value: string): void {
    // Reading a character makes V8 flatten a value that was concatenated at entities and line ends.
    value.charCodeAt(0)
    if (++this.#parsed.ofThisTag > limits.attributes)
      throw new Refusal('CB003', `an element has more than ${limits.attributes} attributes, ${name} among them`)
  }

  #endTag(name: string, attributes: Element['attributes']): void {
    const parsed = this.#parsed
    parsed.stretch = 0
    parsed.attributes += parsed.ofThisTag
    if (!name.startsWith('lrm_')) parsed.besideHistories += 3 + parsed.ofThisTag
    Object.assign(this.#open.at(-1) as Element, { attributes })
  }

  #checkCount(): void {
    if (this.#parsed.elements + this.#histories.elements > limits.elements)
      throw new Refusal('CB003', `there are more than ${limits.elements} elements`)
  }
}

function defer(element: Element, text: string, read: () => Iterable<Element>): void {
  let children: Element[] | undefined
  unread.set(element, { text, read })
  Object.defineProperty(element, 'children', {
    get: () => {
      unread.delete(element)
      children ??= [...read()]
      return children
    },
  })
}

/** Iterates over the children without keeping deferred histories in memory. It skips these if their text does not match `sought`. */
export function eachChild(element: Element | undefined, sought?: RegExp): Iterable<Element> {
  const deferred = element && unread.get(element)
  if (!deferred) return element?.children ?? []
  return sought?.test(deferred.text) === false ? [] : deferred.read()
}

export function childrenOf(element: Element | undefined, name: string): readonly Element[] {
  return element?.children.filter(child => child.name === name) ?? []
}

/** Follows a path of names, taking the first child of each name. */
export function within(element: Element | undefined, ...names: readonly string[]): Element | undefined {
  return names.reduce<Element | undefined>((at, name) => at?.children.find(child => child.name === name), element)
}
