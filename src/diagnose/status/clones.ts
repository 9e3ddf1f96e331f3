import { some } from '../../advise/cib/finding.ts'
import { edgesOf } from '../../advise/cib/graph.ts'
import { causeOfStop, ofUnreadFailures, why } from './resources.ts'
import { about, type Trouble, trouble } from './trouble.ts'
import {
  type Container,
  type Instance,
  isAiling,
  isIntended,
  isPromoted,
  isRecent,
  isStopped,
  isUnpromoted,
  pendingOf,
  uncleanAmong,
  type View,
} from './view.ts'

/** Clones that run nowhere or not everywhere, that have no promoted instance, or none that could take over. */
export function cloneTroubles(view: View): readonly Trouble[] {
  const cause = causeOfStop(view)
  const gap =
    ofUnreadFailures(view).length > 0 ? cause : 'A status does not show whether a constraint or clone-max intends that.'
  return [...edgesOf(view.instances.map(one => [one.set, one] as const))].flatMap(([set, all]) => {
    if (!set) return ofUnlisted(all, view)
    if (all.some(isIntended) || /disabled|unmanaged|maintenance/.test(set.at.text)) return []
    // A failed action tells of its resource.
    if (all.every(isStopped) && view.failures.some(({ resource }) => resource === all[0]?.resource)) return []
    if (all.every(isStopped))
      return trouble('open', set.at, `No instance of ${set.name} runs. ${cause}`, `${why} ${set.name}`)
    if (all.some(pendingOf)) return []
    const isPromotable = set.promotable || all.some(isUnpromoted)
    return [
      ...(isPromotable ? ofPromotion(set, all, view) : []),
      ...ofGaps(set, all, view, gap),
      ...ofUnplaced(set, all, view, cause),
    ]
  })
}

/** A status by node shows no clones, but the role of an instance shows that it is promotable. */
function ofUnlisted(instances: readonly Instance[], view: View): readonly Trouble[] {
  return [...edgesOf(instances.map(one => [one.resource, one] as const))].flatMap(([name, all]) => {
    const waiting = all.find(isUnpromoted)
    return waiting && !all.some(isIntended) ? ofPromotion({ at: waiting.at, name }, all, view) : []
  })
}

/** Finds a cause that blocks promotion regardless of the scores. */
function obstacle(all: readonly Instance[], view: View): string | undefined {
  const { nodes, coordinator } = view
  const unclean = uncleanAmong(nodes)
  if (unclean.length > 0) return `A promotion may be waiting for the fencing of ${some(unclean)}`
  if (coordinator?.quorate === false) return 'By default a promotion needs quorum'
  if (view.failures.some(one => one.resource === all[0]?.resource && isRecent(one, view)))
    return 'This status is less than a minute younger than its failure, so its recovery may not have finished'
  const failed = all.filter(isAiling).flatMap(one => one.nodes)
  return failed.length > 0 ? `It has failed on ${some(failed)}, and is not recovered yet` : undefined
}

