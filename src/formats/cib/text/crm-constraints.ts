import { type Attributes, append, type DraftElement, element } from './elements.ts'
import { readRule } from './rules.ts'
import { actions, capitalised, ParseError, roles, scoreOf, scores, type Words } from './words.ts'

/** The parsers for the constraints of `crm configure`. Each starts after its keyword. */
export const crmConstraints: Readonly<Record<string, (words: Words) => DraftElement>> = {
  location,
  colocation,
  collocation: colocation,
  order,
  rsc_ticket: ticket,
}

function location(words: Words): DraftElement {
  const id = words.need('a name')
  const pattern = words.take(/^\/.*\/$/)?.slice(1, -1)
  const sets = words.take('{') ? setsOf(words, 'role') : []
  if (sets.length > 0) words.need('"}"', '}')
  const rsc = pattern === undefined && sets.length === 0 ? words.need('a resource') : undefined
  const one = element('rsc_location', words.start, { id, rsc, 'rsc-pattern': pattern, ...words.attributes() }, sets)
  if (!words.sees('rule'))
    Object.assign(one.attributes, { score: score(words), node: words.need('a node') }, words.attributes())
  while (words.take('rule')) append(one, crmRule(words))
  return one
}

/** Parses a rule, starting after the word `rule`. */
export function crmRule(words: Words): DraftElement {
  const at = words.position
  const given = words.attributes(/^\$?(?:id|id-ref|role)=/)
  if (given['id-ref'] !== undefined) return element('rule', at, given)
  const weight = scoreOf(words.take(/:$/)?.slice(0, -1) ?? 'inf')
  return readRule(words, {
    ...given,
    role: capitalised(given.role),
    [scores.test(weight) ? 'score' : 'score-attribute']: weight,
  })
}

const weights = /^[-+]?(?:\d+|inf|infinity|mandatory|advisory):$/i

function score(words: Words): string {
  return scoreOf(words.need('a score such as "inf:"', weights).slice(0, -1))
}

function colocation(words: Words): DraftElement {
  return between('rsc_colocation', { id: words.need('a name'), score: score(words) }, words, 'role', [
    'rsc',
    'with-rsc',
  ])
}

function order(words: Words): DraftElement {
  const id = words.need('a name')
  const kind = capitalised(words.take(/^(?:mandatory|optional|serialize):$/i)?.slice(0, -1))
  words.take(':')
  return between('rsc_order', { id, kind, score: words.sees(/:$/) ? score(words) : undefined }, words, 'action', [
    'first',
    'then',
  ])
}

function ticket(words: Words): DraftElement {
  return between(
    'rsc_ticket',
    { id: words.need('a name'), ticket: words.need('a ticket', /:$/).slice(0, -1) },
    words,
    'role',
    ['rsc'],
  )
}

/** Parses a plain constraint if there is exactly one resource for each of `sides`, and otherwise one with resource sets. */
function between(name: string, head: Attributes, words: Words, suffix: string, sides: readonly string[]): DraftElement {
  const plain =
    sides.every((_, i) => words.sees(/^(?!_rsc_set_$)[^=()[\]]+$/, i)) && !words.sees(/^[^=]+$/, sides.length)
  if (!plain) {
    const sets = setsOf(words, suffix)
    return element(name, words.start, { ...head, ...words.attributes() }, sets)
  }
  const operands = sides.flatMap(side => {
    const [id, qualifier] = operand(words.need('a resource', /./), suffix, words)
    return [
      [side, id],
      [`${side}-${suffix}`, qualifier],
    ]
  })
  return element(name, words.start, { ...head, ...Object.fromEntries(operands), ...words.attributes() })
}

/** `NAME[:ROLE]` or `NAME[:ACTION]` */
function operand(word: string, suffix: string, { start }: Words): readonly [string, string | undefined] {
  const [id = '', qualifier] = word.split(/:(.*)/s)
  if (qualifier !== undefined && !(suffix === 'role' ? roles : actions).test(qualifier))
    throw new ParseError(start, `"${qualifier.slice(0, 60)}" is not a valid ${suffix}`)
  return [id, suffix === 'role' ? capitalised(qualifier) : qualifier?.toLowerCase()]
}

/** A bracket begins a new set, and so does another role or action. */
function setsOf(words: Words, suffix: string): DraftElement[] {
  const tokens = words
    .all(/^[^=}]+$|^(?:sequential|require-all)=/)
    .flatMap(word => word.match(/[()[\]]|[^()[\]]+/g) ?? [])
  const sets: DraftElement[] = []
  let open: DraftElement | undefined
  let bracket: Attributes = {}
  for (const token of tokens) {
    const [name = '', value] = token.split('=')
    if (/^[()[\]]$/.test(token)) {
      open = undefined
      bracket =
        token === '(' ? { sequential: 'false' } : token === '[' ? { sequential: 'false', 'require-all': 'false' } : {}
    } else if (value !== undefined) {
      if (open) open.attributes[name] = value
      else bracket = { ...bracket, [name]: value }
    } else if (token !== '_rsc_set_') {
      const [id, qualifier] = operand(token, suffix, words)
      if (!open || open.attributes[suffix] !== qualifier) {
        open = element('resource_set', words.start, { ...bracket, [suffix]: qualifier })
        sets.push(open)
      }
      append(open, element('resource_ref', words.start, { id }))
    }
  }
  return sets.length > 0 ? sets : words.fail('resources')
}
