import type { Diagnostic, Span } from '../../core/diagnostic.ts'
import { canonicalAddress } from '../../formats/addresses.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { MAX_MESSAGE } from '../../formats/knet/frame.ts'
import { usableKnet, whyNotKnet } from '../ring/knet/settings.ts'
import { largestUdp } from './configure.ts'

/** The longest delay of Node's timers. */
const maxTimerMs = 0x7fff_ffff
const minPacket = 256

type Report = (severity: Diagnostic['severity'], code: string, paths: string, message: string, hint?: string) => void

/** Reports where Muster differs from corosync: errors for settings that it cannot run, and warnings for those that it ignores. */
export function checkRunnable(conf: CorosyncConf): Diagnostic[] {
  const found: Diagnostic[] = []
  const start: Span = { start: 0, end: 0, line: 1, column: 1 }
  const report: Report = (severity, code, paths, message, hint) => {
    const span = paths.split(' ').flatMap(path => conf.spans.get(path) ?? [])[0] ?? start
    found.push({ severity, code, message, file: conf.file, span, ...(hint !== undefined && { hint }) })
  }
  if (usableKnet(conf)) checkKnetLinks(conf, report)
  else checkUdpu(conf, report)
  checkTimers(conf, report)
  checkNodes(conf, report)
  return found
}

function checkKnetLinks({ knet, spans }: CorosyncConf, report: Report): void {
  for (const [link, path] of new Map([...spans.keys()].map(path => [/ring([1-7])_addr$/.exec(path)?.[1], path]))) {
    const found = knet?.links.find(one => one.link === Number(link))
    if (link === undefined || found?.sctp === false) continue
    const why = found ? 'Muster does not support SCTP' : 'not every node has an address on it'
    report('warning', 'CF019', `totem.interface.${link}.knet_transport ${path}`, `link ${link} is not used: ${why}`)
  }
}

function checkUdpu({ totem, knet, nodes, spans }: CorosyncConf, report: Report): void {
  if (totem.transport !== 'udpu') {
    const message = `${knet ? whyNotKnet(knet) : 'Muster does not support multicast'}: nodes use udpu, not ${totem.transport}`
    report('warning', 'CF019', 'totem.transport totem.version', message)
  }
  if (totem.encrypted) {
    const message = 'Muster uses its own encryption here, which corosync nodes cannot decrypt'
    report('warning', 'CF019', 'totem.crypto_cipher totem.crypto_hash totem.secauth', message)
  }
  const further = [...spans.keys()].find(path => /ring[1-7]_addr$/.test(path))
  if (further !== undefined && nodes.length > 0)
    report('warning', 'CF019', further, 'over udpu Muster uses ring0_addr alone; further links are not used')
}

function checkTimers({ totem, knet, spans }: CorosyncConf, report: Report): void {
  const { token, tokenRetransmit, hold, join, consensus, merge } = totem
  const timers = { token, token_retransmit: tokenRetransmit, hold, join, consensus, merge }
  for (const [name, value] of Object.entries(timers)) {
    if (value <= maxTimerMs) continue
    const path = spans.has(`totem.${name}`) ? `totem.${name}` : 'totem.token'
    const hint = `write ${path.slice(6)}: ${path === `totem.${name}` ? maxTimerMs : 10_000} or less`
    report('error', 'CF026', path, `a Muster node does not accept a ${name} of ${value} ms`, hint)
  }
  const maxPacket = knet ? MAX_MESSAGE : largestUdp
  if (totem.netmtu >= minPacket && totem.netmtu <= maxPacket) return
  const message = `a Muster node accepts a netmtu from ${minPacket} to ${maxPacket}, not ${totem.netmtu}`
  report('error', 'CF026', 'totem.netmtu', message, 'write netmtu: 1500')
}

function checkNodes({ nodes }: CorosyncConf, report: Report): void {
  const known = new Set<string>()
  for (const [i, { address, standIn }] of nodes.entries()) {
    const path = `nodelist.node.${i}.ring0_addr`
    if (standIn)
      report('error', 'CF026', path, `a Muster node needs the nodeid of ${address}`, 'add nodeid: … to the node')
    const canonical = canonicalAddress(address)
    if (known.has(canonical)) {
      const hint = 'give each node its own address'
      report('error', 'CF026', path, `two Muster nodes cannot share ${address}`, hint)
    }
    known.add(canonical)
  }
}
