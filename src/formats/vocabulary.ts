import type { Kind } from './value-kinds.ts'

/** The keys and subsections that a section may contain, in the order of corosync.conf(5). */
export interface Vocabulary {
  readonly keys: Readonly<Record<string, Kind>>
  readonly sections: readonly string[]
}

const text: Kind = { takes: 'text' }
const own: Kind = { takes: 'own text' }
const flag: Kind = { takes: 'flag' }
const long: Kind = { takes: 'long number' }
const upTo = (most: number): Kind & { takes: 'number' } => ({ takes: 'number', least: 0, most })
const [byte, short, number] = [upTo(0xff), upTo(0xffff), upTo(0xffff_ffff)]
const time: Kind = { ...number, unit: 'ms' }
/** For these kinds, 0 selects the default. */
const count: Kind = { ...number, zeroIsNone: true }
const timer: Kind = { ...count, unit: 'ms' }

const oneOf = (...of: readonly string[]): Kind => ({ takes: 'word', of, last: false })
const lastOneOf = (...of: readonly string[]): Kind => ({ takes: 'word', of, last: true })
const yesElseNo: Kind = { takes: 'loose word', of: ['yes', 'no'], otherwise: 'no' }
const yesOrNo = oneOf('yes', 'no')

/** These vocabularies cover corosync.conf(5) and votequorum(5), including keys that Muster does not use. */
export const rootWords: Vocabulary = {
  keys: {},
  sections: [
    'totem',
    'nodelist',
    'satellites',
    'quorum',
    'logging',
    'system',
    'resources',
    'nozzle',
    'uidgid',
    'service',
    'aisexec',
    'qb',
  ],
}

export const totemWords: Vocabulary = {
  keys: {
    version: { ...number, hint: 'write version: 2' },
    cluster_name: text,
    // pcs writes this key for its own use.
    cluster_uuid: text,
    transport: lastOneOf('udpu', 'udp', 'knet'),
    token: timer,
    token_coefficient: time,
    token_warning: number,
    token_retransmit: timer,
    hold: timer,
    token_retransmits_before_loss_const: count,
    join: timer,
    send_join: time,
    consensus: timer,
    merge: timer,
    downcheck: timer,
    fail_recv_const: count,
    seqno_unchanged_const: count,
    heartbeat_failures_allowed: number,
    max_network_delay: timer,
    window_size: count,
    max_messages: count,
    miss_count_const: count,
    cancel_token_hold_on_retransmit: yesElseNo,
    nodeid: number,
    clear_node_high_bit: yesElseNo,
    ip_version: oneOf('ipv4', 'ipv6', 'ipv4-6', 'ipv6-4'),
    ip_dscp: text,
    link_mode: lastOneOf('passive', 'active', 'rr'),
    rrp_mode: text,
    rrp_token_expired_timeout: number,
    rrp_problem_count_timeout: number,
    rrp_problem_count_threshold: number,
    rrp_problem_count_mcast_threshold: number,
    rrp_autorecovery_check_timeout: number,
    netmtu: count,
    config_version: long,
    crypto_model: oneOf('nss', 'openssl'),
    crypto_cipher: oneOf('none', 'aes256', 'aes192', 'aes128'),
    crypto_hash: oneOf('none', 'md5', 'sha1', 'sha256', 'sha384', 'sha512'),
    crypto_type: text,
    secauth: { takes: 'loose word', of: ['on', 'off'], otherwise: 'off' },
    keyfile: text,
    key: text,
    block_unlisted_ips: { takes: 'loose word', of: ['yes', 'no'], otherwise: 'yes' },
    vsftype: text,
    threads: number,
    knet_mtu: number,
    knet_pmtud_interval: count,
    knet_compression_model: oneOf('zlib', 'lz4', 'lz4hc', 'lzo2', 'lzma', 'bzip2', 'zstd'),
    knet_compression_threshold: number,
    knet_compression_level: { takes: 'number', least: -0x8000_0000, most: 0x7fff_ffff },
  },
  sections: ['interface'],
}

export const interfaceWords: Vocabulary = {
  keys: {
    linknumber: byte,
    /** A key of corosync 2, which corosync 3 ignores. */
    ringnumber: own,
    bindnetaddr: own,
    mcastaddr: own,
    mcastport: short,
    broadcast: yesElseNo,
    ttl: byte,
    knet_link_priority: byte,
    knet_ping_interval: number,
    knet_ping_timeout: number,
    knet_ping_precision: number,
    knet_pong_count: number,
    knet_transport: lastOneOf('udp', 'sctp'),
  },
  sections: ['member'],
}

export const memberWords: Vocabulary = { keys: { memberaddr: text }, sections: [] }

/** These keys are Muster's own; corosync ignores them. `muster setup` gives out only ids above `highest_nodeid`. */
export const nodelistWords: Vocabulary = { keys: { dynamic: flag, highest_nodeid: number }, sections: ['node'] }

