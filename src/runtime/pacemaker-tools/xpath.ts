import { isElement } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { exit, ToolError } from './exit.ts'

interface Step {
  readonly anyDepth: boolean
  readonly name: string
  /** The attributes that the element must have. An undefined value matches any value. */
  readonly tests: (readonly [name: string, value: string | undefined])[]
}

const maxLength = 1024

/**
 * Returns the distinct elements that match a path such as `//a[@b='c' and @d]/e/..`. Queries run in the daemon and delay the token, so
 * only the subset of XPath that needs one pass over the tree is supported.
 */
export function select(root: Element, xpath: string): readonly Element[] {
  if (xpath.length > maxLength) throw new ToolError(exit.usage, `the XPath is longer than ${maxLength} characters`)
  const [, path = '', parentSteps = ''] = /^(.*?)((?:\/\.\.)*)$/s.exec(xpath) ?? []
  const steps = stepsOf(path)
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
  return (
    (step.name === '*' || step.name === name) &&
    step.tests.every(
      ([key, value]) => Object.hasOwn(attributes, key) && (value === undefined || attributes[key] === value),
    )
  )
}

function stepsOf(xpath: string): readonly Step[] {
  let at = 0
  const take = (pattern: RegExp): RegExpExecArray | null => {
    const match = pattern.exec(xpath.slice(at))
    at += match?.[0].length ?? 0
    return match
  }
  const expect = (pattern: RegExp, what: string): RegExpExecArray => {
    const match = take(pattern)
    if (!match) throw new ToolError(exit.unimplemented, `unsupported XPath: expected ${what} at column ${at + 1}`)
    return match
  }
  const steps: Step[] = []
  do {
    const [, slashes, name = ''] = expect(/^(\/descendant::|\/\/?)(\*|\w[\w.-]*)/, '/NAME or //NAME')
    const step: Step = { anyDepth: slashes !== '/', name, tests: [] }
    while (take(/^\[/)) {
      do {
        const [, key = '', quoted] = expect(/^ *@([\w.-]+) *(?:= *('[^']*'|"[^"]*") *)?/, '@NAME')
        step.tests.push([key, quoted?.slice(1, -1)])
      } while (take(/^and/))
      expect(/^]/, '"and" or "]"')
    }
    steps.push(step)
  } while (at < xpath.length)
  return steps
}
