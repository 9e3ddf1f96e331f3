import { type Instance, isAiling, isOnline, isStopped, sameTime, type View } from './view.ts'

// Several outputs of crm_mon may be of different times, of the sides of a split, or of different clusters.

/** Only this many of the last outputs of a file are compared. */
const mostOfFile = 16

/** Returns the views that no other one replaces. */
export function presentViews(views: readonly View[]): readonly View[] {
  const files = new Map<string | undefined, View[]>()
  for (const view of inOrder(views)) {
    const earlier = files.get(view.lines[0]?.file) ?? []
    if (!isShown(view) && earlier.some(isShown)) continue
    files.set(view.lines[0]?.file, [...earlier.filter(one => !canReplace(view, one)).slice(-mostOfFile), view])
  }
  const last = [...files.values()].flat()
  const outdates = (later: View, earlier: View) =>
    isSamePartition(later, earlier) &&
    isShown(later) &&
    canReplace(later, earlier) &&
    (later.updated ?? 0) > (earlier.updated ?? Infinity) + (showsRecovery(later, earlier) ? 0 : sameTime)
  return last.filter(one => !last.some(other => outdates(other, one)))
}

/** Returns the view with the latest time, or the last one if a time is missing. Of several clusters, none is returned. */
export function latestView(views: readonly View[]): View | undefined {
  const shown = inOrder(presentViews(views).filter(({ nodes, instances }) => nodes.size + instances.length > 0))
  const latest = shown.at(-1)
  return latest && shown.every(one => isSameCluster(one, latest)) ? latest : undefined
}

export function isSameCluster(a: View, b: View): boolean {
  if (a.cluster && b.cluster && a.cluster !== b.cluster) return false
  return a.nodes.size === 0 || b.nodes.size === 0 || [...a.nodes.keys()].some(name => b.nodes.has(name))
}

/** Whether a view has more than a heading. */
function isShown({ nodes, instances, failures }: View): boolean {
  return nodes.size + instances.length + failures.length > 0
}

/** A poster may put the newest output first. */
function inOrder(views: readonly View[]): readonly View[] {
  const isDated = views.filter(isShown).every(({ updated }) => updated !== undefined)
  return isDated ? views.toSorted((a, b) => (a.updated ?? 0) - (b.updated ?? 0)) : views
}

/** A later status replaces an earlier one only if it covers the same resources and partition. */
function canReplace(later: View, earlier: View): boolean {
  if (!isShown(earlier)) return true
  const listsResources = ({ instances, isIdle }: View) => instances.length > 0 || isIdle
  if (!isSameCluster(later, earlier) || (listsResources(earlier) && !listsResources(later))) return false
  const listed = new Set([...later.instances, ...later.failures].map(({ resource }) => resource))
  const hides = (one: Instance) => (isStopped(one) || isAiling(one)) && !listed.has(one.resource)
  if (later.listsActive && earlier.failures.length > 0 && earlier.instances.some(hides)) return false
  const leader = earlier.coordinator?.name
  if (!earlier.coordinator || leader === later.coordinator?.name || isOnline(later, leader)) return true
  return (
    (earlier.coordinator.quorate && leader !== 'NONE') || [...later.nodes.keys()].every(one => isOnline(later, one))
  )
}

/** The DC may have changed. The later view then has the former one as online, or the earlier view the new one, or none yet. */
function isSamePartition(later: View, earlier: View): boolean {
  const [now, before] = [later.coordinator?.name, earlier.coordinator?.name]
  return now === before || isOnline(later, before) || isOnline(earlier, now) || (before === 'NONE' && now !== undefined)
}

/** Whether a view lists all that an earlier one does, and no longer has its failed instances. Other options cannot explain that. */
function showsRecovery(later: View, earlier: View): boolean {
  const hasFailed = ({ instances }: View) => instances.some(({ words }) => words.includes('FAILED'))
  if (!hasFailed(earlier) || hasFailed(later) || later.failures.length < earlier.failures.length) return false
  const listed = new Set(later.instances.map(({ resource }) => resource))
  return later.nodes.size >= earlier.nodes.size && earlier.instances.every(({ resource }) => listed.has(resource))
}
