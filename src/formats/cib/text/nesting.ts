import type { Draft } from './draft.ts'
import type { DraftElement } from './elements.ts'
import type { Statement } from './lines.ts'

interface Level {
  readonly resource: DraftElement
  readonly indent: number
  /** The indent of its first member. */
  members?: number
}

/** Tracks which resource a line of a listing belongs to. It uses indentation, which posted texts sometimes lose. */
export class Nesting {
  readonly #draft: Draft
  #open: Level[] = []

  constructor(draft: Draft) {
    this.#draft = draft
  }

  close(): void {
    this.#open = []
  }

  /** Returns the innermost open resource that is indented less than the line, or else the last one. */
  around({ indent }: Statement): DraftElement | undefined {
    return (this.#open.findLast(level => level.indent < indent) ?? this.#open.at(-1))?.resource
  }

  /** Opens a resource, and returns the group, clone or bundle that it is listed in. */
  enter(resource: DraftElement, at: Statement): DraftElement | undefined {
    this.#open.length = this.#open.findLastIndex(level => this.#holds(level, resource, at)) + 1
    const level = this.#open.at(-1)
    if (level) level.members ??= at.indent
    if (level?.resource.name === 'group' && level.indent === at.indent)
      this.#draft.assume(
        at,
        'the text has lost its indentation: the resources that follow a group are assumed to be its members',
      )
    this.#open.push({ resource, indent: at.indent })
    return level?.resource
  }

  #holds({ resource, indent, members }: Level, member: DraftElement, at: Statement): boolean {
    if (at.indent < (members ?? indent) || resource.name === 'primitive') return false
    if (member.name !== 'primitive' && !(member.name === 'group' && resource.name === 'clone')) return false
    if (resource.name === 'group') return at.indent > indent || member.attributes.class !== 'stonith'
    return this.#draft.membersOf(resource).every(other => other === member)
  }
}
