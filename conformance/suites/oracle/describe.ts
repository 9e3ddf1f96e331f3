import { childrenOf, type Element, readXml } from '../../../src/formats/cib/xml.ts'
import type { Difference } from './pair.ts'
import { stepText } from './scenario.ts'

/** The configuration in brief, the steps, what differs after the last step, and Pacemaker's decisions in that step. */
export function describe({ scenario, lines, theirs }: Difference): string[] {
  const { resources, constraints, defaults, options, attributes, steps } = scenario
  const parts = [...resources, ...constraints].flatMap(xml => readXml(xml, 'scenario').root ?? [])
  return [
    ...parts.map(brief),
    `defaults, properties and node attributes: ${JSON.stringify({ ...defaults, ...options, ...attributes })}`,
    ...steps.map((step, at) => `${at + 1}. ${stepText(step)}`),
    ...lines,
    ...theirs.decisions.slice(0, 20).map(text => `Pacemaker decided: ${text}`),
  ]
}

const omitted = ['class', 'provider', 'type', 'timeout', 'interval']

function brief(element: Element): string {
  const { name, attributes, children } = element
  if (name.endsWith('_attributes'))
    return childrenOf(element, 'nvpair')
      .map(({ attributes: a }) => `${a.name}=${a.value}`)
      .join(' ')
  const isResource = ['primitive', 'group', 'clone'].includes(name)
  const values = Object.entries(attributes)
    .filter(([key]) => !omitted.includes(key) && (key !== 'id' || isResource))
    .map(([key, value]) => (key === 'id' || key === 'name' ? value : `${key}=${value}`))
  const text = [...values, ...children.map(brief)].join(' ')
  return name === 'operations' ? text : `${name}(${text})`
}
