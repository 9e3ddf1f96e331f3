import { SaxesParser } from 'saxes'
import type { Diagnostic } from '../../core/diagnostic.ts'

import { PlainHistories, places } from './plain-histories.ts'

/** An element as it stands in the text; line and column count from 1. Text between elements means nothing in a CIB. */
export interface Element {
  readonly name: string
  readonly attributes: Readonly<Record<string, string>>
  readonly children: Element[]
  readonly line: number
  readonly column: number
}

/** More than any real cluster has; what lies beyond is refused before anything is made of it. */
export const limits = { characters: 256 * 1024 * 1024, depth: 64, attributes: 256, elements: 1_500_000 }

/** Of what the parser itself reads, which costs it up to 40 bytes a character: from one tag to the next, and in all. */
const mostParsed = { stretch: 2 * 1024 * 1024, attributes: 8_000_000, besideHistories: 1_500_000 }
const piece = 65_536

/** Below so many characters the parser is done before the patterns for histories are compiled. */
const worthSkimming = 1_000_000

/** Histories that are known to be well-formed, and become elements when somebody asks. */
const unread = new WeakMap<Element, { readonly text: string; readonly read: () => Iterable<Element> }>()

/** Stops the parser at the first mistake: what follows from a broken element says little. */
class Refusal extends Error {
  readonly code: string
  constructor(code: string, message: string) {
    super(message)
    this.code = code
  }
}

/** Reads well-formed XML without a document type. Never throws; `root` is absent when there is an error. */
export function readXml(
  text: string,
  file: string,
  skim = text.length >= worthSkimming,
): { readonly root: Element | undefined; readonly diagnostics: readonly Diagnostic[] } {
  const parser = new SaxesParser({ position: true, xmlns: false })
  const top: Element[] = []
  const open: Element[] = []
  const histories = new PlainHistories(text)
  let attributes = 0
  let elements = 0
  let skipped = 0
  const parsed = { stretch: 0, attributes: 0, besideHistories: 0 }
  const write = (from: number, upTo: number) => {
    for (let at = from; at < upTo; at += piece) {
      parsed.stretch += Math.min(piece, upTo - at)
      parser.write(text.slice(at, Math.min(upTo, at + piece)))
      if (parsed.stretch > mostParsed.stretch)
        throw new Refusal('CB003', `a tag, comment or text is longer than ${mostParsed.stretch} characters`)
      if (parsed.attributes > mostParsed.attributes || parsed.besideHistories > mostParsed.besideHistories)
        throw new Refusal('CB003', 'there are more elements and attributes than in any real CIB')
    }
  }
  const withinLimit = () => {
    if (elements + histories.elements > limits.elements)
      throw new Refusal('CB003', `there are more than ${limits.elements} elements`)
  }
  parser.on('error', error => {
    throw new Refusal('CB001', error.message.replace(/^\d+:\d+: /, ''))
  })
  parser.on('doctype', () => {
    throw new Refusal('CB002', 'a CIB has no document type, and no entities of its own')
  })
  parser.on('opentagstart', ({ name }) => {
    attributes = 0
    elements++
    withinLimit()
    if (open.length >= limits.depth) throw new Refusal('CB003', `elements are nested deeper than ${limits.depth}`)
    const column = Math.max(1, parser.column - name.length - 1)
    const element: Element = { name, attributes: {}, children: [], line: parser.line, column }
    ;(open.at(-1)?.children ?? top).push(element)
    open.push(element)
  })
  parser.on('attribute', ({ name, value }) => {
    // Reading a character makes V8 join the pieces that entities and line ends have cut a value into.
    value.charCodeAt(0)
    if (++attributes > limits.attributes)
      throw new Refusal('CB003', `an element has more than ${limits.attributes} attributes, ${name} among them`)
  })
  parser.on('opentag', tag => {
    parsed.stretch = 0
    parsed.attributes += attributes
    if (!tag.name.startsWith('lrm_')) parsed.besideHistories += 3 + attributes
    Object.assign(open.at(-1) as { attributes: unknown }, { attributes: tag.attributes })
  })
  parser.on('closetag', () => void open.pop())
  const refuse = (code: string, message: string) => {
    const start = Math.min(parser.position + skipped, text.length)
    const span = { start, end: start, line: parser.line, column: parser.column + 1 }
    return { root: undefined, diagnostics: [{ severity: 'error', code, message, file, span } as const] }
  }
  if (text.length > limits.characters)
    return refuse('CB003', `the file is larger than ${limits.characters / 1024 / 1024} MiB`)
  try {
    let at = 0
    for (const { 0: tag, index } of skim ? text.matchAll(/<lrm_resources>/g) : []) {
      write(at, index)
      const depth = open.length
      parser.write(tag)
      at = index + tag.length
      // In a comment the tag opens nothing.
      if (open.length === depth || open.length + 2 > limits.depth) continue
      const end = histories.end(at)
      withinLimit()
      const [from, start] = [at, { line: parser.line, column: parser.column + 1 }]
      if (end > from) defer(open.at(-1) as Element, text.slice(from, end), () => histories.read(from, end, start))
      const { line, column } = places(text, from, end, start)(end)
      Object.assign(parser, { line, column: column - 1 })
      skipped += end - from
      at = end
    }
    write(at, text.length)
    parser.close()
  } catch (error) {
    if (error instanceof Refusal) return refuse(error.code, error.message)
    throw error
  }
  return { root: top[0], diagnostics: [] }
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

/** The children one by one, so that long histories are never in memory as a whole; maybe none if what is `sought` is not in their text. */
export function eachChild(element: Element | undefined, sought?: RegExp): Iterable<Element> {
  const deferred = element && unread.get(element)
  if (!deferred) return element?.children ?? []
  return sought?.test(deferred.text) === false ? [] : deferred.read()
}

export function childrenOf(element: Element | undefined, name: string): readonly Element[] {
  return element?.children.filter(child => child.name === name) ?? []
}

/** The first child of this name, and so on downwards. */
export function within(element: Element | undefined, ...names: readonly string[]): Element | undefined {
  return names.reduce<Element | undefined>((at, name) => at?.children.find(child => child.name === name), element)
}
