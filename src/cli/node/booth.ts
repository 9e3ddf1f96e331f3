import { randomInt } from 'node:crypto'
import path from 'node:path'
import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import { readBoothKey } from '../../formats/booth/key.ts'
import { readKeyFile } from '../../os/trust.ts'
import {
  isLoopback,
  type Listen,
  openMetrics,
  openWhenPossible,
  readListen,
} from '../../runtime/control/metrics-server.ts'
import type { Service } from '../../runtime/daemon/service.ts'
import { realClock } from '../../runtime/host/clock.ts'
import { setHeapPolicy } from '../../runtime/host/heap.ts'
import { nodeBehind } from '../../runtime/pacemaker-tools/installation.ts'
import type { TlsSettings } from '../../runtime/ring/tls/links.ts'
import { revokeAt } from '../../runtime/tickets/clients/revoke-at.ts'
import { memberMachines, ticketNodes } from '../../runtime/tickets/configure.ts'
import { findCib, installedTarget } from '../../runtime/tickets/find-cib.ts'
import { type Member, startMember } from '../../runtime/tickets/member.ts'
import { generatedMachines } from '../../spec-loader/load.ts'
import { exitCodeOf, localNodeOf, logger, untilExit } from '../shared/daemon.ts'
import { loadBooth, resolveBooth } from '../shared/load-booth.ts'
import { protectFromLoad } from '../shared/real-time.ts'
import { handlerRunner } from './booth-handler.ts'
import { boothServices } from './booth-services.ts'
import type { NodeOptions } from './options.ts'

const misuse = 4

/** Runs one member of a booth.conf until it is stopped (0) or halts (1). */
export async function run(options: NodeOptions): Promise<number> {
  // A member computes little, so it needs only a small heap.
  setHeapPolicy('frugal')
  if (options.cib !== undefined)
    return fail('--cib requires a corosync.conf; a ticket member takes --site-state or --ticket-command')
  const metrics = options.metrics === undefined ? undefined : readListen(options.metrics)
  if (metrics === null)
    return fail(`--metrics: expected [ADDRESS:]PORT such as 127.0.0.1:9665, found ${options.metrics}`)
  const conf = await loadBooth(options.config)
  if (!conf) return misuse
  if (conf.defaults.manual && conf.tickets.length === 0) return fail(`${conf.file}: there is no ticket`)
  const own = ownMember(conf, options.id)
  if (typeof own === 'string') return fail(own)
  const { id: self, role, port } = own
  const tls = tlsOf(conf, options)
  if (typeof tls === 'string') return fail(tls)
  const machines = await generatedMachines(memberMachines)
  if (machines.size < memberMachines.length) return fail('there is no machine for tickets: npm run gen')
  const { floating = false, boothProtocol = false } = options
  const registry = !boothProtocol
  const target =
    role === 'site' ? (): string => options.ticketCommand ?? options.siteState ?? installedTarget() : undefined
  const { file, name = path.parse(file).name } = conf
  const cib = target && findCib(target, { name, expiring: registry, clock: realClock, nodeBehind })
  if (floating && !cib) return fail("--floating needs a site's cluster")
  const exposed = whyExposed(conf, options)
  if (exposed !== undefined) return fail(exposed)
  const keeps = registry ? 'Registry' : 'Booth'
  const mode = {
    keeps,
    reports: cib !== undefined,
    watches: cib?.().survey !== undefined,
    floating,
    isChosen: options.registry === true,
  } as const
  const machineOf = (one: string): AnyMachine => machines.get(one) as AnyMachine
  try {
    // Refused settings are reported before any folder or socket is made.
    ticketNodes(machineOf, conf, self, mode)
  } catch (error) {
    return fail((error as Error).message)
  }
  const log = logger(self, own.ip, options.json === true)
  protectFromLoad({}, log)
  const folder = options.state ?? path.join('.muster', `booth-${own.ip}`)
  try {
    const key = keyOf(conf)
    const member = await startMember({
      self,
      conf,
      key,
      port,
      mode,
      machineOf,
      folder,
      log,
      reread: () => reread(options),
      drawIncarnation: () => randomInt(1, 2 ** 31),
      ...(options.control !== undefined && { control: options.control }),
      seed: options.seed ?? Date.now() % 2 ** 32,
      patience: ({ tickets }) => Math.min(60_000, Math.max(...tickets.map(one => one.timeout)) * 2 + 1000),
      services: [
        boothServices(options, { self, key, command: target?.(), folder }),
        member => metricsServer(member, metrics),
      ],
      revokeAt: registry ? undefined : (address, ticket) => revokeAt(address, port, ticket, { self, key }),
      ...(tls && { tls }),
      registry,
      isSite: role === 'site',
      ...(cib && { cib }),
      handler: handlerRunner({ address: own.ip, name, file }),
      storeLimit: options.record || undefined,
      ...(options.trace !== undefined && { trace: options.trace, traceLimit: options.traceLimit }),
    })
    process.on('SIGHUP', () => void member.reload())
    return await untilExit(member, log)
  } catch (error) {
    fail((error as Error).message)
    return exitCodeOf(error)
  }
}

