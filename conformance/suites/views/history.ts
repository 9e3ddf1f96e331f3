// Checks the histories of an application for virtual synchrony. It shares no code with Muster.

export interface Chain {
  readonly count: number
  readonly hash: string
}

interface Name {
  readonly lineage: string
  readonly generation: number
}

/** An event that the process has received, or something that it has done: `join`, `sent`, `refused` or `closed`. */
export interface Entry {
  readonly event: string
  readonly stamp?: { readonly ring: string; readonly round: number; readonly position: number }
  readonly view?: Name
  readonly members?: readonly unknown[]
  readonly joined?: readonly number[]
  readonly reason?: string
  readonly superseded?: true
  readonly node?: number
  readonly body?: string
  readonly remembers?: boolean
  /** The state of the process at that moment. */
  readonly state?: Chain
}

/** What all processes have seen of one view. */
interface Seen {
  readonly name: Name
  readonly memberships: Set<string>
  readonly states: Set<string>
  readonly deliveries: Map<number, string[]>
  /** For each later view, the processes that went directly to it. */
  readonly successors: Map<Seen, number[]>
}

export interface Verdict {
  readonly violations: readonly string[]
  readonly views: number
  readonly deliveries: number
}

const textOf = ({ lineage, generation }: Name): string => `${lineage}#${generation}`

/** `chosen` lists the lineages that an operator has begun from an earlier state. */
export function checkHistories(
  histories: ReadonlyMap<number, readonly Entry[]>,
  chosen: readonly string[] = [],
): Verdict {
  const views = new Map<string, Seen>()
  const violations = [...histories].flatMap(([node, entries]) =>
    [...checkStamps(entries), ...checkOperations(entries), ...checkProcess(node, entries, views, chosen)].map(
      text => `node ${node}: ${text}`,
    ),
  )
  const all = [...views.values()]
  const viewOf = new Map<string, Seen>()
  for (const view of all) {
    violations.push(...checkView(view, all).map(text => `view ${textOf(view.name)}: ${text}`))
    for (const body of new Set([...view.deliveries.values()].flat())) {
      if (body.startsWith('op ') && viewOf.has(body)) violations.push(`${body} was delivered in several views`)
      viewOf.set(body, view)
    }
  }
  return { violations, views: all.length, deliveries: all.flatMap(one => [...one.deliveries.values()].flat()).length }
}

function* checkStamps(entries: readonly Entry[]): Generator<string> {
  let before: readonly number[] | undefined
  for (const { event, stamp } of entries) {
    if (event === 'join') before = undefined
    if (!stamp) continue
    const now = [Number.parseInt(stamp.ring.split('.')[1] ?? '', 16), stamp.round, stamp.position]
    const order = before && (now.map((one, i) => one - (before?.[i] ?? 0)).find(one => one !== 0) ?? 0)
    if (order !== undefined && order <= 0) yield `the stamp ${now} follows ${before}`
    before = now
  }
}

function* checkProcess(
  node: number,
  entries: readonly Entry[],
  views: Map<string, Seen>,
  chosen: readonly string[],
): Generator<string> {
  let current: Seen | undefined
  let isOpen = false
  for (const entry of entries) {
    const { event, view: name, body = '' } = entry
    if (event === 'evicted' || (event === 'join' && !entry.remembers)) current = undefined
    if (['nodes', 'blocked', 'closed', 'evicted'].includes(event)) isOpen = false
    if (event === 'view' && name) {
      const next: Seen = views.get(textOf(name)) ?? {
        name,
        memberships: new Set(),
        states: new Set(),
        deliveries: new Map(),
        successors: new Map(),
      }
      views.set(textOf(name), next)
      next.memberships.add(JSON.stringify([entry.members, entry.joined]))
      if (entry.state) next.states.add(JSON.stringify(entry.state))
      if ((current === undefined) !== entry.joined?.includes(node)) yield `${textOf(name)} is wrong about its state`
      const continues = current?.name.lineage === name.lineage && current.name.generation < name.generation
      if (current && !continues && !chosen.includes(name.lineage))
        yield `${textOf(name)} follows ${textOf(current.name)}`
      current?.successors.set(next, [...(current.successors.get(next) ?? []), node])
      next.deliveries.set(node, [])
      ;[current, isOpen] = [next, true]
    }
    if (event !== 'message' || !name) continue
    if (!isOpen || current !== views.get(textOf(name))) yield `${body} was delivered outside its view`
    current?.deliveries.get(node)?.push(`${body} from ${entry.node}`)
  }
}

/** Each sender's operations arrive once and in order, and none of a process's own is skipped. */
function* checkOperations(entries: readonly Entry[]): Generator<string> {
  let pending: string[] = []
  const [had, latest] = [new Set<string>(), new Map<string, number>()]
  for (const { event, body = '' } of entries) {
    if (event === 'join' || event === 'evicted') pending = []
    if (event === 'sent') pending.push(body)
    if (event === 'refused') pending = pending.filter(one => one !== body)
    const [kind, sender = '', number] = body.split(' ')
    if (event !== 'message' || kind !== 'op') continue
    if (had.has(body)) yield `${body} was delivered twice`
    if (Number(number) < (latest.get(sender) ?? 0)) yield `${body} is out of order`
    had.add(body)
    latest.set(sender, Number(number))
    if (pending.indexOf(body) > 0) yield `its own ${pending[0]} was never delivered`
    pending = pending.slice(pending.indexOf(body) + 1)
  }
}

function checkView({ name, memberships, states, deliveries, successors }: Seen, all: readonly Seen[]): string[] {
  const lists = [...deliveries.values()]
  const inBoth = (one: readonly string[], other: ReadonlySet<string>): string =>
    one.filter(body => other.has(body)).join()
  const skips = (next: Seen): boolean =>
    all.some(
      other =>
        other.name.lineage === name.lineage &&
        next.name.lineage === name.lineage &&
        name.generation < other.name.generation &&
        other.name.generation < next.name.generation &&
        [...other.deliveries.values()].some(list => list.length > 0),
    )
  return [
    memberships.size > 1 && 'the memberships differ',
    states.size > 1 && 'the states differ',
    states.size === 0 && 'no member has the state',
    lists.some(a => lists.some(b => inBoth(a, new Set(b)) !== inBoth(b, new Set(a)))) &&
      'the members disagree on the order',
    [...successors.values()].some(nodes => new Set(nodes.map(node => deliveries.get(node)?.join())).size > 1) &&
      'processes that continue together have delivered different messages',
    [...successors.keys()].some(skips) && 'a process has skipped a later view with messages',
  ].filter(one => typeof one === 'string')
}
