/* Compares the bars and the sentences of a timeline with what really happened. */
import { listed } from '../../../src/core/lists.ts'
import { clausesOf } from '../../../src/history/clauses.ts'
import type { Entry, Key, Machine, Period } from '../../../src/history/entries.ts'
import { isOfTicket } from '../../../src/history/history.ts'
import type { Incident } from '../../../src/history/incidents.ts'
import { tracksOf } from '../../../src/report/tracks/of-history.ts'
import type { Bar, Track } from '../../../src/report/tracks/tracks.ts'
import { type Comparison, overlaps, periodsOf, periodsText } from './comparison.ts'
import { instancePeriods } from './outages.ts'

/** Returns for each bar and sentence that the truth can decide what is wrong with it. */
export function judgeTimeline(comparison: Comparison): (string | undefined)[] {
  const { account } = comparison
  const { tracks } = tracksOf(account)
  const nodes = account.history.machines.filter(one => !isOfTicket(one))
  const resources = tracks.filter(one => one.section === 'Resources' && !one.note.includes('group'))
  const claims = [
    ...nodes.flatMap((node, i) => (tracks[i] as Track).bars.flatMap(bar => claimOfNode(comparison, node, bar))),
    ...resources.flatMap(({ name, bars }) => bars.flatMap(bar => claimOfResource(comparison, name, bar))),
    ...account.incidents.flatMap(one => claimsOfIncident(comparison, one)),
  ]
  return claims.map(({ text, when, truly }) =>
    truly.some(one => overlaps(one, when)) ? undefined : `"${text}" is not so ${periodsText([when])}`,
  )
}

/** A statement is right if it was `truly` so at some time in `when`. */
interface Claim {
  readonly text: string
  readonly when: Period
  readonly truly: readonly Period[]
}

/** The time of an event that another machine has recorded, or that a machine has inferred, is known no better. */
const marginMs = 2000

function trulyAround(
  { account: { history }, trueTime }: Comparison,
  key: Key,
  { from, until }: Period,
  ms: number,
): Period {
  return { from: trueTime(from, key) - ms, until: trueTime(until, key) + history.slackAt(key, until) + ms }
}

function claimOfNode(comparison: Comparison, { key, kind, name, recording }: Machine, bar: Bar): Claim | [] {
  const { account, truth, machinesOf } = comparison
  const { history } = account
  const [machines, text, middle] = [machinesOf(key), `${name}: ${bar.details.title}`, (bar.from + bar.until) / 2]
  if (kind !== 'node' || bar.lane > 0) return []
  if (bar.look === 'up' || bar.look === 'inquorate') {
    const nameOf = (id: number): string => history.nameOf(`${recording}/${id}`)
    const truly = periodsOf(
      truth.quorum,
      machines,
      one => one && text.endsWith(`${listed(one.members.map(nameOf), 6)}, ${one.quorate ? 'with' : 'without'} quorum`),
    )
    const slack = history.slackAt(key, middle)
    const beginning = { from: bar.from, until: bar.from }
    return { text, truly, when: trulyAround(comparison, key, beginning, slack + history.slackAt(key, bar.from) + 5) }
  }
  const when = trulyAround(comparison, key, { from: middle, until: middle }, marginMs)
  if (bar.look !== 'stopped') return []
  const [first] = periodsOf(truth.daemons.node, machines, Boolean)
  const before = { from: -Infinity, until: first?.from ?? Infinity }
  return { text, when, truly: [before, ...periodsOf(truth.daemons.node, machines, runs => !runs)] }
}

function claimOfResource(comparison: Comparison, resource: string, bar: Bar): Claim | [] {
  const { account, truth, machinesOf } = comparison
  const node = account.history.machines[bar.colour ?? -1]
  if (!node || (bar.look !== 'up' && bar.look !== 'promoted')) return []
  const truly = instancePeriods(truth, resource, machinesOf(node.key), one => one.promoted || bar.look === 'up')
  const { stays = [] } = account.services.find(one => one.name === resource && one.rings.includes(node.recording)) ?? {}
  // It may have died unnoticed since its last check.
  const checks = stays.flatMap(one => (one.node === node.key ? one.checks : [])).filter(at => at <= bar.from)
  const period = { from: checks.length > 0 ? Math.max(...checks) : bar.from, until: bar.until }
  return { text: `${resource} ${bar.label}`, truly, when: trulyAround(comparison, node.key, period, marginMs) }
}

function claimsOfIncident(comparison: Comparison, incident: Incident): Claim[] {
  const { account, truth, machinesOf } = comparison
  const moves = incident.outages.flatMap(({ name, services, reached, ended }): Claim | [] => {
    if (reached === undefined) return []
    const truly = services.flatMap(one => instancePeriods(truth, one.name, machinesOf(reached), () => true))
    return {
      text: `${name} ran on ${account.history.nameOf(reached)}`,
      truly,
      when: trulyAround(comparison, reached, ended, marginMs),
    }
  })
  const events = clausesOf(account.history, incident).flatMap(({ text, entry, moment }): Claim | [] => {
    const truly = truthOf(comparison, entry)
    return truly ? { text, truly, when: trulyAround(comparison, entry.by, moment, marginMs) } : []
  })
  return [...moves, ...events]
}

/** When the event of an entry could have been reported. The causes of losses are guesses, which `causes` measures. */
function truthOf({ account: { history }, truth, machinesOf }: Comparison, entry: Entry): Period[] | undefined {
  if (entry.kind === 'quorum')
    return periodsOf(truth.quorum, machinesOf(entry.by), one => one?.quorate === entry.quorate)
  if (entry.kind === 'ticket')
    return periodsOf(
      truth.tickets,
      machinesOf(entry.by),
      has => has.includes(entry.ticket) === /^(?:granted|standby)$/.test(entry.state),
    )
  if (entry.kind !== 'fencing' || !entry.isDone || entry.means === 'operator') return undefined
  const machines = machinesOf(entry.node)
  const ends = [...periodsOf(truth.power, machines, on => !on), ...periodsOf(truth.isolation, machines, Boolean)]
  const called = history.all('fence-call', entry.node).findLast(one => one.at <= entry.at)?.at
  const lost = history.all('lost', entry.node).findLast(one => one.since <= entry.at)?.since
  // The node may be back by the time at which the device answers, or its watchdog's time is up.
  const ms = entry.at - Math.min(called ?? entry.at, lost ?? entry.at)
  return ends.map(({ from, until }) => ({ from, until: until + ms + 1 }))
}
