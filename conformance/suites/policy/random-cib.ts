import type { Random } from '../../../src/core/random.ts'
import { RandomConstraints } from './random-constraints.ts'
import { type DrawnResource, Draws, isClone, pairs, sorts, tag, type Values } from './random-draws.ts'

/**
 * A random configuration. Its nodes and resources are fixed. Its options and constraints stay until `redraw`, and an operator's commands
 * override them. Unless the Pacemaker to compare with is `recent`, it uses only features on which 2.1.5 and Pacemaker 3 agree.
 */
export class RandomCluster {
  readonly nodes: readonly string[]
  readonly resources: readonly DrawnResource[]
  /** The operator's location constraints, by id. */
  readonly locations = new Map<string, Values>()
  /** The operator's options, attributes and meta-attributes, by the id of their owner. The cluster's is `options`. */
  readonly #settings = new Map<string, Values>()
  readonly #random: Random
  readonly #recent: boolean
  #draw = 0

  constructor(random: Random, recent: boolean) {
    this.#random = random
    this.#recent = recent
    this.nodes = Array.from({ length: random.between(2, 4) }, (_, i) => `n${i + 1}`)
    this.resources = [...'abcde'].slice(0, random.between(2, 5)).map(id => {
      // The others depend on the first, often as on a database.
      const sort = recent && id === 'a' && random.chance(0.4) ? 'promotable' : random.pick(sorts)
      const count = sort === 'group' || (recent && random.chance(0.25)) ? random.between(2, 3) : 1
      return {
        id,
        sort,
        primitives: sort === 'primitive' ? [id] : Array.from({ length: count }, (_, i) => id + (i + 1)),
      }
    })
  }

  /** Replaces all options and constraints at once, as loading another configuration does. */
  redraw(): void {
    this.#draw++
  }

  /** A value of `undefined` deletes the setting. */
  set(owner: string, values: Values): void {
    this.#settings.set(owner, { ...this.#settings.get(owner), ...values })
  }

  cib(status: string, quorate: boolean): string {
    const draws = new Draws(this.#random.fork(this.#draw), this.#recent)
    const device = tag('primitive', { id: 'power', class: 'stonith', type: 'fence_dummy' })
    const configuration = [
      tag('crm_config', {}, this.#options(draws)),
      tag('nodes', {}, ...this.nodes.map(name => this.#node(draws, name))),
      tag('resources', {}, device, ...this.resources.map(resource => this.#resource(draws, resource))),
      tag(
        'constraints',
        {},
        ...new RandomConstraints(draws, this.nodes, this.resources).all(),
        ...[...this.locations].map(([id, values]) => tag('rsc_location', { id, ...values })),
      ),
    ]
    // Pacemaker 3 would spend most of its time on upgrading an older schema.
    const versions = {
      'validate-with': `pacemaker-${this.#recent ? '4.0' : '3.7'}`,
      epoch: 1,
      num_updates: 0,
      admin_epoch: 0,
    }
    const quorum = { 'have-quorum': quorate, 'dc-uuid': 'n1' }
    return tag('cib', { ...versions, ...quorum }, tag('configuration', {}, ...configuration), status)
  }

  #pairs(set: string, owner: string, drawn: Values): string {
    return pairs(set, owner, { ...drawn, ...this.#settings.get(owner) })
  }

  #options(draws: Draws): string {
    return this.#pairs('cluster_property_set', 'options', {
      'stonith-enabled': draws.random.chance(0.7),
      // This is the default of Pacemaker 3, but not of 2.1.5.
      'concurrent-fencing': true,
      'no-quorum-policy': draws.maybe(0.5, 'ignore', 'freeze', 'demote'),
      'placement-strategy': draws.ifRecent(0.15, 'utilization', 'balanced', 'minimal'),
      'symmetric-cluster': draws.ifRecent(0.04, false),
    })
  }

  #node(draws: Draws, name: string): string {
    const { between } = draws.random
    const promotable = this.resources
      .filter(resource => resource.sort === 'promotable')
      .flatMap(resource => resource.primitives)
    const promotionScores = Object.fromEntries(promotable.map(id => [`master-${id}`, between(1, 1000)]))
    const modes = { standby: draws.maybe(0.1, true), maintenance: draws.ifRecent(0.03, true) }
    return tag(
      'node',
      { id: name, uname: name },
      this.#pairs('instance_attributes', name, { ...modes, rack: between(1, 2), ...promotionScores }),
      pairs('utilization', name, { cpu: between(2, 8) }),
    )
  }

  #resource(draws: Draws, { id, sort, primitives }: DrawnResource): string {
    const members = primitives.map(name => this.#primitive(draws, name, sort))
    if (sort === 'primitive') return members.join('')
    if (sort === 'group') return tag('group', { id }, this.#pairs('meta_attributes', id, {}), ...members)
    const meta = this.#pairs('meta_attributes', id, {
      promotable: sort === 'promotable',
      'clone-max': draws.ifRecent(0.3, 1, 2, 3),
      interleave: draws.maybe(0.5, true),
      notify: draws.maybe(0.2, true),
      ordered: draws.maybe(0.1, true),
    })
    return tag(
      'clone',
      { id },
      meta,
      members.length > 1 ? tag('group', { id: `${id}0` }, ...members) : members.join(''),
    )
  }

  #primitive(draws: Draws, id: string, sort: DrawnResource['sort']): string {
    const meta = this.#pairs('meta_attributes', id, {
      // Without infinite stickiness 2.1.5 shuffles running clone instances, which later versions do not.
      'resource-stickiness': this.#recent || !isClone(sort) ? draws.maybe(0.4, 1, 100, 1000) : 'INFINITY',
      'migration-threshold': draws.maybe(0.2, 1, 2),
      'target-role': draws.maybe(0.06, 'Stopped'),
      'is-managed': draws.ifRecent(0.04, false),
      'allow-migrate': draws.maybe(sort === 'primitive' ? 0.25 : 0, true),
      'multiple-active': draws.ifRecent(0.1, 'block', 'stop_only', 'stop_unexpected'),
      critical: draws.ifRecent(0.05, false),
      priority: draws.maybe(0.1, 1, 10),
    })
    const monitor = (interval: string, more: Values): string =>
      tag('op', { id: `${id}-${interval}`, name: 'monitor', interval, ...more })
    const monitors = [
      monitor('10s', { 'on-fail': draws.ifRecent(0.2, 'stop', 'block', 'standby', 'fence', 'ignore') }),
      ...(sort === 'promotable' ? [monitor('11s', { role: 'Promoted' })] : []),
    ]
    return tag(
      'primitive',
      { id, class: 'ocf', provider: 'pacemaker', type: sort === 'promotable' ? 'Stateful' : 'Dummy' },
      meta,
      pairs('instance_attributes', id, { fake: draws.maybe(0.05, 'changed') }),
      pairs('utilization', id, { cpu: draws.ifRecent(0.5, 1, 2, 3) }),
      tag('operations', {}, ...monitors),
    )
  }
}
