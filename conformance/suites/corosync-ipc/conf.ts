import { addressOf } from '../../lab/hosts/bridge.ts'

type Pairs = Readonly<Record<string, string | number>>

/** The settings of corosync.conf that vary between scenarios. */
export interface Conf {
  /** The ids in the nodelist; by default those of all hosts. */
  readonly nodes?: readonly number[]
  /** By default knet. */
  readonly transport?: 'knet' | 'udpu'
  /** Without encryption, which udpu never has. */
  readonly plain?: true
  readonly links?: 1 | 2
  readonly totem?: Pairs
  readonly quorum?: Pairs
  /** Text within the quorum section, such as `section('device', …)`. */
  readonly inQuorum?: string
  /** Further sections. */
  readonly more?: string
}

export function confOf(conf: Conf & Required<Pick<Conf, 'nodes'>>): string {
  const { transport = 'knet', links = 1 } = conf
  const encrypted = transport === 'knet' && !conf.plain
  const crypto = { crypto_cipher: encrypted ? 'aes256' : 'none', crypto_hash: encrypted ? 'sha256' : 'none' }
  const token = process.env.MUSTER_TOKEN ?? 3000
  const nodes = conf.nodes.map(id =>
    section('node', {
      name: `op${id}`,
      nodeid: id,
      ring0_addr: addressOf(id),
      ...(links === 2 && { ring1_addr: addressOf(id, 1) }),
    }),
  )
  return [
    section('totem', { version: 2, cluster_name: 'lab', transport, token, ...crypto, ...conf.totem }),
    section('system', { sched_rr: 'no', move_to_root_cgroup: 'no' }),
    section('logging', { to_stderr: 'yes', to_syslog: 'no', timestamp: 'hires' }),
    section('resources', { watchdog_device: 'off' }),
    section('quorum', { provider: 'corosync_votequorum', ...conf.quorum }, conf.inQuorum ?? ''),
    section('nodelist', {}, ...nodes),
    conf.more ?? '',
  ].join('')
}

export function section(name: string, pairs: Pairs, ...inner: readonly string[]): string {
  const lines = Object.entries(pairs).map(([key, value]) => `${key}: ${value}\n`)
  return `${name} {\n${[...lines, ...inner].join('').replace(/^(?=.)/gm, '  ')}}\n`
}
