import type { Entry } from './entries.ts'
import type { History } from './history.ts'
import type { Outage } from './outages.ts'
import { within } from './periods.ts'
import { decisionBehind } from './plans.ts'

/** A plan follows its command within this time, even on a slow disk. */
const planMs = 30_000

/** The command that began an incident: the first plan after it has ordered the first thing that stopped or failed. */
export function commandOf(
  history: History,
  incident: { readonly from: number; readonly faults: readonly Entry[]; readonly outages: readonly Outage[] },
): Entry<'command'> | undefined {
  const [outage] = incident.outages
  const fault = incident.faults.find(one => one.kind !== 'stall' && one.kind !== 'slow-save')
  const latest = (at: number, text: RegExp): Entry<'command'> | undefined =>
    within(history.all('command'), at - planMs, at).findLast(one => text.test(one.text))
  const fencing = incident.faults.find(one => one.kind === 'fencing')
  const ordered = fencing && latest(incident.from + 1000, /^fence (?!on )/)
  if (ordered?.text.endsWith(` ${fencing && history.machine(fencing.node).name}`)) return ordered
  if (fault?.kind === 'action' && fault.task === 'asyncmon') return latest(fault.at, /^fail /)
  const isPlanned = outage?.isOrderly && (!fault || outage.from <= fault.at) && fault?.kind !== 'lost'
  const action = fault?.kind === 'action' && fault.task !== 'monitor' ? fault : undefined
  const [at, names] = isPlanned
    ? [outage.from, outage.services.map(one => one.name)]
    : [action?.at ?? 0, action ? [action.resource] : []]
  if (isPlanned && outage.services.some(one => one.needsTicket)) {
    const revoke = latest(at, /^ticket /)
    if (revoke) return revoke
  }
  const node = isPlanned ? outage.left : action?.node
  const decision = node && decisionBehind(history, node, names, at)
  const command = decision ? latest(decision.at, /^(?!fence |ticket )/) : undefined
  if (!decision || !command || history.ringOf(command.node) !== history.ringOf(decision.by)) return undefined
  if (decision.at > (command.answered ?? Infinity)) return undefined
  const others = (['lost', 'shutdown'] as const).flatMap((kind): Entry[] =>
    within(history.all(kind), command.at, decision.at),
  )
  return others.length === 0 ? command : undefined
}
