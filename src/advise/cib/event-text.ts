import type { Event } from '../../../gen/survival/faults.ts'
import type { NodeObstacle, Obstacle } from '../../../gen/survival/lacks.ts'
import { tags } from '../../../gen/tags.ts'
import { scoreText } from '../../policy/scores.ts'
import { some } from './finding.ts'
import { edgesOf } from './graph.ts'
import { isBan, type Subject } from './subject.ts'

/** Describes one fault or repair of a counterexample, as a clause. */
export function eventText(event: Event, subject: Subject): string {
  const node = 'host' in event ? subject.node(event.host) : ''
  switch (event.kind) {
    case 'NodeLost':
      return `${node} is lost`
    case 'NodeBack':
      return `${node} rejoins`
    case 'Standby':
      return `${node} is put in standby`
    case 'StandbyOver':
      return `${node} leaves standby`
    case 'Maintenance':
      return `${node} is put in maintenance`
    case 'MaintenanceOver':
      return `${node} leaves maintenance`
    case 'Fails':
      return `${event.name} fails on ${node}`
    case 'KeepsFailing':
      return `${event.name} fails ${event.times} times on ${node}`
    case 'CannotStart':
      return `${event.name} fails on ${node} and cannot start there again`
    case 'CannotStop':
      return `${event.name} fails on ${node} and cannot be stopped`
    case 'FailuresExpire':
      return 'the failure-timeout expires'
    case 'QuorumLost':
      return 'quorum is lost'
    case 'QuorumBack':
      return 'quorum is regained'
    case 'TicketLost':
      return `the ticket ${event.ticket} is lost`
    case 'TicketBack':
      return `the ticket ${event.ticket} is granted again`
    case 'DeviceSilent':
      return `${event.device} stops responding`
  }
}

/**
 * Explains why a resource cannot run on some nodes. A `Bar` is a node and the obstacle on it. Nodes with the same obstacle share a
 * sentence, and each sentence has a leading space: ` Not on a and b: …`
 */
export function barsText(bars: readonly NodeObstacle[], subject: Subject): string {
  const nodes = [...edgesOf(bars.map(one => [obstacleText(one.obstacle, subject), subject.node(one.host)] as const))]
  const more = nodes.slice(maxReasons).flatMap(([, names]) => names)
  const sentences = nodes.slice(0, maxReasons).map(([why, names]) => ` Not on ${some(names)}: ${why}.`)
  return sentences.join('') + (more.length > 0 ? ` Nor on ${some(more)}.` : '')
}

const maxReasons = 4

/** The ids of the constraints that cause these obstacles. */
export function constraintsIn(bars: readonly NodeObstacle[]): readonly string[] {
  return bars.flatMap(({ obstacle }) => ('constraint' in obstacle ? obstacle.constraint : []))
}

function obstacleText(obstacle: Obstacle, subject: Subject): string {
  switch (obstacle.kind) {
    case 'Threshold':
      return 'its fail count there has reached the migration-threshold'
    case 'Banned': {
      const finite = subject.locations.every(one => one.name !== obstacle.constraint || !isBan(one))
      return `${obstacle.constraint} ${finite ? 'makes its score negative, which acts as a ban' : 'bans it'}`
    }
    case tags.NotOptedIn:
      return 'symmetric-cluster is false, and no location constraint allows it there'
    case tags.NoPromotionScore:
      return 'its agent sets a negative promotion score, or none'
    case 'Colocated':
      return colocationText(obstacle.constraint, subject)
    case tags.OrderedAfter:
      return `it is blocked by ordering constraint ${obstacle.constraint}`
    case tags.StoppedOnFailure:
      return 'an operation with on-fail=stop has failed'
    case 'Scored':
      return obstacle.because
    case 'Unexplained':
      return 'it waits for an unrunnable action'
  }
}

function colocationText(id: string, subject: Subject): string {
  const [one, second] = subject.colocations.filter(each => each.name === id)
  if (!one) return id
  // A constraint with resource sets expands to several colocations with the same id, so no single pair can be named.
  if (second) return `the colocation ${id} rules it out`
  const [dependent, primary] = [subject.name(one.dependent.resource), subject.name(one.primary.resource)]
  if (one.score > 0) return `${id} keeps ${dependent} with ${primary}`
  return `${id} keeps ${dependent} away from ${primary}${isBan(one) ? '' : ` (${scoreText(one.score)}: a node with a negative score is not used)`}`
}
