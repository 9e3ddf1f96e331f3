import { promoted } from '../../../gen/policy/state.ts'
import { tags } from '../../../gen/tags.ts'
import { mapOf } from '../../core/value.ts'
import { readBoolean } from '../../formats/cib/data-types.ts'
import { knownAgent } from '../../policy/known-agents.ts'
import { parametersIn } from '../../policy/parameters.ts'
import { isPromotable, outermost } from './configured.ts'
import { type CibFinding, finding } from './finding.ts'
import { edgesOf, reachable, undirected } from './graph.ts'
import { isMandatory, type Subject } from './subject.ts'

/** A parameter of `user` names a path that one of the `providers` makes available. */
interface Need {
  readonly user: string
  readonly parameter: string
  readonly path: string
  readonly providers: readonly string[]
}

const most = { providers: 64, depth: 32 }

/** Finds the resources that need the storage of another, and are not tied to it. The search would let them start anywhere. */
export function storageFindings(subject: Subject): readonly CibFinding[] {
  const tiesOf = tiesIn(subject)
  const found = new Map<string, CibFinding>()
  for (const need of needsOf(subject)) {
    const ties = need.providers.map(provider => tiesOf(need.user, provider))
    const best = ties.find(one => one.isColocated) ?? ties.find(one => one.isOrdered) ?? ties[0]
    if (best && !ties.some(one => one.isColocated && one.isOrdered))
      found.set(`${need.user} ${best.provider}`, untied(need, best, subject))
  }
  return [...found.values()]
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
  return primitives.flatMap(({ name: user, type }) => {
    const { needs = [], provides = [] } = knownAgent(type)
    return needs.flatMap(parameter => {
      const path = parameterOf(user, parameter)
      // A mount point lies in the file system of its parent.
      const paths = ancestry(normalised(path)).slice(provides.includes(`{${parameter}}`) ? 1 : 0)
      const providers = paths.map(one => provided.get(one)).find(one => one !== undefined) ?? []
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

function tiesIn(subject: Subject): (user: string, provider: string) => Ties {
  // Two resources that each run with some instance of a clone may still be apart.
  const binding = subject.colocations.filter(
    ({ score, attribute, primary, dependent }) =>
      isMandatory({ score }) &&
      (attribute === '#uname' || attribute === '#id') &&
      (!subject.isCloned(primary.resource) ||
        primary.role === promoted ||
        (subject.isCloned(dependent.resource) && dependent.role !== promoted)),
  )
  const together = undirected(binding.map(one => subject.ends(one)))
  const among = subject.input.cib.constraints.items.flatMap(one => (one.kind === tags.RscSetOrder ? one._1.order : []))
  const orders = [...subject.orders, ...among].filter(one => one.strength !== 'Serialize')
  const edgeOf = (one: (typeof orders)[number]): readonly [later: string, earlier: string] => {
    const [first, next] = subject.ends(one)
    return one.nextTask === 'stop' || one.nextTask === 'demote' ? [first, next] : [next, first]
  }
  const earlier = edgesOf(orders.map(edgeOf))
  /** The orders by which `next` waits for `first`, or for a resource that starts after it. */
  const between = (first: string, next: string): string[] => {
    const before = reachable(earlier, next)
    const isAfterFirst = (name: string): boolean => name === first || reachable(earlier, name).has(first)
    const found = (before.has(first) ? orders : []).filter(one => {
      const [later, sooner] = edgeOf(one)
      return later === next && sooner !== next && isAfterFirst(sooner)
    })
    return [...new Set(found.map(one => one.name))]
  }
  return (user, provider) => {
    const [own, other] = [subject.top(user), subject.top(provider)]
    const written = subject.resources.get(provider)
    const byRole = written !== undefined && isPromotable(outermost(written))
    if (own === other) {
      const [first, next] = [subject.place(provider), subject.place(user)]
      const groupIs = (option: string): boolean => readBoolean(written?.parent?.meta.get(option)?.value ?? '') !== false
      return {
        provider,
        byRole,
        opposed: [],
        isColocated:
          groupIs('collocated') ||
          binding.some(one => one.primary.resource === first && one.dependent.resource === next),
        isOrdered: groupIs('ordered') ? first < next : orders.some(one => one.first === first && one.next === next),
      }
    }
    const isEverywhere = subject.isCloned(other) && !byRole
    return {
      provider,
      byRole,
      isColocated: isEverywhere || reachable(together, own).has(other),
      isOrdered: reachable(earlier, own).has(other),
      opposed: between(own, other),
    }
  }
}

function untied({ user, parameter, path, providers }: Need, ties: Ties, subject: Subject): CibFinding {
  const { provider, byRole, isColocated, isOrdered } = ties
  const opposed = isOrdered ? [] : ties.opposed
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
  const source = providers.length > 1 ? `${provider} or another such resource` : provider
  const meaning = `${user} needs the storage of ${source} (${parameter}=${path}), but nothing ${lacks.filter(Boolean).join(' or ')}.`
  return {
    ...finding('warning', 'hasStorage', subject.lines(user, provider), meaning, remedy),
    names: [user, provider],
  }
}
