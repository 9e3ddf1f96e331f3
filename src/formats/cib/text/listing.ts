import { addLevel, addTag } from './crm.ts'
import type { Draft } from './draft.ts'
import { append, type DraftElement, element, pairsAt, section } from './elements.ts'
import type { Statement } from './lines.ts'
import { kindOfListed, ListedConstraints, optionWords } from './listed-constraints.ts'
import { beginsResource, type Labelled, listedPairs, listedResource, listedSet } from './listed-resources.ts'
import { Nesting } from './nesting.ts'
import { readExpression } from './rules.ts'
import { entry, identifier, type Pair, Words, wordsOf } from './words.ts'

type Topic =
  | 'resources'
  | 'nodes'
  | 'levels'
  | 'properties'
  | 'rsc_defaults'
  | 'op_defaults'
  | 'attributes'
  | 'utilization'
  | 'tags'
  | 'addresses'
  | 'quorum'
  | 'ignored'

/** The topic below each heading. Ignored topics do not affect scheduling. */
const headings: Readonly<Record<string, Topic>> = {
  Resources: 'resources',
  'Stonith Devices': 'resources',
  'Corosync Nodes': 'addresses',
  'Pacemaker Nodes': 'nodes',
  'Fencing Levels': 'levels',
  'Cluster Properties': 'properties',
  'Resources Defaults': 'rsc_defaults',
  'Operations Defaults': 'op_defaults',
  'Node Attributes': 'attributes',
  'Node Utilization': 'utilization',
  Tags: 'tags',
  Alerts: 'ignored',
  Quorum: 'quorum',
}

/** Commands whose output has no heading. */
const headinglessCommands: readonly (readonly [RegExp, Topic])[] = [
  [/^pcs resource defaults/, 'rsc_defaults'],
  [/^pcs resource op defaults/, 'op_defaults'],
  [/^pcs tag/, 'tags'],
  [/^pcs quorum(?: config)?$/, 'quorum'],
]

const deepestRule = 16

/** Reads `pcs config` and its parts, of pcs 0.9 to 0.12, line by line. */
export class Listing {
  readonly #draft: Draft
  readonly #nesting: Nesting
  #topic: Topic | ListedConstraints | undefined
  /** The indent of the heading, or of the tag. */
  #indent = 0
  /** The set of values, or the tag, that was begun last. */
  #last: DraftElement | undefined
  #rules: { readonly rule: DraftElement; readonly indent: number }[] = []
  #target = ''

  constructor(draft: Draft) {
    this.#draft = draft
    this.#nesting = new Nesting(draft)
  }

  /** Announces that the output of this command follows. */
  expect(command: string): void {
    this.#begin(headinglessCommands.find(([pattern]) => pattern.test(command))?.[1])
  }

