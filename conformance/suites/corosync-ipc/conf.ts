import type { Settings } from '../../../src/formats/print-conf.ts'
import { addressOf } from '../../lab/bridge.ts'
import { labConf } from '../../lab/hosts/lab.ts'

/** The settings of corosync.conf that vary between scenarios. */
export interface Conf {
  /** The ids in the nodelist; by default those of all hosts. */
  readonly nodes?: readonly number[]
  /** By default knet. */
  readonly transport?: 'knet' | 'udpu'
  /** Without encryption, which udpu never has. */
  readonly plain?: true
  readonly links?: 1 | 2
  readonly totem?: Settings
  readonly quorum?: Settings
  /** Text within the quorum section, such as `section('device', …)`. */
  readonly inQuorum?: string
  /** Further sections. */
  readonly more?: string
}

export function confOf(conf: Conf & Required<Pick<Conf, 'nodes'>>): string {
  const { transport = 'knet', links = 1 } = conf
  const encrypted = transport === 'knet' && !conf.plain
  const crypto = { crypto_cipher: encrypted ? 'aes256' : 'none', crypto_hash: encrypted ? 'sha256' : 'none' }
  const nodes = conf.nodes.map(id => ({
    name: `op${id}`,
    nodeid: id,
    ring0_addr: addressOf(id),
    ring1_addr: links === 2 ? addressOf(id, 1) : undefined,
  }))
  const parts = {
    totem: { transport, ...crypto, ...conf.totem },
    quorum: conf.quorum ?? {},
    inQuorum: [conf.inQuorum ?? ''],
    nodes,
  }
  return labConf(parts, { to_stderr: 'yes', to_syslog: 'no', timestamp: 'hires' }) + (conf.more ?? '')
}
