/*
 * Trace validation for nodes that run generated reducers. `merge` puts the events of all files in causal order, `incarnation` replays each
 * incarnation of a node, and `properties` checks monitors and invariants along that order. For a user's own machines, `history/` checks
 * the properties in all orders that the traces allow. `plain/` validates the traces of other implementations.
 */
import type { Diagnostic } from '../../../src/core/diagnostic.ts'
import { type AnyMachine, Breach, type Context, type Named, type NodeId } from '../../../src/core/machine.ts'
import type { Node, NodeState, Stack } from '../../../src/core/stack.ts'
import type { Event, Header } from '../../../src/trace/format.ts'
import { type LineLocation, problemAt } from '../../../src/trace/read.ts'
import { decodeSnapshot } from '../../../src/trace/snapshot.ts'
import { decode, type Json, show } from '../../../src/trace/values.ts'
import { kindOf, senderOf } from '../../../src/trace/written.ts'
import { addressesOf, inWholeSeconds } from '../booth/traces.ts'
import { type BrokenLaw, noteBroken, sayBroken } from '../broken-laws.ts'
import { type History, maxSteps, type Step, signalsOf } from './history/history.ts'
import { record } from './history/recorded.ts'
import { beginIncarnation, type Incarnation, type Kept, type Opened, type ReplayFailure } from './incarnation.ts'
import { inputs } from './inputs.ts'
import type { Coverage, Judgement, Rejection } from './judgement.ts'
import { type IncarnationKey, merge, type Next } from './merge.ts'
import { type Sends, sends } from './sends.ts'

/** The reducers and properties that traces are checked against. */
export interface Laws {
  /** A node may have run corosync while its trace shows it down, so its messages from those periods are not verified. */
  readonly mixed?: boolean
  /** Returns the reducer with this name and source hash, or the reason why it is unavailable. */
  readonly machineOf: (name: string, hash: string) => AnyMachine | { readonly missing: string }
  /** Creates the checker for a run of these stacks. It skips the monitors and properties named in `without`. */
  readonly judgeOf: (
    stacks: readonly Stack[],
    model: string | undefined,
    without: ReadonlySet<string>,
  ) => PropertyChecker | { readonly none: string }
  /** Returns a checker for a user's own machines, which then replaces that of `judgeOf`. */
  readonly historyJudgeOf?: (stacks: readonly Stack[], model: string | undefined) => HistoryChecker | undefined
}

/** Checks the properties once all steps are known. */
type HistoryChecker = (history: History, coverage: Coverage) => Judgement

/** Checks monitors and invariants over all nodes, event by event. */
export interface PropertyChecker {
  readonly properties: readonly string[]
  readonly notes: readonly string[]
  /** Registers the stack of a node. It is called before the node's first event. */
  readonly runs?: (node: NodeId, stack: Stack) => void
  /** The assertions of monitors that raised a runtime error. The others were still checked. */
  readonly broken?: () => readonly BrokenLaw[]
  readonly after: (node: NodeId, state: NodeState, signals: readonly Named[], time?: number) => Violation | undefined
  readonly down: (node: NodeId, crashed: boolean) => Violation | undefined
  readonly stateLost?: (node: NodeId) => Violation | undefined
}

export interface Violation {
  readonly property: string
  readonly why: string
  readonly site?: Rejection['site']
  /** The property raised a runtime error, which `why` describes. That is a bug in Muster. */
  readonly broken?: boolean
}

/**
 * Validates the traces of one run. Each node's inputs are replayed through its reducers, and must yield the recorded effects and states.
 * Every received message must have been sent, and the model's monitors and invariants must hold in the merged order. A pass takes linear
 * time, and 16 to 32 bytes for each message sent.
 */
export function conform(files: readonly string[], laws: Laws): Judgement {
  const broken: BrokenLaw[] = []
  const stacks: Stack[] = []
  for (;;) {
    const judgement = new Validation(laws, broken, stacks).judge(files)
    if ('judgement' in judgement) return judgement
    // The pass found a new stack. Restart with it, since the set of stacks selects the model.
    if ('machines' in judgement) stacks.push(judgement)
    // A property raised a runtime error. That rejects nothing: restart without it.
    else broken.push(judgement)
  }
}

function evaluationError({ property, why, broken }: Violation, at: string): BrokenLaw | undefined {
  return broken ? { law: property, why, at } : undefined
}

