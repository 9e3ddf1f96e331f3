import { setTimeout as pause } from 'node:timers/promises'
import { until } from '../../../src/launch/until.ts'
import type { RecordingClient } from '../../lab/group-clients.ts'
import type { Ring } from '../../lab/ring.ts'

/** How long clients may take to receive the expected events. */
const timeoutMs = 30_000

/** Starts a client on each of these nodes, all in the same group. */
async function joinClients(ring: Ring, nodes: readonly number[], group: string): Promise<RecordingClient[]> {
  const clients: RecordingClient[] = []
  for (const node of nodes) clients.push(await ring.of(node).person(group))
  return clients
}

/** How many members the last configuration has. */
function membersOf({ told }: RecordingClient): number {
  const last = told.findLast(line => line.startsWith('members '))
  return last === undefined ? 0 : (last.split(';')[0] as string).split(',').length
}

/** Waits until the condition holds for every client, and returns `false` after the timeout. */
function untilAll(clients: readonly RecordingClient[], holds: (one: RecordingClient) => boolean): Promise<boolean> {
  return until(() => clients.every(holds), timeoutMs, 20)
}

/** Each client sends `count` numbered messages, every tenth of them large. */
async function sendNumbered(clients: readonly RecordingClient[], tag: string, count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    for (const one of clients) one.send(Buffer.from(`${tag} ${i}`.padEnd(i % 10 === 9 ? 20_000 : 0, ' .')))
    await pause(10)
  }
}

/**
 * Checks virtual synchrony, from the first configuration with all members on. Two clients that pass through the same rings receive the
 * same events between them, and any two clients receive their common messages in the same order.
 */
function differences(clients: readonly RecordingClient[], members: number): string[] {
  const logs = clients.map(one => ({ node: one.node, told: one.told.slice(startOf(one, members)) }))
  const found: string[] = []
  const seen = new Map<string, { readonly node: number; readonly told: readonly string[] }>()
  for (const { node, told } of logs)
    for (const [between, lines] of segmentsOf(told)) {
      const other = seen.get(between)
      if (other) found.push(...firstDifference(between, other, { node, told: lines }))
      else seen.set(between, { node, told: lines })
    }
  for (const [i, one] of logs.entries())
    for (const other of logs.slice(i + 1)) found.push(...orderInversions(one, other))
  return found
}

/** The index of the event after the first configuration with all members. */
function startOf({ told }: RecordingClient, members: number): number {
  return (
    1 +
    told.findIndex(line => line.startsWith('members ') && (line.split(';')[0] as string).split(',').length === members)
  )
}

/**
 * Splits a client's events at ring changes. A segment's key names the rings before and after it, and the ring before those: a large
 * message that began there is not delivered to the other nodes, on corosync as on Muster.
 */
function segmentsOf(told: readonly string[]): Map<string, string[]> {
  const parts = new Map<string, string[]>()
  let [before, from, lines]: [string, string, string[]] = ['', 'the beginning', []]
  for (const line of told)
    if (line.startsWith('ring ')) {
      parts.set(`${before}${from} and ${line}`, lines)
      // Such a message may outlast a ring on which nothing was delivered.
      const earlier = lines.some(one => one.includes(' says ')) ? '' : before
      ;[before, from, lines] = [`${earlier}${from}, `, line, []]
    } else lines.push(line)
  return parts.set(`${before}${from} and the end`, lines)
}

interface Log {
  readonly node: number
  readonly told: readonly string[]
}

function firstDifference(between: string, a: Log, b: Log): string[] {
  const at = Array.from({ length: Math.max(a.told.length, b.told.length) }, (_, i) => i).find(
    i => a.told[i] !== b.told[i],
  )
  if (at === undefined) return []
  return [`between ${between}, event ${at}: node ${a.node} was told ${a.told[at]}, node ${b.node} ${b.told[at]}`]
}

function orderInversions(a: Log, b: Log): string[] {
  const deliveries = (log: Log) => log.told.filter(line => line.includes(' says '))
  const positions = new Map(deliveries(b).map((line, i) => [line, i]))
  const common = deliveries(a).filter(line => positions.has(line))
  const odd = common.findIndex(
    (line, i) => i > 0 && (positions.get(line) as number) <= (positions.get(common[i - 1] as string) as number),
  )
  return odd < 0
    ? []
    : [`nodes ${a.node} and ${b.node} were told ${common[odd - 1]} and ${common[odd]} in different orders`]
}

async function close(clients: readonly RecordingClient[]): Promise<void> {
  await Promise.all(clients.map(one => one.close()))
}

const deliveredCount = (one: RecordingClient, tag: string) =>
  one.told.filter(line => line.includes(` says ${tag}`)).length

/** Waits until `shows` holds for every client. Returns the clients for which it does not, and the differences between the logs. */
async function awaitAndCompare(
  clients: readonly RecordingClient[],
  members: number,
  what: string,
  shows: (one: RecordingClient) => boolean,
): Promise<string[]> {
  if (await untilAll(clients, shows)) return differences(clients, members)
  const odd = clients.filter(one => !shows(one)).map(one => one.node)
  return [`node ${odd.join(', ')}: ${what} never came`, ...differences(clients, members)]
}

