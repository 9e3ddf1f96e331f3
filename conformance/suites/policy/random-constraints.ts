import { type DrawnResource, type Draws, isClone, tag, type Values } from './random-draws.ts'

/** Draws the constraints of a random CIB. A resource depends only on earlier ones, so that they form no cycles. */
export class RandomConstraints {
  readonly #draws: Draws
  readonly #nodes: readonly string[]
  readonly #resources: readonly DrawnResource[]

  constructor(draws: Draws, nodes: readonly string[], resources: readonly DrawnResource[]) {
    this.#draws = draws
    this.#nodes = nodes
    this.#resources = resources
  }

  all(): readonly string[] {
    return [
      ...this.#resources.flatMap((resource, at) => this.#of(resource, this.#resources.slice(0, at))),
      ...(this.#draws.ifRecent(0.15, true) ? [this.#orderOfSets()] : []),
      ...(this.#draws.ifRecent(0.15, true) ? [this.#colocationOfSets()] : []),
    ]
  }

  #of(resource: DrawnResource, earlier: readonly DrawnResource[]): readonly string[] {
    const { chance, pick } = this.#draws.random
    const { id } = resource
    const locations = this.#nodes
      .filter(() => chance(this.#draws.recent || !isClone(resource.sort) ? 0.25 : 0))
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
      ...earlier.filter((_, at) => chance(at === 0 ? 0.4 : 0.25)).map(primary => this.#colocation(resource, primary)),
    ]
  }

  #order(first: DrawnResource, next: DrawnResource): string {
    const draws = this.#draws
    return tag('rsc_order', {
      id: `${first.id}-then-${next.id}`,
      first: this.#partOf(first),
      then: this.#partOf(next),
      'first-action': draws.maybe(first.sort === 'promotable' ? 0.6 : 0, 'promote'),
      'then-action': draws.maybe(next.sort === 'promotable' ? 0.3 : 0, 'promote') ?? 'start',
      kind: draws.maybe(0.2, 'Optional'),
      symmetrical: draws.maybe(0.15, false),
    })
  }

  #colocation(dependent: DrawnResource, primary: DrawnResource): string {
    const draws = this.#draws
    if (!draws.recent && (dependent.sort !== 'primitive' || primary.sort !== 'primitive')) return ''
    const role = ({ sort }: DrawnResource): string | undefined =>
      draws.maybe(sort === 'promotable' ? 0.6 : 0, 'Promoted', 'Promoted', 'Unpromoted')
    return tag('rsc_colocation', {
      id: `${dependent.id}-with-${primary.id}`,
      rsc: this.#partOf(dependent),
      'with-rsc': this.#partOf(primary),
      'rsc-role': role(dependent),
      'with-rsc-role': role(primary),
      score: draws.ifRecent<string | number>(0.5, '-INFINITY', 200, -200) ?? 'INFINITY',
      'node-attribute': draws.ifRecent(0.1, 'rack'),
    })
  }

  #partOf({ id, sort, primitives }: DrawnResource): string {
    return this.#draws.ifRecent(sort === 'group' ? 0.25 : 0, ...primitives) ?? id
  }

  #orderOfSets(): string {
    const sets = this.#sets('ordered', promotable => {
      const sequential = this.#draws.maybe(0.4, false)
      return {
        sequential,
        'require-all': sequential === false ? this.#draws.maybe(0.5, false) : undefined,
        action: promotable ? this.#draws.maybe(0.6, 'promote') : undefined,
      }
    })
    const options = { kind: this.#draws.maybe(0.2, 'Optional'), symmetrical: this.#draws.maybe(0.15, false) }
    return tag('rsc_order', { id: 'ordered', ...options }, ...sets)
  }

  /** A set depends on the next one, so the earlier resources come last. */
  #colocationOfSets(): string {
    const sets = this.#sets('colocated', promotable => ({
      sequential: this.#draws.maybe(0.4, false),
      role: promotable ? this.#draws.maybe(0.6, 'Promoted') : undefined,
    }))
    const score = this.#draws.maybe<string | number>(0.3, '-INFINITY', 200) ?? 'INFINITY'
    return tag('rsc_colocation', { id: 'colocated', score }, ...sets.toReversed())
  }

  /** Cuts the resources into consecutive sets. `optionsOf` is told whether all members of a set are promotable. */
  #sets(constraint: string, optionsOf: (promotable: boolean) => Values): readonly string[] {
    const { chance } = this.#draws.random
    const sets: DrawnResource[][] = []
    for (const resource of this.#resources.filter((_, at) => at < 2 || chance(0.8)))
      if (sets.length === 0 || chance(0.5)) sets.push([resource])
      else sets.at(-1)?.push(resource)
    return sets.map((members, at) =>
      tag(
        'resource_set',
        { id: `${constraint}-${at}`, ...optionsOf(members.every(one => one.sort === 'promotable')) },
        ...members.map(({ id }) => tag('resource_ref', { id })),
      ),
    )
  }
}
