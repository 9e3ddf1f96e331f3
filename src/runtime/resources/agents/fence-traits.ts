import type { Abilities } from '../../../../gen/cluster/fence-devices.ts'
import { rec, setOf } from '../../../core/value.ts'
import { readBoolean } from '../../../formats/cib/data-types.ts'
import type { FenceAgent } from './fence-agent.ts'
import { type RunControl, runProgram } from './program.ts'

/** The parts of a fence agent's metadata that affect how it is called. */
export interface FenceTraits {
  readonly abilities: Abilities
}

type Attributes = ReadonlyMap<string, string>

const timeoutMs = 5_000

/** Returns undefined if the agent prints no metadata. Such an agent may still be able to fence. */
export async function readFenceTraits(agent: FenceAgent, control: RunControl): Promise<FenceTraits | undefined> {
  const request = { ...agent, input: 'action=metadata\n' }
  const outcome = await runProgram(request, { ...control, until: control.system.clock.now() + timeoutMs })
  return outcome.kind === 'exited' && outcome.code === 0 ? traitsIn(outcome.output) : undefined
}

/** Uses regular expressions, since the metadata of many agents is not well-formed XML. */
export function traitsIn(metadata: string): FenceTraits {
  const markup = metadata.replace(/<!--.*?(?:-->|$)|<!\[CDATA\[.*?(?:\]\]>|$)/gs, '')
  const actions = elementsIn(markup, 'action')
  const marked = (...marks: readonly string[]) =>
    setOf(namesOf(actions.filter(one => marks.some(mark => readBoolean(one.get(mark) ?? '') === true))))
  return {
    // `required` is the former name of `automatic`.
    abilities: rec({
      actions: setOf(namesOf(actions)),
      automatic: marked('automatic', 'required'),
      onTarget: marked('on_target'),
      parameters: setOf(namesOf(elementsIn(markup, 'parameter'))),
    }),
  }
}

function elementsIn(markup: string, name: string): readonly Attributes[] {
  return [...markup.matchAll(new RegExp(`<${name}\\s[^<>]*`, 'g'))].map(
    ([tag]) =>
      new Map(
        [...tag.matchAll(/(?<![\w-])([\w-]+)\s*=\s*["']([^"']*)/g)].map(([, key = '', value = '']) => [key, value]),
      ),
  )
}

function namesOf(elements: readonly Attributes[]): string[] {
  return elements.flatMap(one => one.get('name') ?? [])
}
