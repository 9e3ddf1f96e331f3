import { afterCleanup, withoutReplacedAgents } from '../../../../gen/cluster/cleanup.ts'
import { deletionsBetween, withDeletions } from '../../../../gen/cluster/deletions.ts'
import { withSafeMigrationsByDigest } from '../../../../gen/cluster/migration.ts'
import { nodeHistoryOf } from '../../../../gen/cluster/outcomes.ts'
import { asFenced } from '../../../../gen/cluster/peers.ts'
import { cleanupEndsLock } from '../../../../gen/cluster/shutdown-locks.ts'
import type { StepCommand } from '../../../../gen/cluster/steps.ts'
import type { Cib } from '../../../../gen/policy/cib.ts'
import { lacksFenceDevice, optionsOf } from '../../../../gen/policy/unpack/options.ts'
import { cleanedUp } from '../../../../gen/survival/dry-run.ts'
import { applyEvent } from '../../../../gen/survival/faults.ts'
import { type ReactionResult, violationsIn } from '../../../../gen/survival/properties.ts'
import { planOf } from '../../../../gen/survival/reaction.ts'
import { type ClusterState, isUp } from '../../../../gen/survival/situation.ts'
import { tags } from '../../../../gen/tags.ts'
import { List, rec, same, setOf } from '../../../core/value.ts'
import { nothingForcesRestart, outdatedDigest } from '../../../formats/cib/digest.ts'
import { element, updating } from '../../../formats/cib/verbatim.ts'
import { childrenOf, type Element, within } from '../../../formats/cib/xml.ts'
import { documentOf } from '../../../policy/document.ts'
import { idOf, nodesOf, unameOf, withSection } from '../../../policy/edits/tree.ts'
import { grouped } from '../../../policy/lookup.ts'
import { type PlacementChange, placementChanges } from '../../../report/placement-changes.ts'
import { ignoredIn, ignoredText } from '../ignored.ts'
import { type Placements, placementsByResource } from '../overview.ts'
import { scopeOf } from '../search/cluster-search.ts'
import { counterexampleOf } from '../search/counterexamples.ts'
import { newTally, Reactor } from '../search/reactor.ts'
import { reconfigured, type Scope } from '../search/scope.ts'
import { Subject } from '../subject.ts'
import { wordingOf } from '../wording.ts'
import { type Exposure, exposureOf, type Settled } from './exposure.ts'

/** An operator's planned action. */
export interface Proposal {
  /** The new CIB; its status is ignored. */
  readonly cib?: Element
  /** The resources whose agents can reload the parameters that `cib` changes. */
  readonly reloads?: readonly string[] | undefined
  /** The satellites that `cib` adds, and that have a parent. They report at once, so they are not fenced. */
  readonly attached?: readonly string[]
  /** A CIB that applies only until the cluster is idle, as during a restart. */
  readonly interim?: Element
  /** Transient attributes of a node; `null` deletes one. */
  readonly transient?: { readonly node: string; readonly values: Readonly<Record<string, string | null>> }
  readonly fence?: string
  readonly confirmFenced?: string
  /** Primitives whose failures are cleared, on one node or on all. With `refresh`, they are also probed where they have not failed. */
  readonly cleanup?: {
    readonly resources: readonly string[]
    readonly node?: string | undefined
    readonly refresh: boolean
  }
}

export interface InterimRole {
  readonly resource: string
  readonly node: string
  readonly promoted: boolean
}

export interface DryRun extends Exposure {
  readonly fenced: readonly string[]
  readonly changes: readonly PlacementChange[]
  /** Roles that a resource would have only for a moment, until a later transition takes them back. */
  readonly interim: readonly InterimRole[]
  /** Why enabled resources would not run, and other effects that the operator probably does not intend. */
  readonly warnings: readonly string[]
  /** The placement after the change. */
  readonly resources: Placements
}

/**
 * Predicts a change from the live CIB with its status, assuming that every action succeeds. Unlike `checkCib` it does not bring
 * offline nodes back first: the question is what this cluster survives now. `over` ends the search for faults.
 */