class Validation {
  readonly #laws: Laws
  /** The properties that this pass skips. */
  readonly #broken: readonly BrokenLaw[]
  /** The stacks that earlier passes found, in order of appearance. */
  readonly #stacks: readonly Stack[]
  readonly #sends: Sends = sends()
  readonly #inputs = inputs()
  readonly #headers = new Map<string, Opened>()
  readonly #incarnations = new Map<string, Incarnation>()
  /** The persistent states that each node's last finished incarnation may have left. */
  readonly #storedStates = new Map<NodeId, readonly Kept[]>()
  readonly #losses = new Map<NodeId, number>()
  readonly #traced = new Set<NodeId>()
  /** The nodes that are between the first and the last event of an incarnation. */
  readonly #up = new Set<NodeId>()
  /** Nodes whose trace has lost its beginning by rotation. */
  readonly #truncated = new Set<NodeId>()
  /** Each node as its latest header describes it, for decoding its messages. */
  readonly #nodes = new Map<NodeId, Node>()
  #checker: PropertyChecker | undefined
  #historyChecker: HistoryChecker | undefined
  readonly #history = new Map<NodeId, Step[]>()
  readonly #notes = new Set<string>()
  #events = 0
  #crashes = 0
  #unverified = 0

  constructor(laws: Laws, broken: readonly BrokenLaw[], stacks: readonly Stack[]) {
    this.#laws = laws
    this.#broken = broken
    this.#stacks = stacks
  }

