import type { Random } from '../../../src/core/random.ts'

type Values = Readonly<Record<string, string | number | boolean | undefined>>

function given(values: Values): readonly (readonly [string, Values[string]])[] {
  return Object.entries(values).filter(([, value]) => value !== undefined)
}

function tag(name: string, attributes: Values, ...inside: readonly string[]): string {
  const head = [name, ...given(attributes).map(([key, value]) => `${key}="${value}"`)].join(' ')
  return inside.join('') === '' ? `<${head}/>\n` : `<${head}>\n${inside.join('')}</${name}>\n`
}

function pairs(set: string, owner: string, values: Values): string {
  const all = given(values).map(([name, value]) => tag('nvpair', { id: `${owner}-${name}`, name, value }))
  return all.length === 0 ? '' : tag(set, { id: `${owner}-${set}` }, ...all)
}

const sorts = ['primitive', 'primitive', 'primitive', 'group', 'clone', 'promotable'] as const

interface Resource {
  readonly id: string
  readonly sort: (typeof sorts)[number]
  readonly primitives: readonly string[]
}

function isClone(sort: Resource['sort']): boolean {
  return sort === 'clone' || sort === 'promotable'
}

/**
 * A random cluster and its events. The nodes and resources are fixed; their options and constraints are drawn again for each CIB. Unless
 * the Pacemaker to compare with is `recent`, it uses only features on which 2.1.5 and Pacemaker 3 agree.
 */
