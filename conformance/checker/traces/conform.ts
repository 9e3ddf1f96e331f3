import type { Diagnostic } from '../../../src/core/diagnostic.ts'
import { type AnyMachine, Breach, type Context, type Named, type NodeId } from '../../../src/core/machine.ts'
import type { Node, NodeState, Stack } from '../../../src/core/stack.ts'
import type { Event, Header } from '../../../src/trace/format.ts'
import { type LinePlace, problemAt } from '../../../src/trace/read.ts'
import { decodeSnapshot } from '../../../src/trace/snapshot.ts'
import { decode, type Json, show } from '../../../src/trace/values.ts'
import { kindOf, senderOf } from '../../../src/trace/written.ts'
import { addressesOf, inWholeSeconds } from '../booth/traces.ts'
import { type BrokenLaw, noteBroken, sayBroken } from '../broken-laws.ts'
import { type History, mostSteps, type Step, signalsOf } from './history/history.ts'
import { record } from './history/recorded.ts'
import { inputs } from './inputs.ts'
import type { Coverage, Judgement, Rejection } from './judgement.ts'
import { beginLife, type Kept, type Life, type Opened, type Refused } from './life.ts'
import { type LifeKey, merge, type Next } from './merge.ts'
import { type Sends, sends } from './sends.ts'

/** What traces are judged by. */
export interface Laws {
  /** Whenever a node's trace shows it down, it may have run corosync. Its messages of those times are taken as they come. */
  readonly mixed?: boolean
  /** The reducer of this name from the text with this hash; `undefined` when it is not here, with what is here instead. */
  readonly machineOf: (name: string, hash: string) => AnyMachine | { readonly missing: string }
  /**
   * Judges a run of these stacks as a whole; made when the first header says what ran and which model it knows. Monitors and
   * properties of the names in `without` do not judge.
   */
  readonly judgeOf: (
    stacks: readonly Stack[],
    model: string | undefined,
    without: ReadonlySet<string>,
  ) => RunJudge | { readonly none: string }
  /** Takes the place of `judgeOf` where it gives a judge: for an author's machines. */
  readonly historyJudgeOf?: (stacks: readonly Stack[], model: string | undefined) => HistoryJudge | undefined
}

/** Judges the properties when all steps are known. */
export type HistoryJudge = (history: History, coverage: Coverage) => Judgement

/** Monitors and properties over all nodes. Gives the property that broke, in words. */
export interface RunJudge {
  readonly properties: readonly string[]
  readonly notes: readonly string[]
  /** Told of each node what it runs, before anything else of it. */
  readonly runs?: (node: NodeId, stack: Stack) => void
  /** Laws of monitors that could not be evaluated, while the others judged on. */
  readonly broken?: () => readonly BrokenLaw[]
  readonly after: (node: NodeId, state: NodeState, signals: readonly Named[], time?: number) => Failed | undefined
  readonly down: (node: NodeId, crashed: boolean) => Failed | undefined
  readonly stateLost?: (node: NodeId) => Failed | undefined
}

export interface Failed {
  readonly property: string
  readonly why: string
  readonly site?: Rejection['site']
  /** It could not be evaluated, and why: that is a fault of Muster. */
  readonly broken?: boolean
}

/**
 * Judges the traces of one run: each node's inputs go through its reducers, effects and states must be those recorded,
 * every received message must have been sent, and the monitors and properties of the model must hold in the causal
 * order of all nodes. One pass; time and memory grow with the events, memory by 16 to 32 bytes for each message sent.
 */
export function conform(files: readonly string[], laws: Laws): Judgement {
  const broken: BrokenLaw[] = []
  const stacks: Stack[] = []
  for (;;) {
    const judgement = new Run(laws, broken, stacks).judge(files)
    if ('judgement' in judgement) return judgement
    // Only on the way it turns out that nodes run different stacks: another model is about them.
    if ('machines' in judgement) stacks.push(judgement)
    // What cannot be evaluated rejects nothing, and must not keep the others from judging.
    else broken.push(judgement)
  }
}

/** The property that could not be evaluated. */
function brokenBy({ property, why, broken }: Failed, at: string): BrokenLaw | undefined {
  return broken ? { law: property, why, at } : undefined
}

