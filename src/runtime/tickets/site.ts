import type { Agreement } from '../../../gen/ticket/members/lists.ts'
import { allowsTakeOver, type ClusterSurvey, type TakeOver } from '../../../gen/ticket/site-status.ts'
import { mapOf, rec, same, type Value } from '../../core/value.ts'
import type { Assembly, ServedHost } from '../daemon/daemon.ts'
import { type Clock, every } from '../host/clock.ts'
import { withReading } from '../host/readings.ts'
import type { Cib, Survey } from './cib.ts'
import { surveyMs } from './configure.ts'
import { decodeAgreement } from './members/statements.ts'
import { decodePromise, printSettings, propertyOf, readSettings, type Settings } from './settings.ts'
import { viewOf } from './view.ts'

const retryMs = 100
const noAgreement: Agreement = rec({ version: 0, members: mapOf([]), promised: null, accepted: null })

/** A floating member does not start unless it can read the state of its site. */
export class UnreadableCluster extends Error {}

/** A member's view of its own cluster. */
export interface Site {
  /** A floating member takes the state of its tickets from the cluster, before it attaches them. Rejects if it cannot read that. */
  readonly readInheritance: () => Promise<void>
  /** For a floating member: what its predecessor knew about the members. */
  readonly inherited: (ticket: string) => { readonly agreement: Agreement; readonly wasInUse: boolean } | undefined
  readonly attach: (ticket: string, host: ServedHost) => void
  /** Surveys the cluster now, and stores a floating member's changed settings there. Resolves with the cause if that fails. */
  readonly refresh: () => Promise<string | undefined>
}

/** Surveys the cluster: always for its need, and for the machine `SiteSurvey` while the member needs that. */
export function watchSite(daemon: Assembly, cib: () => Cib, floating: boolean): Site {
  const { clock } = daemon.system
  const hosts = new Map<string, ServedHost>()
  const survey = (): Promise<Survey> =>
    cib().survey?.() ?? Promise.reject(new Error('it is neither a Muster node nor crm_ticket beside cibadmin'))
  let inheritance: Survey | undefined
  let [queue, queued]: [Promise<string | undefined>, boolean] = [Promise.resolve(undefined), false]
  let failure: string | undefined
  const reported = new WeakMap<ServedHost, Value>()

  function reportSurvey(found: Survey | undefined): void {
    for (const [ticket, host] of hosts) {
      const shutdown = found ? null : (cib().shutdown?.(ticket) ?? null)
      const signal = rec({ kind: 'ClusterSurveyed', survey: found ? surveyFor(ticket, found) : null, shutdown })
      host.sendSignal(found ? withReading(signal, 'grants', { granted: Object.keys(found.grants), ticket }) : signal)
    }
  }

  function reportNeed(ticket: string, host: ServedHost, { measured }: Survey): void {
    if (!measured || viewOf(host).manual) return
    const { needs, epoch, isIdle, outlivesMember = false } = measured
    const { time, holds } = (Object.hasOwn(needs, ticket) && needs[ticket]) || { time: 0, holds: false }
    const signal = rec({ kind: 'SiteMeasured', need: rec({ time, holds }), epoch, isIdle, outlivesMember })
    if (!same(signal, reported.get(host) ?? null)) host.sendSignal(signal)
    reported.set(host, signal)
  }

  async function runSurvey(): Promise<string | undefined> {
    queued = false
    // An election waits for its answer, even if the target of tickets has meanwhile become a command that gives none.
    const asked = [...hosts.values()].some(one => viewOf(one).candidacy.surveying)
    if (!floating && !cib().survey && !asked) return undefined
    const report = floating || asked || [...hosts.values()].some(needsSurvey) ? reportSurvey : () => undefined
    let found: Survey | undefined
    let why: string | undefined
    try {
      found = await survey()
      report(found)
      for (const [ticket, host] of hosts) reportNeed(ticket, host, found)
      for (const [ticket, host] of floating ? hosts : []) {
        const [name, view] = [propertyOf(ticket), viewOf(host)]
        const text = printSettings(view)
        const { agreement, inCluster } = view.members
        if (!view.candidacy.principal) continue
        if (text !== (found.properties[name] ?? '{}')) await cib().store?.(name, text)
        if (!same(agreement, inCluster)) host.sendSignal(rec({ kind: 'AgreementStored', agreement }))
        if (!same(view.promise, view.storedPromise))
          host.sendSignal(rec({ kind: 'PromiseStored', promise: view.promise }))
      }
    } catch (error) {
      if (!found) report(undefined)
      why = (error as Error).message
    }
    if (why !== failure)
      daemon.log(
        'site',
        why ? `the cluster does not answer: ${why}` : 'the cluster answers again',
        why ? 'warning' : 'info',
      )
    failure = why
    return why
  }

  function refresh(): Promise<string | undefined> {
    if (!queued) queue = queue.then(runSurvey)
    queued = true
    return queue
  }

  daemon.serve([
    { close: every(clock, surveyMs, () => void refresh()), shutdown: hurried => Promise.race([hurried, refresh()]) },
  ])
  return {
    refresh,
    readInheritance: async () => {
      if (!floating) return
      inheritance = await surveyForTakeOver(survey, clock).catch((error: Error) => {
        throw new UnreadableCluster(`--floating cannot read the cluster: ${error.message}`)
      })
    },
    inherited: ticket => {
      if (!inheritance) return undefined
      const { members, inUse = false, revoked } = settingsIn(inheritance, ticket)
      const wasInUse = members === undefined && (inUse || revoked !== undefined)
      return { agreement: decodeAgreement(members) ?? noAgreement, wasInUse }
    },
    attach: (ticket, host) => {
      hosts.set(ticket, host)
      host.serve([
        {
          handlerFor: kind => (kind === 'SurveyCluster' ? () => void refresh() : undefined),
          close: () => hosts.delete(ticket),
        },
      ])
      const first = inheritance
      const inherited = first && takeOver(ticket, first, settingsIn(first, ticket))
      let stored: string | undefined
      const observe = (): void => {
        const before = stored
        stored = inherited ? printSettings(viewOf(host)) : ''
        if (before === undefined && inherited) host.sendSignal(inherited)
        if (stored !== before) clock.soon(() => void refresh())
      }
      host.serve([{ observe }])
    },
  }
}

