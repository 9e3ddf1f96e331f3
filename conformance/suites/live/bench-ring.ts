import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism, loadavg, tmpdir } from 'node:os'
import path from 'node:path'
import { Child } from '../../lab/child.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { missingForRing } from '../../lab/namespaces.ts'
import { describeTransport, encrypted, type KnetSetup, plain, Ring } from '../../lab/ring.ts'
import { compiled, hexOf } from '../corosync-ipc/cpg-probe.ts'
import { selectedOf } from '../selection.ts'

/**
 * `npm run bench:ring` measures rings of three nodes on this machine, Muster and corosync in turn: deliveries per second at each node, CPU
 * time per message, and the time from a kill -9 until the others have formed a new ring. Both use the same libcpg client. Arguments select
 * parts and transports: `npm run bench:ring -- deliveries knet`. MUSTER_SCENARIOS selects sizes.
 */
const sizes = [
  { bytes: 64, messages: 100_000 },
  { bytes: 1024, messages: 50_000 },
  { bytes: 8192, messages: 7_500 },
]
const transports = { udpu: undefined, knet: plain, 'knet-aes': encrypted }
/** `unrecorded` is Muster without its trace store. */
type Kind = 'corosync' | 'muster' | 'unrecorded'
const nodes = [1, 2, 3]
/** Before each size is measured, all three nodes send this multiple of its messages to warm up. */
const warmUps = 4
const turns = 5
const timeoutMs = 120_000
const pings = 2_000

/** cpg-probe, which answers `receive` and `ping` with one line. */
interface Counter {
  readonly send: (step: string) => void
  readonly ask: (step: string) => Promise<string>
  readonly close: () => Promise<unknown>
}

function startCounter(host: Host, probe: string): Counter {
  const child = new Child(host.inside(probe, hexOf('bench')), { hasInput: true, seconds: Infinity })
  const send = (step: string): void => child.write(`${step}\n`)
  return {
    send,
    ask: async step => {
      send(step)
      const answer = await child.line()
      if (!/^(received|round trip) /.test(answer)) throw new Error(`cpg-probe: ${answer}`)
      return answer
    },
    close: () => child.kill(),
  }
}

/** Seconds of CPU that each of these processes used so far. */
function cpuSeconds(pids: readonly number[]): number[] {
  return pids.map(pid => {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /, '')
      .split(' ')
    return (Number(fields[11]) + Number(fields[12])) / 100
  })
}

/** A ring that runs, with a client at each node. */
interface Contender {
  readonly kind: Kind
  readonly counters: readonly Counter[]
  readonly pids: readonly number[]
}
type Load = Record<'senders' | 'messages' | 'bytes', number>

async function withRing<T>(kind: Kind, knet: KnetSetup | undefined, use: (one: Contender) => Promise<T>): Promise<T> {
  // The timeouts of links follow that of the token, and have to outlast a busy processor.
  const options = { knet, token: 3000, corosyncIpc: true }
  const ring = await Ring.open(kind === 'corosync' ? nodes : [], kind === 'corosync' ? [] : nodes, options)
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-bench-'))
  const counters: Counter[] = []
  for (const { host } of ring.members.values())
    host.daemonEnvironment = [`MUSTER_RECORD=${kind === 'unrecorded' ? 'off' : '256M'}`]
  try {
    for (const node of nodes) ring.of(node).start()
    const differences = await ring.settled()
    if (differences.length > 0) throw new Error(differences.join('; '))
    const pids = nodes.map(node => ring.of(node).pid())
    const probe = compiled('cpg-probe', 'cpg', folder)
    counters.push(...nodes.map(node => startCounter(ring.of(node).host, probe)))
    for (const one of counters) one.send(`members:${nodes.length}`)
    await Promise.all(counters.map(one => one.ask('receive:0')))
    return await use({ kind, counters, pids })
  } finally {
    for (const one of counters) await one.close()
    await ring.close()
    rmSync(folder, { recursive: true })
  }
}

/** Deliveries per second of each contender, by message size and senders; NaN if some did not arrive in time. */
async function measure(both: readonly Contender[], knet: KnetSetup | undefined): Promise<Map<string, number[]>> {
  const rates = new Map<string, number[]>()
  for (const { bytes, messages } of selectedOf(sizes.map(one => ({ ...one, name: String(one.bytes) })))) {
    for (const one of both) await timed(one, { senders: nodes.length, messages: messages * warmUps, bytes })
    for (const senders of [1, 3]) {
      const what = `${senders} ${senders === 1 ? 'sender' : 'senders'}, ${bytes} bytes`
      const medians = await byTurns(both, { senders, messages, bytes })
      for (const { kind, rate, costs } of medians) {
        const result = Number.isNaN(rate) ? `not all came in ${timeoutMs / 1000} s` : `${rate} deliveries/s`
        process.stdout.write(
          `${label(kind, knet, what)} ${result.padEnd(26)} ${costs.join(', ')} us of CPU a message\n`,
        )
      }
      rates.set(
        what,
        medians.map(one => one.rate),
      )
    }
  }
  rates.set('round trip, 64 bytes, us', await roundTrips(both))
  return rates
}

/** The median round trip of each contender, from a node that is not the representative, while the other two receive. */
async function roundTrips(both: readonly Contender[]): Promise<number[]> {
  const medians = both.map((): number[] => [])
  for (let turn = -2 * warmUps; turn < turns; turn++)
    for (const [i, { counters }] of both.entries()) {
      const reply = counters[1]?.ask(`ping:${pings}:64`)
      await Promise.all(counters.map(one => one.ask(`receive:${pings}`)))
      if (turn >= 0) medians[i]?.push(Number((await reply)?.split(' ')[2]))
    }
  return medians.map(all => all.sort((a, b) => a - b)[turns >> 1] as number)
}

