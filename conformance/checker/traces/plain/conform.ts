import type { NodeId } from '../../../../src/core/machine.ts'
import { isLibrary } from '../../../../src/lang/library.ts'
import type { TModel } from '../../../../src/lang/typed.ts'
import { keepsOrder } from '../../../../src/lang/typed.ts'
import { machinesOf, modelsOf } from '../../../../src/spec-loader/load.ts'
import type { Coverage, Judgement } from '../judgement.ts'
import { checkHistory, neverSent } from '../model-runs/check.ts'
import { type History, isStart, locationOf, receivedIn, type Step } from '../model-runs/history.ts'
import { type Order, orderOf, receivedKeyOf } from '../model-runs/order.ts'
import type { Specs } from '../model-runs/specs.ts'
import { type Entry, member, Problem, reading } from './entries.ts'
import { type Lines, readLines } from './lines.ts'
import { type Mapping, noMapping } from './mapping.ts'
import { type Replayed, replay } from './replay.ts'
import { likelyModels, rolesIn, samplesOf } from './roles.ts'
import { folded, required } from './values.ts'

export interface PlainOptions extends Specs {
  readonly mapping?: Mapping | undefined
  /** Checks against this model alone. */
  readonly model?: string | undefined
}

/**
 * Validates the plain traces of one run: JSON lines that any implementation can log. The machines are deterministic, so a node's inputs
 * determine its state and outputs, and no search is needed.
 */
export function conformPlain(files: readonly string[], options: PlainOptions): Judgement {
  try {
    const specNames = specNamesIn(options)
    const lines = readLines(files, options.mapping ?? noMapping, specNames)
    const [model, ...others] = modelsFor(lines, options)
    const by = (one: TModel) => checkAgainst(one, lines, options, specNames)
    const judgement = by(model)
    if (judgement.judgement !== 'rejected' || judgement.outcomes) return judgement
    // The model was a guess, and another may configure the nodes as they ran.
    const other = others.slice(0, 8).find(one => by(one).outcomes)
    if (!other) return judgement
    const { rejection, ...rest } = judgement
    const why = `${locationOf(rejection)} is not a step of ${model.name}, but all steps match ${other.name}: select the model with --model`
    return { ...rest, judgement: 'undetermined', reasons: [why], diagnostics: [] }
  } catch (error) {
    if (!(error instanceof Problem)) throw error
    return unreadable(error, coverageOf(new Map(), []))
  }
}

function specNamesIn({ program }: Specs): Set<string> {
  const shapes = [...machinesOf(program).values()].flatMap(({ sends, emits, handlers, ignores }) => [
    ...[...sends, ...emits],
    ...[...handlers, ...ignores].flatMap(one => one.shape ?? []),
  ])
  return new Set(shapes.map(one => folded(one.name)))
}

function modelsFor(lines: Lines, options: PlainOptions): [TModel, ...TModel[]] {
  const models = [...modelsOf(options.program).values()]
  const starts = [...lines.entries.values()].map(all => all[0] as Entry)
  const first = starts.find(one => typeof member(one, 'model') === 'string') ?? (starts[0] as Entry)
  const name = options.model ?? options.mapping?.model ?? member(first, 'model')
  if (typeof name === 'string') return [reading(first, () => required(models, name, 'the spec has no model'))]
  const [best, ...others] = likelyModels(
    models.filter(one => !isLibrary(one)),
    samplesOf(lines),
    options,
  )
  if (best) return [best, ...others]
  throw new Problem(
    first,
    'no model has the names in these lines: select specs with --spec, or translate names with --map',
  )
}

