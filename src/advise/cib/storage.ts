import { mapOf } from '../../core/value.ts'
import { readBoolean } from '../../formats/cib/data-types.ts'
import { knownAgent } from '../../policy/known-agents.ts'
import { parametersIn } from '../../policy/parameters.ts'
import { isPromotable, outermost } from './configured.ts'
import { type CibFinding, finding, some } from './finding.ts'
import { edgesOf } from './graph.ts'
import type { Subject } from './subject.ts'
import type { Witnesses } from './witnesses.ts'

/** A parameter of `user` names a path that one of the `providers` makes available. */
interface Need {
  readonly user: string
  readonly parameter: string
  readonly path: string
  readonly providers: readonly string[]
}

const most = { providers: 64, depth: 32 }

/** Finds the resources that need the storage of another, and are not tied to it. The search would let them start anywhere. */
export function* storageFindings(subject: Subject, witnesses: Witnesses): Generator<readonly CibFinding[]> {
  const reported = new Set<string>()
  for (const need of needsOf(subject)) {
    const ties = need.providers.map(provider => tiesOf(need.user, provider, subject, witnesses))
    // A constraint to one of several providers shows which is meant.
    const begun = ties.filter(one => one.isColocated || one.isOrdered)
    const candidates = begun.length > 0 ? begun : ties
    const [first, second] = candidates
    const pair = `${need.user} ${candidates.map(one => one.provider)}`
    if (!first || ties.some(one => one.isColocated && one.isOrdered) || reported.has(pair)) {
      yield []
    } else {
      reported.add(pair)
      yield [second ? undecided(need, candidates, subject) : untied(need, first, subject)]
    }
  }
}

/** Whether a top-level resource needs the storage of another. */
export function needsStorageOf(user: string, provider: string, subject: Subject): boolean {
  return needsOf(subject).some(
    one => subject.top(one.user) === user && one.providers.some(name => subject.top(name) === provider),
  )
}

const known = new WeakMap<Subject, readonly Need[]>()

function needsOf(subject: Subject): readonly Need[] {
  if (!known.has(subject)) known.set(subject, needsIn(subject))
  return known.get(subject) ?? []
}

function needsIn({ document, input, resources }: Subject): Need[] {
  const parameters = parametersIn(document, input.resources, mapOf<string, never>([]))
  const parameterOf = (resource: string, name: string) => parameters(resource)?.parameters.get(name) ?? ''
  // The paths of a resource in a bundle are those of its container.
  const primitives = input.resources
    .map(one => one.entry)
    .filter(one => one.class === 'ocf' && resources.get(one.name)?.parent?.element.name !== 'bundle')
  const provided = edgesOf(
    primitives.flatMap(({ name, type }) =>
      (knownAgent(type).provides ?? []).map(
        pattern => [normalised(pattern.replace(/\{(\w+)\}/g, (_, key) => parameterOf(name, key))), name] as const,
      ),
    ),
  )
  // A promotable resource whose agent an excerpt does not show may be a further DRBD resource.
  const unshown = [...resources.values()].flatMap(one =>
    one.element.attributes.type === 'unknown' && isPromotable(outermost(one)) ? one.id : [],
  )
  const providersOf = (path: string) => provided.get(path)?.concat(path === '/dev/drbdN' ? unshown : [])
  return primitives.flatMap(({ name: user, type }) => {
    const { needs = [], provides = [] } = knownAgent(type)
    return needs.flatMap(parameter => {
      const path = parameterOf(user, parameter)
      // A mount point lies in the file system of its parent.
      const paths = ancestry(normalised(path)).slice(provides.includes(`{${parameter}}`) ? 1 : 0)
      const providers = paths.map(providersOf).find(one => one !== undefined) ?? []
      return providers.length > most.providers
        ? []
        : { user, parameter, path, providers: providers.filter(one => one !== user) }
    })
  })
}

/** Gives the names of one device the same form. The device mapper doubles the hyphens in the names of LVM. */
function normalised(path: string): string {
  const [, group, volume] = /^\/dev\/(?:mapper\/|disk\/by-id\/dm-name-)((?:[^-]|--){1,256})-([^-].*)$/.exec(path) ?? []
  const plain = group ? `/dev/${group}/${volume}`.replaceAll('--', '-') : path
  return plain
    .replace(/\/+/g, '/')
    .replace(/\/$/, '')
    .replace(/^\/dev\/drbd\d+$/, '/dev/drbdN')
}