export function dryRun(live: Element, proposal: Proposal, now: number, over: () => boolean): DryRun {
  const before = settled(live, {}, now)
  const after = settled(
    withTransient(
      proposal.cib
        ? withReloads(
            withOnline(withLiveStatus(proposal.cib, live), proposal.attached ?? []),
            new Set(proposal.reloads),
          )
        : withoutLocks(live, proposal),
      proposal,
    ),
    proposal,
    now,
    proposal.cib && !proposal.interim ? before.subject.input.cib : undefined,
  )
  const { reaction, scene, subject } = after
  const deeds = reaction.done.items
  const present = placementsByResource(planOf(before.subject.input.cib).survey, before.subject)
  const resources = placementsByResource(reaction.survey, subject)
  const later = placementChanges(resources, placementsByResource(scene.survey, subject))
  const known = warningsOf(before)
  const kept = unstoppedOrphans(present, after)
  const adopted = [...resourcesWith(after, ['stop', 'reload-agent'])].filter(
    name => Object.hasOwn(resources, name) && !Object.hasOwn(present, name),
  )
  const interim = interimRoles(resources, deeds, subject)
  return {
    interim,
    fenced: [
      ...new Set(
        deeds.flatMap(one => (one.kind === tags.FenceNode && one.action !== 'on' ? subject.node(one.host) : [])),
      ),
    ],
    changes: changesOf(present, resources, deeds, subject).filter(one => !kept.includes(one.resource)),
    warnings: [
      ...(hasPendingAction(live)
        ? ['Actions are in progress, so this may be wrong. Wait with: muster resource status --wait']
        : []),
      ...warningsOf(after).filter(one => !known.includes(one) || scene.finish.kind !== tags.BecomesQuiescent),
      ...interim.map(
        one => `${one.resource} would be ${one.promoted ? 'promoted' : 'started'} on ${one.node} for a moment.`,
      ),
      ...later.map(
        ({ what, resource, nodes }) =>
          `The next event would also cause this: ${what} ${resource} (${nodes.join(', ')}).`,
      ),
      ...(proposal.attached ?? []).map(name => `${name} is fenced if its daemon does not run resources.`),
      ...adopted.map(name => `${name} is still active, and only its node can tell whether it needs a restart.`),
      ...kept.map(name => `${name} stays active, although it is no longer configured.`),
    ],
    resources,
    ...exposureOf(before, after, over),
  }
}

function hasPendingAction({ name, attributes, children }: Element): boolean {
  if (name === 'lrm_rsc_op') return attributes['op-status'] === '-1' && attributes.interval === '0'
  return name !== 'configuration' && children.some(hasPendingAction)
}

/** Removes the shutdown locks that the proposed cleanup ends. */
function withoutLocks(root: Element, { cleanup }: Proposal): Element {
  if (!cleanup) return root
  const endsLocksOn = ({ attributes: { uname, crmd } }: Element): boolean =>
    cleanupEndsLock(
      cleanup.refresh === true,
      cleanup.node === undefined ? null : cleanup.node === uname,
      crmd === 'online',
    )
  const unlocked = (one: Element): Element => {
    if (one.name !== 'lrm_resource') return { ...one, children: one.children.map(unlocked) }
    const { 'shutdown-lock': _, ...attributes } = one.attributes
    return cleanup.resources.includes(attributes.id ?? '') ? { ...one, attributes } : one
  }
  return updating(root, ['status'], status => ({
    ...status,
    children: status.children.map(one => (endsLocksOn(one) ? unlocked(one) : one)),
  }))
}

/** Nodes that the new CIB omits are added, as the cluster adds them. */
function withLiveStatus(cib: Element, live: Element): Element {
  const complete = withSection(cib, 'nodes', listed => [
    ...listed,
    ...childrenOf(within(live, 'configuration', 'nodes'), 'node')
      .filter(node => !listed.some(one => idOf(one) === idOf(node) || unameOf(one) === unameOf(node)))
      .map(node => ({ ...node, children: [] })),
  ])
  return {
    ...live,
    children: [...childrenOf(complete, 'configuration'), ...childrenOf(live, 'status').map(withDemotionsAsStarts)],
  }
}