  /** Returns whether the line belongs to a listing. */
  read(at: Statement): boolean {
    const [head = '', label = ''] = /^([A-Z][a-z]+(?: [A-Za-z]+){0,2})(?: \([a-z ]+\))?:(?=\s|$)/.exec(at.text) ?? []
    const words = new Words(wordsOf(at).slice(head === '' ? 0 : head.split(' ').length), at)
    const line = { at, label, words }
    if (/^(?:Rule|Expression|Date Spec|Duration)$/.test(label)) return this.#rule(line)
    this.#rules = []
    if (/^(?:No (?:defaults set|tags defined|alerts defined)$|Cluster (?:Name|UUID):)/.test(at.text)) return true
    if (this.#heading(line) && !words.more) return true
    const topic = this.#topic
    if (topic instanceof ListedConstraints) return topic.read(line)
    if (topic === undefined || !this.#entry(topic, line)) return false
    words.end()
    return true
  }

  #begin(topic: Topic | ListedConstraints | undefined): void {
    this.#topic = topic
    this.#last = undefined
    this.#nesting.close()
  }

  /** Returns whether the line is a heading. Some other lines also set the topic, by their form. */
  #heading(line: Labelled): boolean {
    const { at, label, words } = line
    const [, kind] = /^(Location|Colocation|Order|Ticket)(?:ing)?(?: Set)? Constraints$/.exec(label) ?? []
    const topic = kind ? new ListedConstraints(`rsc_${kind.toLowerCase()}`, this.#draft) : entry(headings, label)
    if (topic && !(label === 'Resources' && words.more)) {
      this.#begin(topic)
      this.#indent = at.indent
      // pcs 0.12 omits empty sections, and prints that of quorum last.
      if (topic === 'properties' || (topic === 'quorum' && this.#draft.complete.has('nodes')))
        this.#draft.complete.add('properties')
      return true
    }
    const impliedKind = kindOfListed(at)
    if (impliedKind) this.#begin(new ListedConstraints(impliedKind, this.#draft))
    else if (beginsResource(line)) this.#topic = 'resources'
    else if (label === 'Target') this.#topic = 'levels'
    return false
  }

  #entry(topic: Topic, line: Labelled): boolean {
    const { at, words } = line
    switch (topic) {
      case 'resources':
        this.#last = listedResource(line, this.#nesting, this.#draft)
        return this.#last !== undefined
      case 'nodes':
        if (line.label !== '') return false
        for (const name of words.all(identifier)) this.#draft.node(name, at)
        this.#draft.complete.add('nodes')
        this.#topic = undefined
        return true
      case 'addresses':
        this.#topic = undefined
        return line.label === '' && skip(words)
      case 'levels':
        return this.#level(line)
      case 'attributes':
      case 'utilization':
        return this.#ofNode(topic === 'attributes' ? 'instance_attributes' : topic, at) && skip(words)
      case 'tags':
        return this.#tag(line)
      case 'quorum':
        return this.#quorum(line)
      case 'ignored':
        return at.indent > this.#indent && skip(words)
      case 'properties':
        return this.#values('crm_config', 'cluster_property_set', line)
      default:
        return this.#values(topic, 'meta_attributes', line)
    }
  }

  #values(where: string, kind: string, line: Labelled): boolean {
    const holder = section(this.#draft.others, where)
    if (/^(?:Meta Attrs|Cluster Properties)$/.test(line.label)) {
      const set = listedSet(kind, line)
      this.#draft.spend(set, holder.children.length)
      holder.children = holder.children.filter(other => other.attributes.id !== set.attributes.id)
      this.#last = append(holder, set)
      return true
    }
    const pairs = line.label === '' && line.words.sees(/^[^\s=]+:$/) ? withColon(line) : listedPairs(line.words)
    this.#draft.set(holder, kind, pairs)
    return pairs.length > 0
  }

  #quorum({ at, label, words }: Labelled): boolean {
    if (/^(?:Options|Device|Heuristics)$/.test(label)) return true
    const [, name, value = ''] = /^(Model|[a-z][\w-]*): (.*)/.exec(at.text) ?? []
    if (name) this.#draft.quorum.set(name.toLowerCase(), value)
    return name !== undefined && skip(words)
  }

  #ofNode(kind: string, at: Statement): boolean {
    const words = new Words(wordsOf(at), at)
    if (!words.sees(/^[\w.-]+:$/) || !words.sees(/=/, 1)) return false
    this.#draft.set(this.#draft.node(words.need('a node', /./).slice(0, -1), at), kind, words.pairs())
    words.end()
    return true
  }

  #level({ at, label, words }: Labelled): boolean {
    const [, index, devices = ''] = /^Level (\d+)(?: -|:) ([^(]+)/.exec(at.text) ?? []
    if (index)
      addLevel(
        this.#draft,
        at,
        this.#target,
        index,
        devices
          .trim()
          .split(/[\s,]+/)
          .join(','),
      )
    else if (label === 'Target' || label === 'Node') {
      const target = words.need('a node', /./)
      this.#target = at.text.startsWith('Target (regexp)') || /[*^$[]/.test(target) ? `regexp%${target}` : target
    } else return false
    return skip(words)
  }

  #tag({ at, words }: Labelled): boolean {
    if (!identifier.test(at.text)) return false
    const id = words.need('a name')
    if (this.#last && at.indent > this.#indent) append(this.#last, element('obj_ref', at, { id }))
    else {
      this.#last = addTag(id, words, this.#draft)
      this.#indent = at.indent
    }
    return true
  }

  #rule(line: Labelled): boolean {
    const { at, label } = line
    const words = optionWords(line)
    const outer = this.#rules.filter(({ indent }) => indent < at.indent)
    const rule = (outer.at(-1) ?? this.#rules.at(-1))?.rule
    if (label === 'Rule') {
      const holder = outer.at(-1)?.rule ?? (this.#topic instanceof ListedConstraints ? this.#topic.last : this.#last)
      if (!holder || outer.length > deepestRule) return false
      this.#rules = [...outer, { rule: append(holder, element('rule', at, words.attributes())), indent: at.indent }]
    } else if (!rule) return false
    else if (label === 'Expression') {
      const one =
        words.more && !words.sees(/^id=/)
          ? readExpression(words)
          : element('date_expression', at, { operation: 'date_spec' })
      Object.assign(append(rule, one).attributes, words.attributes())
    } else
      append(
        rule.children.at(-1) ?? rule,
        element(label === 'Duration' ? 'duration' : 'date_spec', at, words.attributes()),
      )
    words.end()
    return true
  }
}

function skip(words: Words): true {
  words.all(/^/)
  return true
}

/** `name: value` */
function withColon({ at, words }: Labelled): Pair[] {
  return pairsAt(at, { [words.need('a name', /./).slice(0, -1)]: words.all(/^/).join(' ') })
}
