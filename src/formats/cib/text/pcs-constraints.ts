import type { Draft } from './draft.ts'
import { type Attributes, append, type DraftElement, element } from './elements.ts'
import { readRule } from './rules.ts'
import { actions, capitalised, identifier, roles, scoreOf, scores, type Words, wordsAt } from './words.ts'

/** Parses `[ACTION] A then [ACTION] B [OPTIONS]`, which is the same in the commands and listings of pcs. */
export function order(words: Words): DraftElement {
  if (words.sees('set')) return withSets('rsc_order', words)
  const side = (name: string) => ({
    [`${name}-action`]: (words.sees(/^(?!then$)[^=]+$/, 1) && words.take(actions)) || 'start',
    [name]: words.need('a resource'),
  })
  const first = side('first')
  words.need('"then"', 'then')
  const sides = { ...first, ...side('then') }
  const symmetrical = words.take('nonsymmetrical') && 'false'
  return element('rsc_order', words.start, { ...sides, symmetrical, ...optionsOf(words) })
}

/** `[ROLE] A with [ROLE] B [SCORE] [OPTIONS]`; pcs 0.9 did without `with`. */
export function colocation(words: Words): DraftElement {
  if (words.sees('set')) return withSets('rsc_colocation', words, { score: 'INFINITY' })
  const first = operand('rsc', words)
  words.take('with')
  const sides = { ...first, ...operand('with-rsc', words) }
  return element('rsc_colocation', words.start, {
    ...sides,
    score: scoreOf(words.take(scores) ?? 'inf'),
    ...optionsOf(words),
  })
}

export function ticket(words: Words, name?: string): DraftElement {
  if (words.sees('set')) return withSets('rsc_ticket', words)
  return element('rsc_ticket', words.start, { ticket: name, ...operand('rsc', words), ...optionsOf(words) })
}

function operand(side: string, words: Words): Attributes {
  const hasRole = words.sees(/^(?!with$)[^=]+$/, 1) && !words.sees(scores, 1)
  return { [`${side}-role`]: hasRole ? capitalised(words.take(roles)) : undefined, [side]: words.need('a resource') }
}

/** Parses the options that end the line. */
function optionsOf(words: Words): Attributes {
  const options = words.attributes()
  words.end()
  return { ...options, ...(options.kind && { kind: capitalised(options.kind) }) }
}

export function withSets(name: string, words: Words, usual: Attributes = {}): DraftElement {
  const sets: DraftElement[] = []
  for (let at = words.position; words.take('set'); at = words.position) {
    const references = words.all(/^(?!set$|setoptions$)[^=]+$/).map(id => element('resource_ref', at, { id }))
    sets.push(element('resource_set', at, words.attributes(), references))
  }
  words.take('setoptions')
  return element(name, words.start, { ...usual, ...optionsOf(words) }, sets)
}

function subject(words: Words): Attributes {
  const pattern = words.take(/^regexp%/)?.slice('regexp%'.length)
  return pattern
    ? { 'rsc-pattern': pattern }
    : { rsc: words.take(/^resource%/)?.slice('resource%'.length) ?? words.need('a resource') }
}

function location(words: Words, draft: Draft): void {
  const at = words.start
  const appliesTo = subject(words)
  const verb = words.need('prefers, avoids or rule', /^(?:prefers|avoids|rule)$/)
  if (verb === 'rule') {
    const { 'constraint-id': id, 'resource-discovery': discovery, ...options } = words.attributes()
    draft.constrain(
      element('rsc_location', at, { id, ...appliesTo, 'resource-discovery': discovery }, [rule(words, options)]),
    )
    return
  }
  do {
    const [node, given = 'inf'] = words.need('NODE or NODE=SCORE', /^[\w.-]+(?:=[-+]?(?:\d+|INFINITY))?$/i).split('=')
    const score = verb === 'prefers' ? scoreOf(given) : `-${scoreOf(given)}`.replace('--', '')
    draft.unconstrain(
      at,
      ({ attributes: a }) =>
        a.node === node && a.rsc === appliesTo.rsc && a['rsc-pattern'] === appliesTo['rsc-pattern'],
    )
    draft.constrain(element('rsc_location', at, { ...appliesTo, node, score }))
  } while (words.more)
}

/** Parses the rest of the line as a rule. pcs 0.12 takes it as one word. */
export function rule(words: Words, options: Attributes): DraftElement {
  const at = words.position
  const given = words.all(/^/)
  const text = given.length === 1 ? given.join('') : given.map(word => (/\s/.test(word) ? `"${word}"` : word)).join(' ')
  const inner = wordsAt(at, text.replace(/"[^"]*"|[()]/g, ' $& '))
  const score = options['score-attribute'] === undefined ? 'INFINITY' : undefined
  const read = readRule(inner, { score, ...options, role: capitalised(options.role) })
  inner.end()
  return read
}

function remove(words: Words, draft: Draft): void {
  for (const id of words.all(identifier)) draft.constraints.delete(id)
}

/** The subcommands of `pcs constraint`. */
export const constraintCommands: Readonly<Record<string, (words: Words, draft: Draft) => void>> = {
  location,
  'location add': (words, draft) => {
    const head = { id: words.need('a name'), ...subject(words), node: words.need('a node'), score: words.take(scores) }
    draft.constrain(element('rsc_location', words.start, { ...head, ...optionsOf(words) }))
  },
  'rule add': (words, draft) => {
    const one = draft.constraints.get(words.need('a constraint')) ?? words.fail('a constraint defined in this text')
    append(one, rule(words, words.attributes()))
    one.attributes = element(one.name, one, { ...one.attributes, node: undefined, score: undefined }).attributes
  },
  order: (words, draft) => draft.constrain(order(words)),
  colocation: (words, draft) => draft.constrain(colocation(words)),
  'colocation add': (words, draft) => draft.constrain(colocation(words)),
  ticket: (words, draft) => draft.constrain(ticket(words, words.take('add') && words.need('a ticket'))),
  delete: remove,
  'location delete': remove,
  'order delete': (words, draft) => {
    const ids = words.all(identifier)
    draft.unname(words.start, new Set(ids), 'rsc_order')
  },
  'colocation delete': (words, draft) => {
    const [rsc, other] = [words.need('a resource'), words.need('a resource')]
    draft.unconstrain(words.start, ({ attributes: a }) => a.rsc === rsc && a['with-rsc'] === other)
  },
}