async function metricsServer({ daemon }: Member, listen: Listen | undefined): Promise<Service[]> {
  if (listen === undefined) return []
  const server = await openWhenPossible(listen, () => openMetrics(listen, daemon.metrics), {
    clock: realClock,
    log: daemon.log,
  })
  daemon.log('metrics', `metrics at ${server.url}`)
  return [server]
}

type LocalMember = {
  readonly id: NodeId
  readonly ip: string
  readonly role: 'site' | 'arbitrator'
  readonly port: number
}

function ownMember({ file, members }: BoothConf, position: number | undefined): LocalMember | string {
  const own =
    members[position === undefined ? (localNodeOf(members.map(({ ip }, i) => [i, ip ?? ''])) ?? -1) : position - 1]
  return own
    ? (own as LocalMember)
    : `${file}: choose a member with --id 1 to ${members.length}, in the order of the file`
}

/** Without a key, any host could revoke a ticket or claim it. */
function whyExposed(conf: BoothConf, { tls, plaintext }: NodeOptions): string | undefined {
  const remote = conf.members.find(one => !isLoopback(one.ip ?? ''))
  if (!remote || conf.authfile !== undefined || tls !== undefined || plaintext) return undefined
  return `${conf.file}:${remote.at.line}: ${remote.address} is beyond loopback, and there is no key. Add \`authfile\` at all members, or give --tls or --plaintext`
}

async function reread(
  options: NodeOptions,
): Promise<{ readonly conf: BoothConf; readonly key: Uint8Array | undefined }> {
  const { conf, errors } = await resolveBooth(options.config)
  if (!conf) throw new Error(errors.trimEnd())
  const exposed = whyExposed(conf, options)
  if (exposed !== undefined) throw new Error(exposed)
  return { conf, key: keyOf(conf) }
}

function keyOf({ authfile: file }: BoothConf): Uint8Array | undefined {
  if (file === undefined) return undefined
  const key = readBoothKey(readKeyFile(file))
  if (!key) throw new Error(`${file}: the key of \`authfile\` needs at least 8 bytes`)
  return key
}

function fail(message: string): number {
  process.stderr.write(`muster node: ${message}\n`)
  return misuse
}

/** Returns the settings for `--tls`, or an error message. */
function tlsOf(conf: BoothConf, options: NodeOptions): TlsSettings | string | undefined {
  const { tls, tlsPort, boothProtocol } = options
  if (tls === undefined) return tlsPort === undefined ? undefined : '--tls-port requires --tls'
  if (boothProtocol) return '--tls does not work with --booth-protocol: boothd does not speak TLS'
  const port = tlsPort ?? conf.port + 1
  if (port < 1 || port > 65_535 || port === conf.port)
    return `--tls-port: expected 1 to 65535 except ${conf.port}, which booth's clients use`
  const beat = Math.max(500, Math.min(5000, ...conf.tickets.map(one => one.timeout)))
  return { folder: tls, port, beat }
}
