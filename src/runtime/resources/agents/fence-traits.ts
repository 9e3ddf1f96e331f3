import type { FenceAgent } from './fence-agent.ts'
import { type RunControl, runProgram } from './program.ts'

/** The parts of a fence agent's metadata that affect how it is called. */
export interface FenceTraits {
  /** Whether the agent has the action `reboot`. If not, `off` is used instead. */
  readonly reboot: boolean
  /** The argument that names the target. */
  readonly argument: string
}

const timeoutMs = 5_000

/** Returns undefined if the agent prints no usable metadata. Such an agent may still be able to fence. */
export async function readFenceTraits(agent: FenceAgent, control: RunControl): Promise<FenceTraits | undefined> {
  const request = { ...agent, input: 'action=metadata\n' }
  const outcome = await runProgram(request, { ...control, until: control.system.clock.now() + timeoutMs })
  if (outcome.kind !== 'exited' || outcome.code !== 0) return undefined
  const [actions, parameters] = [namesIn(outcome.output, 'action'), namesIn(outcome.output, 'parameter')]
  if (actions.length === 0) return undefined
  const argument = parameters.includes('plug') && !parameters.includes('port') ? 'plug' : 'port'
  return { reboot: actions.includes('reboot'), argument }
}

/** Uses a regular expression, since the metadata of many agents is not well-formed XML. */
export function namesIn(metadata: string, element: 'action' | 'parameter'): string[] {
  return [...metadata.matchAll(new RegExp(`<${element}\\s[^<>]*\\bname=["']([^"']*)`, 'g'))].map(
    found => found[1] ?? '',
  )
}