class Run {
  readonly #laws: Laws
  /** Left out. */
  readonly #broken: readonly BrokenLaw[]
  /** What some nodes run, the first first; empty before that is known. */
  readonly #stacks: readonly Stack[]
  readonly #sends: Sends = sends()
  readonly #inputs = inputs()
  readonly #headers = new Map<string, Opened>()
  readonly #lives = new Map<string, Life>()
  /** What the last finished life of each node left. */
  readonly #disks = new Map<NodeId, readonly Kept[]>()
  readonly #losses = new Map<NodeId, number>()
  readonly #traced = new Set<NodeId>()
  /** Nodes between the first and the last event of a life. */
  readonly #up = new Set<NodeId>()
  /** Nodes whose trace has lost its beginning by rotation. */
  readonly #truncated = new Set<NodeId>()
  /** Of the latest header of each node: what its messages are decoded by. */
  readonly #nodes = new Map<NodeId, Node>()
  #judge: RunJudge | undefined
  #historyJudge: HistoryJudge | undefined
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

  /**
   * A property that cannot be evaluated ends it: it is to be judged again without; and so does a stack that was not known before: it
   * is to be judged again with it.
   */
  judge(files: readonly string[]): Judgement | BrokenLaw | Stack {
    for (const next of merge(files, event => this.#asksFor(event))) {
      const end = this.#take(next)
      if (end) return end
    }
    if (this.#historyJudge && this.#history.size > 0)
      return this.#historyJudge(new Map([...this.#history].sort(([a], [b]) => a - b)), this.#coverage())
    const broken = this.#allBroken()
    if (broken.length === 0) return { judgement: 'accepted', ...this.#coverage() }
    return { judgement: 'undetermined', reasons: broken.map(sayBroken), diagnostics: [], ...this.#coverage([]) }
  }

  #allBroken(): readonly BrokenLaw[] {
    return [...this.#broken, ...(this.#judge?.broken?.() ?? [])]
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

  // ---------------------------------------------------------------- lives

  #open({ header, life, at }: Extract<Next, { kind: 'header' }>): Judgement | Stack | undefined {
    this.#traced.add(header.node)
    const name = nameOf(life)
    if (this.#headers.has(name)) {
      const message = `incarnation ${header.incarnation} of node ${header.node} appears twice`
      return this.#undetermined([message], [problemAt(at, 'TR003', ['incarnation'], message)])
    }
    const made = nodeOf(header, this.#laws)
    if ('reasons' in made)
      return this.#undetermined(
        made.reasons.map(reason => `node ${header.node}: ${reason}`),
        made.path ? [problemAt(at, 'TR003', made.path, made.reasons.join('; '))] : [],
      )
    this.#headers.set(name, { header, ...made })
    this.#nodes.set(header.node, made.node)
    const { stack } = made.node
    if (!this.#stacks.some(one => one.name === stack.name)) return stack
    if (header.resumes) this.#truncate(header.node)
    else if (this.#headers.size === 1) this.#historyJudge = this.#laws.historyJudgeOf?.(this.#stacks, header.model)
    if (!this.#historyJudge && !this.#judge && !this.#notes.has(noJudge)) {
      const judge = this.#laws.judgeOf(this.#stacks, header.model, new Set(this.#broken.map(one => one.law)))
      if ('none' in judge) this.#notes.add(noJudge).add(judge.none)
      else this.#judge = judge
    }
    this.#judge?.runs?.(header.node, stack)
    return life.losses > (this.#losses.get(life.node) ?? 0) ? this.#stateLost(life, at) : undefined
  }

  /** Monitors need the whole history, and any message may have been sent in what is gone. */
  #truncate(node: NodeId): void {
    this.#truncated.add(node)
    this.#judge = this.#historyJudge = undefined
    this.#notes
      .add(noJudge)
      .add(`properties, and the origin of messages from node ${node}: its trace begins at a rotation`)
  }

  #stateLost({ node, losses }: LifeKey, at: LinePlace): Judgement | undefined {
    const message = `node ${node} restarts with lost or stale persistent state at ${at.file}:${at.line}`
    // The world of an author's model has no such fault.
    if (this.#historyJudge) return this.#undetermined([message], [problemAt(at, 'TR003', ['incarnation'], message)])
    this.#losses.set(node, losses)
    this.#disks.delete(node)
    this.#notes.add(message)
    const failed = this.#judge?.stateLost?.(node)
    return failed && this.#undetermined([`${failed.property}: ${failed.why}`], [])
  }

  #close(key: LifeKey): Judgement | BrokenLaw | undefined {
    const life = this.#lives.get(nameOf(key))
    if (!life) return undefined
    this.#up.delete(key.node)
    this.#disks.set(key.node, life.onDisk())
    if (!life.stopped()) this.#crashes++
    const failed = this.#judge?.down(key.node, !life.stopped())
    if (!failed) return undefined
    const broken = brokenBy(failed, `the end of node ${key.node}`)
    return broken ?? this.#undetermined([`${failed.property}: ${failed.why}`], [])
  }

  #lifeOf(next: Extract<Next, { kind: 'event' }>): Life {
    const name = nameOf(next.life)
    const known = this.#lives.get(name)
    if (known) return known
    const life = beginLife(this.#headers.get(name) as Opened, this.#disks.get(next.life.node), this.#inputs)
    this.#lives.set(name, life)
    this.#up.add(next.life.node)
    return life
  }

  // ---------------------------------------------------------------- events

  #step(next: Extract<Next, { kind: 'event' }>): Judgement | BrokenLaw | undefined {
    const life = this.#lifeOf(next)
    const replayed = life.replay(next.event)
    if (!replayed.ok) return this.#rejected(next, replayed)
    if (this.#historyJudge) {
      if (this.#events === mostSteps) return this.#undetermined([`the run has more than ${mostSteps} events`], [])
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
    const failed = this.#judge?.after(life.self, life.state(), step ? signalsOf(step) : [], next.event.time)
    if (failed) {
      const broken = brokenBy(failed, `${next.at.file}:${next.at.line}`)
      if (broken) return broken
      const why = `${failed.property} does not hold after this event: ${failed.why}`
      return this.#rejected(next, { ok: false, why, path: [] }, failed.site)
    }
    this.#events++
    return undefined
  }

  /**
   * Asks whether an event may come, now or later. Messages of nodes that have no trace here are taken as they come; what cannot be
   * read is for the replay to refuse.
   */
  #asksFor(event: Event): () => boolean {
    if (kindOf(event) !== 'message') return always
    const from = senderOf(event)
    let sent: (() => boolean) | undefined
    return () => {
      if (this.#isUntraced(from) || this.#truncated.has(from)) return true
      sent ??= this.#sending(event, from)
      return sent()
    }
  }

  #isUntraced(node: NodeId): boolean {
    return !(this.#laws.mixed ? this.#up : this.#traced).has(node)
  }

  #sending(event: Event, from: NodeId): () => boolean {
    const node = this.#nodes.get(event.node)
    const outside = node && this.#inputs.see(node.stack, event)
    if (!outside || 'why' in outside || outside.input.kind !== 'message') return always
    return this.#sends.asks(from, event.node, outside.input.message)
  }

  // ---------------------------------------------------------------- judgements

  #rejected(
    next: Extract<Next, { kind: 'event' | 'stuck' }>,
    refused: Pick<Refused, 'why' | 'path' | 'expected' | 'found' | 'explanation'> & { ok?: false },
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
      input: sayInput(event),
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
      lives: this.#lives.size,
      crashes: this.#crashes,
      unverified: this.#unverified,
      properties: this.#judge?.properties ?? [],
      notes: [...broken, ...[...this.#notes].filter(note => note !== noJudge), ...(this.#judge?.notes ?? [])],
    }
  }
}

const always = () => true

const noJudge = 'no property checker is set up'

const nameOf = (life: LifeKey) => `${life.node}.${life.losses}.${life.incarnation}`

/** The stack that a header names, configured as it says. */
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
      const made = machine.configure(header.node, given)
      if ('refused' in made) return { path: ['config', machine.name], reasons: made.refused }
      contexts.push({ self: header.node, config: made.config })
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

function sayInput({ input }: Event): string {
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
