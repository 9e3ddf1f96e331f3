import { some } from '../../advise/cib/finding.ts'
import { about, contradicted, past, type Trouble, trouble } from './trouble.ts'
import { isDevice, isOnline, type View } from './view.ts'

const linkChecks =
  'corosync-cfgtool -s on both; compare their corosync.conf and authkey, and look at the firewall (UDP 5405 by default)'

/** Outputs that are further apart than this many milliseconds may show two nodes that were down in turn. */
const longestGap = 3_600_000

/** Finds two outputs of crm_mon that are from different partitions of one cluster. If a later one has both sides, that is past. */
export function splitIn(views: readonly View[]): readonly Trouble[] {
  const found = views.flatMap((one, i) =>
    views
      .slice(i + 1)
      .filter(it => leaderOf(it) !== leaderOf(one) && misses(one, it) && misses(it, one))
      .flatMap(other => splitOf(one, other, views) ?? []),
  )
  const gravest = ['error', 'open', 'note'].flatMap(level => found.find(({ severity }) => severity === level) ?? [])
  return gravest.slice(0, 1)
}

function splitOf(one: View, other: View, views: readonly View[]): Trouble | undefined {
  const at = other.coordinator?.at ?? other.nodes.get(leaderOf(other))?.at
  if (!at) return undefined
  const there = runningIn(other)
  const twice = runningIn(one).filter(resource => there.includes(resource))
  const both = twice.length > 0 ? ` Both sides then run ${some(twice)}.` : ''
  const quorate = [one, other].filter(it => it.coordinator?.quorate).map(leaderOf)
  const quorum = [
    ` Neither has quorum${both ? '' : ', so by default neither runs resources'}.`,
    ` Only that of ${quorate[0]} has quorum.`,
  ]
  const survivor = (one.coordinator && other.coordinator && quorum[quorate.length]) || ''
  const meaning = `${leaderOf(one)} and ${leaderOf(other)} each lead a partition that does not see the other${both && `, and both show ${some(twice)} as started`}.${survivor} If both outputs are of the same time, the cluster is split: corosync does not get through between them.${both}`
  const next = both ? `before they meet again, stop those on one side; ${linkChecks}` : linkChecks
  const gap = Math.abs((one.updated ?? Number.NaN) - (other.updated ?? Number.NaN))
  const split = trouble(gap > longestGap ? 'open' : 'error', at, meaning, next)
  const whole = views.filter(it => isOnline(it, leaderOf(one)) && isOnline(it, leaderOf(other)))
  if (whole.some(it => follows(it, one) && follows(it, other))) return past(split, 'a later output has both online')
  const isBefore = whole.every(it => follows(one, it) || follows(other, it))
  if (!isBefore) return contradicted(split, 'Another output has both online')
  return both ? about('twice', split) : split
}

/** Outputs without a time are in order only within a file. */
function follows(later: View, earlier: View): boolean {
  if (later.updated !== undefined && earlier.updated !== undefined) return later.updated > earlier.updated
  const [a, b] = [later.lines[0], earlier.lines[0]]
  return a !== undefined && a.file === b?.file && a.line > b.line
}

/** Returns the DC, or an online node if the output lacks that line. */
function leaderOf({ coordinator, nodes }: View): string {
  return coordinator?.name ?? [...nodes].find(([, { state }]) => state.startsWith('online'))?.[0] ?? 'NONE'
}

/** Nodes that have never met do not list each other. Each is then alone, and lacks quorum. */
function misses({ nodes, coordinator }: View, other: View): boolean {
  const leader = leaderOf(other)
  const state = nodes.get(leader)?.state
  return state?.includes('offline') ?? (nodes.size === 1 && coordinator?.quorate === false && other.nodes.has(leader))
}

/** Lists the resources that run on an online node, other than clones and fence devices. */
function runningIn({ instances, nodes }: View): readonly string[] {
  return instances
    .filter(one => !one.set && !isDevice(one) && one.words.includes('Started'))
    .flatMap(one => (one.nodes.some(node => nodes.get(node)?.state.startsWith('online')) ? one.resource : []))
}
