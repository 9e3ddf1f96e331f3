import type { ConfigReplicaState, Decided, Verdict } from '../../../../gen/ticket/config-replication.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { mapOf, rec } from '../../../core/value.ts'
import { isElement, printVerbatim, readVerbatim } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { withoutRestartHolds } from '../../../policy/edits/roles.ts'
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
  /** Runs `ConfigReplica`. */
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

/** Pacemaker's version also changes with its status, so a busy cluster can refuse a patch several times. */
const maxAttempts = 8

/** The model of this code is `ReplicatingSite` in spec/ticket/models/config-replication.mu. */
export function openReplica({ ticket, host, cib, owner, settings, localValues, nameOf }: ReplicaOptions): Replica {
  let decided: Decided | undefined
  let queue: Promise<unknown> = Promise.resolve()
  const take = (signal: Named): void => {
    decided = signal as Decided
  }
  host.serve([{ handlerFor: kind => (kind === 'Decided' ? take : undefined) }])

  function decide(signal: { readonly kind: string; readonly [field: string]: unknown }): Response {
    decided = undefined
    host.sendSignal(rec(signal) as never)
    const result = decided as Decided | undefined
    if (!result) throw new Error('the member is not running')
    return { outcome: result.verdict, version: entriesOf(result.version), lines: [] }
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

  async function read(): Promise<Element> {
    const root = await cluster().read()
    const found = recordIn(root, ticket)
    if (found) host.sendSignal(rec({ kind: 'Recall', version: versionOf(found.version), recorded: found.digest }))
    return root
  }

  async function record(): Promise<void> {
    for (let i = 0; i < maxAttempts; i++) {
      const before = await read().finally(saved)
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
    const { copy, left } = select(await read(), ticket)
    const digest = digestOf(copy)
    const { outcome, version } = decide({ kind: 'Publish', owner: owner(), commanded, local: digest })
    if (outcome !== 'Proceed') return outcome as Verdict
    return { version, digest, left, xml: printVerbatim(withoutLocalValues(copy, valuesFor(copy))) }
  }

  /** Resolves with `undefined` if the CIB changed during the attempt. */
  async function attempt(sender: NodeId, offer: Offer): Promise<Response | undefined> {
    const admitted = decide({ kind: 'Admit', sender, owner: owner(), accepts: settings().accept })
    if (admitted.outcome !== 'Proceed') return { ...admitted, version: [] }
    const before = await read()
    const { copy: own } = select(before, ticket)
    // A sender of an earlier release includes the holds of its restarts.
    const received = withoutRestartHolds(copyIn(offer.xml))
    const copy = withLocalValues(received, valuesFor(received), own)
    const hidden = [...localValues(), ...markedIn(received)]
    const offered = { version: versionOf(offer.version), offered: digestOf(copy) }
    const after = withRecord(withCopy(before, ticket, copy), ticket, { ...offer, digest: offered.offered })
    const compared = decide({ kind: 'Compare', ...offered, local: digestOf(own) })
    const lines = differenceOf(...redacted(own, copy, hidden))
    if (compared.outcome !== 'Proceed' || offer.dryRun) return { ...compared, lines }
    await saved()
    try {
      if (!(await cluster().change(before, after, `replicate ${ticket} from ${nameOf(sender)}`))) return undefined
    } catch (error) {
      // The cluster may quote a value that it refuses, and the message becomes the reply.
      throw new Error(redactedText((error as Error).message, [own, copy], hidden))
    }
    return { ...decide({ kind: 'Stored', ...offered }), outcome: 'Written', lines }
  }

  async function receive(sender: NodeId, offer: Offer): Promise<Response> {
    for (let i = 0; i < maxAttempts; i++) {
      const response = await attempt(sender, offer)
      if (response) return response
    }
    throw new Error(`the CIB changed during each of ${maxAttempts} attempts`)
  }

  function acknowledge({ outcome, version }: Response, force: boolean): boolean {
    if (outcome !== 'InSync' && outcome !== 'Conflict') return false
    return decide({ kind: 'Acknowledged', verdict: outcome, version: versionOf(version), force }).outcome === 'Proceed'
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
