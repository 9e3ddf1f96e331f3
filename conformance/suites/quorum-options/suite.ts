import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { readCorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { confText } from '../../../src/formats/print-conf.ts'
import { until } from '../../../src/launch/until.ts'
import { sleep } from '../../../src/runtime/host/timer.ts'
import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { Lab } from '../../lab/hosts/lab.ts'
import { memberSections, RealMember } from '../../lab/members.ts'
import { missingForRing } from '../../lab/namespaces.ts'
import { quorumCluster } from '../quorum/cluster.ts'
import { votequorumNode } from '../quorum/play.ts'
import { type SuiteOptions, type SuiteResult, skipped } from '../suite.ts'
import { type Case, cases, nameOf } from './cases.ts'

/** The number of daemons that run in parallel; they mostly wait. */
const parallelism = 8
const timeoutMs = 20_000

/**
 * Starts a single real corosync with each spelling of the `quorum` options, and records whether it starts and which status it reports.
 * Muster's parser and votequorum machine must give the same result.
 */
export async function quorumOptions(_: SuiteOptions): Promise<SuiteResult> {
  const suite = 'quorum-options'
  const missing = missingForRing()
  if (missing !== undefined) return skipped(suite, missing)
  const folder = mkdtempSync(path.join(os.tmpdir(), 'muster-options-'))
  const lab = new Lab(folder, parallelism, { observed: false, release: 12 })
  const failures: { name: string; lines: string[] }[] = []
  const queue = [...cases]
  const work = async (host: Host) => {
    await host.boot()
    for (let one = queue.shift(); one; one = queue.shift()) {
      const text = confOf(one, addressOf(host.id))
      const [expected, found] = [await daemon(text, host), await muster(text)]
      if (expected !== found)
        failures.push({ name: nameOf(one), lines: [`corosync: ${expected}`, `Muster:   ${found}`] })
    }
  }
  try {
    await Promise.all(lab.hosts.map(work))
  } finally {
    await lab.close()
    rmSync(folder, { recursive: true, force: true })
  }
  const played = cases.length
  return { suite, matched: played - failures.length, played, looks: played, failures, leftOut: [] }
}

/** Builds the corosync.conf of a case. Only node 2 ever runs. */
function confOf(
  { nodes, quorum, votes = [], totem = ['token: 300', 'token_coefficient: 0'] }: Case,
  address: string,
): string {
  return confText({
    totem: { transport: 'udpu' },
    inTotem: [...totem, 'crypto_cipher: none', 'crypto_hash: none'],
    more: memberSections({ debug: 'on' }),
    inQuorum: quorum,
    nodes: Array.from({ length: nodes }, (_, i) => ({
      ring0_addr: i === 1 ? address : `10.99.${i + 1}.2`,
      nodeid: i + 1,
      quorum_votes: votes[i],
    })),
  })
}

/** Pairs corosync's option names with the fields of Muster's parser. */
const timers = Object.entries({
  token: 'token',
  token_retransmit: 'tokenRetransmit',
  hold: 'hold',
  join: 'join',
  consensus: 'consensus',
  merge: 'merge',
  window_size: 'windowSize',
  max_messages: 'maxMessages',
  miss_count_const: 'missCountConst',
  fail_recv_const: 'failRecvConst',
  seqno_unchanged_const: 'seqnoUnchangedConst',
} as const)

const refused = 'does not start'

async function daemon(text: string, host: Host): Promise<string> {
  // Nothing of the previous case remains.
  for (const one of ['lib/corosync', 'log/corosync']) rmSync(host.disk(one), { recursive: true, force: true })
  const conf = host.disk('corosync.conf')
  writeFileSync(conf, text)
  const member = new RealMember(host, conf)
  member.start()
  try {
    await sleep(100)
    const seen = await until(
      () => member.see(),
      timeoutMs,
      100,
      one => !member.up() || Boolean(one?.members.length),
    )
    if (!member.up()) return refused
    if (!seen?.members.length) return 'does not answer'
    // The tie-breaker list appears only in the log. No node has the id 0.
    const listed = [...member.log().matchAll(/ATB nodelist\[\d+\] = (-?\d+)/g)].map(([, id]) => Number(id) >>> 0)
    const values = member.values('runtime.config.totem.')
    return [
      formatStatus({ ...seen, listed: listed.filter(id => id > 0) }),
      ...timers.map(([key]) => `${key} ${values.get(key)}`),
    ].join(', ')
  } finally {
    await member.stop()
  }
}

async function muster(text: string): Promise<string> {
  const { conf } = readCorosyncConf(text, 'corosync.conf')
  const { Votequorum: votequorum } = await import('../../../gen/votequorum/votequorum.ts')
  const node = conf && votequorumNode(conf, votequorum, 2, 'AtOnce')
  if (!node) return refused
  const cluster = quorumCluster()
  cluster.start(2, node, true)
  const { autoTieBreaker, autoTieBreakerNode: chosen } = conf.quorum
  const listed = autoTieBreaker && typeof chosen !== 'string' ? chosen : []
  return [
    formatStatus({ ...cluster.see(2), listed }),
    ...timers.map(([key, field]) => `${key} ${conf.totem[field]}`),
  ].join(', ')
}

interface Status {
  readonly quorate: boolean
  readonly expected?: number
  readonly highest?: number
  readonly total?: number
  readonly quorum?: number
  readonly flags?: string
  readonly listed: readonly number[]
}

function formatStatus({ quorate, expected, highest, total, quorum, flags, listed }: Status): string {
  const verdict = quorate ? 'quorate' : 'not quorate'
  return `${verdict}, ${total} of ${expected} votes (highest ${highest}), quorum ${quorum}, ${flags || 'no flags'}, tie-breakers ${listed.join(' ') || 'not listed'}`
}
