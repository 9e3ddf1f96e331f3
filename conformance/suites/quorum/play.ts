import type { AnyMachine, NodeId } from '../../../src/core/machine.ts'
import type { Node } from '../../../src/core/stack.ts'
import type { CorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { configureNode, machineConfigs, type Speaking } from '../../../src/runtime/control/configure.ts'
import { type QuorumCluster, quorumCluster } from './cluster.ts'
import { replayLog } from './replay-log.ts'
import {
  type Action,
  differences,
  type LoggedRun,
  type Mismatch,
  type ObservedQuorum,
  type Scenario,
} from './scenario.ts'

/** The result of a scenario. `looks` counts the comparisons, one for each node at each observation. */
export type Played =
  | { readonly name: string; readonly looks: number; readonly mismatches: readonly Mismatch[] }
  | { readonly name: string; readonly leftOut: string }

/** Whether a starting node joins the running nodes at once, or forms a singleton ring first. */
type Boot = 'joining' | 'alone first'

/**
 * Runs a scenario on the votequorum reducer, and compares each node's status at each observation. A node whose configuration the spec
 * refuses does not start. Crashes and partitions take effect after `detection`; starts and heals take effect at once, in order. Real
 * nodes that start together may or may not form singleton rings first, and no outcome should depend on that.
 */
export function play(scenario: Scenario, machine: AnyMachine, boot: Boot = 'joining'): Played {
  const foreign = neverStarted(scenario.actions)
  if (foreign !== undefined) return { name: scenario.name, leftOut: `node ${foreign} is seen, but no step starts it` }
  return new Player(scenario, machine, boot).play()
}

/** Replays each node of a run from its own log. */
export function playLogs({ name, conf, logs, changes = [] }: LoggedRun, machine: AnyMachine): Played {
  // These options lower the expected votes at points that the log does not show.
  const tables = !conf.quorum.lastManStanding && !conf.quorum.allowDownscale
  const played = logs.map(({ node, entries, looks }) => {
    const made = votequorumNode(conf, machine, node, 'Synchronised')
    if (made) return replayLog(made, { entries, looks, changes }, tables)
    // If corosync refused the configuration too, it has logged only its starts.
    const ran = looks.length > 0 || entries.some(one => one.kind !== 'start')
    const refused: Mismatch = { look: 1, label: 'refused', node, field: 'up', expected: 'true', found: 'false' }
    return { looks: 1, mismatches: ran ? [refused] : [] }
  })
  return {
    name,
    looks: played.reduce((sum, one) => sum + one.looks, 0),
    mismatches: played.flatMap(one => one.mismatches),
  }
}

/** Configures a node that runs only votequorum, as in corosync 3.1. Returns `undefined` if the spec refuses the configuration. */
export function votequorumNode(
  conf: CorosyncConf,
  machine: AnyMachine,
  id: NodeId,
  speaking: Speaking,
): Node | undefined {
  const made = configureNode({ name: 'Voting', machines: [machine] }, id, machineConfigs(conf, speaking, 'Corosync31'))
  return 'node' in made ? made.node : undefined
}

class Player {
  readonly #scenario: Scenario
  readonly #boot: Boot
  readonly #machine: AnyMachine
  readonly #cluster: QuorumCluster = quorumCluster()
  /** The times at which pending crashes and partitions will be detected. */
  #detections: number[] = []
  #looks = 0
  #step = 0
  readonly #mismatches: Mismatch[] = []

  constructor(scenario: Scenario, machine: AnyMachine, boot: Boot) {
    this.#boot = boot
    this.#scenario = scenario
    this.#machine = machine
  }

  play(): Played {
    for (const action of this.#scenario.actions) {
      this.#passUntil(action.at)
      switch (action.kind) {
        case 'start': {
          const node = votequorumNode(this.#scenario.conf, this.#machine, action.node, 'AtOnce')
          if (node) this.#cluster.start(action.node, node, this.#boot === 'alone first')
          this.#cluster.settle()
          break
        }
        case 'crash':
          this.#cluster.crash(action.node)
          this.#detections.push(action.at + this.#scenario.detection)
          break
        case 'leave':
          this.#cluster.leave(action.node)
          this.#cluster.settle()
          break
        case 'ask':
          this.#cluster.inject(action.node, action.signal)
          break
        case 'split':
          this.#cluster.connect(blocksOf(action.blocks))
          this.#detections.push(action.at + this.#scenario.detection)
          break
        case 'heal':
          this.#cluster.connect(() => 0)
          this.#cluster.settle()
          break
        case 'look':
          this.#look(action.label, action.seen)
      }
    }
    return { name: this.#scenario.name, looks: this.#looks, mismatches: this.#mismatches }
  }

  #passUntil(time: number): void {
    const due = this.#detections.filter(at => at <= time).sort((a, b) => a - b)
    this.#detections = this.#detections.filter(at => at > time)
    for (const at of due) {
      this.#cluster.passUntil(at)
      this.#cluster.settle()
    }
    this.#cluster.passUntil(time)
  }

  #look(label: string, expected: ReadonlyMap<NodeId, ObservedQuorum>): void {
    this.#step++
    const differs = (node: NodeId, one: Pick<Mismatch, 'field' | 'expected' | 'found'>) =>
      this.#mismatches.push({ look: this.#step, label, node, ...one })
    const up = this.#cluster.up()
    for (const node of [...new Set([...up, ...expected.keys()])].sort((a, b) => a - b)) {
      this.#looks++
      const should = expected.get(node)
      if (!should || !up.includes(node)) {
        differs(node, { field: 'up', expected: String(should !== undefined), found: String(up.includes(node)) })
        continue
      }
      for (const one of differences(should, this.#cluster.see(node))) differs(node, one)
    }
  }
}

function blocksOf(blocks: readonly (readonly NodeId[])[]): (id: NodeId) => number {
  const block = new Map(blocks.flatMap((ids, i) => ids.map(id => [id, i + 1] as const)))
  return id => block.get(id) ?? -id
}

/** Finds an observed member that the scenario never starts, which means that a foreign node took part. */
export function neverStarted(actions: readonly Action[]): NodeId | undefined {
  const started = new Set<NodeId>()
  for (const action of actions) {
    if (action.kind === 'start') started.add(action.node)
    if (action.kind !== 'look') continue
    for (const seen of action.seen.values()) {
      const foreign = seen.members.find(id => !started.has(id))
      if (foreign !== undefined) return foreign
    }
  }
  return undefined
}
