import type { FenceAgent } from './fence-agent.ts'
import { type Leash, runProgram } from './program.ts'

/** What a fence agent says of itself that makes a difference for how it is run. */
export interface FenceTraits {
  /** Without it, `off` has to do. */
  readonly reboot: boolean
  /** The argument that names the target. */
  readonly argument: string
}

const longest = 5_000

/** Nothing when the agent does not describe itself; it may do its work all the same. */
export async function readFenceTraits(agent: FenceAgent, leash: Leash): Promise<FenceTraits | undefined> {
  const asked = { ...agent, input: 'action=metadata\n' }
  const said = await runProgram(asked, { ...leash, until: leash.system.clock.now() + longest })
  if (said.kind !== 'exited' || said.code !== 0) return undefined
  const [actions, parameters] = [namesIn(said.output, 'action'), namesIn(said.output, 'parameter')]
  if (actions.length === 0) return undefined
  const argument = parameters.includes('plug') && !parameters.includes('port') ? 'plug' : 'port'
  return { reboot: actions.includes('reboot'), argument }
}

/** By pattern, since the metadata of many agents is not well-formed. */
export function namesIn(metadata: string, element: 'action' | 'parameter'): string[] {
  return [...metadata.matchAll(new RegExp(`<${element}\\s[^<>]*\\bname=["']([^"']*)`, 'g'))].map(
    found => found[1] ?? '',
  )
}