export class RandomCluster {
  readonly nodes: readonly string[]
  readonly #resources: readonly Resource[]
  readonly #random: Random
  readonly #recent: boolean
  constructor(random: Random, recent: boolean) {
    this.#random = random
    this.#recent = recent
    this.nodes = Array.from({ length: random.between(2, 4) }, (_, i) => `n${i + 1}`)
    this.#resources = [...'abcde'].slice(0, random.between(2, 5)).map(id => {
      const sort = random.pick(sorts)
      const count = sort === 'group' || (recent && random.chance(0.25)) ? random.between(2, 3) : 1
      return {
        id,
        sort,
        primitives: sort === 'primitive' ? [id] : Array.from({ length: count }, (_, i) => id + (i + 1)),
      }
    })
  }

  cib(status: string): string {
    const device = tag('primitive', { id: 'power', class: 'stonith', type: 'fence_dummy' })
    const configuration = [
      tag('crm_config', {}, this.#options()),
      tag('nodes', {}, ...this.nodes.map(name => this.#node(name))),
      tag('resources', {}, device, ...this.#resources.map(resource => this.#resource(resource))),
      tag(
        'constraints',
        {},
        ...this.#resources.flatMap((resource, at) => this.#constraints(resource, this.#resources.slice(0, at))),
      ),
    ]
    const versions = { 'validate-with': 'pacemaker-3.7', epoch: 1, num_updates: 0, admin_epoch: 0 }
    const quorum = { 'have-quorum': !this.#random.chance(0.07), 'dc-uuid': 'n1' }
    return tag('cib', { ...versions, ...quorum }, tag('configuration', {}, ...configuration), status)
  }

  /** Draws an event, as options of crm_simulate. */
  drawEvent(): readonly string[] {
    const { pick } = this.#random
    const node = pick(this.nodes)
    const failure = `--op-inject=${pick(pick(this.#resources).primitives)}_${pick(['monitor_10000', 'monitor_10000', 'start_0', 'stop_0'])}@${node}=${pick([1, 1, 7, 5])}`
    return pick([
      [],
      [`--node-fail=${node}`],
      [`--node-up=${node}`],
      this.#recent ? [failure] : [],
      ['--ticket-revoke=site'],
    ])
  }

  /** Changes some monitor results to "not running". */
  withFailures(status: string): string {
    return status.replace(/<lrm_rsc_op id="\w+_monitor_1\d+"[^>]*>/g, record =>
      this.#random.chance(0.07) ? record.replace(/rc-code="\d+"/, 'rc-code="7"') : record,
    )
  }

  #maybe<T>(probability: number, ...choices: readonly T[]): T | undefined {
    return this.#random.chance(probability) ? this.#random.pick(choices) : undefined
  }

  #ifRecent<T>(probability: number, ...choices: readonly T[]): T | undefined {
    return this.#maybe(this.#recent ? probability : 0, ...choices)
  }

  #options(): string {
    return pairs('cluster_property_set', 'options', {
      'stonith-enabled': this.#random.chance(0.7),
      'no-quorum-policy': this.#maybe(0.5, 'ignore', 'freeze', 'demote'),
      'placement-strategy': this.#ifRecent(0.15, 'utilization', 'balanced', 'minimal'),
      'symmetric-cluster': this.#ifRecent(0.04, false),
    })
  }

  #node(name: string): string {
    const promotable = this.#resources
      .filter(resource => resource.sort === 'promotable')
      .flatMap(resource => resource.primitives)
    const promotionScores = Object.fromEntries(promotable.map(id => [`master-${id}`, this.#random.between(1, 1000)]))
    const modes = { standby: this.#maybe(0.1, true), maintenance: this.#ifRecent(0.03, true) }
    return tag(
      'node',
      { id: name, uname: name },
      pairs('instance_attributes', name, { ...modes, rack: this.#random.between(1, 2), ...promotionScores }),
      pairs('utilization', name, { cpu: this.#random.between(2, 8) }),
    )
  }

  #resource({ id, sort, primitives }: Resource): string {
    const members = primitives.map(name => this.#primitive(name, sort))
    if (sort === 'primitive') return members.join('')
    if (sort === 'group') return tag('group', { id }, ...members)
    const meta = pairs('meta_attributes', id, {
      promotable: sort === 'promotable',
      'clone-max': this.#ifRecent(0.3, 1, 2, 3),
      interleave: this.#maybe(0.5, true),
      notify: this.#maybe(0.2, true),
      ordered: this.#maybe(0.1, true),
    })
    return tag(
      'clone',
      { id },
      meta,
      members.length > 1 ? tag('group', { id: `${id}0` }, ...members) : members.join(''),
    )
  }

  #primitive(id: string, sort: Resource['sort']): string {
    const meta = pairs('meta_attributes', id, {
      // Without infinite stickiness 2.1.5 shuffles running clone instances, which later versions do not.
      'resource-stickiness': this.#recent || !isClone(sort) ? this.#maybe(0.4, 1, 100, 1000) : 'INFINITY',
      'migration-threshold': this.#maybe(0.2, 1, 2),
      'target-role': this.#maybe(0.06, 'Stopped'),
      'is-managed': this.#ifRecent(0.04, false),
      'allow-migrate': this.#maybe(sort === 'primitive' ? 0.25 : 0, true),
      'multiple-active': this.#ifRecent(0.1, 'block', 'stop_only', 'stop_unexpected'),
      critical: this.#ifRecent(0.05, false),
      priority: this.#maybe(0.1, 1, 10),
    })
    const monitor = (interval: string, more: Values) =>
      tag('op', { id: `${id}-${interval}`, name: 'monitor', interval, ...more })
    const monitors = [
      monitor('10s', { 'on-fail': this.#ifRecent(0.2, 'stop', 'block', 'standby', 'fence', 'ignore') }),
      ...(sort === 'promotable' ? [monitor('11s', { role: 'Promoted' })] : []),
    ]
    return tag(
      'primitive',
      { id, class: 'ocf', provider: 'pacemaker', type: sort === 'promotable' ? 'Stateful' : 'Dummy' },
      meta,
      pairs('instance_attributes', id, { fake: this.#maybe(0.05, 'changed') }),
      pairs('utilization', id, { cpu: this.#ifRecent(0.5, 1, 2, 3) }),
      tag('operations', {}, ...monitors),
    )
  }

  /** Constraints refer only to earlier resources, so that they form no cycles. */
  #constraints(resource: Resource, earlier: readonly Resource[]): readonly string[] {
    const { chance, pick } = this.#random
    const { id } = resource
    const locations = this.nodes
      .filter(() => chance(this.#recent || !isClone(resource.sort) ? 0.25 : 0))
      .map(node =>
        tag('rsc_location', {
          id: `${id}-on-${node}`,
          rsc: id,
          node,
          score: pick([50, 500, -50, 'INFINITY', '-INFINITY']),
        }),
      )
    const ticket = {
      id: `${id}-site`,
      rsc: id,
      ticket: 'site',
      'loss-policy': pick(['stop', 'demote', 'freeze', 'fence']),
    }
    return [
      ...locations,
      ...(chance(0.1) ? [tag('rsc_ticket', ticket)] : []),
      ...earlier.filter(() => chance(0.25)).map(first => this.#order(first, resource)),
      ...earlier.filter(() => chance(0.25)).map(primary => this.#colocation(resource, primary)),
    ]
  }

  #order(first: Resource, next: Resource): string {
    return tag('rsc_order', {
      id: `${first.id}-then-${next.id}`,
      first: this.#partOf(first),
      then: this.#partOf(next),
      'first-action': this.#maybe(first.sort === 'promotable' ? 0.6 : 0, 'promote'),
      'then-action': this.#maybe(next.sort === 'promotable' ? 0.3 : 0, 'promote') ?? 'start',
      kind: this.#maybe(0.2, 'Optional'),
      symmetrical: this.#maybe(0.15, false),
    })
  }

  #colocation(dependent: Resource, primary: Resource): string {
    if (!this.#recent && (dependent.sort !== 'primitive' || primary.sort !== 'primitive')) return ''
    const role = ({ sort }: Resource) =>
      this.#maybe(sort === 'promotable' ? 0.6 : 0, 'Promoted', 'Promoted', 'Unpromoted')
    return tag('rsc_colocation', {
      id: `${dependent.id}-with-${primary.id}`,
      rsc: this.#partOf(dependent),
      'with-rsc': this.#partOf(primary),
      'rsc-role': role(dependent),
      'with-rsc-role': role(primary),
      score: this.#ifRecent<string | number>(0.5, '-INFINITY', 200, -200) ?? 'INFINITY',
      'node-attribute': this.#ifRecent(0.1, 'rack'),
    })
  }

  #partOf({ id, sort, primitives }: Resource): string {
    return this.#ifRecent(sort === 'group' ? 0.25 : 0, ...primitives) ?? id
  }
}
