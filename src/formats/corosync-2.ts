import type { Span } from '../core/diagnostic.ts'
import type { ConfKey, ConfSection } from './conf-tree.ts'
import { maxNodes } from './nodelist-options.ts'
import { wholeNumber } from './value-kinds.ts'

/** A corosync 2 configuration, translated to the equivalent tree for corosync 3. */
interface Translated {
  readonly root: ConfSection
  /** Describes any value that had to be assumed. */
  readonly assumption?: string
}

const onlyIn3 = /^(?:knet_|link_mode$|linknumber$|ring[2-7]_addr$)/
const onlyIn2 = /^(?:rrp_|ringnumber$|bindnetaddr$|memberaddr$)/
/** The second ring and encryption do not affect quorum. */
const dropped = /^(?:rrp_|crypto_|secauth$|ring1_addr$|ringnumber$|bindnetaddr$|nodeid$)/

/** Returns `undefined` if the file shows no sign of corosync 2, or corosync 2 would reject it. Follows exec/totemconfig.c of 2.4.6. */
export function fromCorosync2(root: ConfSection): Translated | undefined {
  const keys = keysIn(root)
  const value = (name: string) => keys.findLast(one => one.name === name)?.value
  const has = (pattern: RegExp) => keys.some(one => pattern.test(one.name))
  const transport = value('transport')
  if (has(onlyIn3) || !(transport === undefined ? has(onlyIn2) : /^udpu?$/.test(transport))) return undefined
  if (isRefusedBy2(root)) return undefined
  const sections = root.sections.map(one =>
    one.name === 'totem' ? totemOf(one) : one.name === 'nodelist' ? nodelistOf(one) : one,
  )
  if (root.sections.some(one => one.name === 'nodelist')) return { root: { ...root, sections } }
  const votes = keys.findLast(one => one.name === 'expected_votes')
  const count = (wholeNumber(votes?.value ?? '') ?? 0) / (wholeNumber(value('votes') ?? '') || 1)
  if (!votes || !Number.isInteger(count) || count < 1 || count > maxNodes) return undefined
  const at = votes.valueSpan
  const nodes = Array.from({ length: count }, (_, i) =>
    sectionAt(at, 'node', [
      keyAt(at, 'nodeid', String(i + 1)),
      keyAt(at, 'ring0_addr', `node${i + 1}`),
      keyAt(at, 'quorum_votes', value('votes') ?? '1'),
    ]),
  )
  return {
    root: { ...root, sections: [...sections, sectionAt(at, 'nodelist', [], nodes)] },
    assumption: `there is no nodelist: assuming ${count} equal nodes, from expected_votes`,
  }
}

/** Applies corosync 2's checks to the keys that the translation drops or supplies. */
function isRefusedBy2(root: ConfSection): boolean {
  const totem = root.sections.find(one => one.name === 'totem')
  const inTotem = (name: string) => valueIn(totem, name)
  const nodeKeys = root.sections.filter(one => one.name === 'nodelist').flatMap(keysIn)
  const interfaces = (totem?.sections ?? []).filter(one => one.name === 'interface')
  const ringOf = (one: ConfSection) => valueIn(one, 'ringnumber') ?? '0'
  const rings = new Set([
    ...interfaces.filter(one => valueIn(one, 'bindnetaddr') !== undefined).map(ringOf),
    ...nodeKeys.flatMap(({ name }) => /^ring(\d+)_addr$/.exec(name)?.[1] ?? []),
  ])
  const mode = inTotem('rrp_mode') ?? 'none'
  const most = mode === 'none' ? 1 : mode === 'active' || mode === 'passive' ? 2 : 0
  if (rings.size === 0 || rings.size > most || [...rings].some(one => Number(one) > 1)) return true
  const isPlain = (name: string) => (inTotem(name) ?? (inTotem('secauth') === 'off' ? 'none' : '')) === 'none'
  if (isPlain('crypto_hash') && !isPlain('crypto_cipher')) return true
  if (inTotem('transport') === 'udpu') return interfaces.some(one => (valueIn(one, 'ttl') ?? '1') !== '1')
  if (interfaces.some(one => valueIn(one, 'broadcast') === 'yes')) return false
  const [first, second] = [...rings].map(ring => {
    const section = interfaces.find(one => ringOf(one) === ring)
    return { address: valueIn(section, 'mcastaddr'), port: Number(valueIn(section, 'mcastport') ?? 5405) }
  })
  // Without an address, one is derived from the cluster's name and the ring's number.
  if (inTotem('cluster_name') === undefined && [first, second].some(one => one && !one.address)) return true
  return first?.address !== undefined && first.address === second?.address && Math.abs(first.port - second.port) <= 1
}

function valueIn(section: ConfSection | undefined, name: string): string | undefined {
  return section?.keys.findLast(one => one.name === name)?.value
}

function keysIn({ keys, sections }: ConfSection): readonly ConfKey[] {
  return [...keys, ...sections.flatMap(keysIn)]
}

/** The defaults of corosync 2 come first, so that the file's own values win. */
function totemOf(totem: ConfSection): ConfSection {
  const defaults = Object.entries({ transport: 'udp', token: '1000', cluster_name: 'unnamed' })
    .filter(([name]) => !totem.keys.some(one => one.name === name))
    .map(([name, value]) => keyAt(totem.nameSpan, name, value))
  const sections = totem.sections
    .filter(one => !one.keys.some(({ name, value }) => name === 'ringnumber' && value !== '0'))
    .map(one => ({ ...one, keys: one.keys.filter(({ name }) => !dropped.test(name) && name !== 'ttl'), sections: [] }))
  return { ...totem, keys: [...defaults, ...totem.keys.filter(one => !dropped.test(one.name))], sections }
}

function nodelistOf(list: ConfSection): ConfSection {
  const sections = list.sections.map(one => ({ ...one, keys: one.keys.filter(({ name }) => name !== 'ring1_addr') }))
  return { ...list, sections }
}

function keyAt(span: Span, name: string, value: string): ConfKey {
  return { name, value, nameSpan: span, valueSpan: span }
}

function sectionAt(
  nameSpan: Span,
  name: string,
  keys: readonly ConfKey[],
  sections: readonly ConfSection[] = [],
): ConfSection {
  return { name, nameSpan, keys, sections }
}
