import type { NodeId } from '../../core/machine.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import type { TlsSettings } from '../../runtime/ring/tls/links.ts'
import type { NodeOptions } from './options.ts'

/** Returns the settings for `--tls`, or an error message. */
export function tlsOf(conf: BoothConf, options: NodeOptions): TlsSettings | string | undefined {
  const { tls, tlsPort, registry } = options
  if (tls === undefined) return tlsPort === undefined ? undefined : '--tls-port requires --tls'
  if (!registry) return '--tls requires --registry: boothd does not speak TLS'
  const port = tlsPort ?? conf.port + 1
  if (port < 1 || port > 65_535 || port === conf.port)
    return `--tls-port: expected 1 to 65535 except ${conf.port}, which booth's clients use`
  const beat = Math.max(500, Math.min(5000, ...conf.tickets.map(one => one.timeout)))
  return {
    folder: tls,
    port,
    beat,
    names: new Map(conf.members.map(one => [one.id as NodeId, one.address])),
  }
}
