import type { Partition } from '../../../gen/ticket/candidacy.ts'
import { mapOf, rec, setOf } from '../../core/value.ts'
import type { Assembly, ServedHost } from '../daemon/daemon.ts'
import { every } from '../host/clock.ts'
import type { Cib, Survey } from './cib.ts'
import { surveyMs } from './configure.ts'
import { printSettings, propertyOf, readSettings, type Settings } from './settings.ts'
import { viewOf } from './view.ts'

/** A member's view of its own cluster. */
export interface Site {
  readonly attach: (ticket: string, host: ServedHost) => void
  /** Looks at the cluster now, and stores there what a floating member has changed. Resolves with why that failed, if it did. */
  readonly refresh: () => Promise<string | undefined>
}

/**
 * Tells the machines the partition of the local node, while a bid or a floating member needs it. A floating member takes its settings
 * from the cluster, so this rejects if it cannot read them.
 */
export async function watchSite(daemon: Assembly, cib: () => Cib, floating: boolean): Promise<Site> {
  const { clock } = daemon.system
  const hosts = new Map<string, ServedHost>()
  const survey = (): Promise<Survey> =>
    cib().survey?.() ?? Promise.reject(new Error('it is neither a Muster node nor crm_ticket beside cibadmin'))
  const first = floating
    ? await survey().catch((error: Error) => {
        throw new Error(`--floating cannot read the cluster: ${error.message}`)
      })
    : undefined
  let [queue, queued]: [Promise<string | undefined>, boolean] = [Promise.resolve(undefined), false]
  let failure: string | undefined

  function tell(found: Survey | undefined, to: Iterable<ServedHost>): void {
    const partition = found ? partitionOf(found) : null
    for (const host of to) host.hear(rec({ kind: 'PartitionIs', partition }))
  }

  async function look(): Promise<string | undefined> {
    queued = false
    if (!floating && (!cib().survey || [...hosts.values()].every(one => viewOf(one).candidacy.bid === null)))
      return undefined
    let found: Survey | undefined
    let why: string | undefined
    try {
      found = await survey()
      tell(found, hosts.values())
      for (const [ticket, host] of floating ? hosts : []) {
        const [name, view] = [propertyOf(ticket), viewOf(host)]
        const text = printSettings(view)
        if (view.candidacy.principal && text !== (found.properties[name] ?? '{}')) await cib().store?.(name, text)
      }
    } catch (error) {
      if (!found) tell(undefined, hosts.values())
      why = (error as Error).message
    }
    if (why !== failure) daemon.log('site', why ? `the cluster does not answer: ${why}` : 'the cluster answers again')
    failure = why
    return why
  }

  function refresh(): Promise<string | undefined> {
    if (!queued) queue = queue.then(look)
    queued = true
    return queue
  }

  function resume(ticket: string, host: ServedHost, found: Survey, settings: Settings): void {
    const { bid, attributes = [], revoked, revoking = false, inUse = false, granted } = settings
    const left = Object.hasOwn(found.grants, ticket) ? (found.grants[ticket] ?? longest) : undefined
    const validFor = viewOf(host).manual ? (granted || left !== undefined ? longest : 0) : (left ?? 0)
    tell(found, [host])
    host.hear(
      rec({
        kind: 'Restore',
        bid: bid ? rec({ value: bid.value, failback: bid.failback }) : null,
        attributes: mapOf(attributes),
      }),
    )
    host.hear(rec({ kind: 'Resume', term: revoked ?? 0, revoked: revoked !== undefined, revoking, validFor, inUse }))
  }

  daemon.serve([
    { close: every(clock, surveyMs, () => void refresh()), shutdown: hurried => Promise.race([hurried, refresh()]) },
  ])
  return {
    refresh,
    attach: (ticket, host) => {
      hosts.set(ticket, host)
      if (!first) return
      const settings = settingsIn(first, ticket)
      let stored: string | undefined
      const observe = (): void => {
        const before = stored
        stored = printSettings(viewOf(host))
        if (before === undefined) resume(ticket, host, first, settings)
        else if (stored !== before) clock.soon(() => void refresh())
      }
      host.serve([{ observe }])
    },
  }
}

function partitionOf({ partition: { members, configured, quorate, fencing } }: Survey): Partition {
  return rec({ members: setOf(members), configured: setOf(configured), quorate, fencing })
}

/** For a grant whose end the cluster does not tell. The spec shortens it to `expire`. */
const longest = 2 ** 31

function settingsIn({ properties }: Survey, ticket: string): Settings {
  try {
    return readSettings(properties[propertyOf(ticket)])
  } catch (error) {
    throw new Error(`the cluster property ${propertyOf(ticket)} is damaged: ${(error as Error).message}`)
  }
}