/** The median run of each contender, or a failed one. They alternate, because the speed of a shared machine varies by a third. */
async function byTurns(both: readonly Contender[], load: Load): Promise<Run[]> {
  const runs: Run[] = []
  for (let turn = 0; turn < turns; turn++) for (const one of both) runs.push(await timed(one, load))
  return both.map(({ kind }) => {
    const own = runs.filter(one => one.kind === kind).sort((a, b) => a.rate - b.rate)
    return own.find(one => Number.isNaN(one.rate)) ?? (own[turns >> 1] as Run)
  })
}

type Run = Awaited<ReturnType<typeof timed>>

async function timed({ kind, counters, pids }: Contender, { senders, messages, bytes }: Load) {
  const each = Math.floor(messages / senders)
  const total = each * senders
  await new Promise(resolve => setTimeout(resolve, 300))
  const [began, cpu] = [performance.now(), cpuSeconds(pids)]
  for (const one of counters.slice(0, senders)) one.send(`send:${each}:${bytes}`)
  const all = Promise.all(counters.map(one => one.ask(`receive:${total}`)))
  const done = await Promise.race([all, new Promise<'late'>(resolve => setTimeout(resolve, timeoutMs, 'late').unref())])
  const rate = done === 'late' ? Number.NaN : Math.round((1000 * total) / (performance.now() - began))
  return {
    kind,
    rate,
    costs: cpuSeconds(pids).map((now, i) => (((now - (cpu[i] as number)) / total) * 1e6).toFixed(0)),
  }
}

const label = (kind: Kind, knet: KnetSetup | undefined, what: string) =>
  `${kind}, ${describeTransport(knet)}, ${what}`.padEnd(58)

/** Ends with a table that has a column for each transport. */
async function deliveries(over: readonly (KnetSetup | undefined)[], rival: Kind = 'corosync'): Promise<void> {
  const load = `load ${loadavg()[0]?.toFixed(1)} on ${availableParallelism()} processors before the run`
  const rows = new Map([[`Muster / ${rival}`, over.map(describeTransport)]])
  for (const knet of over) {
    const rates = await withRing(rival, knet, real => withRing('muster', knet, own => measure([real, own], knet)))
    for (const [what, [other = 0, rate = 0]] of rates) {
      rows.set(what, [...(rows.get(what) ?? []), `${rate} / ${other} = ${(rate / other).toFixed(2)}`])
    }
  }
  const lines = [...rows].map(row =>
    row
      .flat()
      .map(cell => cell.padEnd(26))
      .join('')
      .trimEnd(),
  )
  process.stdout.write(`\n${lines.join('\n')}\n${load}\n\n`)
}

const token = 1000
const kills = 6

/** Kills node 3 and the representative in turn. Returns the times until the others form a ring, in token timeouts, ascending. */
async function failovers(kind: Kind, knet: KnetSetup | undefined): Promise<number[]> {
  const ring = await Ring.open(kind === 'corosync' ? nodes : [], kind === 'corosync' ? [] : nodes, { token, knet })
  const times: number[] = []
  try {
    for (const node of nodes) ring.of(node).start()
    for (let i = 0; i < kills; i++) {
      const differences = await ring.settled()
      if (differences.length > 0) throw new Error(differences.join('; '))
      const victim = i % 2 === 0 ? 3 : 1
      const others = nodes.filter(node => node !== victim)
      // Somewhere within the rotation of the token.
      await new Promise(resolve => setTimeout(resolve, 1000 + 37 * i))
      const began = performance.now()
      ring.of(victim).signal('SIGKILL')
      for (const node of others) while ((await ring.of(node).see())?.members.join() !== others.join());
      times.push((performance.now() - began) / token)
      await ring.of(victim).gone()
      ring.of(victim).start()
    }
  } finally {
    await ring.close()
  }
  return times.sort((a, b) => a - b)
}

async function failover(over: readonly (KnetSetup | undefined)[]): Promise<void> {
  for (const knet of over)
    for (const kind of ['corosync', 'muster'] as const) {
      const times = await failovers(kind, knet)
      const [median, most] = [times[Math.floor(times.length / 2)] ?? 0, times.at(-1) ?? 0]
      const what = label(kind, knet, `a node dies, token ${token} ms`)
      process.stdout.write(`${what} ${median.toFixed(2)} tokens, at most ${most.toFixed(2)}, of ${kills}\n`)
    }
}

/** The entries that the arguments name, or all if they name none. */
function chosen<T>(all: Readonly<Record<string, T>>): T[] {
  const named = Object.entries(all).filter(([name]) => wanted.includes(name))
  return named.length > 0 ? named.map(([, one]) => one) : Object.values(all)
}

const parts = {
  deliveries,
  failover,
  recording: (over: readonly (KnetSetup | undefined)[]) => deliveries(over, 'unrecorded'),
}
const wanted = process.argv.slice(2)
const known = Object.keys({ ...parts, ...transports })
const unknown = wanted.find(name => !known.includes(name))
const missing = missingForRing('gcc')
if (unknown !== undefined) {
  process.stderr.write(`there is no part or transport ${unknown}: ${known.join(', ')}\n`)
  process.exitCode = 2
} else if (missing === undefined) {
  for (const part of chosen(parts)) await part(chosen(transports))
} else process.stdout.write(`left out: ${missing}\n`)
