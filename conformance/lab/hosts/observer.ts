/**
 * `observer LAB HOST…` samples the hosts from outside, without asking the cluster, and prints each change as a line of JSON.
 * It is a process of its own, in the bridge's namespace, and exits when its input closes.
 */
import { createConnection } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { activeOn } from './active.ts'

export interface Sample {
  /** Milliseconds since 1970. */
  readonly at: number
  /** The hosts on which each resource is active; `http` is the host that answers a client at the floating address. */
  readonly active: Readonly<Record<string, readonly string[]>>
}

const [lab, ...hosts] = process.argv.slice(2)
let active: Sample['active'] = {}
let server: string | undefined

function sweep(): Sample['active'] {
  const found: Record<string, string[]> = {}
  for (const host of hosts)
    for (const name of activeOn(`${lab}/${host}/init.pid`)) found[name] = [...(found[name] ?? []), host]
  return found
}

function sample(): void {
  const now = sweep()
  const text = JSON.stringify(now)
  // A sweep is not atomic: it could see a moving resource on both hosts. A second one cannot.
  if (text === JSON.stringify(active) || text !== JSON.stringify(sweep())) return
  active = now
  print()
}

function print(): void {
  const line: Sample = { at: Date.now(), active: { ...active, ...(server !== undefined && { http: [server] }) } }
  process.stdout.write(`${JSON.stringify(line)}\n`)
}

function get(address: string): Promise<string | undefined> {
  return new Promise(resolve => {
    let answer = ''
    const socket = createConnection(80, address, () => socket.write('GET / HTTP/1.0\r\n\r\n'))
    socket.setTimeout(1000, () => socket.destroy())
    socket.on('data', more => {
      answer += more
    })
    socket.on('error', () => socket.destroy())
    socket.on('close', () => resolve(hosts.find(host => answer.endsWith(host))))
  })
}

process.stdin.resume().on('end', () => process.exit())
setInterval(sample, 100)
for (; ; await sleep(250)) {
  const address = Object.keys(active).find(name => name.startsWith('10.'))
  const now = address === undefined ? undefined : await get(address)
  if (now === server) continue
  server = now
  print()
}
