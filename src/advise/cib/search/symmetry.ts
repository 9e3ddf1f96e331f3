import { schedule } from '../../../../gen/policy/scheduler.ts'
import { utilizationOf } from '../../../../gen/policy/values.ts'
import { confirms } from '../../../../gen/survival/fencer.ts'
import type { ReactionResult } from '../../../../gen/survival/properties.ts'
import { tags } from '../../../../gen/tags.ts'
import { key, rec, type SortedSet, setOf } from '../../../core/value.ts'
import { digest } from './reactor.ts'
import type { Scope } from './scope.ts'

/** The symmetry reduction: which nodes and which scenes a search treats as equivalent. */
export interface NodeSymmetry {
  /** One representative of each class of equivalent nodes. */
  readonly hosts: (scene: ReactionResult) => SortedSet<number>
  readonly key: (scene: ReactionResult) => string
}

/**
 * Scenes are equivalent if they have the same placement and the same relevant failures. With `tries: 'unlike'`, nodes that are
 * configured alike are also interchangeable. That is not exact, because the scheduler breaks ties by node name.
 */
export function nodeSymmetryOf(scope: Scope): NodeSymmetry {
  const classes = scope.tries === 'unlike' ? nodeClasses(scope) : scope.start.cib.nodes.items.map(one => one.name)
  // Nodes that cannot be fenced stay distinct, so that the report names each of them.
  const isExposed = ({ at }: ReactionResult, host: number) =>
    at.silent.size > 0 && !confirms(scope.site.fencer, at, host)
  const signatures = (scene: ReactionResult) =>
    classes.map((kind, host) => `${kind} ${stateOf(scene, host)} ${isExposed(scene, host) && host}`)
  return {
    hosts: scene => setOf(signatures(scene).map((one, _, all) => all.indexOf(one))),
    key: scene => {
      const { silent, revoked, outvoted, voting } = scene.at
      const lacks = scene.survey.lacks.items.map(one => one.goal.name + one.cause.kind)
      return digest(
        [
          scene.finish.kind,
          key(silent),
          key(revoked),
          outvoted,
          voting?.expected,
          voting?.decider,
          lacks,
          ...signatures(scene).sort(),
        ].join('\n'),
      )
    },
  }
}

/** A digest that is equal for parts that differ only in the names of resources and constraints, or by exchanging equivalent nodes. */
export function shapeOf(scope: Scope, start: ReactionResult): string {
  const { resources, constraints } = scope.start.cib
  const unnamed = (one: object) => key(rec({ ...one, name: '' }))
  const entries = resources.items.map(one => [unnamed(one), scope.failing.has(one.name), scope.devices.has(one.name)])
  // The node classes already cover the per-node scores of location constraints.
  const constraintKeys = constraints.items.map(one =>
    one.kind === tags.RscLocation
      ? [one._1.resource, one._1.role, one._1.score, one._1.discovery]
      : [one.kind, unnamed(one._1)],
  )
  const services = start.survey.services.values.map(one => one.instance)
  return digest(JSON.stringify([entries, constraintKeys, services, nodeSymmetryOf(scope).key(start)]))
}

/** For each node, a digest of everything that the configuration says about it. Remote nodes differ by their connection resources. */
function nodeClasses({ start, site }: Scope): readonly string[] {
  const { hosts, locations, colocations } = schedule(start.cib).work
  const compared = [...new Set(colocations.items.map(one => one.attribute))].filter(one => one !== '#uname')
  const devices = site.fencer.levels.items.flatMap(levels => levels.items.flatMap(level => level.items))
  const scarce = devices.filter(one => one.hosts.size < start.cib.nodes.size - 1)
  return hosts.items.map(({ connection, attributes }, host) =>
    digest(
      JSON.stringify([
        connection,
        start.voting && [start.voting.votes.get(host), start.voting.tieBreakers.items.indexOf(host)],
        locations.items.map(one => one.scores.at(host)),
        compared.map(name => attributes.get(name)?.text),
        key(utilizationOf(attributes)),
        start.cib.nodes.at(host)?.health.canonical,
        site.fencer.levels.at(host)?.items.map(level => level.items.map(one => [one.real, one.hosts.size])),
        scarce.map(one => one.hosts.has(host)),
      ]),
    ),
  )
}

function stateOf({ at, survey: { services, available } }: ReactionResult, host: number): string {
  const { failures = [], promotions = [] } = at.cib.nodes.at(host) ?? {}
  return [
    [available, at.away, at.standby, at.maintenance].map(one => Number(one.has(host))),
    services.values.map(one => Number(one.hosts.has(host)) + Number(one.leaders.has(host))),
    at.defects.items.flatMap(one => (one.host === host ? [one.name, one.task] : [])),
    [...failures].filter(one => one.count > 1 || services.get(one.name)?.remembers).map(key),
    [...promotions].map(key).sort(),
  ].join(';')
}
