import { isIP } from 'node:net'
import type { NodeId } from '../../core/machine.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import type { TlsSettings } from '../../runtime/ring/tls/links.ts'
import type { NodeOptions } from './options.ts'

/** What `--tls` asks for, or why that is impossible. */
export function tlsOf(conf: BoothConf, options: NodeOptions): TlsSettings | string | undefined {
  const { tls, tlsPort, tlsNodes, registry } = options
  if (tls === undefined)
    return (tlsPort ?? tlsNodes) === undefined ? undefined : '--tls-port and --tls-nodes require --tls'
  if (!registry) return '--tls requires --registry: boothd does not speak TLS'
  const port = tlsPort ?? conf.port + 1
  if (port < 1 || port > 65_535 || port === conf.port)
    return `--tls-port: expected 1 to 65535 except ${conf.port}, which booth's clients use`
  const nodes = tlsNodes?.split(',')
  if (nodes?.some(one => !isIP(one))) return `--tls-nodes: expected IP addresses separated by commas, found ${tlsNodes}`
  const beat = Math.max(500, Math.min(5000, ...conf.tickets.map(one => one.timeout)))
  return {
    folder: tls,
    port,
    beat,
    ...(nodes && { nodes }),
    names: new Map(conf.members.map(one => [one.id as NodeId, one.address])),
  }
}
