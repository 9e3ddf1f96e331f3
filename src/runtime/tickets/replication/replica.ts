import type { ExchangeEnded } from '../../../../gen/ticket/config-exchange.ts'
import type { ConfigReplicaState, Decided, Verdict } from '../../../../gen/ticket/config-replication.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { mapOf, rec } from '../../../core/value.ts'
import { isElement, printVerbatim, readVerbatim } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import type { ServedHost } from '../../daemon/daemon.ts'
import { savedOn } from '../../host/background-saves.ts'
import { digestOf, partsOf, sections, select, withCopy } from './copy.ts'
import { differenceOf } from './difference.ts'
import { markedIn, presentIn, redacted, redactedText, withLocalValues, withoutLocalValues } from './local-values.ts'
import type { Offer, Reply, VersionEntries } from './messages.ts'
import { recordIn, withRecord } from './record.ts'
import type { LocalValue, TicketSettings } from './settings.ts'
import type { SiteCib } from './site-cib.ts'

type Version = Decided['version']

interface ReplicaOptions {
  readonly ticket: string
  /** Runs the stack `Replicas`. */
  readonly host: ServedHost
  readonly cib: SiteCib | undefined
  readonly owner: () => NodeId | null
  readonly settings: () => TicketSettings
  /** The local values of all tickets, since a resource may depend on several. */
  readonly localValues: () => readonly LocalValue[]
  readonly nameOf: (site: NodeId) => string
}

export interface Publication extends Pick<Offer, 'version' | 'xml'> {
  readonly digest: number
  /** The constraints and tags that are not replicated. */
  readonly left: readonly string[]
}

export type Response = Pick<Reply, 'outcome' | 'version' | 'lines'>

/** This site's copy of the resources that depend on one ticket. Calls reject with errors that are meant for the operator. */
export interface Replica {
  readonly publish: (commanded: boolean) => Promise<Publication | Verdict>
  /** Brings the record in the CIB up to date, for a member that starts on another node. Does not reject. */
  readonly record: () => Promise<void>
  readonly receive: (sender: NodeId, offer: Offer) => Promise<Response>
  /** Resolves with whether the offer should be repeated. */
  readonly acknowledge: (reply: Response, force: boolean) => Promise<boolean>
}

/** Pacemaker's version also changes with its status, so a busy cluster can refuse the record several times. */
const maxAttempts = 8

type Signal = { readonly kind: string; readonly [field: string]: unknown }
/** By the signal that asks for it, a call to the cluster, which resolves with its answer. */
type Calls = Readonly<Record<string, () => Promise<Signal>>>

