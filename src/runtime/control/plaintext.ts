import { isIP } from 'node:net'
import type { Diagnostic } from '../../core/diagnostic.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { isLoopback } from './metrics-server.ts'

const remedy =
  'set `crypto_cipher: aes256` and `crypto_hash: sha256` in `totem` to encrypt it, or `crypto_cipher: none` to allow plaintext'

/** An address of the ring beyond loopback, if there is one. `resolved` replaces those of link 0; any other host name counts as remote. */
export function remoteAddressOf({ nodes, knet }: CorosyncConf, resolved?: Iterable<string>): string | undefined {
  const further = (knet?.links ?? []).flatMap(({ link, addresses }) => (link === 0 ? [] : addresses))
  return [...(resolved ?? nodes.map(one => one.address)), ...further.map(one => one.address)].find(address =>
    isIP(address) === 0 ? address !== 'localhost' : !isLoopback(address),
  )
}

/** Why a node refuses to reach this address: the file chooses neither a key nor plaintext. */
export function plaintextRefusal(conf: CorosyncConf, remote: string | undefined): string | undefined {
  const risk = riskOf(conf, remote)
  return risk && `${conf.file}: ${risk}; ${remedy}`
}

/** The same for `muster check`, which also checks the files of clusters that run corosync. */
export function plaintextWarnings(conf: CorosyncConf): Diagnostic[] {
  const risk = riskOf(conf, remoteAddressOf(conf))
  if (risk === undefined) return []
  const span = conf.spans.get('totem.version') ?? { start: 0, end: 0, line: 1, column: 1 }
  const message = `a Muster node refuses this file: ${risk}`
  return [{ severity: 'warning', code: 'CF028', message, file: conf.file, span, hint: remedy }]
}

function riskOf({ totem }: CorosyncConf, remote: string | undefined): string | undefined {
  return totem.encrypted || totem.plain || remote === undefined
    ? undefined
    : `crypto_cipher is not set, so traffic to ${remote} could be forged`
}
