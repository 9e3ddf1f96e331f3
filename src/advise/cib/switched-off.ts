import { readBoolean } from '../../formats/cib/data-types.ts'
import { within } from '../../formats/cib/xml.ts'
import { settingsIn } from './configured.ts'
import { type CibFinding, finding, namesWithVerb } from './finding.ts'
import type { Subject } from './subject.ts'

/** Names the nodes in maintenance and the disabled resources, since the verdict says nothing about them. */
export function switchedOffFindings({ document, resources }: Subject): readonly CibFinding[] {
  const nodes = (within(document.configuration, 'nodes')?.children ?? []).flatMap(node => {
    const setting = settingsIn(document, node, 'instance_attributes').get('maintenance')
    return setting && readBoolean(setting.value) ? { name: node.attributes.uname ?? '', line: setting.line } : []
  })
  const disabled = [...resources.values()].flatMap(({ id, meta }) => {
    const setting = meta.get('target-role')
    return setting?.value.toLowerCase() === 'stopped' ? { name: id, line: setting.line } : []
  })
  const note = (all: typeof nodes, state: string): CibFinding[] => {
    if (all.length === 0) return []
    const meaning = `${namesWithVerb(
      all.map(({ name }) => name),
      'is',
      'are',
    )} ${state}.`
    return [
      finding(
        'note',
        'managed',
        all.map(({ line }) => line),
        meaning,
      ),
    ]
  }
  return [
    ...note(nodes, 'in maintenance, so the recovery of resources there was not checked'),
    ...note(disabled, 'disabled (target-role=Stopped), and so not checked for failover'),
  ]
}
