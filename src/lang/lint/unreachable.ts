import type { Diagnostic } from '../../core/diagnostic.ts'
import { isLibrary } from '../library.ts'
import type { TExpr, THandler, TMachine, TModel } from '../typed.ts'
import { type Activity, factsOf, machinesIn } from './activity.ts'
import { quoted, warning } from './warning.ts'

export interface Analysed {
  readonly model: TModel
  readonly activity: Activity
}

/** Warns about missing links and impossible restarts. */
export function lintWorld({ model, activity }: Analysed): Diagnostic[] {
  const { transport, faults, schedule, gone, running } = model.world
  const found: Diagnostic[] = []
  const warn = (code: string, message: string, hint: string) => found.push(warning(code, model, message, hint))
  if (transport === 'none' && activity.sent.size > 0)
    warn(
      'MU080',
      `the world of ${model.name} has no links, so ${quoted(activity.sent)} can never arrive`,
      'add `world { links datagram }`',
    )
  const stops =
    faults.crashes > 0 || gone || running || transport === 'views' || schedule.some(act => act.kind === 'crash')
  if (faults.restarts > 0 && !stops)
    warn('MU081', `\`restarts\` can never happen in ${model.name}: no node goes down`, 'add `crashes <= 1`')
  return found
}

/** Signals that monitors get from `muster conform` alone. */
const fromTraces = ['RecordedAt', 'SaveLost', 'StateLost', 'Unrecorded', 'StoppedCleanly']

/** Warns about handlers that no model and no scenario reaches. */
export function deadHandlers(all: readonly Analysed[]): Diagnostic[] {
  const uses = all.flatMap(one => machinesIn(one.model).map(machine => ({ ...one, machine })))
  return [...new Set(uses.map(one => one.machine))].flatMap(machine => {
    if (isLibrary(machine)) return []
    const own = uses.filter(one => one.machine === machine)
    const live = machine.handlers.filter(handler => own.some(one => one.activity.handlers.has(handler)))
    const beside = own.some(one => one.model.module === machine.module)
    return machine.handlers
      .filter(handler => machine.kind !== 'monitor' || !fromTraces.includes(handler.shape?.name ?? ''))
      .filter(handler => !live.includes(handler) && (beside || isMissed(machine, handler, live)))
      .map(handler =>
        dead(
          machine,
          handler,
          own.some(one => one.activity.canOccur(machine, handler)),
        ),
      )
  })
}

/**
 * A machine or monitor whose models are in other modules may handle signals that only its host provides. Such a handler is reported if
 * it alone sends some message or enters some phase.
 */
function isMissed({ name }: TMachine, { input, body }: THandler, live: readonly THandler[]): boolean {
  if (input !== 'signal' || live.length === 0) return true
  return [...factsOf(name, body)].some(
    fact => /^(message|phase) /.test(fact) && !live.some(one => factsOf(name, one.body).has(fact)),
  )
}

/** Warns about guards that are false in every state. */
export function deadGuards({ handlers, file }: TMachine): Diagnostic[] {
  return handlers.flatMap(({ body, phases }) => {
    const leading = body.findIndex(stmt => stmt.kind !== 'when')
    // A preceding statement may have changed the phase.
    const known = (i: number) => (leading < 0 || i < leading ? phases : undefined)
    return body
      .filter((stmt, i) => stmt.kind === 'when' && isAlwaysFalse(stmt.condition, known(i)))
      .map(({ span }) =>
        warning('MU081', { file, span }, 'this guard never holds here: the code after it is unreachable'),
      )
  })
}

function isAlwaysFalse(expr: TExpr, phases: readonly string[] | undefined): boolean {
  if (expr.kind === 'literal') return expr.value === false
  if (expr.kind !== 'binary') return false
  const { op, left, right } = expr
  if (op === 'and') return isAlwaysFalse(left, phases) || isAlwaysFalse(right, phases)
  if (left.kind === 'local' && right.kind === 'local')
    return left.slot === right.slot && ['lt', 'gt', 'ne'].includes(op)
  return op === 'eq' && left.kind === 'phase' && right.kind === 'case' && phases?.includes(right.name) === false
}

function dead({ file, kind }: TMachine, { input, shape, phases, span }: THandler, canOccur: boolean): Diagnostic {
  const name = shape?.name ?? input
  const because = (why: string, hint?: string) =>
    warning('MU085', { file, span }, `\`on ${name}\` can never happen: ${why}`, hint)
  if (canOccur)
    return because(input === 'start' ? 'a machine starts in its first phase' : `no model reaches ${quoted(phases)}`)
  if (input === 'timer') return because('no reachable handler arms the timer', `add \`on start { arm ${name} }\``)
  if (input === 'message') return because('no reachable handler sends it')
  if (kind === 'monitor') return because('no reachable handler emits it')
  const choices = shape?.fields.map(field => `${field.name} in …`).join(', ')
  return because(
    'no machine or world emits it',
    `add \`operator ${name}${choices ? `(${choices})` : ''} at any node <= 1\` to a world; \`<= 0\` omits it on purpose`,
  )
}
