import type { Cluster } from '../../../../gen/cluster/messages.ts'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import { rec } from '../../../core/value.ts'
import { clusterOf, type Member } from '../cluster.ts'

export const members: readonly Member[] = [
  { id: 1, name: 'alpha' },
  { id: 2, name: 'beta' },
]

/** A CIB with this inside `resources`. */
export const cib = (resources: string, nodes = '<nodes/>') =>
  `<cib>\n<configuration><crm_config/>\n${nodes}\n<resources>${resources}</resources><constraints/></configuration>\n</cib>`

/** A primitive of `ocf:muster:Trial` with the given content. */
export const trial = (id: string, content = '') =>
  `<primitive id="${id}" class="ocf" provider="muster" type="Trial">${content}</primitive>`

export function clusterIn(text: string): Cluster {
  const { cluster, diagnostics } = clusterOf(text, 'cib.xml', members)
  if (!cluster) throw new Error(JSON.stringify(diagnostics))
  return cluster
}

export function job(name: string, task: string, more: Partial<Job> = {}): Job {
  const agent = { class: 'ocf', provider: 'muster', type: 'Trial' }
  return rec({
    name,
    number: null,
    ...agent,
    task,
    interval: 0,
    timeout: 5_000,
    expected: 0,
    notifies: null,
    ...more,
  }) as Job
}

/** An attribute set with these values. */
export function meta(values: Readonly<Record<string, string>>, element = 'meta_attributes'): string {
  const pairs = Object.entries(values).map(([name, value]) => `<nvpair name="${name}" value="${value}"/>`)
  return `<${element}>${pairs.join('')}</${element}>`
}

/** Adds the ids that the schema requires and tests leave out. */
export function withIds(text: string): string {
  let count = 0
  return text.replace(
    /<(?:\w+_attributes|cluster_property_set|nvpair|op|rule|expression)(?=[ >])(?! id=)/g,
    tag => `${tag} id="id${++count}"`,
  )
}
