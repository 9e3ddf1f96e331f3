import type { Element } from './element.ts'

/**
 * A fast reader for operation histories, which make up nearly all of a large CIB. It accepts only the form that Pacemaker writes:
 * `lrm_resource` elements with empty `lrm_rsc_op` children, one space between attributes, and double-quoted printable ASCII without
 * entities. One regular expression matches all tags with the same attributes, ten times as fast as the XML parser, which reads the rest.
 */
export class PlainHistories {
  readonly #text: string
  readonly #resources = new Tags('lrm_resource')
  readonly #operations = new Tags('lrm_rsc_op')
  constructor(text: string) {
    this.#text = text
  }

  /** The number of elements that `end` has skipped. */
  get elements(): number {
    return this.#resources.count + this.#operations.count
  }

  /** Returns the end offset of the plain histories that begin at `from`. */
  end(from: number): number {
    for (let at = from; ;) {
      const next = this.#afterResource(at)
      if (next < 0) return at
      at = next
    }
  }

  /** Yields the elements of a range that `end` has accepted. */
  *read(from: number, upTo: number, start: Position): Generator<Element> {
    const text = this.#text
    const positionOf = positionsIn(text, from, upTo, start)
    const element = (tags: Tags, at: number): Element => {
      const { line, column } = positionOf(at)
      return { name: tags.name, attributes: tags.attributesAt(text, at), children: [], line, column }
    }
    for (let at = from; at < upTo;) {
      const resource = element(this.#resources, skipWhitespace(text, at))
      at = this.#resources.end
      if (!isEmpty(text, at)) {
        for (at = skipWhitespace(text, at); text[at + 1] !== '/'; at = skipWhitespace(text, this.#operations.end))
          resource.children.push(element(this.#operations, at))
        at += closing.length
      }
      yield resource
    }
  }

  /** Returns the offset after the plain `lrm_resource` at `from`, or -1 if there is none. */
  #afterResource(from: number): number {
    const text = this.#text
    if (!this.#resources.matchesAt(text, skipWhitespace(text, from))) return -1
    if (isEmpty(text, this.#resources.end)) return this.#resources.end
    let at = skipWhitespace(text, this.#resources.end)
    while (text[at + 1] !== '/' && this.#operations.matchesAt(text, at) && isEmpty(text, this.#operations.end))
      at = skipWhitespace(text, this.#operations.end)
    return text.startsWith(closing, at) ? at + closing.length : -1
  }
}

const closing = '</lrm_resource>'

type Position = Pick<Element, 'line' | 'column'>

/** Returns a function from offsets in a range to line and column. It must be called with ascending offsets. */
export function positionsIn(text: string, from: number, upTo: number, start: Position): (offset: number) => Position {
  const range = text.slice(from, upTo)
  let line = start.line
  let lineBegins = 1 - start.column
  let lineEnds = range.indexOf('\n')
  return offset => {
    for (; lineEnds >= 0 && lineEnds < offset - from; line++) {
      lineBegins = lineEnds + 1
      lineEnds = range.indexOf('\n', lineBegins)
    }
    return { line, column: offset - from - lineBegins + 1 }
  }
}

function skipWhitespace(text: string, from: number): number {
  let at = from
  while (text[at] === ' ' || text[at] === '\n' || text[at] === '\t' || (text[at] === '\r' && text[at + 1] === '\n'))
    at++
  return at
}

function isEmpty(text: string, afterTag: number): boolean {
  return text[afterTag - 2] === '/'
}

/** Tags with the same attributes in the same order. */
interface Form {
  readonly pattern: RegExp
  readonly attributes: (found: RegExpExecArray) => Element['attributes']
}

const value = '[^\\0-\\x1f"&<\\x7f-\\uffff]*'
const maxForms = 32

/** Matches the tags of one element name, and learns a pattern for each new list of attributes. */
class Tags {
  readonly name: string
  /** The offset after the last matched tag. */
  end = 0
  count = 0
  readonly #any: RegExp
  readonly #forms: Form[] = []
  constructor(name: string) {
    this.name = name
    this.#any = new RegExp(`<${name}(?: [a-z][\\w-]{0,40}="${value}"){1,40}/?>`, 'y')
  }

  matchesAt(text: string, at: number): boolean {
    const forms = this.#forms
    for (let i = 0; i < forms.length; i++) {
      const form = forms[i] as Form
      form.pattern.lastIndex = at
      if (!form.pattern.test(text)) continue
      this.end = form.pattern.lastIndex
      this.count++
      // Move the form forward, so that frequent forms are tried first.
      if (i > 0) forms.splice(i - 1, 2, form, forms[i - 1] as Form)
      return true
    }
    return this.#learn(text, at) && this.matchesAt(text, at)
  }

  attributesAt(text: string, at: number): Element['attributes'] {
    for (const { pattern, attributes } of this.#forms) {
      pattern.lastIndex = at
      const found = pattern.exec(text)
      if (!found) continue
      this.end = pattern.lastIndex
      return attributes(found)
    }
    throw new TypeError(`no plain ${this.name} at ${at}`)
  }

  #learn(text: string, at: number): boolean {
    this.#any.lastIndex = at
    const tag = this.#forms.length < maxForms ? this.#any.exec(text)?.[0] : undefined
    if (tag === undefined) return false
    const names = [...tag.matchAll(/ ([\w-]+)="[^"]*"/g)].map(found => found[1] as string)
    if (new Set(names).size < names.length) return false
    const blank = Object.fromEntries(names.map(name => [name, '']))
    this.#forms.push({
      pattern: new RegExp(`<${this.name}${names.map(name => ` ${name}="(${value})"`).join('')}/?>`, 'y'),
      attributes: found => {
        const attributes = { ...blank }
        for (let i = 0; i < names.length; i++) attributes[names[i] as string] = found[i + 1] as string
        return attributes
      },
    })
    return true
  }
}
