import { setTimeout as pause } from 'node:timers/promises'
import { connectViews, type ViewsClient, type ViewsEvent } from '../../../src/client/index.ts'
import { until } from '../../../src/launch/until.ts'
import type { MusterMember } from '../../lab/members.ts'
import type { Ring } from '../../lab/ring.ts'

/** The group with views that all Muster nodes of these rings have; corosync is only a member of the ring. */
export const viewGroup = 'db'

/** How long clients may take to receive the expected events. */
const timeoutMs = 30_000

interface ViewMember {
  readonly node: number
  readonly client: ViewsClient
  readonly events: ViewsEvent[]
}

async function joinClients(ring: Ring, nodes: readonly number[]): Promise<ViewMember[]> {
  const clients: ViewMember[] = []
  for (const node of nodes) {
    const events: ViewsEvent[] = []
    const socket = (ring.of(node) as MusterMember).socket()
    const client = await connectViews({ socket, onEvent: event => events.push(event) })
    await client.join(viewGroup)
    clients.push({ node, client, events })
  }
  return clients
}

/** The client's last membership event, as text. */
function membershipOf({ events }: ViewMember): string {
  const last = events.findLast(one => ['view', 'blocked', 'evicted'].includes(one.event))
  if (last?.event === 'view') return `view of ${last.members.map(one => one.node).join(' ')}`
  return last?.event === 'blocked' || last?.event === 'evicted' ? `${last.event}: ${last.reason}` : 'nothing'
}

/** Waits until each client has this membership, and returns those that have another. */
async function awaitMembership(clients: readonly ViewMember[], expected: string): Promise<string[]> {
  await until(() => clients.every(one => membershipOf(one) === expected), timeoutMs, 20)
  return clients
    .filter(one => membershipOf(one) !== expected)
    .map(one => `node ${one.node} has ${membershipOf(one)}, not ${expected}`)
}

const viewOf = (clients: readonly ViewMember[]) => `view of ${clients.map(one => one.node).join(' ')}`

/** Each client sends `count` numbered messages, every tenth of them large. */
async function sendNumbered(clients: readonly ViewMember[], tag: string, count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    for (const one of clients) {
      const text = `${tag} ${one.node} ${i}`
      one.client.send(Buffer.from(text.padEnd(i % 10 === 9 ? 20_000 : 0, ' .'))).catch(() => undefined)
    }
    await pause(10)
  }
}

/** The messages that a client received, by view. */
function byView({ events }: ViewMember): Map<string, string[]> {
  const received = new Map<string, string[]>()
  for (const one of events)
    if (one.event === 'view') received.set(`${one.view.lineage} ${one.view.generation}`, [])
    else if (one.event === 'message')
      received
        .get(`${one.view.lineage} ${one.view.generation}`)
        ?.push(`${one.node}: ${Buffer.from(one.body).toString('utf8')}`)
  return received
}

/** Members that pass from one view to the same next view must have received the same messages in it. The last view is still open. */
function differences(clients: readonly ViewMember[]): string[] {
  const seen = new Map<string, { readonly node: number; readonly messages: string }>()
  return clients.flatMap(one => {
    const views = [...byView(one)]
    return views.slice(0, -1).flatMap(([name, received], i) => {
      const step = `${name}, then ${views[i + 1]?.[0]}`
      const messages = received.join('\n')
      const other = seen.get(step)
      if (other === undefined) seen.set(step, { node: one.node, messages })
      return other === undefined || other.messages === messages
        ? []
        : [`in view ${step}: nodes ${other.node} and ${one.node} heard different things`]
    })
  })
}

/** Waits until each client has received `count` messages with this tag, its own included, and returns those that have not. */
async function receivedAll(clients: readonly ViewMember[], tag: string, count: number): Promise<string[]> {
  const received = (one: ViewMember) =>
    [...byView(one).values()].flat().filter(text => text.includes(` ${tag} `)).length
  await until(() => clients.every(one => received(one) >= count), timeoutMs, 20)
  return clients
    .filter(one => received(one) !== count)
    .map(one => `node ${one.node} heard ${received(one)} of ${count}`)
}

async function close(clients: readonly ViewMember[]): Promise<void> {
  await Promise.all(clients.map(one => one.client.close()))
}

/** Clients send in a view while the ring changes: a corosync node is killed and restarted. */
export async function viewsOutlive(ring: Ring, nodes: readonly number[], real: number): Promise<string[]> {
  const clients = await joinClients(ring, nodes)
  try {
    const together = await awaitMembership(clients, viewOf(clients))
    if (together.length > 0) return together
    const sending = sendNumbered(clients, 'on', 100)
    await pause(200)
    ring.of(real).signal('SIGKILL')
    await ring.of(real).gone()
    await sending
    const received = await receivedAll(clients, 'on', 100 * clients.length)
    ring.of(real).start()
    const settled = await ring.settled()
    return [...received, ...settled, ...(await awaitMembership(clients, viewOf(clients))), ...differences(clients)]
  } finally {
    await close(clients)
    if (!ring.of(real).up()) ring.of(real).start()
  }
}

/** A Muster node is cut off and returns with its state. Its client is evicted, and joins again. */
export async function viewsEvict(ring: Ring, nodes: readonly number[]): Promise<string[]> {
  const clients = await joinClients(ring, nodes)
  const last = clients.at(-1) as ViewMember
  const rest = clients.slice(0, -1)
  const majority = 2 * rest.length > clients.length
  try {
    const together = await awaitMembership(clients, viewOf(clients))
    if (together.length > 0) return together
    const sending = sendNumbered(clients, 'on', 200)
    await pause(500)
    ring.split(
      [last.node],
      [...ring.members.keys()].filter(node => node !== last.node),
    )
    const found = await awaitMembership([last], 'blocked: no-quorum')
    found.push(...(await awaitMembership(rest, majority ? viewOf(rest) : 'blocked: no-quorum')))
    await sending
    ring.heal()
    if (!majority) {
      found.push(...(await awaitMembership(clients, 'blocked: several-dirty')))
      await rest[0]?.client.name(rest[0].node)
    }
    found.push(...(await awaitMembership([last], majority ? 'evicted: behind' : 'evicted: not-named')))
    found.push(...(await awaitMembership(rest, viewOf(rest))))
    await last.client.join(viewGroup)
    found.push(...(await awaitMembership(clients, viewOf(clients))))
    await sendNumbered(clients, 'end', 20)
    found.push(...(await receivedAll(clients, 'end', 20 * clients.length)))
    return [...found, ...differences(clients), ...(await ring.settled())]
  } finally {
    ring.heal()
    await close(clients)
  }
}
