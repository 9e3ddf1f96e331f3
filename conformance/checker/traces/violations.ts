import type { AnyMachine, MachineState, Named, NodeId, Site } from '../../../src/core/machine.ts'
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
  const field = site?.text.match(/\w+/g)?.find(word => machine.state.some(one => one.name === word))
  const value =
    field === undefined ? '' : `, with ${field} = ${show((state as unknown as Fields)[field]).slice(0, 600)}`
  return {
    property,
    why: `the monitor ${machine.name} rejects ${signal.kind} at node ${at}${site ? ` (${site.text})` : ''}${value}`,
    ...(site && { site }),
  }
}
