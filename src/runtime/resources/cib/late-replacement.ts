// A replacement of the whole CIB whose file was exported before agents wrote their latest values.

import { hash } from 'node:crypto'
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

/** The attribute in which an export carries the digest of its agents' values. Pacemaker's schemas allow it, and it is never stored. */
const mark = 'update-client'

/** The history may later lack this epoch, if it lies inside a run of agents' writes. The digest then shows what the export had. */
export function withDigest(root: Element, now: Configuration): Element {
  const [latest, earlier] = now.edits.history.items
  if (!latest || !earlier || !isRoutine(latest) || !isRoutine(earlier)) return root
  return { ...root, attributes: { ...root.attributes, [mark]: digestOf(valuesIn(root)) } }
}

/**
 * Gives a file that was exported at the epoch `since` the values that agents have in `current`. It is a conflict if the file changes a value
 * that an agent has changed too.
 */
export function withValuesOfAgents(
  file: Element,
  since: number,
  now: Configuration,
  current: Element,
): Element | Refused {
  const base = exportedAt(now, since)
  if ('error' in base) return base
  const isExact = since === oldestEpoch(now) || now.edits.history.items.some(entry => entry.epoch === since)
  const [own, present] = [valuesIn(file), valuesIn(current)]
  const old = isExact
    ? valuesIn(base)
    : candidates(valuesIn(base), own, present).find(one => digestOf(one) === file.attributes[mark])
  if (!old) return stale('a value')
  let root = file
  for (const [key, { pair }] of new Map([...old, ...own, ...present])) {
    const versions = [old, own, present].map(all => all.get(key))
    const [was, wanted, is] = versions.map(one => one?.pair.value ?? null)
    if (!versions.some(one => one?.isOfAgent) || wanted === is || is === was) continue
    if (wanted !== was) return stale(pair.node === undefined ? pair.name : `${pair.name} of ${pair.node}`)
    const without = withPair(root, { ...pair, id: undefined, value: null })
    root = is === null ? without : withPair(without, pair)
  }
  return root
}

function stale(what: string): Refused {
  return {
    error: `stale version: the file changes ${what}, which an agent has written since the export`,
    code: 'stale',
  }
}

/** What an export inside a run may have had: the file's own values, or those apart from the ones that are now as before the run. */
function candidates(before: Values, own: Values, present: Values): Values[] {
  const isSteady = (key: string): boolean => before.get(key)?.pair.value === present.get(key)?.pair.value
  return [
    own,
    new Map([...[...own].filter(([key]) => !isSteady(key)), ...[...present].filter(([key]) => isSteady(key))]),
  ]
}

function digestOf(values: Values): string {
  const lines = [...values].flatMap(([key, one]) => (one.isOfAgent ? [`${key} ${one.pair.value}`] : []))
  return `muster-${hash('sha256', JSON.stringify(lines.sort())).slice(0, 16)}`
}

type Values = ReadonlyMap<string, Value>

interface Value {
  readonly pair: SectionPair
  readonly isOfAgent: boolean
}

/** The permanent node attributes and the properties, by their node, set and name. */
function valuesIn(root: Element): Values {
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
