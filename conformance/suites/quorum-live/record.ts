import { existsSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import type { AnyMachine, Named, NodeId } from '../../../src/core/machine.ts'
import type { Stack } from '../../../src/core/stack.ts'
import { rec } from '../../../src/core/value.ts'
import { type CorosyncConf, readCorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { type MusterMember, RealMember } from '../../lab/members.ts'
import { assertRechecked } from '../../lab/recheck.ts'
import { encrypted, Ring, type Setup } from '../../lab/ring.ts'
import { votequorumNode } from '../quorum/play.ts'
import type { ObservedQuorum } from '../quorum/scenario.ts'
import { lmsWindow, type Scenario, type Step } from './generate.ts'
import type { History } from './predict.ts'
import { type Entry, streamOfLog, streamOfTrace } from './stream.ts'

/** MUSTER_TRANSPORT=knet plays the scenarios over knet, whose links need a longer token timeout to stay up. */
export const knet = process.env.MUSTER_TRANSPORT === 'knet' ? encrypted : undefined
/** How long the rings must be unchanged before a snapshot, and the token timeout, both in milliseconds. */
const quietMs = 500
const token = knet ? 1_500 : 500

/**
 * The earliest timestamp that corosync can give to a line that it logs from now on. Its log reads the kernel's coarse clock, which lags by
 * up to one tick of at most 10 ms. A command that is recorded with this time therefore precedes its own effects.
 */
const earliestLogTime = (): number => Date.now() - 20

/** The view of every node after one step. `seen` is undefined for a node that does not answer. */
interface Snapshot {
  /** The index of the step in the scenario. */
  readonly step: number
  readonly rows: readonly { readonly node: NodeId; readonly at: number; readonly seen: ObservedQuorum | undefined }[]
}

/** A run of a scenario on real nodes. `stuck` says why it ended early, if it did. */
export interface Recording extends History {
  readonly snapshots: readonly Snapshot[]
  readonly stuck: readonly string[]
}

/** The votequorum machine, and the whole stack of a Muster node. */
export interface Reducers {
  readonly votequorum: AnyMachine
  readonly stack: Stack
}

/** Runs a scenario on a new ring, and records the inputs and views of every node. Needs root. */
export async function recordScenario(scenario: Scenario, reducers: Reducers): Promise<Recording> {
  const real = scenario.nodes.filter(node => !scenario.muster.includes(node))
  const more = { token, knet, debug: true, likeCorosync: true, recorded: true }
  const ring = await Ring.open(real, scenario.muster, { ...more, ...scenario.setup })
  try {
    const recording = await new Recorder(ring, scenario, reducers).play()
    assertRechecked(await ring.recheck())
    return recording
  } finally {
    await ring.close()
  }
}

class Recorder {
  readonly #ring: Ring
  readonly #scenario: Scenario
  readonly #reducers: Reducers
  readonly #confs: { readonly from: number; readonly conf: CorosyncConf }[] = []
  /** The entries that are not taken from logs: commands and reloads at corosync nodes, and process exits. */
  readonly #unlogged = new Map<NodeId, Entry[]>()
  readonly #snapshots: Snapshot[] = []
  #groups: readonly (readonly NodeId[])[]

  constructor(ring: Ring, scenario: Scenario, reducers: Reducers) {
    this.#ring = ring
    this.#scenario = scenario
    this.#reducers = reducers
    this.#groups = [scenario.nodes]
    this.#configure(scenario.setup)
  }

  async play(): Promise<Recording> {
    const stuck: string[] = []
    for (const [i, step] of this.#scenario.steps.entries()) {
      await this.#do(step)
      if (step.nextAfterMs !== undefined && i + 1 < this.#scenario.steps.length) {
        await pause(step.nextAfterMs)
        continue
      }
      if (!(await this.#awaitStable())) stuck.push(`after step ${i + 1} the rings do not settle`)
      if (stuck.length > 0) break
      this.#snapshots.push({ step: i, rows: await this.#snapshot() })
      // Log timestamps lag by some milliseconds, and the next step must not appear to precede the snapshot.
      await pause(50)
    }
    // Logs are written by a thread of their own.
    await pause(300)
    return { snapshots: this.#snapshots, stuck, confAt: this.#confAt, streams: this.#streams() }
  }

  async #do(step: Step): Promise<void> {
    const ring = this.#ring
    switch (step.kind) {
      case 'cut':
        this.#groups = step.groups
        return ring.split(...step.groups)
      case 'heal':
        this.#groups = [this.#scenario.nodes]
        return ring.heal()
      case 'start':
        for (const node of step.nodes) if (!ring.of(node).up()) await this.#start(node)
        return
      case 'kill':
      case 'leave': {
        const member = ring.of(step.node)
        if (!member.up()) return
        member.signal(step.kind === 'kill' ? 'SIGKILL' : 'SIGTERM')
        await member.gone()
        this.#note(step.node, { at: Date.now(), kind: 'gone' })
        return
      }
      case 'reload':
        this.#configure(step.setup)
        return this.#reload(step.at)
      case 'expect':
        return this.#ask(step.at, rec({ kind: 'SetExpectedVotes', expected: step.votes }), member =>
          member.expect(step.votes),
        )
      case 'revote':
        return this.#ask(step.at, rec({ kind: 'SetNodeVotes', node: step.node, votes: step.votes }), member =>
          member.revote(step.node, step.votes),
        )
      case 'release':
        return this.#ask(step.at, rec({ kind: 'CancelWaitForAll' }), member => member.release())
    }
  }

  /** A node whose configuration is refused ends by itself. */
  async #start(node: NodeId): Promise<void> {
    const member = this.#ring.of(node)
    member.start()
    const refused = !votequorumNode(this.#confAt(Date.now()), this.#reducers.votequorum, node, 'Synchronised')
    await Promise.race([member.gone(), pause(refused ? 5000 : 100)])
  }

  /**
   * Reloads all nodes in the partition of `at`. corosync passes the request to its peers; each Muster node is asked directly. The reload
   * is recorded here, because corosync reconfigures its logging and may lose those lines. The ring is idle, so the reload precedes any
   * message.
   */
  async #reload(at: NodeId): Promise<void> {
    const here = this.#groups.find(group => group.includes(at))?.filter(node => this.#ring.of(node).up()) ?? []
    const real = here.filter(node => this.#ring.of(node).real)
    const begun = earliestLogTime()
    if (real[0] !== undefined && (await this.#ring.of(real[0]).reload()))
      for (const node of real) this.#note(node, { at: begun, kind: 'read again' })
    for (const node of here) if (!real.includes(node)) await this.#ring.of(node).reload()
  }

  async #ask(at: NodeId, signal: unknown, ask: (member: RealMember | MusterMember) => Promise<boolean>): Promise<void> {
    const member = this.#ring.of(at) as RealMember | MusterMember
    if (!member.up()) return
    const begun = earliestLogTime()
    const done = await ask(member)
    // A Muster node's trace already contains the command.
    if (member.real) this.#note(at, { at: begun, kind: 'asked', signal: signal as Named, done })
  }

  /** Waits until the rings are stable and the timers of last_man_standing have expired. Returns `false` after the timeout. */
  async #awaitStable(): Promise<boolean> {
    if (!(await this.#ring.stable(quietMs))) return false
    if (!this.#confAt(Date.now()).quorum.lastManStanding) return true
    await pause(lmsWindow)
    return (await this.#ring.stable(quietMs)) !== undefined
  }

  async #snapshot(): Promise<Snapshot['rows']> {
    const rows: Snapshot['rows'][number][] = []
    for (const node of this.#scenario.nodes) rows.push(await this.#row(node))
    return rows
  }

  /** Retries, because a running node on a busy machine may not answer in time. */
  async #row(node: NodeId, tries = 3): Promise<Snapshot['rows'][number]> {
    const member = this.#ring.of(node)
    const begun = Date.now()
    const seen = await member.see()
    return !seen && member.up() && tries > 1 ? this.#row(node, tries - 1) : { node, at: (begun + Date.now()) / 2, seen }
  }

  #configure(setup: Setup): void {
    const text = this.#ring.configure(setup)
    const { conf, diagnostics } = readCorosyncConf(text, 'corosync.conf')
    if (!conf) throw new Error(diagnostics.map(one => one.message).join('; '))
    this.#confs.push({ from: this.#confs.length === 0 ? 0 : earliestLogTime(), conf })
  }

  readonly #confAt = (time: number): CorosyncConf =>
    (this.#confs.findLast(({ from }) => from <= time) ?? this.#confs[0])?.conf as CorosyncConf

  #note(node: NodeId, entry: Entry): void {
    this.#unlogged.set(node, [...(this.#unlogged.get(node) ?? []), entry])
  }

  #streams(): ReadonlyMap<NodeId, readonly Entry[]> {
    return new Map(
      this.#scenario.nodes.map(node => {
        const inputs = [...this.#recordedInputs(node), ...(this.#unlogged.get(node) ?? [])]
        return [node, inputs.sort((a, b) => a.at - b.at)] as const
      }),
    )
  }

  #recordedInputs(node: NodeId): Entry[] {
    const member = this.#ring.of(node)
    if (member instanceof RealMember) return streamOfLog(member.log(), new Date().getUTCFullYear())
    const file = (member as MusterMember).traceFile()
    // A node that never started has no trace.
    return existsSync(file) ? streamOfTrace(file, this.#reducers.stack, this.#confAt) : []
  }
}
