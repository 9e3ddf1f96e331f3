import { groupedBy } from '../grouped.ts'
import type { Fact } from './fact.ts'

/** One result proves nothing, since an excerpt may lack the decision behind it. */
const leastResults = 2
const mostNames = 1_000

/**
 * Without syslog, a Muster node calls itself by its id, whereas its decisions have names. Returns for each such host the name that fits
 * all its starts and stops, if only one does and no other host has it.
 */
export function executorNames(facts: readonly Fact[]): Map<string, string> {
  const numbered = facts.filter(({ program, host }) => program === 'muster' && /^node \d+$/.test(host))
  const hosts = [...groupedBy(numbered, ({ host }) => host)].map(([host, own]) => ({ host, names: fittingNames(own) }))
  const taken = new Set(hosts.flatMap(({ names }) => (names.length === 1 ? names : [])))
  const found = hosts.flatMap(({ host, names }) => {
    const [name, another] = names.length === 1 ? names : names.filter(one => !taken.has(one))
    return name !== undefined && another === undefined ? [[host, name] as const] : []
  })
  return new Map([...groupedBy(found, ([, name]) => name).values()].filter(same => same.length === 1).flat())
}

function fittingNames(log: readonly Fact[]): readonly string[] {
  const decided = new Map<string, Set<string>>()
  const decide = (operation: string, node: string) =>
    decided.set(operation, (decided.get(operation) ?? new Set<string>()).add(node))
  const results = new Set<string>()
  const others = new Set<string>()
  let fitting: readonly string[] | undefined
  for (const { kind, action = '', resource, node, to = node } of log) {
    const operation = `${action} ${resource}`
    if (kind === 'operation-begun') decide(operation, node)
    if (kind === 'planned' && !/^(?:Promote|Demote)$/.test(action)) {
      decide(`stop ${resource}`, node)
      if (action !== 'Stop') decide(`start ${resource}`, to)
    }
    // A line about a failure names only another node.
    if (kind === 'operation-failed') others.add(node)
    const nodes = kind === 'operation-done' && decided.get(operation)
    if (!nodes) continue
    results.add(operation)
    fitting = (fitting ?? [...nodes].slice(0, mostNames)).filter(one => nodes.has(one))
  }
  return fitting && results.size >= leastResults ? fitting.filter(one => !others.has(one)) : []
}
