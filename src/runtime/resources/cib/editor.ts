import { type EpochsDropped, type Fit, fitOf } from '../../../../gen/cluster/edit-turns.ts'
import { type Cluster, ClusterShape, type Configuration } from '../../../../gen/cluster/messages.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import { List, type Rec, rec, setOf } from '../../../core/value.ts'
import { printVerbatim, updating } from '../../../formats/cib/verbatim.ts'
import { type Element, within } from '../../../formats/cib/xml.ts'
import { keepingLabels } from '../../../policy/edits/authorship.ts'
import { clusterDelta, sourceDelta } from '../../../spec-loader/externs/cib-delta.ts'
import type { Listener } from '../../groups/listeners.ts'
import type { Failure } from '../../protocol/errors.ts'
import { agentMetadata } from '../actions/metadata.ts'
import { printable } from '../agents/results.ts'
import type { Member } from '../cluster.ts'
import { treeOf } from '../configuration.ts'
import { type ResourceContext, seconds } from '../context.ts'
import { readingMetadata } from '../fencing/fencing.ts'
import { machineState } from '../machines.ts'
import { withNodesOf } from '../nodes/node-names.ts'
import { slowMembersMs } from '../patience.ts'
import type { CostCheck } from '../planning/plan-cost.ts'
import { listedSatellites, namedSatellites } from '../remote/nodes.ts'
import { replacementOf } from '../replacement.ts'
import { editQueue, type Queued } from './edit-queue.ts'
import { epochOf, exported, storable } from './export.ts'
import { passGuards, type Strictness } from './guards.ts'
import { reloadsBetween } from './reloads.ts'
import { editTurns } from './turns.ts'

/** `incomplete` marks a restart for which Pacemaker's tool would wait until its timeout. */
export type Refused = Failure & { readonly incomplete?: true }
export type EditResult =
  { readonly done: true; readonly epoch: number; readonly warnings?: readonly string[] } | Refused

export type Preview = {
  readonly xml: string
  /** The CIB that the change was applied to. */
  readonly base: string
  readonly epoch: number
  readonly warnings: readonly string[]
  /** The resources whose agents can reload the changed parameters. */
  readonly reloads: readonly string[]
}

export interface EditRequest extends Strictness, Queued {
  /** For the history and the log, so without values that may be secret. */
  readonly summary: string
  /** The change is refused as stale unless the CIB has this epoch. */
  readonly epoch?: number | undefined
  /** Waives `epoch` if it accepts the present CIB. With `isAmbiguous`, the client may have read a dropped CIB of that epoch. */
  readonly stillApplies?: ((root: Element, isAmbiguous: boolean) => boolean) | undefined
  /** Receives the exported CIB, and is called again after a conflicting write. If it returns its argument, no revision is made. */
  readonly change: (root: Element) => Element | Refused
  /** A plan that takes too long is only a warning. */
  readonly acceptsCost?: boolean
}

/** Changes the cluster's CIB by compare-and-swap. `spec/cluster/replication.mu` decides whether a swap succeeds. */
export interface Editor extends Listener {
  readonly configuration: () => Configuration
  readonly current: () => Element
  /** Checks a change as `edit` would on this node, and returns its result without making it. */
  readonly preview: (request: EditRequest) => Promise<Preview | Refused>
  readonly edit: (request: EditRequest) => Promise<EditResult>
}

/** Asks the site's ticket members whether the CIB of this epoch may be replaced by the next. */
export type Consent = (next: Cluster, epoch: number) => Promise<Refused | undefined>

interface EditorOptions {
  readonly consent?: Consent | undefined
  readonly node: Node
  readonly state: () => NodeState
  /** For how many milliseconds a change is repeated while others come first. */
  readonly patience: () => number
  readonly checkCost?: CostCheck | undefined
  /** The ring nodes that a new CIB must have, according to the nodelist and the current membership. */
  readonly members: (partial: boolean) => readonly Member[]
  /** Called with each new CIB, before it is sent. */
  readonly beforeChange?: ((next: Cluster) => void) | undefined
  /** Multicasts an `Edit` of `spec/cluster/edits.mu`. It is refused as stale if its base is no longer the current revision. */
  readonly revise: (edit: Rec) => Promise<{ readonly done: true } | Refused>
  /** Takes the place of `revise` on a ring that has no CIB of its own. */
  readonly supply: (cluster: Cluster) => Promise<{ readonly done: true } | Refused>
}

