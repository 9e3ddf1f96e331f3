import type { AnyMachine, MachineState, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { nameIn, sourceNameOf } from '../../../src/core/source-names.ts'
import { show } from '../../../src/explore/model/difference.ts'
import type { Violation } from './property-checker.ts'

export type Fields = Readonly<Record<string, unknown>>

export function failedAssertion(
  machine: AnyMachine,
  property: string,
  site: Site | undefined,
  signal: Named,
  at: NodeId,
  state: MachineState,
): Violation {
  // Show the value of the first field that the assertion mentions.
  const words = site?.text.match(/\w+/g) ?? []
  const [field] = words.flatMap(word => machine.state.filter(one => one.name === word || one.source === word))
  const value = field
    ? `, with ${sourceNameOf(field)} = ${show((state as unknown as Fields)[field.name], field.shape).slice(0, 600)}`
    : ''
  return {
    property,
    why: `the monitor ${machine.name} rejects ${nameIn([machine], signal)} at node ${at}${site ? ` (${site.text})` : ''}${value}`,
    ...(site && { site }),
  }
}
