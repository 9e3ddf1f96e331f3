import { readAnyCorosyncConf } from '../../formats/any-corosync-conf.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { type Edit, edited, unifiedDiff } from './edit.ts'
import type { ExploreLimits } from './explore.ts'
import type { ConfFinding, Explored } from './finding.ts'
import { addProvider } from './fix-provider.ts'
import { exploreCluster } from './no-provider.ts'
import type { CheckedConf } from './summary.ts'
import type { Survival } from './survival.ts'

/** A change of options that was checked like the file itself. */
export interface Fix {
  /** Descriptions such as `remove two_node` and `wait_for_all: 1`. */
  readonly changes: readonly string[]
  /** A unified diff. */
  readonly diff: string
  readonly verdict: Explored['verdict']
  /** The errors and warnings that remain. */
  readonly left: readonly ConfFinding[]
  /** The configuration after the change. */
  readonly conf: CorosyncConf
}

/** A fix as it is reported, with the failures that the changed cluster survives. */
export type OfferedFix = Omit<Fix, 'conf'> & { readonly survival?: Survival }

/** Sets or removes one option: `without` lists the lines to delete, and `line` is the line to insert. */
interface Change {
  readonly text: string
  /** Two changes of one key are never made together. */
  readonly key: string
  readonly without: readonly number[]
  readonly line?: string
}

/**
 * Finds the smallest change of options that removes every error and warning. Failing that, returns the one that leaves the fewest
 * errors, then the fewest warnings, or `undefined` if none is an improvement. Candidates are checked with the same bounds as the file.
 */
export async function fixOf(
  { check, conf, text }: CheckedConf,
  limits: Omit<ExploreLimits, 'faults' | 'first'>,
): Promise<Fix | undefined> {
  const accepted = new Set(check.findings.flatMap(one => (one.accepted === undefined ? [] : [one.property])))
  const counting = (some: readonly ConfFinding[]) => errorsAndWarnings(some).filter(one => !accepted.has(one.property))
  const findings = counting(check.findings).filter(one => !one.property.startsWith('differing'))
  if (findings.length === 0) return undefined
  if (conf.quorum.provider === undefined) {
    const { changes, edit } = addProvider(conf, text)
    const read = readAnyCorosyncConf(edited(text, edit), conf.file).conf
    if (!read) return undefined
    const { explored } = await exploreCluster(read, { ...limits, faults: check.faults })
    const diff = unifiedDiff(text, edit, conf.file)
    return { changes, diff, verdict: explored.verdict, left: counting(explored.findings), conf: read }
  }
  const changes = changesOf(conf)
  const sets = subsets(changes).map(all => ({ all, edit: editOf(all, conf) }))
  // If the file itself was checked without abandoned rings, so are the candidates.
  const most = limits.abandoned === undefined && check.abandoned === 0 ? { abandoned: 0 } : {}
  let best: Fix | undefined
  // The first pass stops each search at its first finding, which is fast. Only if every candidate has one does the second pass count
  // them. With accepted findings the first pass is skipped, because its one finding may be an accepted one.
  for (const first of accepted.size > 0 ? [false] : [true, false])
    for (const { all, edit } of sets) {
      if (limits.watch?.over()) return best
      limits.watch?.tell(() => `trying other options: ${all.map(one => one.text).join(', ')}`)
      const read = readAnyCorosyncConf(edited(text, edit), conf.file).conf
      if (!read) continue
      const { explored } = await exploreCluster(read, { ...limits, ...most, faults: check.faults, first })
      const left = counting(explored.findings)
      const fix = { changes: all.map(one => one.text), verdict: explored.verdict, left, conf: read }
      const diff = unifiedDiff(text, edit, conf.file)
      const isComplete = !explored.stopped && explored.undecided.length === 0
      const whole = explored.verdict === 'holds' || (explored.verdict === 'violated' && accepted.size > 0 && isComplete)
      if (left.length === 0 && whole) return { ...fix, verdict: 'holds', diff }
      if (!first && weight(left) < weight(best?.left ?? findings)) best = { ...fix, diff }
    }
  return best
}

