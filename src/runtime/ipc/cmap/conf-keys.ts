import type { NodeId } from '../../../core/machine.ts'
import { type ConfSection, parseConf } from '../../../formats/conf-tree.ts'
import type { CorosyncConf } from '../../../formats/corosync-conf.ts'
import { report } from '../../../formats/report.ts'
import { type Kind, wholeNumber } from '../../../formats/value-kinds.ts'
import * as vocabulary from '../../../formats/vocabulary.ts'
import { type Entries, type IntegerType, integer, isKeyName, str, textOf, u32, type Value } from './values.ts'

/** Parses a file that has already been validated. */
export function sectionsOf(text: string): ConfSection {
  return parseConf(text, report(''))
}

/**
 * The keys that corosync derives from a corosync.conf, with their types (cmap_keys(7)). `access.ts` handles `uidgid`. `totem.key` is
 * omitted, so that clients cannot read the cluster's secret.
 */
export function fileKeys(root: ConfSection): Map<string, Value> {
  const keys = new Map<string, Value>()
  const put = (key: string, text: string) => isKeyName(key) && key !== 'totem.key' && keys.set(key, typed(key, text))

  function walk({ keys: own, sections }: ConfSection, prefix: string): void {
    for (const { name, value } of own) put(prefix + name, value)
    let nodes = 0
    for (const inner of sections) {
      const path = prefix + inner.name
      if (path === 'nodelist.node' || path === 'satellites.satellite') walk(inner, `${path}.${nodes++}.`)
      else if (path === 'totem.interface') link(inner)
      else if (path === 'logging.logger_subsys' || path === 'logging.logging_daemon') logger(inner)
      else if (path !== 'uidgid') walk(inner, `${path}.`)
    }
  }

  /** As in corosync, an unknown option of a link is stored without the link's number. */
  function link(section: ConfSection): void {
    const prefix = `totem.interface.${wholeNumber(last(section, 'linknumber') ?? '') ?? 0}.`
    for (const { name, value } of section.keys) {
      const known = Object.hasOwn(vocabulary.interfaceWords.keys, name) && name !== 'ringnumber'
      if (name !== 'linknumber') put((known ? prefix : 'totem.interface.') + name, value)
    }
    const members = section.sections.flatMap(one => (one.name === 'member' ? one.keys : []))
    for (const [i, { value }] of members.toReversed().entries()) put(`${prefix}member.${i}`, value)
  }

  function logger(section: ConfSection): void {
    const daemon = section.name === 'logging_daemon' ? last(section, 'name') : 'corosync'
    const subsystem = last(section, 'subsys')
    const own = daemon === 'corosync'
    const path = own
      ? ['logging', subsystem && 'logger_subsys', subsystem]
      : ['logging.logging_daemon', daemon, subsystem]
    for (const { name, value } of section.keys)
      if (!(own && name === 'name' && section.name === 'logging_daemon'))
        put([...path, name].filter(Boolean).join('.'), value)
  }

  walk(root, '')
  return keys
}

function last({ keys }: ConfSection, name: string): string | undefined {
  return keys.findLast(key => key.name === name)?.value
}

function typed(key: string, text: string): Value {
  const type = typeOfKey(key)
  const [, digits] = /^\s*\+?(-?\d+)$/.exec(text) ?? []
  return type === 'str' || digits === undefined ? str(text) : integer(type, BigInt(digits))
}

const vocabularies: readonly (readonly [section: RegExp, known: vocabulary.Vocabulary])[] = [
  [/^totem$/, vocabulary.totemWords],
  [/^totem\.interface\.\d+$/, vocabulary.interfaceWords],
  [/^nodelist\.node\.\d+$/, vocabulary.nodeWords],
  [/^satellites$/, vocabulary.satellitesWords],
  [/^satellites\.satellite\.\d+$/, vocabulary.satelliteWords],
  [/^quorum$/, vocabulary.quorumWords],
  [/^quorum\.device$/, vocabulary.deviceWords],
  [/^resources$/, vocabulary.resourcesWords],
  [/^resources\.(system|process)(\.\w+)?$/, vocabulary.watchedWords],
]

/** As in corosync, an unknown key is a string. */
export function typeOfKey(key: string): IntegerType | 'str' {
  const dot = key.lastIndexOf('.')
  const known = vocabularies.find(([section]) => section.test(key.slice(0, dot)))?.[1].keys ?? {}
  const name = key.slice(dot + 1)
  const kind = Object.hasOwn(known, name) ? (known[name] as Kind) : undefined
  if (kind?.takes === 'flag') return 'u8'
  if (kind?.takes === 'long number') return 'u64'
  if (kind?.takes !== 'number') return 'str'
  return kind.least < 0 ? 'i32' : kind.most <= 0xff ? 'u8' : kind.most <= 0xffff ? 'u16' : 'u32'
}

/** The keys that corosync adds to those of the file: node ids, and the local node's position and addresses (not on a satellite). */
export function derivedKeys(file: Entries, { nodes }: CorosyncConf, self: NodeId): Entries {
  const keys = new Map(nodes.map(({ id }, i) => [`nodelist.node.${i}.nodeid`, u32(id)]))
  const position = nodes.findIndex(({ id }) => id === self)
  if (position < 0) return keys
  keys.set('nodelist.local_node_pos', u32(position))
  for (let link = 0; link < 8; link++) {
    const address = file.get(`nodelist.node.${position}.ring${link}_addr`)
    if (address) keys.set(`totem.interface.${link}.bindnetaddr`, address)
  }
  return keys
}

/** `runtime.config.totem.*`: the options with their defaults and derivations. */
export function effectiveKeys(file: Entries, { totem, knet }: CorosyncConf): Entries {
  const given = (name: string) => {
    const value = file.get(`totem.${name}`)
    return Number((value && textOf(value)) ?? 0)
  }
  const numbers = {
    block_unlisted_ips: totem.blockUnlistedIps,
    cancel_token_hold_on_retransmit: totem.cancelTokenHoldOnRetransmit,
    consensus: totem.consensus,
    downcheck: totem.downcheck,
    fail_recv_const: totem.failRecvConst,
    heartbeat_failures_allowed: totem.heartbeatFailuresAllowed,
    hold: totem.hold,
    join: totem.join,
    knet_compression_threshold: given('knet_compression_threshold'),
    knet_mtu: given('knet_mtu'),
    knet_pmtud_interval: given('knet_pmtud_interval') || 30,
    max_messages: totem.maxMessages,
    max_network_delay: totem.maxNetworkDelay,
    merge: totem.merge,
    miss_count_const: totem.missCountConst,
    send_join: totem.sendJoin,
    seqno_unchanged_const: totem.seqnoUnchangedConst,
    token: totem.token,
    token_retransmit: totem.tokenRetransmit,
    token_retransmits_before_loss_const: given('token_retransmits_before_loss_const') || 4,
    token_warning: totem.tokenWarning,
    window_size: totem.windowSize,
  }
  const values: (readonly [string, Value])[] = [
    ...Object.entries(numbers).map(([name, number]) => [name, u32(number)] as const),
    ['knet_compression_level', integer('i32', given('knet_compression_level'))],
    ['knet_compression_model', file.get('totem.knet_compression_model') ?? str('none')],
    ...(knet?.links ?? []).flatMap(({ link, pingInterval, pingTimeout }) => [
      [`interface.${link}.knet_ping_interval`, u32(pingInterval)] as const,
      [`interface.${link}.knet_ping_timeout`, u32(pingTimeout)] as const,
    ]),
  ]
  return new Map(values.map(([name, value]) => [`runtime.config.totem.${name}`, value]))
}
