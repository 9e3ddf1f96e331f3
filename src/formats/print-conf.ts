import type { CorosyncConf } from './corosync-conf.ts'

/** The keys of a section of corosync.conf. Keys without a value are omitted. */
export type Settings = Readonly<Record<string, string | number | undefined>>

/** The parts of a corosync.conf. `inTotem` and `inQuorum` are further lines or subsections, and `more` are further sections. */
export interface ConfParts {
  readonly totem?: Settings
  readonly inTotem?: readonly string[]
  readonly more?: readonly string[]
  readonly quorum?: Settings
  readonly inQuorum?: readonly string[]
  readonly nodelist?: Settings
  readonly nodes: readonly Settings[]
}

/** Prints a corosync.conf with votequorum. All other keys that are not given keep their defaults. */
export function confText(parts: ConfParts): string {
  const { totem, inTotem = [], more = [], quorum, inQuorum = [], nodelist = {}, nodes } = parts
  return [
    section('totem', { version: 2, ...totem }, ...inTotem),
    ...more,
    section('quorum', { provider: 'corosync_votequorum', ...quorum }, ...inQuorum),
    section('nodelist', nodelist, ...nodes.map(node => section('node', node))),
  ].join('')
}

/** Prints a section with its keys, followed by the `inner` lines or subsections. */
export function section(name: string, settings: Settings, ...inner: readonly string[]): string {
  const keys = Object.entries(settings).flatMap(([key, value]) => (value === undefined ? [] : [`${key}: ${value}`]))
  const lines = [...keys, ...inner.flatMap(text => text.split('\n'))].filter(line => line !== '')
  return `${name} {\n${lines.map(line => `  ${line}\n`).join('')}}\n`
}

/**
 * Prints a configuration as a corosync.conf with its values explicit, for passing on a changed configuration. Comments and settings
 * that Muster does not use are omitted.
 */
export function printCorosyncConf(conf: CorosyncConf): string {
  const { totem, quorum, logging } = conf
  const flag = (value: boolean) => (value ? 1 : 0)
  const yes = (value: boolean) => (value ? 'yes' : 'no')
  const { device } = quorum
  const net = device?.algorithm === undefined ? '' : section('net', { algorithm: device.algorithm })
  const nodes = conf.nodes.map(({ address, id, name, votes }) =>
    section('node', { ring0_addr: address, nodeid: id, name, quorum_votes: votes }),
  )
  return [
    section(
      'totem',
      {
        version: 2,
        cluster_name: totem.clusterName || undefined,
        config_version: totem.configVersion,
        transport: totem.transport,
        crypto_cipher: totem.encrypted ? totem.cipher : totem.plain ? 'none' : undefined,
        crypto_hash: totem.encrypted ? 'sha256' : undefined,
        keyfile: totem.keyfile,
        // `token` already holds what the coefficient adds.
        token_coefficient: 0,
        token: totem.token,
        token_warning: totem.tokenWarning,
        token_retransmit: totem.tokenRetransmit,
        hold: totem.hold,
        join: totem.join,
        send_join: totem.sendJoin,
        consensus: totem.consensus,
        merge: totem.merge,
        downcheck: totem.downcheck,
        fail_recv_const: totem.failRecvConst,
        seqno_unchanged_const: totem.seqnoUnchangedConst,
        heartbeat_failures_allowed: totem.heartbeatFailuresAllowed,
        max_network_delay: totem.maxNetworkDelay,
        window_size: totem.windowSize,
        max_messages: totem.maxMessages,
        miss_count_const: totem.missCountConst,
        cancel_token_hold_on_retransmit: yes(totem.cancelTokenHoldOnRetransmit),
        block_unlisted_ips: yes(totem.blockUnlistedIps),
        clear_node_high_bit: yes(totem.clearNodeHighBit),
      },
      section('interface', { mcastport: totem.port }),
    ),
    section('nodelist', { dynamic: conf.dynamic && 1 }, ...nodes),
    section(
      'quorum',
      {
        provider: quorum.provider,
        expected_votes: quorum.expectedVotes,
        votes: quorum.votes,
        two_node: flag(quorum.twoNode),
        wait_for_all: quorum.waitForAll === undefined ? undefined : flag(quorum.waitForAll),
        auto_tie_breaker: flag(quorum.autoTieBreaker),
        auto_tie_breaker_node: quorum.autoTieBreaker ? tieBreakers(quorum.autoTieBreakerNode) : undefined,
        last_man_standing: flag(quorum.lastManStanding),
        last_man_standing_window: quorum.lastManStanding ? quorum.lastManStandingWindow : undefined,
        allow_downscale: flag(quorum.allowDownscale),
        expected_votes_tracking: flag(quorum.expectedVotesTracking),
      },
      device
        ? section(
            'device',
            { model: device.model, votes: device.votes, timeout: device.timeout, sync_timeout: device.syncTimeout },
            net,
          )
        : '',
    ),
    section('logging', {
      to_stderr: yes(logging.toStderr),
      to_logfile: yes(logging.logfile !== undefined),
      logfile: logging.logfile,
      debug: logging.debug ? 'on' : 'off',
    }),
  ].join('')
}

function tieBreakers(nodes: CorosyncConf['quorum']['autoTieBreakerNode']): string {
  return typeof nodes === 'string' ? nodes : nodes.join(' ')
}