function withOnline(root: Element, names: readonly string[]): Element {
  const online = { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' }
  const states = nodesOf(root)
    .filter(one => names.includes(unameOf(one)))
    .map(one => element('node_state', { id: idOf(one), uname: unameOf(one), ...online }))
  return states.length === 0
    ? root
    : updating(root, ['status'], all => ({ ...all, children: [...all.children, ...states] }))
}

/** Pacemaker's scheduler does not compare the parameters of a demoted instance, whereas a node does. A start leaves the same role. */
function withDemotionsAsStarts(one: Element): Element {
  const { operation, 'rc-code': code } = one.attributes
  if (operation === 'demote' && code === '0') return { ...one, attributes: { ...one.attributes, operation: 'start' } }
  return { ...one, children: one.children.map(withDemotionsAsStarts) }
}

/** Records, as Pacemaker does for an agent that can reload, that no parameter forces a restart. An earlier change may still need one. */
function withReloads(one: Element, names: ReadonlySet<string>, reloads = false): Element {
  const { name, attributes, children } = one
  if (names.size === 0 || name === 'configuration') return one
  if (reloads && attributes['op-digest'] !== outdatedDigest)
    return { ...one, attributes: { ...attributes, ...nothingForcesRestart } }
  const isNamed = name === 'lrm_resource' && names.has((attributes.id ?? '').replace(/:\d+$/, ''))
  return { ...one, children: children.map(child => withReloads(child, names, isNamed)) }
}

function withTransient(root: Element, { transient }: Proposal): Element {
  if (!transient) return root
  const { node, values } = transient
  const pairs = Object.entries(values).flatMap(([name, value]) =>
    value === null ? [] : element('nvpair', { name, value }),
  )
  const changed = (state: Element): Element =>
    updating(state, ['transient_attributes', 'instance_attributes'], set => ({
      ...set,
      children: [...set.children.filter(one => !Object.hasOwn(values, one.attributes.name ?? '')), ...pairs],
    }))
  return updating(root, ['status'], status => ({
    ...status,
    children: status.children.map(one => (one.attributes.uname === node ? changed(one) : one)),
  }))
}

/** `reaction` is the part of `scene` that follows without another event. `former` is the configuration that `root` replaces. */
function settled(
  root: Element,
  proposal: Proposal,
  now: number,
  former?: Cib,
): Settled & { readonly reaction: ReactionResult } {
  const subject = new Subject(documentOf(root, now))
  const scope = scopeOf(subject.document, subject.input)
  const reactor = new Reactor(scope.site, newTally())
  // A reactor caches plans by status alone, so each configuration needs its own.
  const interim =
    proposal.interim && new Reactor(scope.site, newTally()).settle(reconfigured(scope, proposal.interim).start)
  const plain = interim ? reconfigured({ ...scope, start: interim.at }, root).start : startOf(scope, proposal)
  const deletions = former && deletionsBetween(former, plain.cib, setOf([]))
  const start: ClusterState = deletions ? rec({ ...plain, cib: withDeletions(plain.cib, deletions) }) : plain
  const following = (earlier: ReactionResult | undefined, last: ReactionResult): ReactionResult =>
    rec({ ...last, done: new List([...(earlier?.done ?? []), ...last.done]) })
  const reaction = following(interim, cleansNothing(scope, proposal) ? reactor.rest(start) : reactor.react(start))
  const scene =
    reaction.finish.kind === tags.BecomesQuiescent ? following(reaction, reactor.settle(reaction.at)) : reaction
  return { subject, reactor, scene, reaction, scope: { ...scope, start: scene.at } }
}

/** The controller computes no transition after a cleanup that has changed no history. */
function cleansNothing({ start }: Scope, { cleanup }: Proposal): boolean {
  if (!cleanup || cleanup.refresh) return false
  const request = rec({ resource: null, node: null, alone: false, refresh: false, task: null, interval: null })
  return start.cib.nodes.items
    .filter(one => one.name === (cleanup.node ?? one.name))
    .map(nodeHistoryOf)
    .every(history => same(history, afterCleanup(history, request, setOf(cleanup.resources))))
}

function startOf({ start, site }: Scope, { fence, confirmFenced, cleanup }: Proposal): ClusterState {
  const { cib } = start
  const host = cib.nodes.items.findIndex(one => one.name === fence)
  if (cib.nodes.items.some(one => one.name === fence && isUp(one)))
    return applyEvent(start, planOf(cib).survey, site, rec({ kind: 'NodeLost' as const, host }))
  const hosts = setOf(cib.nodes.items.flatMap((one, at) => (one.name === (cleanup?.node ?? one.name) ? at : [])))
  const clean = cleanup ? cleanedUp(start, setOf(cleanup.resources), hosts, cleanup.refresh) : start
  const nodes = clean.cib.nodes.items.map(one => (one.name === confirmFenced ? asFenced(one) : one))
  return rec({
    ...start,
    cib: withSafeMigrationsByDigest(withoutReplacedAgents(rec({ ...cib, nodes: new List(nodes) }))),
  })
}

function changesOf(
  before: Placements,
  after: Placements,
  deeds: readonly StepCommand[],
  subject: Subject,
): readonly PlacementChange[] {
  const ran = grouped(
    deeds.flatMap(one =>
      one.kind === tags.RunOperation
        ? [[`${one.job.task.replace('-agent', '')} ${one.job.name}`, subject.node(one.host)] as const]
        : [],
    ),
  )
  const inPlace = (what: PlacementChange['what'], task: string): PlacementChange[] =>
    Object.entries(after).flatMap(([resource, { on }]) => {
      const nodes = on.filter(
        node =>
          (what === 'Reload' || before[resource]?.on?.includes(node)) && ran.get(`${task} ${resource}`)?.includes(node),
      )
      return nodes.length === 0 ? [] : { what, resource, nodes }
    })
  // An instance that has lost its promotion score is demoted, and promoted again once its agent has set a new one.
  const demotedAndPromotedAgain = (resource: string): PlacementChange[] => {
    const nodes = (ran.get(`demote ${resource}`) ?? []).filter(
      node =>
        [before, after].every(all => all[resource]?.promoted?.includes(node)) &&
        !ran.get(`stop ${resource}`)?.includes(node),
    )
    return nodes.length === 0 ? [] : (['Demote', 'Promote'] as const).map(what => ({ what, resource, nodes }))
  }
  // `before` lacks the resources that were deleted earlier and have stayed active, as in maintenance mode. Their actions are listed.
  const wasActive = (resource: string): boolean =>
    ran.has(`stop ${resource}`) ||
    (after[resource]?.on ?? []).some(node => !ran.get(`start ${resource}`)?.includes(node))
  const named = [...Object.keys(after), ...deeds.flatMap(one => (one.kind === tags.RunOperation ? one.job.name : []))]
  const orphans = new Set(named.filter(resource => !Object.hasOwn(before, resource) && wasActive(resource)))
  const actionsOf = (resource: string): PlacementChange[] =>
    (['Demote', 'Stop', 'Start', 'Promote'] as const).flatMap(what => {
      const nodes = ran.get(`${what.toLowerCase()} ${resource}`)
      return nodes && (what !== 'Demote' || !ran.has(`stop ${resource}`)) ? { what, resource, nodes } : []
    })
  // The placements would hide a migration to a node on which the resource does not stay.
  const detoured = Object.keys(after).filter(
    resource =>
      ran.get(`migrate_from ${resource}`)?.some(node => !after[resource]?.on.includes(node)) && !orphans.has(resource),
  )
  const detourOf = (resource: string): PlacementChange[] => {
    const sources = ran.get(`migrate_to ${resource}`) ?? []
    const migrations = (ran.get(`migrate_from ${resource}`) ?? []).map(
      (node, i): PlacementChange => ({ what: 'Migrate', resource, from: sources.slice(i, i + 1), nodes: [node] }),
    )
    const others = actionsOf(resource).map(one =>
      one.what === 'Stop' ? { ...one, nodes: one.nodes.filter(node => !sources.includes(node)) } : one,
    )
    return [...migrations, ...others.filter(one => one.nodes.length > 0)]
  }
  return [
    ...[...orphans].flatMap(actionsOf),
    ...detoured.flatMap(detourOf),
    ...placementChanges(before, after)
      .filter(one => !orphans.has(one.resource) && !detoured.includes(one.resource))
      .map(
        (one): PlacementChange =>
          one.from && ran.has(`migrate_from ${one.resource}`) ? { ...one, what: 'Migrate' } : one,
      ),
    ...Object.keys(after).flatMap(demotedAndPromotedAgain),
    ...inPlace('Restart', 'stop').filter(one => !detoured.includes(one.resource)),
    ...inPlace('Reload', 'reload'),
  ]
}

function interimRoles(after: Placements, deeds: readonly StepCommand[], subject: Subject): InterimRole[] {
  return deeds.flatMap(one => {
    if (one.kind !== tags.RunOperation || (one.job.task !== 'start' && one.job.task !== 'promote')) return []
    const [resource, node, promoted] = [one.job.name, subject.node(one.host), one.job.task === 'promote']
    const lasting = after[resource]?.[promoted ? 'promoted' : 'on']?.includes(node)
    return lasting || !Object.hasOwn(after, resource) ? [] : { resource, node, promoted }
  })
}

/** The resources on which one of these operations would run. */
function resourcesWith({ scene }: Settled, tasks: readonly string[]): ReadonlySet<string> {
  return new Set(
    scene.done.items.flatMap(one =>
      one.kind === tags.RunOperation && tasks.includes(one.job.task) ? one.job.name : [],
    ),
  )
}

/** Removed resources are not stopped in maintenance mode, or with `stop-orphan-resources=false`. */
function unstoppedOrphans(present: Placements, after: Settled): readonly string[] {
  const stopped = resourcesWith(after, ['stop'])
  return Object.entries(present).flatMap(([name, { on }]) =>
    on.length > 0 && !after.scene.survey.services.has(name) && !stopped.has(name) ? name : [],
  )
}

function warningsOf({ scene, scope, subject }: Settled): readonly string[] {
  const sentences = violationsIn(scene, null).items.map(one => {
    const { sentence, names } = wordingOf(counterexampleOf(one, [], scope), undefined, subject)
    return sentence(names)
  })
  return [
    ...(scene.at.cib.quorate ? [] : ['The cluster has no quorum.']),
    ...(lacksFenceDevice(optionsOf(scene.at.cib))
      ? ['Nothing can start: fencing is enabled, and there is no fence device.']
      : []),
    ...sentences,
    ...ignoredIn(subject).map(ignoredText),
  ]
}
