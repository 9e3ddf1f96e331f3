import type { SchedulerState } from '../../../gen/policy/state.ts'
import { type NodeObstacle, obstaclesToStart } from '../../../gen/survival/lacks.ts'
import type { Service, Survey } from '../../../gen/survival/survey.ts'
import { tags } from '../../../gen/tags.ts'
import { cleanUp } from './changes.ts'
import { barsText } from './event-text.ts'
import { type CibFinding, finding, some } from './finding.ts'
import type { Subject } from './subject.ts'

interface Placed {
  readonly name: string
  readonly service: Service
  /** Why it cannot run on each of the other nodes. */
  readonly bars: readonly NodeObstacle[]
}

/** Finds nodes from which resources are excluded before any fault. `work` and `survey` describe the cluster in that state. */
export function placementFindings(
  subject: Subject,
  work: SchedulerState,
  { services, available }: Survey,
): readonly CibFinding[] {
  const all = [...services].flatMap(([name, service]) =>
    service.hosts.size === 0
      ? []
      : {
          name,
          service,
          bars: obstaclesToStart(work, service.instance).items.filter(one => !service.hosts.has(one.host)),
        },
  )
  return [
    ...all.flatMap(one => (one.service.expires ? [] : permanentFailCountBans(one, subject))),
    ...all.flatMap(one => unlisted(one, subject)),
    ...available.items.flatMap(host =>
      needlessProbes(
        host,
        all.filter(one => !one.service.auxiliary),
        subject,
        work,
      ),
    ),
  ]
}

function permanentFailCountBans({ name, bars }: Placed, subject: Subject): CibFinding[] {
  return bars.flatMap(({ host, obstacle }) => {
    if (obstacle.kind !== 'Threshold') return []
    const last = subject.input.cib.nodes.at(host)?.failures.items.find(one => one.name === name && one.last)?.last
    const date = new Date(1000 * (last ?? Number.NaN)).toJSON()
    const when = date ? ` at ${date.slice(0, 16).replace('T', ' ')} UTC` : ''
    const meaning = `${name} is banned from ${subject.node(host)} by its fail count${when}, and no failure-timeout expires it.`
    return finding('warning', 'forgiven', subject.lines(name), meaning, cleanUp(name).text)
  })
}

function unlisted({ service: { cloned, top }, bars }: Placed, subject: Subject): CibFinding[] {
  const missed = bars.filter(one => one.obstacle.kind === tags.NotOptedIn)
  if (!cloned || missed.length === 0 || subject.resources.get(top)?.meta.has('clone-max')) return []
  const meaning = `${top} does not run on all nodes.${barsText(missed, subject)}`
  return [
    finding(
      'note',
      'everywhere',
      subject.lines(top),
      meaning,
      `add a location constraint with score 0 for ${top} there`,
    ),
  ]
}

/** Finds a node that only votes but is still probed. It seldom has the software that a probe needs. */
function needlessProbes(host: number, all: readonly Placed[], subject: Subject, work: SchedulerState): CibFinding[] {
  const bans = all.flatMap(({ bars }) =>
    bars.flatMap(({ host: h, obstacle }) => (h === host && obstacle.kind === 'Banned' ? obstacle.constraint : [])),
  )
  const probing = subject.locations
    .filter(one => bans.includes(one.name) && one.discovery === 'always')
    .map(one => one.name)
  if (bans.length < all.length || probing.length === 0 || work.hosts.size < 3 || !work.options.probes) return []
  const meaning = `Everything is banned from ${subject.node(host)}, but is still probed there. Without the software that may show as a failed probe or stop.`
  return [
    finding('note', 'unprobed', subject.lines(...probing), meaning, `set resource-discovery=never in ${some(probing)}`),
  ]
}
