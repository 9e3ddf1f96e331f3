// Node raises its soft limit on open files to the hard limit. Programs that use select(2), or close every possible descriptor,
// break or crawl under that limit, so agents get an ordinary one.

import { createRequire } from 'node:module'

type Prlimit = (pid: number, resource: number, next: BigUint64Array | null, old: BigUint64Array | null) => number

interface Limits {
  readonly prlimit: Prlimit
  /** Each is a soft and a hard limit. */
  readonly own: BigUint64Array
  readonly agents: BigUint64Array
}

const RLIMIT_NOFILE = 7
/** The default of Linux and systemd. */
const defaultLimit = 1024n
let limits: Limits | null | undefined

/** Lets a child inherit the agents' limit. `spawn` must not open a descriptor. */
export function withAgentLimit<T>(spawn: () => T): T {
  if (limits === undefined) limits = load()
  limits?.prlimit(0, RLIMIT_NOFILE, limits.agents, null)
  try {
    return spawn()
  } finally {
    limits?.prlimit(0, RLIMIT_NOFILE, limits.own, null)
  }
}

/** For a child of Node's `spawn`, which opens descriptors and so cannot use `withAgentLimit`. It briefly has the node's limit. */
export function applyAgentLimit(pid: number): void {
  if (limits === undefined) limits = load()
  limits?.prlimit(pid, RLIMIT_NOFILE, limits.agents, null)
}

/** Returns null without 64-bit Linux or the optional package koffi. */
function load(): Limits | null {
  if (process.platform !== 'linux' || !['x64', 'arm64', 'ppc64', 's390x'].includes(process.arch)) return null
  try {
    const library = createRequire(import.meta.url)('koffi').load(null)
    const prlimit: Prlimit = library.func('int prlimit(int, int, void *, void *)')
    const [own, parent] = [new BigUint64Array(new ArrayBuffer(16)), new BigUint64Array(new ArrayBuffer(16))]
    if (prlimit(0, RLIMIT_NOFILE, null, own) !== 0) return null
    prlimit(process.ppid, RLIMIT_NOFILE, null, parent)
    const [hard = 0n, parentSoft = 0n] = [own[1], parent[0]]
    // Node keeps no record of the limit that it was started with. A parent that has not raised its own still shows it.
    const inherited = parent[1] === hard && parentSoft < hard ? parentSoft : defaultLimit
    const given = /^[1-9]\d*$/.exec(process.env.MUSTER_AGENT_NOFILE ?? '')?.[0]
    const soft = given === undefined ? inherited : BigInt(given)
    return { prlimit, own, agents: BigUint64Array.of(soft < hard ? soft : hard, hard) }
  } catch {
    return null
  }
}
