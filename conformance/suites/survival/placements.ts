import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { bringAllUp, type Event, faultsAt } from '../../../gen/survival/faults.ts'
import type { ReactionResult } from '../../../gen/survival/properties.ts'
import { isUp } from '../../../gen/survival/situation.ts'
import { tags } from '../../../gen/tags.ts'
import { eventText } from '../../../src/advise/cib/event-text.ts'
import { placementsByResource } from '../../../src/advise/cib/overview.ts'
import { scopeOf } from '../../../src/advise/cib/search/cluster-search.ts'
import { Search } from '../../../src/advise/cib/search/explore.ts'
import { newTally } from '../../../src/advise/cib/search/reactor.ts'
import type { Scope } from '../../../src/advise/cib/search/scope.ts'
import type { Subject } from '../../../src/advise/cib/subject.ts'
import { rec } from '../../../src/core/value.ts'
import type { Outcome } from './outcome.ts'
import { placementsIn, SimulatedCib, subjectOf } from './simulated.ts'

/** Compares Muster's resource placement with crm_simulate's: with all nodes online, after faults, and after recovery from them. */
export function comparePlacements(name: string, text: string): Outcome {
  const subject = subjectOf(text)
  const scope = scopeOf(subject.document, subject.input)
  const search = new Search(
    { ...scope, start: bringAllUp(scope.start, scope.site) },
    { tally: newTally(), over: async () => false },
  )
  const leftOut = (why: string) => ({ name, looks: 0, lines: [], leftOut: why })
  if (search.start.finish.kind === tags.AwaitsFencing)
    return leftOut('its fence device fails, and none does in crm_simulate')
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-survival-'))
  try {
    const cluster = new SimulatedCib(folder, text)
    try {
      cluster.change('--quorum', 'true', ...subject.input.nodes.flatMap(node => ['--node-up', node.name]))
    } catch (error) {
      return leftOut(`crm_simulate refuses it: ${firstLine(error)}`)
    }
    const whole = cluster.text
    if (differences(search.start, whole, subject).length > 0)
      return leftOut('this Pacemaker places resources otherwise than the latest')
    const schedules = schedulesFrom(search.start, scope)
    const lines = schedules.flatMap(events => compared(events, search, new SimulatedCib(folder, whole), subject))
    return { name, looks: 1 + schedules.flat().length, lines }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** Returns event sequences: the loss and return of each node, one standby and its end, and one resource that fails to start. */
function schedulesFrom(
  { at, survey }: ReactionResult,
  { failing, devices, start }: Scope,
): readonly (readonly Event[])[] {
  const faults = faultsAt(at, survey, survey.available, failing, devices).items
  // Agents set promotion scores when they start, but crm_simulate runs no agents, so recovery is not compared for promotable clones.
  const length = survey.services.values.some(one => one.promotable) ? 1 : 2
  if (length === 1 && !start.cib.nodes.items.every(isUp)) return []
  const ended = (fault: Event & { host: number }, kind: 'NodeBack' | 'StandbyOver') =>
    [fault, rec({ kind, host: fault.host })].slice(0, length)
  return [
    ...faults.filter(one => one.kind === 'NodeLost').map(one => ended(one, 'NodeBack')),
    ...faults
      .filter(one => one.kind === 'Standby')
      .slice(0, 1)
      .map(one => ended(one, 'StandbyOver')),
    ...faults
      .filter(one => one.kind === 'CannotStart' && !survey.services.get(one.name)?.cloned)
      .slice(0, 1)
      .map(one => [one]),
  ]
}

function compared(
  events: readonly Event[],
  search: Search,
  cluster: SimulatedCib,
  subject: Subject,
): readonly string[] {
  return events.flatMap((event, i) => {
    const scene = search.replay(events.slice(0, i + 1))
    const node = 'host' in event ? subject.node(event.host) : ''
    if (event.kind === 'NodeLost') cluster.change('--node-fail', node)
    else if (event.kind === 'NodeBack') cluster.forget(node).change('--node-up', node)
    else if (event.kind === 'CannotStart') cluster.failStart(event.name, node)
    else cluster.standby(node, event.kind === 'Standby')
    const lines = !scene
      ? ['cannot happen']
      : scene.finish.kind === 'Loops'
        ? []
        : differences(scene, cluster.text, subject)
    return lines.map(line => `${eventText(event, subject)}: ${line}`)
  })
}

function differences({ survey }: ReactionResult, simulated: string, subject: Subject): readonly string[] {
  const theirs = placementsIn(simulated)
  return Object.entries(placementsByResource(survey, subject)).flatMap(([name, where]) => {
    const [ours, other] = [JSON.stringify(where), JSON.stringify(theirs[name])]
    return ours === other ? [] : [`${name} ${ours}, with crm_simulate ${other}`]
  })
}

function firstLine(error: unknown): string {
  const { stderr, message } = error as { stderr?: Buffer; message: string }
  return (stderr?.toString() || message).split('\n')[0]?.slice(0, 120) ?? ''
}
