import type { Draft } from './draft.ts'
import { type Attributes, append, type DraftElement, element } from './elements.ts'
import type { Statement } from './lines.ts'
import type { Labelled } from './listed-resources.ts'
import { colocation, order, ticket, withSets } from './pcs-constraints.ts'
import { ParseError, roles, type Words, wordsAt } from './words.ts'

/** Returns the words after a line's label, with `(score:50)` and the like rewritten as `score=50`. */
export function optionWords({ at, label }: Pick<Labelled, 'at' | 'label'>, text = at.text): Words {
  const plain = text
    .slice(label === '' ? 0 : text.indexOf(':') + 1)
    .replace('(non-symmetrical)', 'symmetrical=false')
    .replace(/\(Options: ([^()]*)\)/, '$1')
    .replace(/\(([\w-]+)[:=]\s*([^()\s]+)\)/g, '$1=$2')
  return wordsAt(at, plain)
}

/** Infers the kind of a listed constraint from its line alone, for listings without headings. */
export function kindOfListed({ text }: Statement): string | undefined {
  if (/^(?:start|stop|promote|demote) (?:resource )?\S+ then (?:start|stop|promote|demote) /.test(text))
    return 'rsc_order'
  if (/^\S+ with \S+ \(score:|^(?:\w+ )?resource '\S+ with /.test(text)) return 'rsc_colocation'
  return /^(?:\w+ )?resource (?:pattern )?'\S+ (?:prefers|avoids) /.test(text) ? 'rsc_location' : undefined
}

/** Reads the lines below one heading of `pcs constraint`. `read` returns false for any other line. */
export class ListedConstraints {
  /** The constraint that was begun last. */
  last: DraftElement | undefined
  readonly kind: string
  readonly #draft: Draft
  #subject: Attributes | undefined

  constructor(kind: string, draft: Draft) {
    this.kind = kind
    this.#draft = draft
  }

  read(line: Labelled): boolean {
    const { at, label } = line
    const words = optionWords(line)
    const set = this.last?.children.at(-1)
    const head = () => ({ id: words.take(/^[^=]+$/), ...words.attributes() })
    if (label === '') return this.#sentence(at)
    if (label === 'Resource' && !words.more) {
      this.#subject = this.last = undefined
      throw new ParseError(at, 'pcs does not name the resources of a location constraint on a set: give the XML')
    }
    if (label === 'Resource') this.#subject = { rsc: words.need('a resource') }
    else if (label === 'Resource pattern') this.#subject = { 'rsc-pattern': words.need('a pattern', /./) }
    else if (/^(?:Enabled on|Disabled on|Node)$/.test(label) && words.more) this.#onNode(at, label, words)
    else if (label === 'Constraint') this.#add(element(this.kind, at, { ...this.#appliesTo(at), ...head() }))
    else if (label === 'Set Constraint') this.#add(element(this.kind, at, head()))
    else if (label === 'Resource Set' && this.last) append(this.last, element('resource_set', at, head()))
    else if (label === 'Resources' && set) this.#members(set, words)
    else return /^(?:Enabled on|Disabled on|Resource Sets|Rules)$/.test(label)
    words.end()
    return true
  }

  #appliesTo(at: Statement): Attributes {
    if (!this.#subject) throw new ParseError(at, 'expected a "Resource:" line before this one')
    return this.#subject
  }

  #onNode(at: Statement, label: string, words: Words): void {
    const score = label === 'Disabled on' ? '-INFINITY' : 'INFINITY'
    this.#add(
      element(this.kind, at, { ...this.#appliesTo(at), node: words.need('a node'), score, ...words.attributes() }),
    )
  }

  #members(set: DraftElement, words: Words): void {
    const ids = words.all(/^[^=]+$/).map(word => word.replace(/,$/, ''))
    set.children = ids.map(id => element('resource_ref', words.start, { id }))
    Object.assign(set.attributes, words.attributes())
    if (ids.length > 1 && ids.join() === ids.toSorted().join())
      this.#draft.assume(
        words.start,
        'some versions of pcs sort the members of a set by name: the order shown is assumed to be the real one',
      )
  }

  #sentence(at: Statement): boolean {
    const text = at.text.replace(/\bresource '/g, "'").replace(" depends on ticket '", " ticket='")
    const words = optionWords({ at, label: '' }, text)
    if (words.sees('set')) this.#add(withSets(this.kind, words))
    else if (this.kind === 'rsc_order' && text.includes(' then ')) this.#add(order(words))
    else if (this.kind === 'rsc_colocation' && text.includes(' with ')) this.#add(colocation(words))
    else if (this.kind === 'rsc_ticket' && text.includes(' ticket=')) this.#add(ticket(words))
    else if (this.kind === 'rsc_location' && /^(?:\w+ )?resource (?:pattern )?'/.test(at.text))
      this.#add(location(words, !at.text.startsWith('resource')))
    else return false
    return true
  }

  #add(one: DraftElement): void {
    const { attributes: a } = one
    // Without --full, pcs prints no ids. Only its move and ban commands make such a constraint.
    if (
      a.id === undefined &&
      a.node !== undefined &&
      a.rsc !== undefined &&
      a.role === 'Started' &&
      a.score?.endsWith('INFINITY')
    ) {
      const id = a.score.startsWith('-') ? `cli-ban-${a.rsc}-on-${a.node}` : `cli-prefer-${a.rsc}`
      if ((this.#draft.constraints.get(id)?.attributes.node ?? a.node) === a.node) a.id = id
      this.#draft.assume(
        one,
        'a location with an infinite score for the role Started is assumed to be left by a move or a ban',
      )
    }
    this.last = this.#draft.constrain(one)
  }
}

/** `[ROLE] 'A' prefers node 'N' with score S`; without a node, rules follow. */
function location(words: Words, hasRole: boolean): DraftElement {
  const role = hasRole ? words.need('a role', roles) : undefined
  const isPattern = words.sees('pattern', 1) && words.all(/^(?:resource|pattern)$/).length > 0
  const one = element('rsc_location', words.start, {
    role,
    [isPattern ? 'rsc-pattern' : 'rsc']: words.need('a resource', /./),
  })
  const verb = words.take(/^(?:prefers|avoids)$/)
  if (verb) {
    words.need('"node"', 'node')
    one.attributes.node = words.need('a node')
    words.all(/^(?:with|score)$/)
    one.attributes.score = `${verb === 'avoids' ? '-' : ''}${words.need('a score', /^\+?(?:\d+|INFINITY)$/)}`
  }
  Object.assign(one.attributes, words.attributes())
  words.end()
  return one
}
