import type { Random } from '../../../core/random.ts'
import { type CorosyncConf, readCorosyncConf } from '../../../formats/corosync-conf.ts'
import type { SiteSetup } from '../setup.ts'

interface Ring {
  readonly names: readonly string[]
  /** The site's number, from 1. */
  readonly site: number
  readonly token: number
  /** The probability of knet with two links. */
  readonly knetShare: number
}

const section = (name: string, ...lines: string[]): string => [`${name} {`, ...lines, '}\n'].join('\n')

/** Draws a corosync.conf. In some seeds, a reload lengthens the token timeout and makes the second link the preferred one. */
export function drawConf(r: Random, { names, site, token, knetShare }: Ring): Pick<SiteSetup, 'conf' | 'otherConf'> {
  const knet = names.length > 1 && r.chance(knetShare)
  const crypto = knet && r.chance(0.3) ? ['crypto_cipher: aes256', 'crypto_hash: sha256'] : []
  const transport = knet
    ? ['transport: knet', `link_mode: ${r.pick(['passive', 'passive', 'active'])}`]
    : ['transport: udpu']
  const nodes = names.map((name, i) => {
    const links = (knet ? [0, 1] : [0]).map(link => `ring${link}_addr: 10.${link}.${site}.${i + 1}`)
    return section('node', `name: ${name}`, `nodeid: ${i + 1}`, ...links)
  })
  // Most seeds hold an idle token early, because its rotations are the most expensive part of a run.
  const idling = r.chance(0.95) ? ['seqno_unchanged_const: 1', 'merge: 1000'] : []
  const quorum = section('quorum', 'provider: corosync_votequorum', ...drawQuorum(r, names.length))

  function confWith(timeout: number, ...more: string[]): CorosyncConf {
    const timers = [`token: ${timeout}`, 'token_coefficient: 0', ...idling]
    const totem = section('totem', 'version: 2', 'cluster_name: simulated', ...transport, ...crypto, ...timers, ...more)
    return readCorosyncConf(totem + section('nodelist', ...nodes) + quorum, 'corosync.conf', 'Muster')
      .conf as CorosyncConf
  }
  const preference = knet ? [section('interface', 'linknumber: 1', 'knet_link_priority: 2')] : []
  return { conf: confWith(token), ...(r.chance(0.2) && { otherConf: confWith(1.2 * token, ...preference) }) }
}

function drawQuorum(r: Random, size: number): string[] {
  if (size % 2 === 0 && r.chance(0.25))
    return [section('device', 'model: net', 'votes: 1', section('net', 'host: qnetd', 'algorithm: ffsplit'))]
  return size === 2 && r.chance(0.9) ? ['two_node: 1', `wait_for_all: ${r.between(0, 1)}`] : []
}

/** The features of a corosync.conf, for reports. */
export function confFeatures({ knet, quorum, totem }: CorosyncConf): string[] {
  const features = { two_node: quorum.twoNode, 'quorum device': quorum.device, knet, encrypted: totem.encrypted }
  return Object.entries(features).flatMap(([name, on]) => (on ? [name] : []))
}
