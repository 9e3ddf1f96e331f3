import type { Span } from '../core/diagnostic.ts'
import type { ConfSection } from './conf-tree.ts'
import { type Interface, readInterfaces } from './interface-options.ts'
import { type Context, type Options, options } from './options.ts'
import { type Reader, readCrypto, type TotemCrypto } from './totem-crypto.ts'
import { readTimers, type TotemTimers } from './totem-timers.ts'
import { totemWords } from './vocabulary.ts'

export type Transport = 'udpu' | 'udp' | 'knet'

/** The section `totem`, with corosync's defaults and derivations. All times are milliseconds. */
export interface TotemConf extends TotemTimers, TotemCrypto {
  readonly clusterName: string
  /** A higher version marks a newer file. */
  readonly configVersion?: number
  readonly transport: Transport
  /** UDP port of every node: the last `mcastport` of link 0, else 5405. */
  readonly port: number
  /** Token visits. */
  readonly failRecvConst: number
  readonly seqnoUnchangedConst: number
  readonly heartbeatFailuresAllowed: number
  /** Messages. */
  readonly windowSize: number
  readonly maxMessages: number
  readonly missCountConst: number
  /** The network's MTU in bytes, before corosync subtracts its own headers. */
  readonly netmtu: number
  readonly cancelTokenHoldOnRetransmit: boolean
  /** Datagrams from addresses outside the nodelist are dropped. */
  readonly blockUnlistedIps: boolean
  /** Ids that are derived from IPv4 addresses have their top bit cleared. */
  readonly clearNodeHighBit: boolean
}

export interface Totem {
  readonly conf: TotemConf
  readonly options: Options
  readonly interfaces: readonly Interface[]
  /** The address families that nodes may use, the preferred one first. */
  readonly families: readonly (4 | 6)[]
}

export function readTotem(
  sections: readonly ConfSection[],
  { nodes, root, reader }: { readonly nodes: number; readonly root: Span; readonly reader: Reader },
  context: Context,
): Totem {
  const o = options('totem', sections, totemWords, context)
  const { report } = context
  const sectionSpan = sections[0]?.nameSpan ?? root
  checkVersion(o, sectionSpan, context)
  const transport = (o.text('transport') ?? 'knet') as Transport
  const crypto = readCrypto(o, transport, reader, report)
  const nodeid = o.span('nodeid')
  if (nodeid) report.warn('CF020', nodeid, 'nodeid has no effect in totem', 'it belongs in each node of the nodelist')
  const interfaces = readInterfaces(sections, context)
  const conf: TotemConf = {
    clusterName: o.text('cluster_name') ?? '',
    ...(o.given('config_version') && {
      configVersion: Math.min(o.number('config_version') ?? 0, Number.MAX_SAFE_INTEGER),
    }),
    transport,
    port: interfaces.find(({ link }) => link === 0)?.options.count('mcastport') ?? 5405,
    ...readTimers(o, nodes, report),
    failRecvConst: o.count('fail_recv_const') ?? 2500,
    seqnoUnchangedConst: o.count('seqno_unchanged_const') ?? 30,
    heartbeatFailuresAllowed: o.number('heartbeat_failures_allowed') ?? 0,
    windowSize: o.count('window_size') ?? 50,
    maxMessages: o.count('max_messages') ?? 17,
    missCountConst: o.count('miss_count_const') ?? 5,
    netmtu: o.count('netmtu') ?? 1500,
    cancelTokenHoldOnRetransmit: o.text('cancel_token_hold_on_retransmit') === 'yes',
    blockUnlistedIps: o.text('block_unlisted_ips') !== 'no',
    clearNodeHighBit: o.text('clear_node_high_bit') === 'yes',
    ...crypto,
  }
  return { conf, options: o, interfaces, families: familiesOf(o.text('ip_version'), transport) }
}

function checkVersion(o: Options, sectionSpan: Span, { report }: Context): void {
  const span = o.span('version')
  const hint = 'write version: 2'
  if (!span) report.error('CF023', sectionSpan, 'totem has no version; corosync does not start', hint)
  else if (o.number('version') !== undefined && o.number('version') !== 2)
    report.error('CF010', span, `version must be 2, not ${o.number('version')}`, hint)
}

function familiesOf(version: string | undefined, transport: Transport): readonly (4 | 6)[] {
  const chosen = version ?? (transport === 'udp' ? 'ipv4' : 'ipv6-4')
  return chosen === 'ipv4' ? [4] : chosen === 'ipv6' ? [6] : chosen === 'ipv4-6' ? [4, 6] : [6, 4]
}
