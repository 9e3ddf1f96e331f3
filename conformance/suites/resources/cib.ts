import { names } from './nodes.ts'

export interface Resource {
  readonly id: string
  /** As `ocf:heartbeat:Dummy`. */
  readonly agent: string
  readonly parameters?: Readonly<Record<string, string>>
  /** Further parameters, by node. */
  readonly on?: (node: string) => Readonly<Record<string, string>>
  readonly meta?: Readonly<Record<string, string>>
  /** The node that it prefers. */
  readonly prefers?: string
  /** Milliseconds between two monitors. */
  readonly monitor?: number
  /** The start timeout in milliseconds. */
  readonly start?: number
}

/** A CIB with these resources, and options of the cluster. */
export function cibOf(options: Readonly<Record<string, string>>, resources: readonly Resource[]): string {
  return `<cib validate-with="pacemaker-3.9">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">${pairs('options', options)}</cluster_property_set>
    </crm_config>
    <nodes/>
    <resources>${resources.map(primitive).join('')}</resources>
    <constraints>${resources.map(location).join('')}</constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">${pairs('defaults', { 'resource-stickiness': '100' })}</meta_attributes>
    </rsc_defaults>
  </configuration>
</cib>
`
}

export function primitive({ id, agent, parameters = {}, on, meta = {}, monitor, start }: Resource): string {
  const [standard, ...rest] = agent.split(':')
  const [type, provider] = rest.reverse()
  return `<primitive id="${id}" class="${standard}" ${provider ? `provider="${provider}"` : ''} type="${type}">
    <meta_attributes id="${id}-meta">${pairs(`${id}-meta`, meta)}</meta_attributes>
    <instance_attributes id="${id}-all">${pairs(id, parameters)}</instance_attributes>
    ${on ? names.map(node => only(`${id}-${node}`, node, on(node))).join('') : ''}
    <operations>
      ${monitor ? `<op id="${id}-monitor" name="monitor" interval="${monitor}ms" timeout="20s"/>` : ''}
      ${start ? `<op id="${id}-start" name="start" interval="0" timeout="${start}ms"/>` : ''}
    </operations>
  </primitive>`
}

function only(id: string, node: string, parameters: Readonly<Record<string, string>>): string {
  return `<instance_attributes id="${id}-only">
    <rule id="${id}-rule" score="INFINITY">
      <expression id="${id}-is" attribute="#uname" operation="eq" value="${node}"/>
    </rule>
    ${pairs(id, parameters)}
  </instance_attributes>`
}

function location({ id, prefers }: Resource): string {
  return prefers === undefined ? '' : `<rsc_location id="${id}-likes" rsc="${id}" node="${prefers}" score="50"/>`
}

function pairs(id: string, values: Readonly<Record<string, string>>): string {
  return Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')
}
