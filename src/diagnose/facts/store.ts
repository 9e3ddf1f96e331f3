import { groupedBy } from '../grouped.ts'
import { clockFor } from './clock.ts'
import { type Fact, type FactKind, lastTime, minute } from './fact.ts'

export interface FileFacts {
  facts: readonly Fact[]
  /** The number of old facts that exceeded a limit. */
  dropped: number
  /** Time mostly goes back from one fact to the next, as in the output of `journalctl -r`. */
  readonly newestFirst: boolean
}

/** The limits are per kind of fact, so that routine lines do not displace a fencing. A report may have hundreds of rotated logs. */
const mostOfKind = { file: 1_000, all: 4_000 }
/** Several logs may have copies of one line. More equal lines than this within a second are retransmissions of their own. */
const mostCopies = 4
const mostRecurring = 2_000
/** Facts of these kinds are counted instead of listed while they recur within a minute. */
const recurring =
  /^(?:load|retransmitted|mtu-trouble|foreign-packets|cannot-\w+|error|warning|remark|agent-warning|storage-error|corosync-absent|locks-blocked|gap)$/

/** Collects the facts of one file. It counts repetitions, and retains the latest facts of each kind. */
export function factStore(): { readonly add: (fact: Fact) => Fact; readonly all: () => FileFacts } {
  const byKind = new Map<FactKind, Fact[]>()
  const recent = new Map<string, Fact>()
  /** How many lines have the last timestamp of a counted fact. */
  const copiesOf = new WeakMap<Fact, number>()
  let previous: Fact | undefined
  let [count, dropped, rises, falls] = [0, 0, 0, 0]

  function add(fact: Fact): Fact {
    if (Number.isNaN(fact.at)) fact.at = previous?.at ?? Number.NaN
    if (previous?.host === fact.host && fact.at > previous.at) rises++
    if (previous?.host === fact.host && fact.at < previous.at && fact.kind !== 'outlived') falls++
    previous = fact
    fact.order = count++
    if (recurring.test(fact.kind) && isCounted(fact)) return fact
    const same = byKind.get(fact.kind) ?? []
    byKind.set(fact.kind, same)
    if (same.push(fact) <= 2 * mostOfKind.file) return fact
    byKind.set('dropped', [
      ...(byKind.get('dropped') ?? []).filter(({ name }) => name !== fact.kind),
      inPlaceOf(same.splice(0, mostOfKind.file).at(-1) ?? fact),
    ])
    dropped += mostOfKind.file
    return fact
  }

  /** Adds a fact to the count of an earlier one, if it is its repetition. Copies with the same timestamp count once. */
  function isCounted(fact: Fact): boolean {
    const { kind, host, program, name, device, reason = '', told, at } = fact
    const key = `${kind} ${host} ${program} ${name} ${device} ${kind === 'retransmitted' && fact.count} ${reason.replace(/(?<![\d.])\d+(?![\d.])/g, '')}`
    const first = recent.get(key)
    if (first && !(at < first.at) && !(at > lastTime(first) + minute)) {
      const copies = at > lastTime(first) ? 1 : (copiesOf.get(first) ?? 1) + 1
      copiesOf.set(first, copies)
      if (copies === 1 || (kind === 'retransmitted' && copies > mostCopies))
        first.repeats = { times: (first.repeats?.times ?? 1) + 1, last: told, lasts: at - first.at }
      return true
    }
    if (recent.size >= mostRecurring) recent.clear()
    recent.set(key, fact)
    return false
  }

  function all(): FileFacts {
    const facts = [...byKind.values()].flat().sort((a, b) => a.order - b.order)
    const first = facts.find(({ at }) => !Number.isNaN(at))?.at ?? 0
    for (const fact of facts) if (Number.isNaN(fact.at)) fact.at = first
    return { facts, dropped, newestFirst: falls > Math.max(rises, 1) }
  }
  return { add, all }
}

/** Drops the oldest facts of each kind that has too many in all files together, and counts them with their file. */
export function keepLatest(files: readonly FileFacts[]): void {
  const all = files.flatMap(({ facts }) => facts)
  for (const same of groupedBy(all, ({ kind }) => kind).values()) {
    if (same.length <= mostOfKind.all) continue
    const clock = clockFor(same.map(({ told }) => told))
    const sorted = same.sort((a, b) => clock(a.at) - clock(b.at)).slice(0, -mostOfKind.all)
    const old = new Set(sorted)
    for (const file of files) {
      file.dropped += file.facts.filter(one => old.has(one)).length
      file.facts = file.facts.flatMap(one => (one === sorted.at(-1) ? inPlaceOf(one) : old.has(one) ? [] : one))
    }
  }
}

/** Returns the fact that takes the place of the dropped ones of its kind, so that no statement relies on their absence. */
function inPlaceOf({ kind, node, host, program, told, at, order }: Fact): Fact {
  return { kind: 'dropped', name: kind, node, host, program, told, at, order }
}
