/* What the events of a history mean, and what to do about them. */
import type { Clause } from '../../history/clause.ts'
import { hasFailed } from '../../history/coverage.ts'
import type { Entry } from '../../history/entries.ts'
import type { History } from '../../history/history.ts'
import type { Incident } from '../../history/incidents.ts'
import { kindOfLoss } from '../../history/losses.ts'
import { within } from '../../history/periods.ts'
import { lacksText } from '../../history/words.ts'
import type { Fact } from '../facts/fact.ts'
import { meaningOfResult, usualCauseOf } from '../meanings/agent-results.ts'

/** `fact` has the meaning of an agent's exit reason, if that is known. */
export function meaningOf(entry: Entry, fact: Fact | undefined): string | undefined {
  if (entry.kind !== 'action') return undefined
  const { resource, task: action, code, exitReason } = entry
  if (exitReason && code !== undefined) return fact?.explanation?.text
  const result = code === undefined ? undefined : String(code)
  const usual = usualCauseOf({
    resource,
    agent: undefined,
    action,
    result,
    timedOut: fact?.kind === 'operation-timeout',
  })
  return usual?.text ?? (meaningOfResult(action, result, '', `The result ${code}`).trim() || undefined)
}

/** A fencing that has failed blocks the cluster, so it comes before the cause. */
export function adviceOn(
  history: History,
  incident: Incident,
  events: readonly Clause[],
  factOf: (entry: Entry) => Fact | undefined,
): string[] {
  const isUrgent = ({ entry }: Clause): number => Number(/^(?:fencing|fence-call|rejection)$/.test(entry.kind))
  const advice = events
    .toSorted((a, b) => isUrgent(b) - isUrgent(a))
    .flatMap(({ entry }) => factOf(entry)?.explanation?.advice ?? adviceOf(history, incident, entry) ?? [])
  const lacks = lacksText(incident.outages.flatMap(one => one.lacks))
  return lacks ? [...advice.slice(0, 1), `Add the missing traces if they exist: ${lacks}.`] : [...new Set(advice)]
}

function adviceOf(history: History, incident: Incident, entry: Entry): string | undefined {
  const name = history.nameOf('node' in entry ? entry.node : entry.by)
  const crash = `The trace of ${name} ends without a stop, as after a power loss, a crash or a kill. Read its journal, and the event log of its management controller or hypervisor.`
  switch (entry.kind) {
    case 'lost':
      if (hasFailed(history, entry)) return crash
      return kindOfLoss(history, incident, entry) === 'cut'
        ? `Check the network between ${name} and the other nodes, in both directions.`
        : undefined
    case 'traced':
      return entry.isStopped ? undefined : crash
    case 'action':
      return `Read what the agent and the service have logged on ${name}. After the repair, run \`muster resource cleanup ${entry.resource}\`.`
    case 'fencing':
    case 'fence-call':
      return within(history.all('fencing', entry.node), entry.at, history.until).some(one => one.isDone)
        ? undefined
        : `Repair the fence device. To recover at once, power ${name} off, and then run \`muster fence confirm ${name}\`.`
    case 'lease':
      return entry.ending === 'relinquished' || !incident.faults.includes(entry)
        ? undefined
        : `Check the member ${name} and its network to the other members.`
    case 'state-lost':
      return entry.restored === undefined
        ? `Start a node that has the CIB, or give ${name} its last copy with \`muster cib replace FOLDER/recovered-cib-1.xml --force\`.`
        : `Check the disk and the file system of the state folder of ${name}.`
    case 'second-primary':
      return `Find out what has promoted ${entry.resource} on ${name}, and compare the data of both primaries.`
    case 'halt':
      return `Read the log of ${name}. Unless it names a fault of that machine, report the halt with the archive of \`muster report\`.`
    case 'rejection':
      return 'Run `muster conform` on these traces for the details. Unless a fault of the machines or their configuration explains it, report the rejection with the archive of `muster report`.'
    case 'stall':
      return `Check whether ${name} was short of processors or memory, or was paused by its hypervisor.`
    case 'slow-save':
      return `Check the disk under the state folder of ${name}.`
    default:
      return undefined
  }
}
