import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { AnyMachine, NodeId } from '../../../src/core/machine.ts'
import type { Node } from '../../../src/core/stack.ts'
import { type SortedSet, setOf } from '../../../src/core/value.ts'
import type { CorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { readCapture } from '../../../src/formats/pcap.ts'
import { configureNode, machineConfigs } from '../../../src/runtime/control/configure.ts'
import { linkMachines, loadSpecs } from '../../../src/spec-loader/load.ts'
import type { SuiteOptions, SuiteResult } from '../suite.ts'
import { explainNode } from './explain-capture.ts'
import { readLogs } from './read-real.ts'
import type { LoggedRun, Mismatch } from './scenario.ts'
import { type WireRing, wireRings } from './wire-rings.ts'

const suite = 'quorum-captures'

/**
 * Checks votequorum against captures alone. Given the captured rings and messages, the Sync and Votequorum machines must reproduce each
 * node's nodeinfo messages and the output of corosync-quorumtool on that node.
 */
export async function quorumCaptures({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const folder = path.join(corpus, 'corosync', 'captures')
  const { program } = await loadSpecs()
  if (!program) throw new Error('the shipped specs have errors: run muster check')
  const machineOf = await linkMachines(program)
  const machines = ['Votequorum', 'Sync'].map(machineOf)
  const files = readdirSync(folder).filter(name => name.endsWith('.pcap.gz'))
  const results = files.sort().map(file => explainFile(corpus, file.replace('.pcap.gz', ''), machines))
  const played = results.filter(one => one.leftOut === undefined)
  const failures = played.filter(one => one.mismatches.length > 0)
  const sum = (of: (one: FileResult) => number) => played.reduce((all, one) => all + of(one), 0)
  return {
    suite,
    played: played.length,
    matched: played.length - failures.length,
    looks: sum(one => one.looks),
    failures: failures.map(({ name, mismatches }) => ({ name, lines: mismatches.map(formatMismatch) })),
    leftOut: results.flatMap(({ name, leftOut }) => (leftOut === undefined ? [] : [{ name, reason: leftOut }])),
    told: [
      `${sum(one => one.nodes)} nodes on ${sum(one => one.rings)} rings; ` +
        `${sum(one => one.open)} looks with more than one state to choose from; ` +
        `${sum(one => one.late)} nodeinfo messages that already knew of others'`,
    ],
  }
}

interface FileResult {
  readonly name: string
  readonly nodes: number
  readonly rings: number
  readonly looks: number
  readonly open: number
  readonly late: number
  readonly mismatches: readonly Mismatch[]
  readonly leftOut?: string
}

function explainFile(corpus: string, name: string, machines: readonly AnyMachine[]): FileResult {
  const nothing = { name, nodes: 0, rings: 0, looks: 0, open: 0, late: 0, mismatches: [] }
  const logs = path.join(corpus, 'corosync', 'logs', name)
  if (!existsSync(logs)) return { ...nothing, leftOut: `${logs} is not there: nobody knows its configuration` }
  const run = readLogs(logs)
  if ('leftOut' in run) return { ...nothing, leftOut: run.leftOut }
  const rings = wireRings(readCapture(readFileSync(path.join(corpus, 'corosync', 'captures', `${name}.pcap.gz`))))
  return { name, rings: rings.length, ...explainRun(run, rings, machines) }
}

/** Replays every node that has a log, and so ran real corosync. Only the client observations of the run are used, not its log entries. */
export function explainRun(
  { conf, logs }: LoggedRun,
  rings: readonly WireRing[],
  machines: readonly AnyMachine[],
): Omit<FileResult, 'name' | 'rings'> {
  const nodes = logs.flatMap(({ node, looks }) => {
    const made = nodeOf(conf, node, rings, machines)
    return made ? [explainNode(made, rings, looks)] : []
  })
  const sum = (of: (one: (typeof nodes)[number]) => number) => nodes.reduce((all, one) => all + of(one), 0)
  return {
    nodes: nodes.length,
    looks: sum(one => one.looks),
    open: sum(one => one.open),
    late: sum(one => one.late),
    mismatches: nodes.flatMap(one => one.mismatches),
  }
}

/** Configures a node with the services that it announced. Returns `undefined` if it never announced any. */
function nodeOf(
  conf: CorosyncConf,
  self: NodeId,
  rings: readonly WireRing[],
  machines: readonly AnyMachine[],
): Node | undefined {
  const builds = rings.flatMap(ring =>
    ring.messages.filter(one => one.from === self && one.payload.kind === 'ServiceBuild'),
  )
  const services = (builds[0]?.payload as { services?: SortedSet<number> } | undefined)?.services
  if (!services) return undefined
  const configs = { ...machineConfigs(conf, 'Synchronised', 'Corosync31'), Sync: { services: setOf([...services]) } }
  const made = configureNode({ name: 'Voting', machines }, self, configs)
  if ('refused' in made) throw new Error(made.refused.join('; '))
  return made.node
}

function formatMismatch({ label, node, field, expected, found }: Mismatch): string {
  return `${label}: node ${node}: ${field} ${expected}, by the packets ${found}`
}