/** All nodes send numbered messages. Then the clients on the nodes in `going` disconnect uncleanly, one after the other. */
export async function ordered(ring: Ring, all: readonly number[], going: readonly number[]): Promise<string[]> {
  const clients = await joinClients(ring, all, 'order')
  try {
    if (!(await untilAll(clients, one => membersOf(one) === all.length))) return ['they never came together']
    await sendNumbered(clients, 'hello', 60)
    const numbered = await awaitAndCompare(
      clients,
      all.length,
      'all that was said',
      one => deliveredCount(one, 'hello') === 60 * all.length,
    )
    if (numbered.length > 0) return numbered
    // libcpg sends a message of this size in fragments.
    const libcpg = clients.find(one => ring.of(one.node).real)
    libcpg?.send(Buffer.from('fragments '.repeat(250_000)))
    const whole = await awaitAndCompare(
      clients,
      all.length,
      'what came in fragments',
      one => deliveredCount(one, 'fragments') === 1,
    )
    if (whole.length > 0) return whole
    const leaving = clients.filter(one => going.includes(one.node))
    const rest = clients.filter(one => !going.includes(one.node))
    const sending = sendNumbered(rest, 'still', 60)
    for (const one of leaving) await one.close()
    await sending
    return await awaitAndCompare(rest, all.length, 'what was said and who went', one => {
      const gone = one.told.filter(line => line.includes(' procdown')).length
      return gone === leaving.length && deliveredCount(one, 'still') === 60 * rest.length
    })
  } finally {
    await close(clients)
  }
}

/** All clients keep sending while the ring splits in two and merges. */
export async function apart(ring: Ring, all: readonly number[], side: readonly number[]): Promise<string[]> {
  const other = all.filter(node => !side.includes(node))
  const clients = await joinClients(ring, all, 'apart')
  const sizeOf = (one: RecordingClient) => (side.includes(one.node) ? side.length : other.length)
  try {
    if (!(await untilAll(clients, one => membersOf(one) === all.length))) return ['they never came together']
    const sending = sendNumbered(clients, 'on', 400)
    await pause(500)
    ring.split(side, other)
    const found = (await untilAll(clients, one => membersOf(one) === sizeOf(one))) ? [] : ['they never split']
    ring.heal()
    if (!(await untilAll(clients, one => membersOf(one) === all.length))) found.push('they never merged')
    await sending
    await sendNumbered(clients, 'end', 20)
    const told = await awaitAndCompare(
      clients,
      all.length,
      'what was said at the end',
      one => deliveredCount(one, 'end') === 20 * all.length,
    )
    const downs = clients.filter(one => !one.told.some(line => line.includes(' nodedown')))
    return [
      ...found,
      ...told,
      ...downs.map(one => `node ${one.node} was not told who was lost`),
      ...(await ring.settled()),
    ]
  } finally {
    ring.heal()
    await close(clients)
  }
}

/** A node is killed with its client. The others receive the change at the same point in the order. */
export async function nodeDies(ring: Ring, all: readonly number[], node: number): Promise<string[]> {
  const clients = await joinClients(ring, all, 'dying')
  const rest = clients.filter(one => one.node !== node)
  try {
    if (!(await untilAll(clients, one => membersOf(one) === all.length))) return ['they never came together']
    const sending = sendNumbered(clients, 'on', 150)
    await pause(300)
    ring.of(node).signal('SIGKILL')
    await ring.of(node).gone()
    await sending
    await sendNumbered(rest, 'end', 20)
    const found = await awaitAndCompare(rest, all.length, 'what was said at the end', one => {
      return deliveredCount(one, 'end') === 20 * rest.length && one.told.some(line => line.includes(' nodedown'))
    })
    ring.of(node).start()
    return [...found, ...(await ring.settled())]
  } finally {
    await close(clients)
    if (!ring.of(node).up()) ring.of(node).start()
  }
}

/** All clients send messages of this size before, during and after `act`. All must arrive in one order, without a new ring. */
export async function undisturbed(
  ring: Ring,
  all: readonly number[],
  bytes: number,
  act: () => Promise<string[]>,
): Promise<string[]> {
  const clients = await joinClients(ring, all, 'undisturbed')
  const ringNow = async () => (await ring.parted()).get(all[0] as number)?.ring
  let sent = 0
  const round = () => {
    for (const one of clients) one.send(Buffer.from(`on ${sent++}`.padEnd(bytes, ` ${sent}`)))
  }
  try {
    if (!(await untilAll(clients, one => membersOf(one) === all.length))) return ['they never came together']
    const before = await ringNow()
    round()
    const sending = setInterval(round, 100)
    const found = await act().finally(() => clearInterval(sending))
    for (let i = 0; i < 10; i++) round()
    found.push(
      ...(await awaitAndCompare(clients, all.length, 'all that was said', one => deliveredCount(one, 'on') === sent)),
    )
    const after = await ringNow()
    return after === before ? found : [...found, `ring ${before} gave way to ${after}`]
  } finally {
    await close(clients)
  }
}
