import type { RecordShape } from '../../core/shape.ts'
import { setOf } from './code.ts'
import { expr } from './expr.ts'
import type { Features, ModelInstance } from './instance.ts'
import type { Module } from './module.ts'
import { oneLine } from './nodes.ts'
import { Scope } from './scope.ts'
import { valueCode } from './values.ts'

/** The texts that `Init` has with or without `initially`. */
interface Start {
  /** By node, the step of its start. */
  readonly started: string
  readonly ids: string
  /** The fields of the monitors' first state. */
  readonly monitors: readonly string[]
  /** The conjuncts for the world's own variables. */
  readonly lines: readonly string[]
}

/** `Init` for a model with `initially`: after all have started, each node takes one of its signals, and the conditions hold. */
export function chosenInit(instance: ModelInstance, features: Features, module: Module, start: Start): string {
  const { nodes, model, initially: choices = [] } = instance
  const clauses = model.world.initially ?? []
  const shapeOf = (kind: string) => clauses.find(one => one.signal.name === kind)?.signal as RecordShape
  const bounds = choices.map(({ inputs }, i) => {
    const signals = inputs.map(({ signal }) => valueCode(shapeOf(signal.kind), signal, module))
    module.define(`Initially${i + 1}`, [], setOf(...signals))
    return `signal_${i + 1} \\in Initially${i + 1}`
  })
  const given = choices.map(({ node }, i) => `[at |-> ${nodes[node]?.self}, signal |-> signal_${i + 1}]`)
  const conditions = clauses.flatMap(({ where }) => (where ? [oneLine(expr(where.condition, Scope.of(module)))] : []))
  const first = [
    'node |-> [n \\in Nodes |-> started[n].state]',
    ...(features.links ? [`inbox |-> PostedAll(started, ${start.ids})`] : []),
    ...(features.monitors ? [`heard |-> SaidAll(started, ${start.ids})`] : []),
  ]
  const listened = `Listened([state |-> [${start.monitors.join(', ')}], failed |-> {}], all_.heard)`
  return [
    setUp(features),
    'Init ==',
    `  LET started == ${start.started} IN`,
    ...(bounds.length > 0 ? [`  \\E ${bounds.join(', ')} :`] : []),
    `  LET all_ == SetUp([${first.join(', ')}], <<${given.join(', ')}>>) IN`,
    ...[
      ...start.lines,
      'node = all_.node',
      ...(features.links ? ['inbox = all_.inbox'] : []),
      ...(features.monitors ? [`LET m == ${listened} IN monitor = m.state /\\ failed = m.failed`] : []),
      ...conditions,
    ].map(one => `  /\\ ${one}`),
  ].join('\n')
}

function setUp({ links, monitors, chooses }: Features): string {
  const step = 'Stepping(n, all_.node[n], Waiting(TakesSignal(n, signal_.kind), Signal(signal_)))'
  const changes = [
    '!.node[n] = r.state',
    ...(links ? ['!.inbox = Posted(@, Nodes, n, r.sent)'] : []),
    ...(monitors ? ['!.heard = @ \\o Said(n, r.said)'] : []),
  ]
  return `\\* The nodes take these signals, in order.
RECURSIVE SetUp(_, _)
SetUp(all_, given_) ==
  IF Len(given_) = 0 THEN all_
  ELSE LET n == Head(given_).at
           signal_ == Head(given_).signal
           r == ${chooses ? `CHOOSE only_ \\in ${step} : TRUE` : step}
       IN SetUp([all_ EXCEPT ${changes.join(', ')}], Tail(given_))
`
}