/** The timeout of the member's start bounds the wait. */
async function surveyForTakeOver(survey: () => Promise<Survey>, clock: Clock): Promise<Survey> {
  let found = await survey()
  while (!allowsTakeOver(clusterSurvey(found, null))) {
    await new Promise<void>(resolve => clock.after(retryMs, resolve))
    found = await survey()
  }
  return found
}

function needsSurvey(host: ServedHost): boolean {
  const { candidacy, survey } = viewOf(host)
  return survey.searching || candidacy.bid !== null || candidacy.unavailable
}

function surveyFor(ticket: string, found: Survey): ClusterSurvey {
  const { grants } = found
  return clusterSurvey(found, Object.hasOwn(grants, ticket) ? rec({ remaining: grants[ticket] ?? null }) : null)
}

function clusterSurvey({ partition, synchronized = true }: Survey, grant: ClusterSurvey['grant']): ClusterSurvey {
  return rec({ partition, grant, synchronized })
}

function takeOver(ticket: string, found: Survey, stored: Settings): TakeOver {
  const { bid, attributes = [], revoked = null, revoking = false } = stored
  const { inUse = false, lastOwned = null, granted = false } = stored
  const settings = rec({
    bid: bid ? rec({ value: bid.value, failback: bid.failback }) : null,
    attributes: mapOf(attributes),
    revoked,
    revoking,
    inUse,
    lastOwned,
    granted,
    promise: decodePromise(stored.promise),
  })
  return rec({ kind: 'TakeOver', survey: surveyFor(ticket, found), settings })
}

function settingsIn({ properties }: Survey, ticket: string): Settings {
  try {
    return readSettings(properties[propertyOf(ticket)])
  } catch (error) {
    throw new Error(`the cluster property ${propertyOf(ticket)} is damaged: ${(error as Error).message}`)
  }
}
