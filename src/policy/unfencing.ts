import { digestOf } from '../formats/cib/digest.ts'
import type { Parameterized } from './parameters.ts'
import { pairIn } from './remotes.ts'
import type { Configured } from './resources.ts'

const secrets = new Set(['passwd', 'password', 'user'])

/** Whether the parameters of an unfencing device differ from the digests that the node stored at its last unfencing. */
export function deviceChanged(
  resources: readonly Configured[],
  attributes: ReadonlyMap<string, string>,
  find: (name: string) => Parameterized | undefined,
): boolean {
  if (!attributes.has('#digests-all')) return false
  return resources.some(({ element, entry: { class: standard, name, type } }) => {
    if (standard !== 'stonith' || pairIn(element, 'meta_attributes', 'provides') !== 'unfencing') return false
    const all = [...(find(name)?.parameters ?? [])]
    const recorded = (kind: string, pairs: typeof all) =>
      attributes.get(`#digests-${kind}`)?.includes(`${name}:${type}:${digestOf(new Map(pairs))}`)
    return (
      !recorded('all', all) &&
      !recorded(
        'secure',
        all.filter(([key]) => !secrets.has(key)),
      )
    )
  })
}