function errorsAndWarnings(findings: readonly ConfFinding[]): ConfFinding[] {
  return findings.filter(one => one.severity !== 'note')
}

/** Any error weighs more than all warnings. */
function weight(findings: readonly ConfFinding[]): number {
  return findings.reduce((sum, one) => sum + (one.severity === 'error' ? 1000 : 1), 0)
}

/** The candidate changes for this file, the likeliest first. */
function changesOf({ quorum, nodes, spans }: CorosyncConf): Change[] {
  const given = (...keys: string[]) => keys.flatMap(key => spans.get(`quorum.${key}`)?.line ?? [])
  const changes: Change[] = []
  const remove = (key: string, ...more: string[]) =>
    changes.push({ text: `remove ${key}`, key, without: given(key, ...more) })
  const put = (key: string, value: number) =>
    changes.push({ text: `${key}: ${value}`, key, without: given(key), line: `${key}: ${value}` })
  const { device } = quorum
  if (quorum.expectedVotes !== undefined) remove('expected_votes')
  if (device?.votes !== undefined) {
    const all = nodes.reduce((sum, one) => sum + one.votes, device.votes)
    if (quorum.expectedVotes !== all) put('expected_votes', all)
    remove('device.votes')
  }
  if (quorum.twoNode) remove('two_node')
  else if (nodes.length === 2 && !device) put('two_node', 1)
  if (quorum.waitForAll !== true) put('wait_for_all', 1)
  if (quorum.waitForAll !== undefined) remove('wait_for_all')
  if (quorum.autoTieBreaker) remove('auto_tie_breaker', 'auto_tie_breaker_node')
  if (quorum.autoTieBreaker && given('auto_tie_breaker_node').length > 0)
    changes.push({
      text: 'remove auto_tie_breaker_node',
      key: 'auto_tie_breaker',
      without: given('auto_tie_breaker_node'),
    })
  if (quorum.lastManStanding) remove('last_man_standing', 'last_man_standing_window')
  if (quorum.allowDownscale) remove('allow_downscale')
  if (quorum.expectedVotesTracking) remove('expected_votes_tracking')
  const votes = nodes.flatMap((_, i) => spans.get(`nodelist.node.${i}.quorum_votes`)?.line ?? [])
  if (new Set(nodes.map(node => node.votes)).size > 1)
    changes.push({ text: 'one vote for every node', key: 'votes', without: [...votes, ...given('votes')] })
  return changes
}

/** Every non-empty set of compatible changes, sorted by size and then by the order of `changes`. */
function subsets(changes: readonly Change[]): Change[][] {
  const all: Change[][] = [[]]
  for (const one of changes)
    all.push(...all.filter(set => set.every(other => other.key !== one.key)).map(set => [...set, one]))
  const indices = (set: readonly Change[]) => set.map(one => changes.indexOf(one))
  return all.filter(set => set.length > 0).sort((a, b) => a.length - b.length || compare(indices(a), indices(b)))
}

function compare(a: readonly number[], b: readonly number[]): number {
  const i = a.findIndex((one, index) => one !== b[index])
  return i < 0 ? 0 : (a[i] as number) - (b[i] as number)
}

/** A new option takes the line of the one that it replaces, or else follows the provider. */
function editOf(changes: readonly Change[], { spans }: CorosyncConf): Edit {
  const provider = spans.get('quorum.provider')
  const others = [...spans].flatMap(([name, span]) => (/^quorum\.[a-z_]+$/.test(name) ? [span.line] : []))
  const anchorLine = provider?.line ?? others[0]
  return {
    without: changes.flatMap(one => one.without),
    insert: changes.flatMap(({ without, line }) => {
      const after = without[0] ?? anchorLine
      return line === undefined || after === undefined ? [] : [{ after, line: `  ${line}` }]
    }),
  }
}
