import type { Node } from '../../../../src/core/stack.ts'
import { type LocalDeadline, NodeDeadlines } from '../../../../src/explore/model/node-deadlines.ts'
import { overdueText } from '../../../../src/explore/model/open-goals.ts'
import { siteOf } from '../properties.ts'
import type { Stretch } from '../stretch.ts'
import { timeText } from './report.ts'
import { lateSlack, type Moment, type RuleChecker } from './rules.ts'

interface Place {
  readonly index: number
  readonly time: number
}

/** Only a daemon that records its pauses is held to the deadlines of Muster's own machines. */
export function deadlinesOf(stretch: Stretch, now: Readonly<Moment>, checked: Set<string>): RuleChecker[] {
  const { header, release, life } = stretch
  if (!life || !header.observed || header.model !== undefined || !release.deadlines) return []
  return [deadlineRules(release.deadlines, life.configured, now, checked)]
}

/**
 * `inTime`: the deadlines that the specs state for a daemon, by its own clock and without its pauses. `nodeNow` has the settings of the
 * latest reload. The names of those that apply to this node are added to `checked`.
 */
function deadlineRules(
  all: readonly LocalDeadline[],
  nodeNow: () => Node,
  now: Readonly<Moment>,
  checked: Set<string>,
): RuleChecker {
  const deadlines = new NodeDeadlines<Place>(all, nodeNow(), lateSlack)
  for (const name of deadlines.names) checked.add(name)
  return {
    took: ({ index, step }) => {
      const missed = deadlines.step(nodeNow(), step.state, { index, time: now.time }, now.awake)
      if (!missed) return undefined
      const { property, goal } = missed
      const since = `event ${goal.since.index} at ${timeText(goal.since.time)}`
      const [statement] = property.doc.join(' ').split(/(?<=\.) /)
      const why = `${property.name} misses its deadline: ${overdueText(goal, since)}. The spec says: ${statement}`
      return { rule: 'inTime', why, site: siteOf(property) }
    },
  }
}
