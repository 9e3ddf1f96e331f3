// Limits heap growth. V8 trades memory for speed when it allocates much, which suits the cluster's work but not a flood of clients.

import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

/** `factor`: the growth of the young generation. `percent`: how far garbage may exceed the live heap. V8's defaults are 2 and 300. */
const policies = { usual: { factor: 2, percent: 50 }, frugal: { factor: 1, percent: 10 } } as const
const collectAfter = 4 * 2 ** 20
const flood = { requests: 50, ms: 1000 } as const
const floodCooldownMs = 10_000

let policy: keyof typeof policies = 'usual'
let floodTimer: NodeJS.Timeout | undefined
let requests = { count: 0, since: 0 }
let uncollected = 0
let collect: ((options: { readonly type: 'minor' }) => void) | undefined

/** Sets how the heap grows while there is no flood. */
export function setHeapPolicy(name: keyof typeof policies): void {
  policy = name
  apply(floodTimer ? 'frugal' : name)
}

/** Keeps the heap small for the next seconds. */
export function noteFlood(): void {
  if (floodTimer) return void floodTimer.refresh()
  apply('frugal')
  floodTimer = setTimeout(() => {
    floodTimer = undefined
    apply(policy)
  }, floodCooldownMs).unref()
}

/** Counts a client's query or connection, to notice a flood of them. */
export function countRequest(): void {
  if (++requests.count < flood.requests) return
  const now = performance.now()
  if (now - requests.since < flood.ms) noteFlood()
  requests = { count: 0, since: now }
}

/**
 * Counts the bytes of short-lived buffers, such as those that Node allocates for each read of a socket. V8 would free them only when
 * 32 MiB have piled up.
 */
export function countGarbage(bytes: number): void {
  uncollected += bytes
  if (uncollected < collectAfter) return
  uncollected = 0
  if (!collect) {
    setFlagsFromString('--expose-gc')
    collect = runInNewContext('gc')
  }
  collect?.({ type: 'minor' })
}

function apply(name: keyof typeof policies): void {
  setFlagsFromString(`--semi-space-growth-factor=${policies[name].factor}`)
  setFlagsFromString(`--heap-growing-percent=${policies[name].percent}`)
}