/** Reads and writes the CIB for the machine `ConfigExchange`. */
export function openReplica({ ticket, host, cib, owner, settings, localValues, nameOf }: ReplicaOptions): Replica {
  const asked: Named[] = []
  let queue: Promise<unknown> = Promise.resolve()
  const take = (signal: Named): void => void asked.push(signal)
  host.serve([{ handlerFor: kind => (['ReadCopy', 'WriteCopy', 'ExchangeEnded'].includes(kind) ? take : undefined) }])

  async function exchange(signal: Signal, calls: Calls = {}): Promise<Response> {
    host.sendSignal(rec(signal) as never)
    const next = asked.pop()
    if (!next) throw new Error('the member is not running')
    const call = calls[next.kind]
    if (call) return exchange(await call(), calls)
    const { ending, version } = next as ExchangeEnded
    if (ending.kind === 'Overtaken') throw new Error('the CIB changed during each attempt')
    return { outcome: ending.kind === 'Answer' ? ending.verdict : 'Written', version: entriesOf(version), lines: [] }
  }

  /** Runs steps one at a time. A CIB that was read before another step wrote it would count as an edit. */
  function serialised<T>(step: () => T | Promise<T>): Promise<T> {
    const result = queue.then(step).finally(saved)
    queue = result.catch(() => undefined)
    return result
  }

  /** No version leaves this member before it is stored. */
  async function saved(): Promise<void> {
    if (!(await savedOn(host.disk))) throw new Error(`its state cannot be saved: ${host.disk.failure()}`)
  }

  function cluster(): SiteCib {
    if (!cib) throw new Error('this member has no cluster: see --site-state and --ticket-command')
    return cib
  }

  function recordOf(root: Element): { readonly record: Version; readonly recorded: number } {
    const found = recordIn(root, ticket)
    return { record: versionOf(found?.version ?? []), recorded: found?.digest ?? 0 }
  }

  async function record(): Promise<void> {
    for (let i = 0; i < maxAttempts; i++) {
      const before = await cluster().read()
      const { record: version, recorded } = recordOf(before)
      host.sendSignal(rec({ kind: 'Recall', version, recorded }))
      await saved()
      const { known, digest } = host.state()[0] as ConfigReplicaState
      const after = withRecord(before, ticket, { version: entriesOf(known), digest })
      if (after === before || (await cluster().change(before, after, `record the version of ${ticket}`))) return
    }
  }

  /** This ticket's declarations come first, and must all match. */
  function valuesFor(copy: Element): LocalValue[] {
    return [...settings().values, ...presentIn(copy, localValues())]
  }

  async function publish(commanded: boolean): Promise<Publication | Verdict> {
    let own: ReturnType<typeof select> | undefined
    async function read(): Promise<Signal> {
      const root = await cluster().read()
      own = select(root, ticket)
      return { kind: 'CopyRead', owner: owner(), ...recordOf(root), local: digestOf(own.copy), offered: 0 }
    }
    const { outcome, version } = await exchange({ kind: 'PublishWanted', commanded }, { ReadCopy: read })
    if (outcome !== 'Proceed' || !own) return outcome as Verdict
    const { copy, left } = own
    return { version, digest: digestOf(copy), left, xml: printVerbatim(withoutLocalValues(copy, valuesFor(copy))) }
  }

  async function receive(sender: NodeId, offer: Offer): Promise<Response> {
    let lines: Response['lines'] = []
    let change: (() => Promise<boolean>) | undefined

    async function read(): Promise<Signal> {
      const before = await cluster().read()
      const { copy: own } = select(before, ticket)
      const received = copyIn(offer.xml)
      const copy = withLocalValues(received, valuesFor(received), own)
      const [hidden, offered] = [[...localValues(), ...markedIn(received)], digestOf(copy)]
      const after = withRecord(withCopy(before, ticket, copy), ticket, { ...offer, digest: offered })
      lines = differenceOf(...redacted(own, copy, hidden))
      change = () =>
        cluster()
          .change(before, after, `replicate ${ticket} from ${nameOf(sender)}`)
          .catch((error: Error) => {
            // The cluster may quote a value that it refuses, and the message becomes the reply.
            throw new Error(redactedText(error.message, [own, copy], hidden))
          })
      return { kind: 'CopyRead', owner: owner(), ...recordOf(before), local: digestOf(own), offered }
    }
    async function write(): Promise<Signal> {
      await saved()
      return { kind: 'CopyWritten', done: (await change?.()) === true, owner: owner() }
    }

    const [version, accepts] = [versionOf(offer.version), settings().accept]
    const arrived = { kind: 'OfferArrived', sender, owner: owner(), accepts, version, dryRun: offer.dryRun }
    const response = await exchange(arrived, { ReadCopy: read, WriteCopy: write })
    return { ...response, lines }
  }

  async function acknowledge({ outcome, version }: Response, force: boolean): Promise<boolean> {
    if (outcome !== 'InSync' && outcome !== 'Conflict') return false
    const arrived = { kind: 'Acknowledged', verdict: outcome, version: versionOf(version), force }
    return (await exchange(arrived)).outcome === 'Proceed'
  }

  return {
    publish: commanded => serialised(() => publish(commanded)),
    // Without the record, a member on another node reports a conflict at worst.
    record: () => serialised(record).catch(() => undefined),
    receive: (sender, offer) => serialised(() => receive(sender, offer)),
    acknowledge: (reply, force) => serialised(() => acknowledge(reply, force)),
  }
}

function copyIn(xml: string): Element {
  const { root } = readVerbatim(xml, 'the offer')
  const whole = root?.name === 'configuration' && root.children.map(one => one.name).join() === sections.join()
  if (!whole || partsOf(root).length === 0 || !partsOf(root).every(isElement))
    throw new Error('the offer is not a set of resources, constraints and tags')
  return root
}

function entriesOf(version: Version): VersionEntries {
  return [...version].map(([{ site, folder }, count]) => [site, folder, count])
}

function versionOf(entries: VersionEntries): Version {
  return mapOf(entries.map(([site, folder, count]) => [rec({ site, folder }), count]))
}