export const nodeWords: Vocabulary = {
  keys: {
    ring0_addr: own,
    ring1_addr: own,
    ring2_addr: own,
    ring3_addr: own,
    ring4_addr: own,
    ring5_addr: own,
    ring6_addr: own,
    ring7_addr: own,
    /** Listed only so that it can be reported as an error: links are numbered 0 to 7. */
    ring8_addr: own,
    nodeid: { ...number, hint: 'give each node a unique number, starting at 1' },
    name: text,
    quorum_votes: number,
    satellite_capacity: number,
  },
  sections: [],
}

const port: Kind = { ...short, least: 1 }
/** Muster's own, like `satellite_capacity`; corosync ignores them. */
export const satellitesWords: Vocabulary = {
  keys: { keyfile: text, port, capacity: number, highest_nodeid: number },
  sections: ['satellite'],
}
export const satelliteWords: Vocabulary = {
  keys: { nodeid: { ...number, least: 1 }, name: text, addr: own, port, parents: own },
  sections: [],
}

export const quorumWords: Vocabulary = {
  keys: {
    provider: own,
    expected_votes: number,
    votes: number,
    two_node: flag,
    wait_for_all: flag,
    last_man_standing: flag,
    last_man_standing_window: time,
    auto_tie_breaker: flag,
    auto_tie_breaker_node: own,
    allow_downscale: flag,
    expected_votes_tracking: flag,
    leaving_timeout: time,
    cancel_wait_for_all: own,
  },
  sections: ['device'],
}

/** `net`, `disk` and `heuristics` belong to the device's own program, and so do their keys. */
export const deviceWords: Vocabulary = {
  keys: { model: text, votes: number, timeout: time, sync_timeout: time, master_wins: flag },
  sections: ['net', 'disk', 'heuristics'],
}

const onOrOff = lastOneOf('on', 'off')
const switched = lastOneOf('yes', 'no', 'on', 'off')
const priority: Kind = {
  takes: 'word',
  of: ['alert', 'crit', 'debug', 'emerg', 'err', 'error', 'info', 'notice', 'warning'],
  last: true,
  anyCase: true,
}
const facilities = [
  'daemon',
  'auth',
  'authpriv',
  'cron',
  'ftp',
  'kern',
  'lpr',
  'mail',
  'news',
  'syslog',
  'user',
  'uucp',
]
const locals = Array.from({ length: 8 }, (_, i) => `local${i}`)

const loggerKeys: Vocabulary['keys'] = {
  to_stderr: switched,
  to_syslog: switched,
  to_logfile: switched,
  to_file: switched,
  logfile: text,
  logfile_priority: priority,
  syslog_facility: lastOneOf(...facilities, ...locals),
  syslog_priority: priority,
  syslog_level: priority,
  debug: lastOneOf('on', 'off', 'trace'),
}
export const loggingWords: Vocabulary = {
  keys: {
    ...loggerKeys,
    timestamp: lastOneOf('on', 'off', 'hires'),
    fileline: onOrOff,
    function_name: onOrOff,
    blackbox: onOrOff,
  },
  sections: ['logger_subsys', 'logging_daemon'],
}
/** The global keys (`timestamp`, `fileline`, `function_name`) have no effect here. */
export const subsystemWords: Vocabulary = {
  keys: { ...loggerKeys, subsys: text, timestamp: text, fileline: text, function_name: text },
  sections: [],
}
export const daemonWords: Vocabulary = { keys: { ...subsystemWords.keys, name: text }, sections: [] }

export const systemWords: Vocabulary = {
  keys: {
    qb_ipc_type: oneOf('native', 'shm', 'socket'),
    sched_rr: yesOrNo,
    priority: text,
    move_to_root_cgroup: oneOf('yes', 'no', 'auto'),
    allow_knet_handle_fallback: yesOrNo,
    state_dir: text,
  },
  sections: [],
}

export const resourcesWords: Vocabulary = {
  keys: { watchdog_timeout: number, watchdog_device: text },
  sections: ['system', 'process'],
}
/** The keys of `resources.system`, `resources.process` and their subsections. */
export const watchedWords: Vocabulary = {
  keys: { poll_period: long, max: text, recovery: text },
  sections: ['load_15min', 'memory_used'],
}

/** The users and groups that may connect. Their existence depends on the host, and is not checked. */
export const uidgidWords: Vocabulary = { keys: { uid: text, gid: text }, sections: [] }

const homes: readonly (readonly [string, Vocabulary])[] = [
  ['totem', totemWords],
  ['quorum', quorumWords],
  ['nodelist.node', nodeWords],
  ['quorum.device', deviceWords],
  ['totem.interface', interfaceWords],
  ['logging', loggingWords],
  ['system', systemWords],
]

/** Returns the section that a misplaced key belongs in. */
export function homeOf(key: string): string | undefined {
  return homes.find(([, words]) => Object.hasOwn(words.keys, key))?.[0]
}

/** Returns a hint that says where a misplaced section belongs. */
export function homeOfSection(name: string): string | undefined {
  if (rootWords.sections.includes(name)) return 'it belongs at the top level: is a } missing above?'
  const all: readonly (readonly [string, Vocabulary])[] = [
    ...homes,
    ['nodelist', nodelistWords],
    ['satellites', satellitesWords],
  ]
  const home = all.find(([, words]) => words.sections.includes(name))?.[0]
  return home && `it belongs in ${home}`
}