function checkAgainst(model: TModel, lines: Lines, options: PlainOptions, specNames: ReadonlySet<string>): Judgement {
  const roles = [...rolesIn(model, samplesOf(lines), options)]
  const streams = keepsOrder(model.world.transport)
  const replays = new Map(
    roles.map(([node, role]) => [node, replay(lines.entries.get(node) ?? [], role, streams, specNames)]),
  )
  const history = new Map([...replays].map(([node, { steps }]) => [node, steps]))
  const order = orderOf(history, model.world.duplicating > 0)
  const covered = (steps: readonly Step[]) => ({ ...coverageOf(history, steps), model: model.name })
  for (const [i, step] of order.steps.entries()) {
    const { rejection, steps } = replays.get(step.node.self) as Replayed
    if (rejection && steps.at(-1) === step)
      return { judgement: 'rejected', rejection, ...covered(order.steps.slice(0, i)), notes: multipleFilesNote(steps) }
  }
  const coverage = { ...covered(order.steps), notes: notesOn(lines, [...replays.values()]) }
  const [problem] = [...replays.values()].flatMap(one => one.problem ?? [])
  if (problem) return unreadable(problem, covered(order.steps))
  if (order.stuck.length > 0) return unsent(order, history, lines, coverage)
  const groupNames = new Map(roles.map(([node, { group }]) => [node, group.name]))
  return checkHistory({ ...options, history, model, groupNames, alone: options.model !== undefined }, order, coverage)
}

/** The files of two runs, given together, look like a node that forgot its state. */
function multipleFilesNote(steps: readonly Step[]): string[] {
  const files = [...new Set(steps.map(step => step.file))]
  return files.length > 1
    ? [`whether ${files.join(', ')} belong to one run, in this order: all have lines of this node`]
    : []
}

/** The receipt of a message that was never sent rejects the run, unless the end of the sender's trace may be missing. */
function unsent({ stuck }: Order, history: History, { torn }: Lines, coverage: Coverage): Judgement {
  const senderOf = (step: Step) => receivedIn(step)?.from as NodeId
  const waits = (node: NodeId) => stuck.some(step => step.node.self === node)
  const posted = new Set([...history.values()].flat().flatMap(one => one.sentKeys))
  const step =
    stuck.find(one => !waits(senderOf(one))) ??
    stuck.find(one => !posted.has(receivedKeyOf(one, history) ?? '')) ??
    (stuck[0] as Step)
  const sender = senderOf(step)
  const last = history.get(sender)?.at(-1) as Step
  const open = !waits(sender) && last.action !== 'stop' && last.file !== step.file
  if (!open && !torn.some(one => one.file === last.file))
    return { judgement: 'rejected', rejection: neverSent(step), ...coverage }
  const why = `${locationOf(step)}: ${neverSent(step).why}, or lines of ${last.file} were lost: flush each line, and end with "stop"`
  return { judgement: 'undetermined', reasons: [why], diagnostics: [], ...coverage }
}

function unreadable({ place: { file, line }, code, message }: Problem, coverage: Coverage): Judgement {
  const diagnostics = [{ severity: 'error', code, message, file, span: { start: 0, end: 1, line, column: 1 } } as const]
  return { judgement: 'undetermined', reasons: ['a trace cannot be parsed'], diagnostics, ...coverage }
}

function coverageOf(history: History, steps: readonly Step[]): Coverage {
  const latest = new Map<NodeId, Step>()
  let [crashes, unverified] = [0, 0]
  for (const step of steps) {
    const { self } = step.node
    if (step.action === 'crash' || (isStart(step) && typeof latest.get(self)?.action === 'object')) crashes++
    if (!history.has(receivedIn(step)?.from ?? self)) unverified++
    latest.set(self, step)
  }
  const lives = steps.filter(isStart).length
  return { events: steps.length, nodes: [...history.keys()], lives, crashes, unverified, properties: [], notes: [] }
}

function notesOn({ torn, skipped, entries }: Lines, replays: readonly Replayed[]): string[] {
  const list = (what: string, all: readonly (string | number)[]) =>
    all.length > 0
      ? [`${what}: ${all.slice(0, 5).join(', ')}${all.length > 5 ? `, and ${all.length - 5} more` : ''}`]
      : []
  return [
    ...list('lines that are not events', skipped > 0 ? [skipped] : []),
    ...list('truncated lines', torn.map(locationOf)),
    ...list(
      'steps that a crash may have interrupted',
      replays.flatMap(one => one.unfinished),
    ),
    ...list('signals that a node never logs', [...new Set(replays.flatMap(one => [...one.unlogged]))]),
    ...list(
      'the recorded states of the generated nodes',
      [...entries].flatMap(([node, all]) => (all[0]?.generated ? [node] : [])),
    ),
  ]
}
