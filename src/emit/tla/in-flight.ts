import type { RecordShape } from '../../core/shape.ts'
import { atom, type Code, quoted } from './code.ts'
import type { Module } from './module.ts'
import { oneLine } from './nodes.ts'
import { ascending } from './order.ts'

/** The list of the messages of one kind in flight, by receiver and sender. Bound names end in `_`, which no name of a spec does. */
export function inFlight(shape: RecordShape, module: Module): Code {
  if (!module.links) return atom('<<>>')
  const name = module.once(shape, `InFlight_${shape.name}`, own => {
    const [concat, messages] = [module.use('Concat'), between(shape, module)]
    module.write(`${own} ==
  LET on_(from_, to_) ==
        LET all_ == ${messages}
        IN [i_ \\in DOMAIN all_ |-> [sender |-> from_, receiver |-> to_, message |-> all_[i_]]]
  IN ${concat}([n_ \\in Nodes |-> ${concat}([s_ \\in Nodes |-> on_(s_, n_)])])`)
  })
  return atom(name)
}

/** The list of the messages of one kind from `from_` to `to_`. */
function between(shape: RecordShape, module: Module): string {
  const kind = quoted(shape.name)
  if (module.links === 'fifo' || module.links === 'stream')
    return `SelectSeq(inbox[to_][from_], LAMBDA m_ : m_.kind = ${kind})`
  const distinct = `{l_.message : l_ \\in {k_ \\in Choices(inbox[to_]) : k_.from = from_ /\\ k_.message.kind = ${kind}}}`
  const sorted = oneLine(ascending(shape, atom(distinct), module))
  if (module.links === 'soup') return sorted
  const copies = '[c_ \\in 1 .. inbox[to_][[from |-> from_, message |-> each_[j_]]] |-> each_[j_]]'
  return `LET each_ == ${sorted} IN ${module.use('Concat')}([j_ \\in DOMAIN each_ |-> ${copies}])`
}
