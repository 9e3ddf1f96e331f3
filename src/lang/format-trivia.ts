import type { Span } from '../core/diagnostic.ts'
import { type Doc, newline } from './format-doc.ts'
import type { Comment, FileTree } from './tree.ts'

/** A cursor over the trivia of a file (its comments and blank lines), which advances as the tree is printed in source order. */
export interface Trivia {
  /** Whether doc comments are printed. */
  readonly docs: boolean
  /** Consumes the comments before this offset. */
  readonly before: (start: number) => Doc
  /** Consumes the next comment before this offset, if it follows code on its line. */
  readonly trailing: (start: number) => Doc
  /** Consumes the next comment before this offset. */
  readonly next: (start: number) => Comment | undefined
  /** Whether a blank line precedes this offset. */
  readonly isGap: (start: number) => boolean
}

/** Omits comments, documentation and blank lines, for printing fragments. */
export const noTrivia: Trivia = {
  docs: false,
  before: () => '',
  trailing: () => '',
  next: () => undefined,
  isGap: () => false,
}

export function triviaOf(tree: FileTree): Trivia {
  const gaps = new Set(tree.gaps)
  let at = 0
  const take = (start: number): Comment | undefined => {
    const comment = tree.comments[at]
    if (!comment || comment.span.start >= start) return undefined
    at++
    return comment
  }
  const before = (start: number): Doc => {
    const found: Doc[] = []
    for (let one = take(start); one; one = take(start)) found.push(commentDoc(one))
    return found.length === 0 ? '' : found
  }
  const trailing = (start: number): Doc => {
    const one = tree.comments[at]?.alone ? undefined : take(start)
    return one ? commentDoc(one) : ''
  }
  return {
    docs: true,
    before,
    trailing,
    next: take,
    isGap: start => gaps.has(start),
  }
}

function commentDoc({ text, alone }: Comment): Doc {
  return { kind: 'comment', text, alone }
}

interface Element {
  readonly span: Span
  readonly doc?: readonly string[]
}

interface StackOptions<E> {
  readonly print: (element: E) => Doc
  /** The end offset of the list. Comments before it belong to the list. */
  readonly end: number
  /** Whether a blank line is forced between two elements. */
  readonly apart?: (a: E, b: E) => boolean
}

/**
 * Each element on a line of its own, begun by a line break, with its documentation, and with the comments and (single)
 * blank lines that stood between them.
 */
export function stack<E extends Element>(trivia: Trivia, elements: readonly E[], how: StackOptions<E>): Doc {
  const out: Doc[] = []
  const begin = (start: number, apart = false) => {
    const first = out.every(doc => doc === '')
    out.push({ kind: 'newline', blank: !first && (apart || trivia.isGap(start)), flat: first ? ' ' : '  ' })
  }
  const comments = (until: number, apart: boolean): boolean => {
    out.push(trivia.trailing(until))
    let some = false
    for (let one = trivia.next(until); one; one = trivia.next(until)) {
      begin(one.span.start, apart && !some)
      out.push(commentDoc({ ...one, alone: true }))
      some = true
    }
    return some
  }
  let last: E | undefined
  for (const element of elements) {
    const apart = last !== undefined && how.apart?.(last, element) === true
    const some = comments(element.span.start, apart)
    begin(element.span.start, apart && !some)
    out.push(docLines(trivia, element.doc ?? []), how.print(element))
    last = element
  }
  comments(how.end, false)
  return out
}

export function docLines(trivia: Trivia, doc: readonly string[]): Doc {
  return trivia.docs ? doc.map(text => [`/// ${text}`.trimEnd(), newline]) : ''
}
