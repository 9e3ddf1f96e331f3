import { applicable, usersOf } from '../../../../gen/cluster/fence-levels.ts'
import type { NodeEntry } from '../../../../gen/policy/cib.ts'
import { schedule } from '../../../../gen/policy/scheduler.ts'
import { emptyContext, merged, type NameValueSet, type Rule } from '../../../../gen/policy/values.ts'
import type { FixedSetup } from '../../../../gen/survival/faults.ts'
import type { Device } from '../../../../gen/survival/fencer.ts'
import { defaultVoting, type Voting } from '../../../../gen/survival/quorum.ts'
import { List, mapOf, rec, setOf } from '../../../core/value.ts'
import { readMs, readNumber } from '../../../formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../../../formats/cib/xml.ts'
import { devicesOf, isReal } from '../../../policy/devices.ts'
import type { Document } from '../../../policy/document.ts'
import type { PolicyInput } from '../../../policy/input.ts'
import { knownAgent } from '../../../policy/known-agents.ts'
import { parametersIn } from '../../../policy/parameters.ts'
import { make, valuesOf } from '../../../policy/records.ts'
import { matchingLevels } from '../../../policy/topology.ts'

type Texts = ReadonlyMap<string, string>

/**
 * Extracts the parts of a CIB that the scheduler does not read: how nodes are fenced, and which attributes agents set. Watchdog
 * fencing relies on the loss of quorum, so it does not count with two_node.
 */
export function siteOf(document: Document, input: PolicyInput, voting?: Voting): FixedSetup {
  const find = parametersIn(document, input.resources, mapOf<string, never>([]))
  const parameters = (name: string): Texts => find(name)?.parameters ?? new Map()
  const hosts = setOf(input.nodes.flatMap(({ kind }, host) => (kind === 'cluster' ? host : [])))
  const { twoNode, tieBreakers } = voting ?? defaultVoting(hosts)
  const fencer = rec({
    levels: levelsOf(document, input, parameters),
    watchdog: asksForWatchdog(input) && !(twoNode && tieBreakers.size === 0),
    priorities: isSet(input, 'priority-fencing-delay'),
  })
  const pings = pingAttributes(document, input)
  return rec({
    fencer,
    attributes: new List(input.cib.nodes.items.map(node => new List([...node.transient, ...pings]))),
  })
}

export function asksForWatchdog(input: PolicyInput): boolean {
  return isSet(input, 'stonith-watchdog-timeout') || isSet(input, 'fencing-watchdog-timeout')
}

function isSet({ cib }: PolicyInput, option: string): boolean {
  return (merged(cib.settings, emptyContext).get(option)?.number ?? 0) !== 0
}

/** The attributes that the search gives to each node that starts. */
export function pingAttributes(document: Document, input: PolicyInput): readonly NameValueSet[] {
  const find = parametersIn(document, input.resources, mapOf<string, never>([]))
  return input.resources.flatMap(({ entry }) =>
    /^pingd?$/.test(entry.type) ? pingAttribute(find(entry.name)?.parameters ?? new Map()) : [],
  )
}

/** The attribute of a ping resource that reaches all its hosts. */
function pingAttribute(params: Texts): NameValueSet {
  const hosts = (params.get('host_list') ?? '').trim().split(/\s+/).length
  const value = hosts * (readNumber(params.get('multiplier') ?? '') ?? 1)
  const rule = rec({ kind: 'Known', holds: true }) as Rule
  return make.block({ rule, values: valuesOf([[params.get('name') ?? 'pingd', String(value)]]) })
}

function levelsOf(document: Document, input: PolicyInput, parameters: (name: string) => Texts) {
  const devices = devicesOf(document.root, input).filter(one => knownAgent(one.type).fencing !== 'conditional')
  if (devices.length === 0) return new List(input.nodes.map(() => List.of<List<Device>>()))
  const { work } = schedule(input.cib)
  const users = new Map(devices.map(({ name }) => [name, usersOf(work, name)]))
  return new List(
    input.nodes.map(({ name: node }, host) => {
      const able = devices.flatMap((one): Device[] => {
        const [params, hosts] = [parameters(one.name), users.get(one.name)]
        if (!hosts || !canFence(params, one.fences, node)) return []
        // A device that the parser assumed for an excerpt has an unknown delay, which is treated as random.
        const { delay, random } = delayOf(params, node)
        return [
          rec({ name: one.name, hosts, real: isReal(one), delay, random: random || one.type === 'fence_unknown' }),
        ]
      })
      const topology = applicable(
        matchingLevels(document.configuration, work.cib.nodes.at(host) as NodeEntry),
      ).items.map(one => one.items)
      const levels = topology.length > 0 ? topology : able.map(one => [one.name])
      const whole = levels.filter(level => level.every(name => able.some(one => one.name === name)))
      return new List(whole.map(level => new List(able.filter(one => level.includes(one.name)))))
    }),
  )
}

/** Whether a device can fence a node. Linux-HA's agents list their nodes in `hostlist` or `hostname`. */
function canFence(params: Texts, listed: readonly string[] | undefined, node: string): boolean {
  const names =
    listed ?? (params.get('hostlist') ?? params.get('hostname'))?.split(/[\s,]+/).map(one => one.replace(/:.*/, ''))
  return (
    params.get('pcmk_host_check') === 'none' || (names?.some(one => one.toLowerCase() === node.toLowerCase()) ?? true)
  )
}

/** `pcmk_delay_base` is a duration, or one for each node: `a:5s;b:0`. */
function delayOf(params: Texts, node: string): Pick<Device, 'delay' | 'random'> {
  const ms = (text: string | undefined) => readMs(text ?? '') ?? 0
  const bases = (params.get('pcmk_delay_base') ?? '').split(/[\s;]+/)
  const base = ms(bases.find(one => one.startsWith(`${node}:`) || !one.includes(':'))?.replace(/.*:/, ''))
  return { delay: base + ms(params.get('delay')), random: ms(params.get('pcmk_delay_max')) > base }
}

export function fencingLevels({ configuration }: Document): readonly Element[] {
  return childrenOf(within(configuration, 'fencing-topology'), 'fencing-level')
}

export function devicesIn(level: Element): readonly string[] {
  return (level.attributes.devices ?? '').split(',').map(one => one.trim())
}
