/* Words what an incident meant for the resources: where they went, and how long they were down. */
import { groupedBy, listed } from '../core/lists.ts'
import { adoptionsOf } from './clauses.ts'
import { toleranceMs } from './coverage.ts'
import type { Key, Period } from './entries.ts'
import type { History } from './history.ts'
import type { Account, Incident } from './incidents.ts'
import { lengthOf, type Outage } from './outages.ts'
import { overlapping, union, within, without } from './periods.ts'
import { type Service, servingOf } from './services.ts'
import { downText, lengthText, unnoticedText } from './words.ts'

const mostOutages = 2
const mostNodes = 3

export function longestFirst({ outages }: Incident): Outage[] {
  return outages.toSorted((a, b) => b.until - b.from - (a.until - a.from))
}

/** Where the resources started again, as a clause for each node. */
export function recoveryOf({ nameOf }: History, incident: Incident): string[] {
  const over = longestFirst(incident).filter(one => one.reached)
  const [first] = over
  if (!first) return []
  if (over.every(one => one.left === first.left && one.reached === first.reached))
    return [`${namesOf(over)} ${moveText(nameOf, first)}`]
  // A node on which a resource ran only in between would read as its place now.
  const latest = over.filter(one => !over.some(other => other.name === one.name && other.from >= one.until))
  const byNode = groupedBy(latest, one => one.reached as Key)
  if (byNode.size > mostNodes) return [`${namesOf(over)} started again`]
  const verb = latest.length < over.length ? 'last started' : 'started'
  return [...byNode].map(([node, own]) => `${namesOf(own)} ${verb} on ${nameOf(node)}`)
}

export function costsOf(account: Account, incident: Incident): string[] {
  const longest = longestFirst(incident)
  if (longest.length === 0) return withoutOutage(account, incident)
  const isRepeated = longest.length > 1 && longest.every(one => one.reached && one.name === longest[0]?.name)
  if (longest.length <= mostOutages && !isRepeated) return longest.map(one => costText(account.history, one))
  const [over, lasting] = [longest.filter(one => one.reached), longest.filter(one => !one.reached)]
  const [unknown, down] = [lasting.filter(one => one.mayBeShorter), lasting.filter(one => !one.mayBeShorter)]
  const most = Math.max(...over.map(one => lengthOf(one).most))
  const [worst] = over.toSorted((a, b) => lengthOf(b).unnoticed - lengthOf(a).unnoticed)
  const bound = most === Infinity ? 'an unknown time' : `at most ${lengthText(most)}`
  const verb = over.every(one => one.name === over[0]?.name) ? 'was' : 'were'
  const each = over.length > 1 ? ' at a time' : ''
  return [
    ...(worst
      ? [
          `${namesOf(over)} ${verb} down for ${bound}${each}${unnoticedText({ most, unnoticed: lengthOf(worst).unnoticed }, over.length > 1 ? 'one' : 'it')}`,
        ]
      : []),
    ...(down.length > 0 ? [`${namesOf(down)} had not started again when the traces end`] : []),
    ...(unknown.length > 0 ? [`the traces do not show where ${namesOf(unknown)} ran afterwards`] : []),
  ]
}

function withoutOutage({ history, services }: Account, incident: Incident): string[] {
  if (incident.faults.some(one => one.kind === 'state-lost' && one.restored === undefined))
    return ['it had no CIB until the traces end, so it started, stopped and fenced nothing']
  if (services.length === 0) return []
  if (!isCovered(services, incident)) return ['the traces show no outage, but do not cover all resources']
  const adoptions = adoptionsOf(history, incident).length > 0 ? history.all('parent') : []
  const nodes = new Set(within(adoptions, incident.from, incident.until + 2000).map(one => one.node))
  const stayed = services.flatMap(one => {
    const [stay] = overlapping(
      servingOf(one).filter(({ node }) => nodes.has(node)),
      incident,
    )
    return stay && !one.isFenceDevice ? `${one.group ?? one.name} kept running on ${history.nameOf(stay.node)}` : []
  })
  return [stayed.length > 0 ? `${listed([...new Set(stayed)], 3)}, and no resource was down` : 'no resource was down']
}

/** Whether each resource that served during an incident did so on a node that was heard. */
function isCovered(services: readonly Service[], incident: Incident): boolean {
  return services.every(service => {
    const stays = servingOf(service).filter(one => one.from < incident.until && one.until > incident.from)
    const unseen = without(incident, union(stays.filter(one => !one.isUnknown)))
    const isDoubtful = ({ from, until }: Period): boolean =>
      until - from > toleranceMs && stays.some(one => one.isUnknown && one.from < until && one.until > from)
    return service.isFenceDevice || !unseen.some(isDoubtful)
  })
}

export function outageText(history: History, outage: Outage): string {
  const cost = costText(history, outage)
  return outage.reached ? `${cost}, and ${moveText(history.nameOf, outage)}` : cost
}

function costText({ nameOf }: History, outage: Outage): string {
  const { left, reached, services } = outage
  const name = namesOf([outage])
  const state = services.every(one => one.role === 'promoted') ? 'had no promoted instance' : 'was down'
  if (!reached && !outage.mayBeShorter && outage.isSilent)
    return `${name} had not started again when the traces end, ${lengthText(outage.until - outage.from)} after ${nameOf(left)} ${outage.cut ? 'was cut off' : 'fell silent'}`
  if (reached || !outage.mayBeShorter)
    return `${name} ${state} for ${downText(outage)}${reached ? unnoticedText(lengthOf(outage)) : ', until the traces end'}`
  const last = outage.isOrderly ? `was ${state === 'was down' ? 'stopped' : 'demoted'}` : 'was last seen'
  return `${name} ${last} on ${nameOf(left)}, and the traces do not show where it ran afterwards`
}

function moveText(nameOf: History['nameOf'], { left, reached = left }: Outage): string {
  return left === reached ? `restarted on ${nameOf(left)}` : `moved from ${nameOf(left)} to ${nameOf(reached)}`
}

function namesOf(outages: readonly Outage[]): string {
  return listed([...new Set(outages.map(one => (one.services[0]?.group ? `group ${one.name}` : one.name)))], 4)
}