/** Returns an absolute path and the folders above it that a resource can provide, the nearest first. */
function ancestry(path: string): string[] {
  const names = path.startsWith('/') ? path.split('/', most.depth) : []
  const all = names.map((_, i) => names.slice(0, names.length - i).join('/'))
  return all.filter(one => !/^(?:\/dev(?:\/mapper|\/zvol)?)?$/.test(one))
}

interface Ties {
  readonly provider: string
  /** Only the promoted instance provides the storage. */
  readonly byRole: boolean
  readonly isColocated: boolean
  readonly isOrdered: boolean
  /** The orders that start the user first, directly or by a chain. */
  readonly opposed: readonly string[]
}

function tiesOf(user: string, provider: string, subject: Subject, witnesses: Witnesses): Ties {
  const [own, other] = [subject.top(user), subject.top(provider)]
  const written = subject.resources.get(provider)
  const byRole = own !== other && written !== undefined && isPromotable(outermost(written))
  const isEverywhere = own !== other && subject.isCloned(other) && !byRole
  const isOneGroup = own === other && readBoolean(written?.parent?.meta.get('collocated')?.value ?? '') !== false
  const follows = (resource: string): boolean =>
    resource === own || /all|some/.test(witnesses.waiting([resource, 'start'], [user, 'start']))
  // An order on the start of a promotable provider has the finding `ordered`.
  const isOrdered = /all|unknown/.test(witnesses.waiting([user, 'start'], [provider, 'start']))
  const opposed = (isOrdered || own === other ? [] : [...subject.orders, ...subject.setOrders]).filter(one => {
    const ends = subject.ends(one)
    const [first, next] = one.nextTask === 'stop' || one.nextTask === 'demote' ? [ends[1], ends[0]] : ends
    return next === other && first !== other && follows(first)
  })
  return {
    provider,
    byRole,
    isColocated: isEverywhere || isOneGroup || !witnesses.canRunApart(user, provider, byRole),
    isOrdered,
    opposed: [...new Set(opposed.map(one => one.name))],
  }
}

/** The CIB does not show which candidate provides the path, so the remedy chooses none. */
function undecided({ user, parameter, path }: Need, candidates: readonly Ties[], subject: Subject): CibFinding {
  const providers = candidates.map(one => one.provider)
  const byRole = candidates.every(one => one.byRole)
  const meaning = `${user} needs the storage of one of ${some(providers)} (${parameter}=${path}), but none of them is both kept on its node and started before it.`
  const remedy = `find out which of them provides ${path}; colocate ${subject.top(user)} with that one${byRole ? ' in the role Promoted' : ''}, and order it after that one's ${byRole ? 'promotion' : 'start'}`
  return {
    ...finding('warning', 'hasStorage', subject.lines(user, ...providers), meaning, remedy),
    names: [user, ...providers],
  }
}

function untied({ user, parameter, path }: Need, ties: Ties, subject: Subject): CibFinding {
  const { provider, byRole, isColocated, isOrdered, opposed } = ties
  const [own, other] = [subject.top(user), subject.top(provider)]
  const lacks = [
    !isColocated && `keeps it on the same node${byRole ? ' as the promoted instance' : ''}`,
    !isOrdered && 'starts it afterwards',
  ]
  const constraints = [
    !isColocated &&
      `colocate ${own} with ${byRole ? 'the promoted ' : ''}${other}${subject.boundTo(own).has(other) ? ' by node, with the score INFINITY' : ''}`,
    !isOrdered &&
      `${opposed.length > 0 ? `replace ${opposed.join(' and ')}, which starts ${own} first, with ` : ''}order ${byRole ? 'promote' : 'start'} ${other} then start ${own}`,
  ]
    .filter(Boolean)
    .join(', and ')
  const grouping = `put ${provider} before ${user} in one group`
  const remedy =
    own === other
      ? subject.place(provider) < subject.place(user)
        ? `remove ${isColocated ? 'ordered' : 'collocated'}=false from their group`
        : grouping
      : subject.isCloned(own) || subject.isCloned(other) || opposed.length > 0
        ? constraints
        : `${grouping}, or ${constraints}`
  const meaning = `${user} needs the storage of ${provider} (${parameter}=${path}), but nothing ${lacks.filter(Boolean).join(' or ')}.`
  return {
    ...finding('warning', 'hasStorage', subject.lines(user, provider), meaning, remedy),
    names: [user, provider],
  }
}
