import type { Diagnostic, Span } from '../core/diagnostic.ts'
import type { Token } from './token.ts'
import type { Comment } from './tree.ts'

export interface LexedComment {
  readonly comment: Comment
  /** It begins with `///` and stands on a line of its own. */
  readonly isDoc: boolean
  /** A blank line stands before it. */
  readonly afterBlank: boolean
}

/** Three slashes; four or more draw a line. */
const tripled = /^\/\/\/(?!\/)/

export function lexedComment(
  raw: string,
  span: Span,
  place: { readonly alone: boolean; readonly afterBlank: boolean },
): LexedComment {
  const text = raw.trimEnd()
  const isDoc = place.alone && tripled.test(text)
  const comment: Comment = { text, alone: place.alone, span: { ...span, end: span.start + text.length } }
  return { comment, isDoc, afterBlank: place.afterBlank }
}

/** The text of a `///` line, without the slashes and one space. */
export function docLine(entry: LexedComment): string {
  const { text } = entry.comment
  return text.slice(text.startsWith('/// ') ? 4 : 3)
}

/** The last `///` lines of these comments, back to a blank line. Plain comments among them are skipped. */
export function docAbove(entries: readonly LexedComment[]): LexedComment[] {
  const run: LexedComment[] = []
  for (let i = entries.length - 1; i >= 0; i--) {
    const entry = entries[i] as LexedComment
    if (entry.isDoc) run.unshift(entry)
    if (entry.afterBlank) break
  }
  return run
}

/**
 * The file's documentation, among the comments before its first token: the first run of `///` lines, if a blank line, a `use` or the end
 * of the file follows it.
 */
export function docOfFile(
  entries: readonly LexedComment[],
  first: { readonly word: string; readonly afterBlank: boolean } | undefined,
): LexedComment[] {
  const begin = entries.findIndex(entry => entry.isDoc)
  if (begin < 0) return []
  let end = begin + 1
  while (end < entries.length && !entries[end]?.afterBlank) end++
  const setOff = end < entries.length || !first || first.afterBlank || first.word === 'use' || first.word === 'export'
  return setOff ? docAbove(entries.slice(0, end)) : []
}

/**
 * The ordinary comments of a file and the offsets after its blank lines. `documented` has the offsets of nodes that accept doc comments.
 */
export function attachComments(lexed: Lexed, documented: ReadonlySet<number>): { comments: Comment[]; gaps: number[] } {
  const asDoc = new Set<LexedComment>(lexed.headDoc)
  const gaps: number[] = []
  lexed.tokens.forEach((token, i) => {
    const doc = lexed.docs.get(i)
    const claimed = doc !== undefined && documented.has(token.span.start)
    if (claimed) for (const entry of doc) asDoc.add(entry)
    if (claimed ? doc[0]?.afterBlank : token.afterBlank) gaps.push(token.span.start)
  })
  const comments: Comment[] = []
  for (const entry of lexed.allComments) {
    if (asDoc.has(entry)) continue
    // A `///` line that documents no node becomes an ordinary comment.
    const { comment } = entry
    comments.push(tripled.test(comment.text) ? { ...comment, text: comment.text.slice(1) } : comment)
    if (entry.afterBlank) gaps.push(entry.comment.span.start)
  }
  return { comments, gaps: gaps.sort((a, b) => a - b) }
}

export interface Lexed {
  readonly tokens: readonly Token[]
  readonly allComments: readonly LexedComment[]
  /** The doc comments of the file. */
  readonly headDoc: readonly LexedComment[]
  /** The doc comments of each token, by its index. */
  readonly docs: ReadonlyMap<number, readonly LexedComment[]>
  readonly diagnostics: readonly Diagnostic[]
}