  /** Runs one pass. It ends early with a property that raised a runtime error, or with a new stack. */
  judge(files: readonly string[]): Judgement | BrokenLaw | Stack {
    for (const next of merge(files, event => this.#causalityTest(event))) {
      const end = this.#take(next)
      if (end) return end
    }
    if (this.#historyChecker && this.#history.size > 0)
      return this.#historyChecker(new Map([...this.#history].sort(([a], [b]) => a - b)), this.#coverage())
    const broken = this.#allBroken()
    if (broken.length === 0) return { judgement: 'accepted', ...this.#coverage() }
    return { judgement: 'undetermined', reasons: broken.map(sayBroken), diagnostics: [], ...this.#coverage([]) }
  }

  #allBroken(): readonly BrokenLaw[] {
    return [...this.#broken, ...(this.#checker?.broken?.() ?? [])]
  }

  #take(next: Next): Judgement | BrokenLaw | Stack | undefined {
    switch (next.kind) {
      case 'problem':
        return this.#undetermined(['a file is damaged or not a trace'], [next.diagnostic])
      case 'header':
        return this.#open(next)
      case 'over':
        return this.#close(next.life)
      case 'stuck': {
        const why = `node ${senderOf(next.event)} has sent no such message to node ${next.event.node}`
        return this.#rejected(next, { why, path: ['input', 'message'] })
      }
      case 'event':
        return this.#step(next)
    }
  }

  // ---------------------------------------------------------------- incarnations

  #open({ header, life, at }: Extract<Next, { kind: 'header' }>): Judgement | Stack | undefined {
    this.#traced.add(header.node)
    const name = nameOf(life)
    if (this.#headers.has(name)) {
      const message = `incarnation ${header.incarnation} of node ${header.node} appears twice`
      return this.#undetermined([message], [problemAt(at, 'TR003', ['incarnation'], message)])
    }
    const result = nodeOf(header, this.#laws)
    if ('reasons' in result)
      return this.#undetermined(
        result.reasons.map(reason => `node ${header.node}: ${reason}`),
        result.path ? [problemAt(at, 'TR003', result.path, result.reasons.join('; '))] : [],
      )
    this.#headers.set(name, { header, ...result })
    this.#nodes.set(header.node, result.node)
    const { stack } = result.node
    if (!this.#stacks.some(one => one.name === stack.name)) return stack
    if (header.resumes) this.#truncate(header.node)
    else if (this.#headers.size === 1) this.#historyChecker = this.#laws.historyJudgeOf?.(this.#stacks, header.model)
    if (!this.#historyChecker && !this.#checker && !this.#notes.has(noChecker)) {
      const judge = this.#laws.judgeOf(this.#stacks, header.model, new Set(this.#broken.map(one => one.law)))
      if ('none' in judge) this.#notes.add(noChecker).add(judge.none)
      else this.#checker = judge
    }
    this.#checker?.runs?.(header.node, stack)
    return life.losses > (this.#losses.get(life.node) ?? 0) ? this.#stateLost(life, at) : undefined
  }

  /** Stops checking properties: monitors need the whole history. Any message may have been sent in the lost part. */
  #truncate(node: NodeId): void {
    this.#truncated.add(node)
    this.#checker = this.#historyChecker = undefined
    this.#notes
      .add(noChecker)
      .add(`properties, and the origin of messages from node ${node}: its trace begins at a rotation`)
  }

  #stateLost({ node, losses }: IncarnationKey, at: LineLocation): Judgement | undefined {
    const message = `node ${node} restarts with lost or stale persistent state at ${at.file}:${at.line}`
    // The model of a user's own machines has no such fault.
    if (this.#historyChecker) return this.#undetermined([message], [problemAt(at, 'TR003', ['incarnation'], message)])
    this.#losses.set(node, losses)
    this.#storedStates.delete(node)
    this.#notes.add(message)
    const failed = this.#checker?.stateLost?.(node)
    return failed && this.#undetermined([`${failed.property}: ${failed.why}`], [])
  }

  #close(key: IncarnationKey): Judgement | BrokenLaw | undefined {
    const life = this.#incarnations.get(nameOf(key))
    if (!life) return undefined
    this.#up.delete(key.node)
    this.#storedStates.set(key.node, life.onDisk())
    if (!life.stopped()) this.#crashes++
    const failed = this.#checker?.down(key.node, !life.stopped())
    if (!failed) return undefined
    const broken = evaluationError(failed, `the end of node ${key.node}`)
    return broken ?? this.#undetermined([`${failed.property}: ${failed.why}`], [])
  }

  #incarnationOf(next: Extract<Next, { kind: 'event' }>): Incarnation {
    const name = nameOf(next.life)
    const known = this.#incarnations.get(name)
    if (known) return known
    const life = beginIncarnation(
      this.#headers.get(name) as Opened,
      this.#storedStates.get(next.life.node),
      this.#inputs,
    )
    this.#incarnations.set(name, life)
    this.#up.add(next.life.node)
    return life
  }

  // ---------------------------------------------------------------- events

  #step(next: Extract<Next, { kind: 'event' }>): Judgement | BrokenLaw | undefined {
    const life = this.#incarnationOf(next)
    const replayed = life.replay(next.event)
    if (!replayed.ok) return this.#rejected(next, replayed)
    if (this.#historyChecker) {
      if (this.#events === maxSteps) return this.#undetermined([`the run has more than ${maxSteps} events`], [])
      record(this.#history, life, next.event, next.at, replayed)
    }
    const { step } = replayed
    if (step)
      for (const { effect } of step.effects)
        if (effect.kind === 'send') {
          this.#sends.sent(life.self, effect.to, effect.message)
          const rounded = inWholeSeconds(this.#nodes.get(life.self) as Node, effect.message)
          if (rounded) this.#sends.sent(life.self, effect.to, rounded)
        }
    if (kindOf(next.event) === 'message' && this.#isUntraced(senderOf(next.event))) this.#unverified++
    const failed = this.#checker?.after(life.self, life.state(), step ? signalsOf(step) : [], next.event.time)
    if (failed) {
      const broken = evaluationError(failed, `${next.at.file}:${next.at.line}`)
      if (broken) return broken
      const why = `${failed.property} does not hold after this event: ${failed.why}`
      return this.#rejected(next, { ok: false, why, path: [] }, failed.site)
    }
    this.#events++
    return undefined
  }

  /**
   * Returns a test of whether the event is causally enabled: a received message must have been sent. Messages from untraced nodes pass,
   * and so do undecodable ones, which the replay rejects.
   */
  #causalityTest(event: Event): () => boolean {
    if (kindOf(event) !== 'message') return always
    const from = senderOf(event)
    let sent: (() => boolean) | undefined
    return () => {
      if (this.#isUntraced(from) || this.#truncated.has(from)) return true
      sent ??= this.#sendTest(event, from)
      return sent()
    }
  }

  #isUntraced(node: NodeId): boolean {
    return !(this.#laws.mixed ? this.#up : this.#traced).has(node)
  }

  #sendTest(event: Event, from: NodeId): () => boolean {
    const node = this.#nodes.get(event.node)
    const outside = node && this.#inputs.see(node.stack, event)
    if (!outside || 'why' in outside || outside.input.kind !== 'message') return always
    return this.#sends.sendTest(from, event.node, outside.input.message)
  }

  // ---------------------------------------------------------------- judgements

  #rejected(
    next: Extract<Next, { kind: 'event' | 'stuck' }>,
    refused: Pick<ReplayFailure, 'why' | 'path' | 'expected' | 'found' | 'explanation'> & { ok?: false },
    site = refused.explanation?.site,
  ): Judgement {
    const { event, life, at } = next
    const rejection: Rejection = {
      file: at.file,
      line: at.line,
      column: problemAt(at, 'TR003', refused.path, '').span.column,
      node: event.node,
      incarnation: life.incarnation,
      index: event.index,
      time: event.time,
      input: describeInput(event),
      why: refused.why,
      ...(site && { site }),
      ...(refused.expected !== undefined && { expected: refused.expected }),
      ...(refused.found !== undefined && { found: refused.found }),
      way: refused.explanation?.way ?? [],
    }
    return { judgement: 'rejected', rejection, ...this.#coverage() }
  }

  #undetermined(reasons: readonly string[], diagnostics: readonly Diagnostic[]): Judgement {
    return { judgement: 'undetermined', reasons, diagnostics, ...this.#coverage() }
  }

  #coverage(broken = this.#allBroken().map(noteBroken)) {
    const addresses = [...this.#nodes.values()].flatMap(addressesOf)
    return {
      ...(addresses.length > 0 && { addresses: Object.fromEntries(addresses) }),
      events: this.#events,
      nodes: [...this.#traced].sort((a, b) => a - b),
      lives: this.#incarnations.size,
      crashes: this.#crashes,
      unverified: this.#unverified,
      properties: this.#checker?.properties ?? [],
      notes: [...broken, ...[...this.#notes].filter(note => note !== noChecker), ...(this.#checker?.notes ?? [])],
    }
  }
}

const always = () => true

const noChecker = 'no property checker is set up'

const nameOf = (life: IncarnationKey) => `${life.node}.${life.losses}.${life.incarnation}`

/** Builds and configures the stack that a header describes. */
function nodeOf(
  header: Header,
  laws: Laws,
): Omit<Opened, 'header'> | { readonly reasons: readonly string[]; readonly path?: readonly (string | number)[] } {
  const machines: AnyMachine[] = []
  for (const { name, hash } of header.machines) {
    const machine = laws.machineOf(name, hash)
    if ('missing' in machine) return { reasons: [machine.missing] }
    machines.push(machine)
  }
  const contexts: Context<unknown>[] = []
  for (const machine of machines) {
    const given: Record<string, unknown> = {}
    for (const [field, json] of Object.entries(header.config[machine.name] ?? {})) {
      const path = ['config', machine.name, field]
      const shape = machine.config.find(one => one.name === field)?.shape
      if (!shape) return { path, reasons: [`${machine.name} has no configuration ${show(field)}`] }
      const value = decode(shape, json)
      if ('misfit' in value) {
        const { expected, found } = value.misfit
        return {
          path: [...path, ...value.misfit.path],
          reasons: [`${path.join('.')}: expected ${expected}, found ${found}`],
        }
      }
      given[field] = value.value
    }
    const missing = machine.config.find(field => !field.optional && given[field.name] === undefined)
    if (missing) return { path: ['config'], reasons: [`${machine.name} is not given ${missing.name}`] }
    try {
      const result = machine.configure(header.node, given)
      if ('refused' in result) return { path: ['config', machine.name], reasons: result.refused }
      contexts.push({ self: header.node, config: result.config })
    } catch (error) {
      if (!(error instanceof Breach)) throw error
      return { path: ['config', machine.name], reasons: [error.message] }
    }
  }
  const node: Node = { stack: { name: header.stack, machines }, self: header.node, contexts }
  if (!header.resumes) return { node }
  const snapshot = decodeSnapshot(node.stack, header.resumes.state)
  return 'why' in snapshot ? { path: snapshot.path, reasons: [snapshot.why] } : { node, snapshot }
}

function describeInput({ input }: Event): string {
  const kind = (json: Json) =>
    typeof json === 'object' && json !== null && 'kind' in json ? String(json.kind) : show(json)
  switch (input.kind) {
    case 'start':
      return input.kept ? 'start, with persistent state' : 'start'
    case 'stop':
      return 'stop'
    case 'configure':
      return `reconfiguration of ${input.machine}`
    case 'message':
      return `${kind(input.message)} from ${input.from}`
    case 'signal':
      return `the signal ${kind(input.signal)}`
    case 'timer':
      return `the timer ${kind(input.timer)} of ${input.machine}`
  }
}