function ofPromotion(set: Pick<Container, 'at' | 'name'>, all: readonly Instance[], view: View): readonly Trouble[] {
  const { attributes } = view
  const scores = attributes.flatMap(score => {
    const name = score.name.replace(/:\d+$/, '')
    // A replica of a bundle is listed under the name of its guest node, which has the score.
    const replica = name.startsWith('master-') ? all.find(one => one.resource === score.node) : undefined
    if (replica) return { ...score, node: replica.nodes[0] ?? score.node }
    return all.some(one => name === `master-${one.resource}`) ? score : []
  })
  const others = [...new Set(all.flatMap(one => (isPromoted(one) || isStopped(one) ? [] : one.nodes)))]
  const own = scores.filter(({ node }) => others.includes(node))
  const barred = own.length > 0 && own.every(({ value }) => value.startsWith('-'))
  const next = `see why the agent gives that score: its lines in the log of ${some(others)}`
  if (all.some(isPromoted)) {
    const meaning = `No other instance of ${set.name} can take over. The promotion score is negative on ${some([...new Set(own.map(one => one.node))])}, as when a replica is not in sync.`
    return own[0] && barred && others.every(node => own.some(one => one.node === node))
      ? [trouble('open', own[0].at, meaning, next)]
      : []
  }
  const none = `No instance of ${set.name} is promoted`
  if (barred)
    return [
      trouble(
        'error',
        set.at,
        `${none}. Its agent gives no running instance a positive score, usually because none is known to have current data.`,
        next,
      ),
    ]
  const held = obstacle(all, view)
  if (held) return [trouble('open', set.at, `${none}. ${held}.`, 'repeat the command: crm_mon -1rfA')]
  if (own.length > 0)
    return [
      trouble(
        'open',
        set.at,
        `${none}, though one has a score. Usually a constraint forbids the promotion there, or colocates it with a resource that cannot run.`,
        `${why} ${set.name}`,
      ),
    ]
  // The score of a replica may be on its host, under the name of a resource that the status omits.
  const isBundled = all.some(one => [one.resource, ...one.nodes].some(name => view.nodes.get(name)?.isRemote))
  if (isBundled && attributes.some(({ name }) => name.startsWith('master-'))) {
    const meaning = `${none}. Usually its agent gives no promotion score, or a constraint forbids the promotion.`
    return [trouble('open', set.at, meaning, `${why} ${set.name}`)]
  }
  return [
    trouble(
      'open',
      set.at,
      `${none}. That needs a promotion score from its agent, ${attributes.length > 0 ? 'and none is shown' : 'and this output lists no scores'}. An agent gives none while its data is not current, or if it has no promoted role.`,
      'crm_mon -1A shows the promotion scores',
    ),
  ]
}

/** A clone may well be meant for some nodes only. */
function ofGaps(
  set: Container,
  all: readonly Instance[],
  { nodes, failures }: View,
  cause: string,
): readonly Trouble[] {
  const stopped = all
    .filter(isStopped)
    .flatMap(one => one.nodes.filter(node => nodes.size === 0 || nodes.get(node)?.state.startsWith('online')))
  const open = [...new Set(stopped)].filter(
    node => !failures.some(one => one.node === node && all.some(it => it.resource === one.resource)),
  )
  const where =
    nodes.size > 0
      ? `the online ${open.length > 1 ? 'nodes' : 'node'} ${some(open)}`
      : `${some(open)}, which may be offline`
  const meaning = `${set.name} is stopped on ${where}. ${cause}`
  const alone = set.promotable && new Set(all.flatMap(one => (isStopped(one) ? [] : one.nodes))).size < 2
  return open.length > 0
    ? [about('inactive', trouble(alone ? 'open' : 'note', set.at, meaning, `${why} ${set.name}`))]
    : []
}

/** A bundle, a cloned group, or a status with details lists each stopped instance, without a node. */
function ofUnplaced(set: Container, all: readonly Instance[], { nodes }: View, cause: string): readonly Trouble[] {
  const running = new Set(all.flatMap(one => (isStopped(one) ? [] : one.resource)))
  const stopped = all.filter(one => isStopped(one) && one.nodes.length === 0 && !one.words.includes('ORPHANED'))
  const absent = [...new Set(stopped.flatMap(({ resource }) => (running.has(resource) ? [] : resource)))]
  const [first] = stopped
  if (!first) return []
  const isAllOnline = [...nodes.values()].every(({ state, isRemote }) => isRemote || state.startsWith('online'))
  const what =
    absent.length > 0 ? `In ${set.name}, these are stopped: ${some(absent)}.` : `An instance of ${set.name} is stopped.`
  const reason = isAllOnline ? cause : 'That may be because a node is offline or in standby.'
  const severity = isAllOnline && (absent.length > 0 || set.promotable) ? 'open' : 'note'
  return [about('inactive', trouble(severity, first.at, `${what} ${reason}`, `${why} ${set.name}`))]
}
