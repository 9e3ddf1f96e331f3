import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import { readNamedText } from '../../formats/input/files.ts'
import type { Service } from '../../runtime/daemon/service.ts'
import type { Peer } from '../../runtime/tickets/clients/answers.ts'
import { serveClients } from '../../runtime/tickets/clients/server.ts'
import type { Member } from '../../runtime/tickets/member.ts'
import { readSettings, type Settings } from '../../runtime/tickets/replication/settings.ts'
import { viewOf } from '../../runtime/tickets/view.ts'
import { generatedMachines } from '../../spec-loader/load.ts'
import type { NodeOptions } from './options.ts'

interface BoothServiceOptions {
  readonly self: NodeId
  readonly key: Uint8Array | undefined
  /** The value of `--ticket-command` or `--site-state`, or the default command. */
  readonly command: string | undefined
  readonly folder: string
}

/** Builds the services of a booth member: configuration replication, and the server for booth's clients. */
export function boothServices(
  options: NodeOptions,
  { self, key, command, folder }: BoothServiceOptions,
): (member: Member) => Promise<readonly Service[]> {
  const { replication: file, trace } = options

  function settings(conf: BoothConf): Settings {
    if (file === undefined) return new Map()
    return readSettings(readNamedText(file), file, new Set(conf.tickets.map(one => one.name)))
  }

  async function replication({ daemon, configuration: channel, hosts, conf }: Member): Promise<Service> {
    const sites = (): Map<NodeId, string> =>
      new Map(conf().members.flatMap(one => (one.role === 'site' ? [[one.id as NodeId, one.address]] : [])))
    if (!channel || !sites().has(self)) {
      const error = channel
        ? 'an arbitrator has no resources to replicate'
        : 'replication requires --tls: a CIB has passwords'
      if (file !== undefined) throw new Error(`--replication: ${error}`)
      return { requests: { 'ticket-replicate': () => ({ error }) } }
    }
    const { replicaMachines, replicationService } = await import('../../runtime/tickets/replication/service.ts')
    const { siteCib } = await import('../../runtime/tickets/replication/site-cib.ts')
    const machines = await generatedMachines(replicaMachines)
    if (machines.size < replicaMachines.length) throw new Error('there is no machine for replication: npm run gen')
    return replicationService(daemon, {
      machineOf: name => machines.get(name) as AnyMachine,
      self,
      sites,
      channel,
      folder,
      trace,
      readSettings: () => settings(conf()),
      owners: () => new Map([...hosts].map(([ticket, host]) => [ticket, () => viewOf(host).owners[0] ?? null])),
      cib: command === undefined ? undefined : siteCib(command, daemon.system),
    })
  }

  return async member => {
    const { daemon, tickets, traffic, configuration } = member
    const conf = member.conf()
    const port = conf.members.find(one => one.id === self)?.port ?? conf.port
    // Replication starts first, so that no socket is left open if its settings are refused, and no client precedes its hosts.
    const replicating = await replication(member)
    const clients = await serveClients({
      self,
      members: () => member.conf().members as readonly Peer[],
      port,
      key,
      tickets,
      traffic,
      maxtimeskew: conf.maxtimeskew,
      tls: configuration !== undefined,
      clock: daemon.system.clock,
      log: text => daemon.log('client', text),
    })
    return [replicating, clients]
  }
}
