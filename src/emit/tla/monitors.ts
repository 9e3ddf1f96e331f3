import type { Value } from '../../core/value.ts'
import type { Features, ModelInstance } from './instance.ts'
import type { Module } from './module.ts'
import { oneLine, settings } from './nodes.ts'

/** The operators that pass emitted signals to the monitors. */
export function monitorOperators({ model, monitors }: ModelInstance, features: Features, module: Module): string {
  const said = 'Said(n, signals) == [i \\in DOMAIN signals |-> [at |-> n, signal |-> signals[i]]]'
  if (!features.monitors) return said
  const one = model.monitors.map((monitor, i) => {
    const config = monitorConfig(monitors[i] as ModelInstance['monitors'][number], module)
    const kinds = monitor.handlers.map(handler => `"${handler.shape?.name ?? 'crash'}"`)
    return { name: monitor.name, config, kinds: [...new Set(kinds)] }
  })
  const steps = one.map(({ name, kinds, config }, i) => {
    const before = i === 0 ? 'm' : `m${i}`
    return `      m${i + 1} == IF one.signal.kind \\notin {${kinds.join(', ')}} THEN ${before}
            ELSE LET w == ${name}_Step(Work(0, ${config}, ${before}.state.${name}), input)
                 IN [state |-> [${before}.state EXCEPT !.${name} = w.state], failed |-> ${before}.failed \\cup w.failed]`
  })
  return `\\* Emitted signals and their nodes, for the monitors.
${said}

RECURSIVE Listened(_, _)
Listened(m, heard) ==
  IF heard = <<>> THEN m
  ELSE
  LET one == Head(heard)
      input == [is |-> "signal", body |-> one.signal, from |-> one.at]
${steps.join('\n')}
  IN Listened(m${one.length}, Tail(heard))

Unheard == [state |-> monitor, failed |-> {}]
Listen(heard) == LET m == Listened(Unheard, heard) IN monitor' = m.state /\\ failed' = m.failed`
}

/** The configuration of a monitor, which consists of its defaults. */
export function monitorConfig({ machine, context }: ModelInstance['monitors'][number], module: Module): string {
  return oneLine(settings(machine, context.config as Readonly<Record<string, Value>>, module))
}
