// A replacement of the whole CIB whose file was exported before agents wrote their latest values.

import { isRoutine } from '../../../../gen/cluster/edits.ts'
import type { Configuration } from '../../../../gen/cluster/messages.ts'
import { objectsOf } from '../../../formats/cib/crm/objects.ts'
import { propertySet } from '../../../formats/cib/ticket-properties.ts'
import { childrenOf, type Element } from '../../../formats/cib/xml.ts'
import { isState, isStatePair } from '../../../policy/edits/running-state.ts'
import { idOf, unameOf } from '../../../policy/edits/tree.ts'
import { type SectionPair, withPair } from '../../../policy/edits/values.ts'
import type { Refused } from './editor.ts'
import { epochOf, exportedAt, oldestEpoch } from './export.ts'

export function haveOnlyAgentsWritten(now: Configuration, since: number): boolean {
  const isKnown = since >= oldestEpoch(now) && since <= epochOf(now)
  return isKnown && now.edits.history.items.every(entry => entry.epoch <= since || isRoutine(entry))
}

export interface Merged {
  readonly root: Element
  readonly warnings: readonly string[]
}

/**
 * Gives a file that was exported at the epoch `since` the values that agents have in `current`. It is a conflict if the file changes a value
 * that an agent has changed too. The history lacks the epochs inside a run of agents' writes. For those, an edit cannot be told from
 * an outdated value, so the present value stays.
 */
export function withValuesOfAgents(
  file: Element,
  since: number,
  now: Configuration,
  current: Element,
): Merged | Refused {
  const base = exportedAt(now, since)
  if ('error' in base) return base
  const isExact = since === oldestEpoch(now) || now.edits.history.items.some(entry => entry.epoch === since)
  const [old, own, present] = [valuesIn(base), valuesIn(file), valuesIn(current)]
  const warnings: string[] = []
  let root = file
  for (const [key, { pair }] of new Map([...old, ...own, ...present])) {
    const versions = [old, own, present].map(all => all.get(key))
    const [was, wanted, is] = versions.map(one => one?.pair.value ?? null)
    if (!versions.some(one => one?.isOfAgent) || wanted === is || (isExact && is === was)) continue
    const what = pair.node === undefined ? pair.name : `${pair.name} of ${pair.node}`
    if (isExact && wanted !== was)
      return {
        error: `stale version: the file changes ${what}, which an agent has written since the export`,
        code: 'stale',
      }
    if (wanted !== was) warnings.push(`${what} keeps its present value, because agents have written since the export`)
    const without = withPair(root, { ...pair, id: undefined, value: null })
    root = is === null ? without : withPair(without, pair)
  }
  return { root, warnings }
}

interface Value {
  readonly pair: SectionPair
  readonly isOfAgent: boolean
}

/** The permanent node attributes and the properties, by their node, set and name. */
function valuesIn(root: Element): ReadonlyMap<string, Value> {
  const values = objectsOf(root).flatMap(object => {
    const { section, element } = object
    const node = section === 'nodes' ? unameOf(element) : undefined
    const sets = section === 'crm_config' ? [element] : node ? childrenOf(element, 'instance_attributes') : []
    return sets.flatMap(set =>
      childrenOf(set, 'nvpair').map((one): Value => {
        const { id, name = '', value = '' } = one.attributes
        const isRunningState = isStatePair(section, set, one) || (isState(object) && idOf(set) !== propertySet)
        return {
          pair: { section, node, set: idOf(set), id, name, value },
          isOfAgent: isRunningState && !/^(?:standby|maintenance)$/.test(name),
        }
      }),
    )
  })
  return new Map(values.map(one => [`${one.pair.node} ${one.pair.set} ${one.pair.name}`, one]))
}
