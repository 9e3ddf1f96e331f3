import { mapOf } from '../core/value.ts'
import type { Element } from '../formats/cib/xml.ts'
import { documentOf } from './document.ts'
import type { PolicyInput } from './input.ts'
import { knownAgent } from './known-agents.ts'
import { parametersIn } from './parameters.ts'

/** A fence device. If `fences` is undefined, it is assumed to fence every node. */
interface FenceDevice {
  readonly name: string
  readonly type: string
  readonly fences: readonly string[] | undefined
}

/** Whether a success of the device means that its target has stopped. */
export function isReal({ type }: FenceDevice): boolean {
  const { fencing } = knownAgent(type)
  return fencing !== 'sham' && fencing !== 'gate'
}

export function devicesOf(root: Element, { resources }: PolicyInput): readonly FenceDevice[] {
  const parameters = parametersIn(documentOf(root, 0), resources, mapOf<string, never>([]))
  return resources.flatMap(({ entry: { name, type, class: kind } }) =>
    kind === 'stonith' ? [{ name, type, fences: hostListOf(parameters(name)?.parameters ?? new Map()) }] : [],
  )
}

/** The names in `pcmk_host_list` and `pcmk_host_map`, if there are any. */
export function hostListOf(parameters: ReadonlyMap<string, string>): readonly string[] | undefined {
  const listed = parameters.get('pcmk_host_list')?.split(/[\s,;]+/) ?? []
  const mapped = parameters.get('pcmk_host_map')?.split(/[\s;]+/) ?? []
  const names = [...listed, ...mapped.map(pair => pair.replace(/[:=].*$/, ''))].filter(one => one !== '')
  return names.length === 0 ? undefined : names
}
