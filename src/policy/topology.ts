import type { Level } from '../../gen/cluster/fence-levels.ts'
import type { NodeEntry } from '../../gen/policy/cib.ts'
import { emptyContext, merged } from '../../gen/policy/values.ts'
import { List, rec } from '../core/value.ts'
import { readNumber } from '../formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../formats/cib/xml.ts'
import { matchPattern } from './patterns.ts'

const selectors = ['target', 'target-pattern', 'target-attribute', 'target-value']

/** The fencing levels whose target matches a node; `spec/cluster/fence-levels.mu` chooses among them. Throws `Intractable`. */
export function matchingLevels(configuration: Element | undefined, node: NodeEntry): List<Level> {
  const all = childrenOf(within(configuration, 'fencing-topology'), 'fencing-level').map(one => one.attributes)
  return new List(
    all.flatMap(level => {
      const byName = level.target?.toLowerCase() === node.name.toLowerCase()
      if (!byName && !matches(level, node)) return []
      const selector = byName ? node.name : JSON.stringify(selectors.map(name => level[name]))
      const devices = new List((level.devices ?? '').split(/[\s,]+/).filter(name => name !== ''))
      return [rec({ index: readNumber(level.index ?? '') ?? 0, selector, byName, devices })]
    }),
  )
}

function matches(level: Element['attributes'], { name, permanent }: NodeEntry): boolean {
  const { 'target-pattern': pattern, 'target-attribute': attribute, 'target-value': value = '' } = level
  if (pattern !== undefined) return matchPattern(pattern, [name])[0] === true
  return attribute !== undefined && merged(permanent, emptyContext).get(attribute)?.text === value.toLowerCase()
}
