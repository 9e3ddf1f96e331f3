import { isElement } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { exit, ToolError } from './exit.ts'

type Predicate = (attributes: Element['attributes']) => boolean

interface Step {
  readonly anyDepth: boolean
  readonly name: string
  readonly predicates: Predicate[]
}

const maxLength = 1024

/**
 * Returns the distinct elements that match a path such as `//a[@b='c' and @d]/e/..`. Queries run in the daemon and delay the token, so
 * only the subset of XPath that needs one pass over the tree is supported. Predicates test attributes with `=`, `!=`,
 * `starts-with` and `contains`, combined by `and`, `or` and `not`.
 */
export function select(root: Element, xpath: string): readonly Element[] {
  if (xpath.length > maxLength) throw new ToolError(exit.usage, `the XPath is longer than ${maxLength} characters`)
  const [, path = '', parentSteps = ''] = /^(.*?)((?:\/\.\.)*)$/s.exec(xpath) ?? []
  const steps = stepsOf(scannerOf(path))
  const found = new Set<Element>()
  const lineage: Element[] = []
  function visit(element: Element, open: ReadonlySet<number>): void {
    const below = new Set<number>()
    for (const at of open) {
      const step = steps[at] as Step
      if (step.anyDepth) below.add(at)
      if (matches(element, step)) below.add(at + 1)
    }
    lineage.push(element)
    const match = below.delete(steps.length) && lineage.at(-1 - parentSteps.length / '/..'.length)
    if (match) found.add(match)
    if (below.size > 0) for (const child of element.children) if (isElement(child)) visit(child, below)
    lineage.pop()
  }
  visit(root, new Set([0]))
  return [...found]
}

function matches({ name, attributes }: Element, step: Step): boolean {
  return (step.name === '*' || step.name === name) && step.predicates.every(holds => holds(attributes))
}

/** Consumes the text of a path, and the spaces after each token. */
interface Scanner {
  readonly take: (pattern: RegExp) => RegExpExecArray | null
  readonly expect: (pattern: RegExp, what: string) => RegExpExecArray
}

function scannerOf(xpath: string): Scanner {
  let rest = xpath
  function take(pattern: RegExp): RegExpExecArray | null {
    const match = pattern.exec(rest)
    if (match) rest = rest.slice(match[0].length).trimStart()
    return match
  }
  function expect(pattern: RegExp, what: string): RegExpExecArray {
    const match = take(pattern)
    if (match) return match
    const column = xpath.length - rest.length + 1
    throw new ToolError(exit.unimplemented, `unsupported XPath: expected ${what} at column ${column}`)
  }
  return { take, expect }
}

function stepsOf(scanner: Scanner): readonly Step[] {
  const steps: Step[] = []
  do {
    const [, slashes, name = ''] = scanner.expect(/^(\/descendant::|\/\/?)(\*|\w[\w.-]*)/, '/NAME or //NAME')
    const step: Step = { anyDepth: slashes !== '/', name, predicates: [] }
    while (scanner.take(/^\[/)) {
      step.predicates.push(disjunction(scanner))
      scanner.expect(/^]/, '"and", "or" or "]"')
    }
    steps.push(step)
  } while (!scanner.take(/^$/))
  return steps
}

function disjunction(scanner: Scanner): Predicate {
  const alternatives: Predicate[][] = []
  do {
    const terms = [term(scanner)]
    while (scanner.take(/^and\b/)) terms.push(term(scanner))
    alternatives.push(terms)
  } while (scanner.take(/^or\b/))
  return attributes => alternatives.some(terms => terms.every(holds => holds(attributes)))
}

/** A missing attribute makes both `=` and `!=` false, and is the empty string for a function (XPath 1.0, sections 3.4 and 4.2). */
function term(scanner: Scanner): Predicate {
  const { take, expect } = scanner
  const literal = (): string => expect(/^('[^']*'|"[^"]*")/, 'a quoted text')[0].slice(1, -1)
  const group = take(/^(not\s*)?\(/)
  if (group) {
    const inner = disjunction(scanner)
    expect(/^\)/, '")"')
    return group[1] ? attributes => !inner(attributes) : inner
  }
  const call = take(/^(starts-with|contains)\s*\(/)
  const [, key = ''] = expect(/^@([\w.-]+)/, '@NAME')
  const has: Predicate = attributes => Object.hasOwn(attributes, key)
  if (call) {
    expect(/^,/, '","')
    const [part, method] = [literal(), call[1] === 'contains' ? 'includes' : 'startsWith'] as const
    expect(/^\)/, '")"')
    return attributes => (has(attributes) ? (attributes[key] as string) : '')[method](part)
  }
  const operator = take(/^!?=/)?.[0]
  if (operator === undefined) return has
  const value = literal()
  return attributes => has(attributes) && (attributes[key] === value) === (operator === '=')
}