/** If preparing a change blocks the event loop for longer than this, the editor pauses for this time before sending it. */
const maxStallMs = 200
const maxSummaryLength = 200

export function createEditor(
  { node, state, members, patience, checkCost, consent, beforeChange, revise, supply }: EditorOptions,
  { cluster, system, executor }: ResourceContext,
): Editor {
  const { clock } = system
  const dropped: EpochsDropped[] = []
  const turns = editTurns(node.self, clock)
  const configuration = () => machineState(node, state(), 'Replicator')?.loaded.at(0) as Configuration
  const enqueue = editQueue(retry)
  let count = 0
  const [metadataOf, abilitiesOf] = [agentMetadata(executor), readingMetadata(executor)]

  function propose(before: Configuration, { change, whole = false, restores = false }: EditRequest) {
    const root = exported(before)
    const changed = change(root)
    if ('error' in changed) return changed
    const result = whole ? keepingLabels(root, changed) : changed
    if (result === root) return { ...unchanged, root, result }
    const isListed = listedSatellites(node, state())
    const made = replacementOf(printVerbatim(storable(result)), cluster(), members(!whole), system.installedTools?.(), {
      tree: result,
      previous: root,
      lenient: true,
      stored: restores,
      satellites: namedSatellites(node, state()),
      isListed: id => isListed(id) || before.cluster.hosts.has(id),
    })
    if ('error' in made) return made
    const delta = clusterDelta(ClusterShape, before.cluster, made.cluster)
    const undo = sourceDelta(made.cluster.source, before.cluster.source)
    return { ...made, root, result, content: rec({ kind: 'Delta', ...delta }), undo }
  }

  /** Compiling, trying and applying a large CIB each delay the Totem token. The pause lets it circulate in between. */
  function pacer(): () => Promise<void> {
    let began = clock.now()
    return async () => {
      if (clock.now() - began <= maxStallMs) return
      await new Promise<void>(resolve => clock.after(maxStallMs, resolve))
      began = clock.now()
    }
  }

  async function prepare(before: Configuration, request: EditRequest): Promise<ReturnType<typeof propose>> {
    const pause = pacer()
    const made = propose(before, request)
    await pause()
    if (!('cluster' in made)) return made
    const old = new Set(before.cluster.cib.resources.items.map(one => one.name))
    const passed = await passGuards({
      before: cluster(),
      after: made.cluster,
      root: made.root,
      result: made.result,
      isChanged: name => !old.has(name) || made.changed.has(name),
      request,
      controller: machineState(node, state(), 'Controller'),
      executor,
      abilitiesOf,
      metadataOf,
    })
    if ('error' in passed) return passed
    const cost = (await checkCost?.(made.cluster.cib, before.cluster.cib)) ?? { warnings: [] }
    await pause()
    if ('error' in cost && !request.restores && !request.acceptsCost) return cost
    const warnings = [...made.warnings, ...passed.warnings, ...('error' in cost ? [cost.error] : cost.warnings)]
    return { ...made, warnings }
  }

  /** The basis is compared only if the epoch does not decide, because that takes time. */
  function fitIn(now: Configuration, { epoch = -1, stillApplies }: EditRequest): Fit {
    const judge = (hasSameBasis: boolean): Fit => fitOf(epoch, epochOf(now), new List(dropped), hasSameBasis)
    if (epoch < 0 || judge(false) === 'Applies') return 'Applies'
    const isAmbiguous = fitOf(epoch, epoch, new List(dropped), false) === 'Ambiguous'
    return judge(stillApplies?.(exported(now), isAmbiguous) === true)
  }

  /** An empty change passes the turn on to a node that waits for it. */
  async function withoutChange({ summary, onRefusal }: EditRequest, refusal: Refused): Promise<Refused> {
    onRefusal?.()
    if (turns.isAwaited()) await attempt({ summary, change: root => root })
    return refusal
  }

  /** One compare-and-swap. Returns undefined if another writer came first. */
  async function attempt(request: EditRequest): Promise<EditResult | undefined> {
    await turns.take()
    const before = configuration()
    const epoch = epochOf(before)
    const fit = fitIn(before, request)
    const [outdated, isAmbiguous] = [fit === 'Outdated', fit === 'Ambiguous']
    const proposal = outdated ? unchanged : isAmbiguous ? renumbered(before.cluster) : await prepare(before, request)
    if ('error' in proposal) return withoutChange(request, proposal)
    const refusal = 'cluster' in proposal ? await consent?.(proposal.cluster, epoch) : undefined
    if (refusal) return withoutChange(request, refusal)
    const { content, changed, undo, warnings } = proposal
    const summary = printable(isAmbiguous ? 'a new epoch, without a change' : request.summary).slice(
      0,
      maxSummaryLength,
    )
    const remark = rec({ at: seconds(clock), summary, undo, bytes: undo.length })
    // This token is the id of the request. The epoch distinguishes it from those of an earlier process, even if the clock was set back.
    const token = `${epoch}-${Math.floor(clock.wall())}-${++count}`
    // The lineage lists the current revision first, and then its ancestors.
    const base = before.lineage.at(0)
    const supplies = request.whole && 'cluster' in proposal && machineState(node, state(), 'Replicator')?.wantsCib
    if ('cluster' in proposal) beforeChange?.(proposal.cluster)
    const result = supplies
      ? await supply(proposal.cluster)
      : await revise(
          rec({ token, base, content, changed, resolves: !isAmbiguous && (request.whole ?? false), remark, bytes: 0 }),
        )
    if ('error' in result) return result.code === 'stale' ? undefined : result
    // An empty change is confirmed once all members have saved the CIB.
    const saved = supplies && (await attempt({ summary, change: root => root }))
    if (saved && 'error' in saved) return saved
    if (outdated || isAmbiguous) return stale(request, epoch + Number(isAmbiguous))
    return {
      done: true,
      epoch: content === unchanged.content ? epoch : epoch + 1,
      ...(warnings.length > 0 && { warnings }),
    }
  }

  /** The patience counts from the first lost attempt, because a slow member may have delayed that, or the changes before this one. */
  async function retry(request: EditRequest, submitted: number): Promise<EditResult> {
    let deadline = submitted + Math.max(slowMembersMs, patience())
    while (clock.now() < deadline) {
      const result = await attempt(request)
      if (result) return result
      deadline = Math.min(deadline, clock.now() + patience())
    }
    const waited = Math.round((clock.now() - submitted) / 1000)
    return { error: `other changes of the CIB came first for ${waited} s: this one was not made` }
  }

  return {
    handlerFor: kind =>
      kind === 'EpochsDropped' ? signal => void dropped.push(signal as EpochsDropped) : turns.handlerFor(kind),
    configuration,
    current: () => exported(configuration()),
    preview: async request => {
      const epoch = epochOf(configuration())
      const fits = request.epoch === epoch || fitIn(configuration(), request) === 'Applies'
      const made = fits ? await prepare(configuration(), request) : stale(request, epoch)
      if ('error' in made) return made
      const reloads = 'cluster' in made ? await reloadsBetween(cluster(), made.cluster, made.changed, metadataOf) : []
      const root = 'cluster' in made ? withNodesFrom(made.cluster, made.result) : made.result
      return { xml: printVerbatim(root), base: printVerbatim(made.root), epoch, warnings: made.warnings, reloads }
    },
    edit: request => enqueue(request, clock.now()),
  }
}

/** An edited CIB with the nodes that admission has given it. */
function withNodesFrom(cluster: Cluster, root: Element): Element {
  const admitted = within(treeOf(cluster.source), 'configuration', 'nodes')
  return withNodesOf(
    updating(root, ['configuration', 'nodes'], found => admitted ?? found),
    cluster,
  )
}

function stale(request: EditRequest, epoch: number): Refused {
  return {
    error: `stale version: the change is for epoch ${request.epoch}, and the CIB has epoch ${epoch}`,
    code: 'stale',
  }
}

const unchanged = { content: rec({ kind: 'Unchanged' }), changed: setOf<string>([]), undo: '', warnings: [] }

function renumbered(cluster: Cluster): typeof unchanged {
  const content = rec({ kind: 'Delta', ...clusterDelta(ClusterShape, cluster, cluster) })
  const undo = sourceDelta(cluster.source, cluster.source)
  return { ...unchanged, content, undo }
}
